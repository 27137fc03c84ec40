/** Reports how much of an application's downtime is due to calls that an import inferred or assumed. */

import { entryIn } from "../kernel/entry-in.ts";
import type { Model } from "../model/model.ts";
import { hasObjective, type Service } from "../model/services.ts";
import { reachableFrom } from "../scenario/compile/reach.ts";
import { needsAllListedServices } from "../scenario/compile/services/calls.ts";
import { isPodServiceName } from "../scenario/load/imported-names.ts";
import type { EstateValueLookup } from "../scenario/load/imported-values.ts";
import { sum } from "../statistics/sum.ts";
import { groupByKey } from "../text/format/grouped.ts";
import { servicesOfSoleDatabase } from "./only-database.ts";
import { toWarning, type Warning } from "./warning.ts";

/** The lower and upper bounds of a service's downtime per year, in seconds. */
type DowntimeBounds = readonly [least: number, most: number];

/** Services and callees with less downtime than this, in seconds per year, are left out of the warnings. */
const DOWNTIME_MIN = 1;

/**
 * Warns about uncertain calls that affect the entry points and the services with an SLO. If there are no such
 * services, it checks the service with the most downtime. `downtimes` holds each service's mean downtime in
 * seconds per year.
 */
export function mainServiceCallWarnings(
  model: Model,
  downtimes: readonly number[],
  imported?: () => EstateValueLookup | undefined,
): Warning[] {
  if (downtimes.length === 0 || !model.services.some(({ calls }) => calls)) return [];
  const leading = model.services.flatMap((service, i) =>
    hasObjective(service) || service.role === "entry" ? i : [],
  );
  const reported = leading.length > 0 ? leading : [downtimes.indexOf(Math.max(...downtimes))];
  return uncertainCallWarnings(model, downtimes, reported, imported?.());
}

/** Warns about the services in `reported` whose downtime depends on uncertain calls. */
export function uncertainCallWarnings(
  model: Model,
  downtimes: readonly number[],
  reported: readonly number[],
  imported: EstateValueLookup | undefined,
): Warning[] {
  const { services } = model;
  const boundsOf = downtimeWithoutAssumed(services, downtimes);
  // Rank each callee by its downtime minus the downtime of the services that it needs. Otherwise the first
  // callee in a chain would always rank highest.
  const added = services.map(
    ({ cycleLead }, i) =>
      downtimes[i] - sum(neededBy(services[cycleLead ?? i]).map((other) => downtimes[other])),
  );
  const uncertain = services.map(({ name, calls = [] }) =>
    calls.flatMap(({ service: callee, isOptional, isAssumed }) => {
      const path = ["services", name, "calls", services[callee].name];
      // An imported call counts as inferred only if the caller has its own `needs`. That excludes an entry
      // point, which has no pods and whose route states its calls explicitly.
      const isInferred =
        imported?.at(["services", name, "needs"]) &&
        imported.at(path) &&
        !imported.isSupplied(path) &&
        !isPodServiceName(name);
      return isAssumed || (isInferred && !isOptional) ? { caller: name, callee, isAssumed } : [];
    }),
  );
  return reported
    .filter((root) => downtimes[root] >= DOWNTIME_MIN)
    .flatMap((root) => {
      const reached = [...reachableFrom([root], (each) => requiredBy(services[each]))];
      const calls = reached.flatMap((each) => uncertain[each]);
      const database = servicesOfSoleDatabase(model, reached, imported);
      // `certain` holds the services that the root requires without relying on any inferred or assumed call.
      // Making a call to one of them optional saves no downtime.
      const certain = reachableFrom([root], (each) =>
        requiredBy(services[each]).filter((other) => !uncertain[each].some(({ callee }) => callee === other)),
      );
      const [[callee, same] = []] = groupByKey(calls, (call) => call.callee)
        .filter(([each]) => !certain.has(each) && !database.includes(each) && downtimes[each] >= DOWNTIME_MIN)
        .sort(([a], [b]) => added[b] - added[a]);
      const { name } = services[root];
      const warnings: Warning[] = [];
      if (calls.some(({ isAssumed }) => isAssumed)) {
        const [share_max, share_min] = boundsOf(root).map((downtime) => 1 - downtime / downtimes[root]);
        warnings.push(
          toWarning({ code: "assumed-downtime", parts: [name], figures: { share_min, share_max } }),
        );
      }
      if (callee === undefined || same === undefined) return warnings;
      const costlier = calls.find(
        (call) => database.includes(call.callee) && added[call.callee] > added[callee],
      );
      const figures = {
        ...(costlier && { database: services[costlier.callee].name }),
        evidence: same.every(({ isAssumed }) => isAssumed) ? "assumed" : "inferred",
        downtime_s_per_year: downtimes[callee],
        line: `services: {${same.map(({ caller }) => `${caller}: {calls: {${services[callee].name}: optional}}`).join(", ")}}`,
      };
      return [
        ...warnings,
        toWarning({ code: "costliest-call", parts: [name, services[callee].name], figures }),
      ];
    });
}

/**
 * Returns a function that gives lower and upper bounds on a service's downtime if the assumed calls were
 * removed. Services in series are down for at least as long as the worst of them, and for at most the sum of
 * their downtimes.
 */
function downtimeWithoutAssumed(
  services: readonly Service[],
  downtimes: readonly number[],
): (service: number) => DowntimeBounds {
  const known = new Map<number, DowntimeBounds>();
  const boundsOf = (index: number): DowntimeBounds => {
    return entryIn(known, index, () => {
      const [service, total] = [services[index], downtimes[index]];
      const { terms, cycleLead, failsItself } = service;
      const callers =
        cycleLead === undefined ? [service] : services.filter((other) => other.cycleLead === cycleLead);
      const assumed = callers.flatMap(({ calls = [] }) =>
        calls.flatMap((call) => (call.isAssumed ? call.service : [])),
      );
      const needed = neededBy(service);
      const kept = needed.map(
        (other): DowntimeBounds => (assumed.includes(other) ? [0, 0] : boundsOf(other)),
      );
      const saved = sum(needed.map((other, i) => downtimes[other] - kept[i][0]));
      const isSeries = terms.every(needsAllListedServices) && !failsItself && cycleLead === undefined;
      const most = isSeries && saved > 0 ? Math.min(total, sum(kept.map(([, each]) => each))) : total;
      const least = Math.max(0, total - saved, ...(isSeries ? kept.map(([each]) => each) : []));
      return [assumed.every((other) => needed.includes(other)) ? Math.min(least, most) : 0, most] as const;
    });
  };
  return boundsOf;
}

/**
 * Returns the services that the requirements (`terms`) of `service` refer to directly. These dependencies
 * never form a cycle.
 */
function neededBy({ terms }: Service): number[] {
  return terms.flatMap(({ parts }) => parts.flatMap(({ kind, index }) => (kind === "service" ? index : [])));
}

function requiredBy(service: Service): number[] {
  const { calls, cycleLead } = service;
  return cycleLead === undefined || calls === undefined
    ? neededBy(service)
    : calls.flatMap((call) => (call.isOptional ? [] : call.service));
}
