/** Converts a design and its trial to plain data, and to the rows of sizes.arrow. */

import type { Cluster } from "../../model/clusters.ts";
import { hostsForInstances } from "../../model/host-roles.ts";
import { DOWNTIME_FLOOR } from "../../statistics/nines.ts";
import type { CellValue } from "../../storage/write-rows.ts";
import type { SIZES } from "../../tables/schemas/sizes.ts";
import { pluralize } from "../../text/format/format.ts";
import { diskNeedOf } from "../../warnings/platform-needs.ts";
import {
  amountOf,
  dominantCauses,
  downtimeOf,
  isAlwaysBetter,
  largestCauses,
  type StoredAmount,
} from "../designs/figures.ts";
import { isOverBudget, standingOf, worstVerdict } from "../designs/standing.ts";
import type { Trial } from "../designs/trial.ts";
import { fixedVms } from "./drills.ts";
import { type HostDesign, hostGroupsOf, indexIn, type SizedCluster } from "./family.ts";
import { type MeasurementOptions, servicesIn } from "./measurement.ts";
import type { LimitedDesign } from "./minimum.ts";
import { type PricedHost, type PriceSheet, priceOf } from "./prices.ts";
import { limitsOf, type SizedDesign, type Sizing } from "./sizing.ts";

export interface DescriptionBasis extends MeasurementOptions {
  readonly clusters: readonly SizedCluster[];
  readonly today: Trial;
  /** The trials of the designs that have been described, by platform. */
  readonly earlier: ReadonlyMap<string, Trial>;
  readonly prices: PriceSheet | undefined;
}

export function describeSized(
  platform: string,
  { design, limits }: LimitedDesign,
  trial: Trial,
  basis: DescriptionBasis,
): SizedDesign {
  const { model, resolved } = design;
  const { confidence, today, prices } = basis;
  const clusters = basis.clusters.map((sized) => ({ ...sized, index: indexIn(model, sized) }));
  const machines = clusters.map(({ index }) => machinesOf(design, model.clusters[index]));
  const countsOf = (hosts: readonly PricedHost[]): Pick<SizedDesign, "hosts" | "controllers"> => ({
    hosts: hosts.length,
    controllers: hosts.filter(({ runsVms }) => !runsVms).length,
  });
  const services = servicesIn(trial, basis.services).sort(
    (a, b) => trial.downtimeOf(b) - trial.downtimeOf(a),
  );
  const standing = standingOf(trial, confidence);
  const [downtime, now] = [trial, today].map(
    (each) => downtimeOf(each, { services: servicesIn(each, basis.services) }, confidence) as StoredAmount,
  );
  const fixed = clusters.flatMap(({ index }) => fixedVms(model, index)).length;
  return {
    platform,
    ...countsOf(machines.flat()),
    clusters: clusters.map(({ name, index, failures }, i) => {
      const disk = diskNeedOf(model, model.clusters[index], failures).perHost || null;
      return { name, ...countsOf(machines[i]), limit: limits.get(name) ?? null, disk_bytes_per_host: disk };
    }),
    downtime_s_per_year: downtime,
    change_s_per_year: trial === today ? null : differenceOf(downtime, now),
    verdict: standing.length === 0 ? null : worstVerdict(standing),
    ...(standing.some(({ verdict, isInDoubt }) => isInDoubt && verdict !== "undecided") && {
      verdict_reversible: true as const,
    }),
    order: orderOf(trial, downtime, basis),
    dominant: standing.some(isOverBudget)
      ? dominantCauses(trial, confidence)
      : largestCauses(trial, services.slice(0, 1)),
    cost_per_year: prices ? priceOf(prices, machines.flat()) : null,
    replications: trial.replications,
    notes: [
      ...(resolved.translation ?? []),
      ...(fixed > 0
        ? [
            {
              kind: "assumed" as const,
              text: `Patching may stop ${pluralize(fixed, "VM")} that cannot migrate.`,
            },
          ]
        : []),
    ],
    patch: { ...resolved.overrides },
  };
}

function orderOf(
  trial: Trial,
  downtime: StoredAmount,
  { earlier, services, confidence }: DescriptionBasis,
): SizedDesign["order"] {
  return [...earlier].flatMap(([than, other]) => {
    const { estimate, lower, upper } = differenceOf(
      downtime,
      downtimeOf(other, { services: servicesIn(other, services) }, confidence)!,
    );
    if (!(Number(lower) > 0 || Number(upper) < 0) || Math.abs(estimate) < DOWNTIME_FLOOR) return [];
    const [better, worse] = (estimate < 0 ? [trial, other] : [other, trial]).map((each) =>
      each.accumulator.responseOf(servicesIn(each, services)),
    );
    const holds = isAlwaysBetter(better, worse, confidence);
    return holds === undefined ? [] : { than, holds };
  });
}

/** Treats the estimates as independent, because each platform has its own sampling plan and run length. */
function differenceOf(a: StoredAmount, b: StoredAmount): StoredAmount {
  const estimate = a.estimate - b.estimate;
  const margin = (own: number | null, other: number | null): number =>
    Math.sqrt(((own ?? Infinity) - a.estimate) ** 2 + ((other ?? Infinity) - b.estimate) ** 2);
  return amountOf({
    estimate,
    lower: estimate - margin(a.lower, b.upper),
    upper: estimate + margin(a.upper, b.lower),
  });
}

function machinesOf({ resolved, model }: HostDesign, cluster: Cluster): PricedHost[] {
  const open = new Set(hostsForInstances(model, cluster));
  return hostGroupsOf(resolved.scenario, cluster).flatMap(({ key, spec, members }) =>
    members.map((host) => ({
      platform: cluster.platform,
      cores: spec.cpu ?? 0,
      runsVms: open.has(host) && key !== "controllers",
    })),
  );
}

export function sizeRows({
  today,
  designs,
}: Pick<Sizing, "today" | "designs">): Record<(typeof SIZES)["columns"][number]["name"], CellValue>[] {
  return [today ?? [], designs].flat().map((design) => {
    const {
      platform,
      hosts,
      controllers,
      verdict,
      replications,
      downtime_s_per_year: downtime,
      change_s_per_year: change,
    } = design;
    return {
      platform,
      hosts,
      controllers,
      limited_by: limitsOf(design) || null,
      downtime_s_per_year: downtime.estimate,
      downtime_lower: downtime.lower,
      downtime_upper: downtime.upper,
      change_s_per_year: change?.estimate ?? null,
      change_lower: change?.lower ?? null,
      change_upper: change?.upper ?? null,
      verdict,
      cost_per_year: design.cost_per_year?.total ?? null,
      replications,
    };
  });
}
