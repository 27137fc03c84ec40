/**
 * Lists the failures that a design is meant to survive, as its scenario states them:
 * - The loss of one host.
 * - The loss of as many hosts as admission control reserves capacity for.
 * - The loss of one domain, such as a rack, if the needed instances are spread over, kept apart in or pinned
 *   to domains of that kind.
 * - Each scripted fault, together with the earlier ones that are still in effect.
 */

import type { PeakLoadFailure } from "../../engine/failure-tests/peak-load-test.ts";
import type { SampledPlacement } from "../../engine/failure-tests/sampled-placements.ts";
import { mean } from "../../kernel/distributions.ts";
import type { Model } from "../../model/model.ts";
import type { ScriptedEvent } from "../../model/script.ts";
import { hostsAllowedByAffinity } from "../../model/structure/host-roles.ts";
import { sumBy } from "../../statistics/sum.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import { formatAbridgedNameList } from "../../text/format/name-list.ts";
import { confinedInstanceCounts } from "../capacity.ts";
import { SinglePointFinder } from "../single-points/single-points.ts";
import type { ReasonToSurvive } from "../wording/overload-catalog.ts";
import type { NeededInstancesAndClusters } from "./needed-parts.ts";

export interface FailureToSurvive extends PeakLoadFailure {
  readonly basis: ReasonToSurvive;
  /** The names of the lost components as one phrase, which is empty for normal operation. */
  readonly name: string;
  /** The hosts that the failure takes out of service. */
  readonly hosts: ReadonlySet<number>;
}

/**
 * The maximum number of failures of one type that are tested, such as the losses of a cluster's hosts or the
 * losses of racks.
 */
const FAMILY_MAX = 8;
const NAMES_MAX = 3;

/**
 * Returns the cases to test under `placement`: normal operation first, and then the failures in descending
 * order of the share of cores lost. `spare` is the number of simultaneous host losses to test even without
 * admission control.
 */
export function listFailuresToSurvive(
  model: Model,
  needed: NeededInstancesAndClusters,
  placement: SampledPlacement,
  spare = 0,
): FailureToSurvive[] {
  const site = new Site(model, placement);
  const largestFirst = (failures: readonly FailureToSurvive[]) => {
    const sizes = new Map(failures.map((failure) => [failure, site.lostShare(failure, needed)]));
    return failures.toSorted((a, b) => Number(sizes.get(b)) - Number(sizes.get(a)));
  };
  const domains = groupByKey(spreadDomains(model, needed, site), (domain) => model.domains[domain].level);
  const families = [
    ...domains.map(([, level]) => level.map((index) => site.failure("domain", [{ kind: "domain", index }]))),
    scriptedFailures(model, site),
  ];
  const failures = largestFirst([
    ...families.flatMap((family) => largestFirst(family).slice(0, FAMILY_MAX)),
    ...needed.clusters.flatMap((cluster) => hostFailures(model, cluster, site, spare)),
  ]);
  return [site.failure("none", []), ...failures];
}

/** Relates the hosts of a model to their domains and their load under one placement. */
class Site {
  readonly #model: Model;
  /** The hosts that go down with each domain or host, keyed by `HostOrDomainId`. */
  readonly #dependents = new Map<number, number[]>();
  /** For each host, the domains that it cannot run without. */
  readonly domainsOf: readonly (readonly number[])[];
  /** The memory of the instances on each host, in bytes. */
  readonly load: Float64Array;

  constructor(model: Model, placement: SampledPlacement) {
    this.#model = model;
    const points = new SinglePointFinder(model);
    this.domainsOf = model.hosts.map((_, index) => {
      const all = points.of({ kind: "host", index }, placement, false);
      for (const point of all)
        if (this.#dependents.get(point)?.push(index) === undefined) this.#dependents.set(point, [index]);
      return all.filter((point) => point < model.domains.length);
    });
    this.load = new Float64Array(model.hosts.length);
    for (const [instance, host] of placement.entries())
      if (host >= 0) this.load[host] += model.groups[model.instances[instance].group].memory;
  }

  hostsOf({ kind, index }: FailureToSurvive["points"][number]): readonly number[] {
    return this.#dependents.get(kind === "domain" ? index : this.#model.domains.length + index) ?? [];
  }

  failure(basis: ReasonToSurvive, points: FailureToSurvive["points"]): FailureToSurvive {
    const { hosts, domains } = this.#model;
    const names = points.map(({ kind, index }) => (kind === "host" ? hosts : domains)[index].name);
    const lost = new Set(points.flatMap((point) => this.hostsOf(point)));
    return {
      basis,
      name: formatAbridgedNameList(names, NAMES_MAX, " and "),
      points,
      events: [],
      hosts: lost,
    };
  }

  /**
   * Returns the size of `failure`, for ranking: the share of each needed cluster's cores that it takes out of
   * service, summed over those clusters.
   */
  lostShare(failure: FailureToSurvive, { clusters }: NeededInstancesAndClusters): number {
    const { hosts } = this.#model;
    const coresOf = (members: readonly number[]) => sumBy(members, (host) => hosts[host].cores);
    // A host that is a VM counts only if the failure names it directly. If it goes down with an underlying
    // host or domain, the VM can restart elsewhere.
    const direct = [...failure.hosts].filter(
      (host) =>
        hosts[host].nestedIn === undefined ||
        failure.points.some(({ kind, index }) => kind === "host" && index === host),
    );
    return sumBy(
      clusters,
      (cluster) =>
        coresOf(direct.filter((host) => hosts[host].cluster === cluster)) /
          coresOf(this.#model.clusters[cluster].hosts) || 0,
    );
  }
}

/**
 * Returns the host failures to test in a cluster: losses of single hosts, and the simultaneous loss of as
 * many hosts as admission control or `spare` reserves.
 */
function hostFailures(model: Model, cluster: number, site: Site, spare: number): FailureToSurvive[] {
  const { hosts } = model;
  const members = hostsAllowedByAffinity(model, model.clusters[cluster]);
  const confined = confinedInstanceCounts(model, members);
  const largest = members.toSorted(
    (a, b) =>
      hosts[b].memory - hosts[a].memory || hosts[b].cores - hosts[a].cores || site.load[b] - site.load[a],
  );
  const kinds = groupByKey(
    largest,
    (host) => `${confined[host]} ${hosts[host].memory} ${hosts[host].cores} ${hosts[host].cpuClass}`,
  );
  // Take the first host of each kind, then the second of each kind, and so on. Within a kind, the most
  // heavily loaded hosts come first.
  const singles = kinds
    .flatMap(([, same]) => [...same.entries()])
    .sort(([a], [b]) => a - b)
    .slice(0, FAMILY_MAX)
    .map(([, index]) => site.failure("host", [{ kind: "host", index }]));
  const { policy, hosts: admitted } = model.clusters[cluster].admission;
  const reserve = Math.max(spare, policy === "none" ? 0 : admitted);
  if (reserve < 2) return singles;
  const mostCores = largest.toSorted((a, b) => hosts[b].cores - hosts[a].cores);
  const sets = [largest, mostCores].map((order) => order.slice(0, reserve).sort((a, b) => a - b));
  const reserves = groupByKey(sets, String).map(([, [set]]) =>
    site.failure(
      "reserve",
      set.map((index) => ({ kind: "host", index })),
    ),
  );
  return [...reserves, ...singles];
}

/**
 * Returns the failure domains across which placement rules or topology constraints distribute the needed
 * instances.
 */
function spreadDomains(model: Model, needed: NeededInstancesAndClusters, site: Site): number[] {
  const size = (index: number) => site.hostsOf({ kind: "domain", index }).length;
  const isPlace = (domain: number) => Number(model.domains[domain].isPlace ?? false);
  const found = new Set<number>();
  for (const places of partitions(model, needed)) {
    // Skip a partition that divides the hosts into fewer than two places (such as racks), or that has only
    // one host in each place. The single-host failures already cover the loss of such a host.
    if (places.length < 2 || places.every(({ length }) => length === 1)) continue;
    const covered = groupByKey(
      [...new Set(places.flat())].flatMap((host) => site.domainsOf[host]),
      (domain) => domain,
    );
    const counts = new Map(covered.map(([domain, { length }]) => [domain, length]));
    for (const hosts of places) {
      // Choose one domain that holds exactly these hosts. Several may do so, such as a rack and its only
      // switch.
      const [domain] = site.domainsOf[hosts[0]]
        .filter((each) => counts.get(each) === hosts.length)
        .filter((each) => hosts.every((host) => site.domainsOf[host].includes(each)))
        .sort((a, b) => size(a) - size(b) || isPlace(b) - isPlace(a) || a - b);
      if (domain !== undefined) found.add(domain);
    }
  }
  return [...found].sort((a, b) => a - b);
}

/**
 * Returns each partition of the hosts that a placement rule or topology constraint defines for `instances`. A
 * partition is a list of places, such as racks, and each place is a list of hosts.
 */
function partitions(model: Model, { instances }: NeededInstancesAndClusters): number[][][] {
  const rules = model.rules.filter((rule) => rule.instances.some((instance) => instances.has(instance)));
  const groups = [
    ...new Set([...instances].map((instance) => model.groups[model.instances[instance].group])),
  ];
  const spreads = new Set([
    ...rules.filter(({ kind }) => kind !== "pin").map(({ placeOfHost }) => placeOfHost),
    ...groups.flatMap(({ workload, cluster }) =>
      (workload?.constraints ?? []).flatMap(
        ({ topology }) => model.clusters[cluster].nodes?.topologies[topology].placeOfHost ?? [],
      ),
    ),
  ]);
  const pins = new Set([
    ...rules.filter(({ kind }) => kind === "pin").map(({ allowed }) => allowed),
    ...groups.flatMap(({ workload }) => workload?.allowed ?? []),
  ]);
  const hosts = [...model.hosts.keys()];
  const pinned = [...pins].map((allowed) => hosts.filter((host) => allowed[host] === 1));
  return [
    ...[...spreads].map((placeOf) =>
      groupByKey(
        hosts.filter((host) => placeOf[host] >= 0),
        (host) => placeOf[host],
      ).map(([, place]) => place),
    ),
    groupByKey(pinned, String).flatMap(([, [place]]) => (place.length > 0 ? [place] : [])),
  ];
}

/** Returns each distinct set of scripted faults, maintenance and drains that are in effect together. */
function scriptedFailures(model: Model, site: Site): FailureToSurvive[] {
  const losses = model.script
    .flatMap((event, index) => scriptedLoss(model, event, index) ?? [])
    .sort((a, b) => a.from - b.from);
  const failures = new Map<string, FailureToSurvive>();
  let active: ScriptedLoss[] = [];
  for (const loss of losses) {
    active = [...active.filter(({ to }) => to > loss.from), loss];
    const names = [...new Set(active.flatMap((each) => each.names))];
    const key = names.toSorted().join();
    if (failures.has(key)) continue;
    failures.set(key, {
      basis: "script",
      name: formatAbridgedNameList(names, NAMES_MAX, " and "),
      points: active.flatMap(({ event, points }) => (event === undefined ? points : [])),
      events: active.flatMap(({ event }) => event ?? []),
      hosts: new Set(active.flatMap(({ points }) => points.flatMap((point) => site.hostsOf(point)))),
    });
  }
  return [...failures.values()];
}

/** What a scripted event takes out of service from time `from` until `to`, in seconds. */
interface ScriptedLoss extends Pick<FailureToSurvive, "points"> {
  readonly from: number;
  readonly to: number;
  readonly names: readonly string[];
  /**
   * The index of the event in the script, if the event is a fault. Planned work has no index, because it is
   * tested as the loss of the hosts that it affects.
   */
  readonly event?: number;
}

function scriptedLoss(model: Model, event: ScriptedEvent, index: number): ScriptedLoss | undefined {
  const { at: from, maintenance, action, impairment } = event;
  const drained = action?.kind === "drain" ? action.subjects : maintenance;
  if (drained.length > 0) {
    const { work } = model.clusters[model.hosts[drained[0]].cluster].maintenance;
    const points = drained.map((host) => ({ kind: "host" as const, index: host }));
    const names = drained.map((host) => model.hosts[host].name);
    return { from, to: from + (action?.duration ?? event.work ?? mean(work)), points, names };
  }
  const processes = event.processes.map((process) => model.processes[process]);
  const impaired = (impairment?.paths ?? []).flatMap(({ process }) => model.processes[process ?? -1] ?? []);
  // Skip an event that only slows hosts down, because additional hosts would not help against it.
  if ([...processes, ...impaired].some(({ effect }) => effect === "slow")) return undefined;
  const parts = [
    ...processes.map(({ owner, subject }) => ({ kind: owner, index: subject })),
    ...(impairment?.domains ?? []).map((domain) => ({ kind: "domain" as const, index: domain })),
  ];
  const lists = { host: model.hosts, domain: model.domains, instance: model.instances };
  const names = parts.flatMap(({ kind, index: part }) => (kind === "service" ? [] : lists[kind][part].name));
  if (names.length === 0) return undefined;
  const duration = impairment?.duration ?? mean(processes[0].repair);
  const points = parts.flatMap(({ kind, index: part }) =>
    kind === "host" || kind === "domain" ? [{ kind, index: part }] : [],
  );
  return { from, to: from + duration, points, names, event: index };
}
