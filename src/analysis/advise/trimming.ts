/** Trims a combined change to the workloads on which its saving depends. */

import { focusOf } from "../designs/targets.ts";
import { withoutSubjects } from "./candidates.ts";
import { type SiteGroup, siteOf } from "./catalog/site.ts";
import { groupsServing } from "./dependents.ts";
import type { SiteDesign } from "./design.ts";
import { stopsWork } from "./findings.ts";
import { withMonitors } from "./monitors.ts";
import { isWorthwhile } from "./savings.ts";
import type { MeasuredChange, Screening } from "./screening.ts";

/** The omitted workloads may together gain this `share` of a service's saving, or these `seconds` a year. */
const NEGLIGIBLE = { share: 0.05, seconds: 1 };

/** Returns `change` itself if it needs all its workloads. */
export async function trimmed(screening: Screening, change: MeasuredChange): Promise<MeasuredChange> {
  const { candidate, before } = change;
  if (!candidate.entry.isPerWorkload || candidate.subjects.length < 2) return change;
  const groups = siteOf(before).workloads.filter(({ label }) => candidate.subjects.includes(label));
  const serving = new Map(
    focusOf(before.model).map((service) => [service, groupsServing(before.model, service)]),
  );
  const direct = groups.filter(({ index }) => [...serving.values()].some((each) => each.has(index)));
  // The own downtime of a webhook or a management plane says little about its effect on a service.
  const indirect = candidate.subjects.filter((subject) => !direct.some(({ label }) => label === subject));
  let kept = change;
  for (const omitted of [await negligibleSubjects(screening, change, direct, serving), indirect])
    kept = (await equivalentWithout(screening, kept, omitted)) ?? kept;
  return kept;
}

/**
 * Returns the subjects whose own downtime hardly falls. That fall bounds what each saves a service, so two
 * simulations replace one for each subject. `serving` has the groups that each service needs.
 */
async function negligibleSubjects(
  screening: Screening,
  { candidate, before, after, saving: { replications } }: MeasuredChange,
  groups: readonly SiteGroup[],
  serving: ReadonlyMap<number, ReadonlySet<number>>,
): Promise<string[]> {
  const [from, to] = [before, after].map((design) => withMonitors(design, groups));
  if (from === undefined || to === undefined) return [];
  const { experiment } = screening.layerFor(candidate);
  const fallsBetween = async (...designs: SiteDesign[]): Promise<(service: number) => number> => {
    const [old, now] = await experiment.run(designs, replications);
    return (service) =>
      Math.max(0, old.downtimeOf(service, replications) - now.downtimeOf(service, replications));
  };
  const [ofService, ofMonitor] = [
    await fallsBetween(before, after),
    await fallsBetween(from.design, to.design),
  ];
  const allowances = [...serving].map(([service, needed]) => ({
    needed,
    seconds: Math.max(NEGLIGIBLE.seconds, NEGLIGIBLE.share * ofService(service)),
  }));
  const gains = groups
    .map((group, i) => ({ group, gain: ofMonitor(from.monitors[i]) }))
    .sort((a, b) => a.gain - b.gain);
  const essential = new Set<string>();
  for (const { group, gain } of gains) {
    const affected = allowances.filter(({ needed }) => needed.has(group.index));
    if (affected.some(({ seconds }) => gain > seconds)) essential.add(group.label);
    else for (const allowance of affected) allowance.seconds -= gain;
  }
  return groups.flatMap(({ label }) => (essential.has(label) ? [] : label));
}

/** Returns `whole` without the subjects `omitted`, unless adding them back would be worthwhile. */
async function equivalentWithout(
  screening: Screening,
  whole: MeasuredChange,
  omitted: readonly string[],
): Promise<MeasuredChange | undefined> {
  const smaller = omitted.length > 0 && withoutSubjects(whole, omitted);
  if (!smaller || stopsWork(smaller)) return undefined;
  const [part] = await screening.race([smaller]);
  if (!isWorthwhile(part.saving, screening.threshold)) return undefined;
  const replications = Math.min(part.saving.replications, whole.saving.replications);
  const rest = screening.savingOf(
    screening.layerFor(whole.candidate),
    { before: part.after, after: whole.after },
    replications,
  );
  return isWorthwhile(rest, Math.max(screening.threshold, NEGLIGIBLE.share * whole.saving.weighted.estimate))
    ? undefined
    : part;
}
