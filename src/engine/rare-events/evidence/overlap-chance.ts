/** Bounds the share of time in which overlapping failures break a redundant group. */
import { exp } from "../../../statistics/numerics/elementary.ts";
import { sumBy } from "../../../statistics/sum.ts";
import { groupByKey } from "../../../text/format/grouped.ts";
import type { RebuildGuarantee } from "./rebuild-guarantees.ts";
import type { TimedSource } from "./timed-sources.ts";

/** A source of failure that would take members from a group. */
export interface Threat extends TimedSource {
  readonly victims: readonly number[];
  /** The mean time until the repair, and the end of any backfill, in seconds. */
  readonly lasts: number;
}

/** A datastore with more spare hosts is taken to have this many, which keeps the computation short. */
const SPARE_HOSTS_COUNTED_MAX = 50;
/** With this many hosts under repair on average, the bound is already that without rebuilds. */
const LOAD_MAX = 100;

/** Returns the sum of the shares of time in which each of `threats` is failed. */
export function unavailabilityOf(threats: readonly Threat[]): number {
  return sumBy(threats, ({ rate, lasts }) => rate * lasts);
}

/** Returns the chance that `threats`, each lasting until its repair, have taken over `tolerance` members. */
export function chanceOfBreaking(threats: readonly Threat[], tolerance: number): number {
  const byVictims = groupByKey(threats, ({ victims }) => victims.join());
  if (new Set(byVictims.flatMap(([, [{ victims }]]) => victims)).size <= tolerance) return 0;
  // `chances[k]` is that of k lost members, and the last is that of more than the group can lose. A member
  // that two different sets of victims share counts twice.
  const chances = new Float64Array(tolerance + 2);
  chances[0] = 1;
  for (const [, alike] of byVictims) {
    const down = Math.min(1, unavailabilityOf(alike));
    for (let lost = tolerance; lost >= 0; lost--) {
      chances[Math.min(tolerance + 1, lost + alike[0].victims.length)] += down * chances[lost];
      chances[lost] *= 1 - down;
    }
  }
  return chances[tolerance + 1];
}

/**
 * Returns `chanceOfBreaking` for a datastore that rebuilds single hosts. It adds four cases: only such hosts
 * are lost; more of them are down than there is room for; so many are lost that nothing can be copied; or
 * another failure holds up their rebuild.
 */
export function chanceOfBreakingDespiteRebuilds(
  threats: readonly Threat[],
  tolerance: number,
  { lacking, delays, spareHosts, spareCopies }: RebuildGuarantee,
): number {
  const rebuilt = threats.filter(({ source }) => lacking.has(source));
  const others = threats.filter(({ source }) => !lacking.has(source));
  const delayOf = ({ source }: Threat): number => delays.get(source)!;
  const shortened = (delay: number): Threat[] =>
    rebuilt.map((threat) => ({
      ...threat,
      lasts: Math.min(threat.lasts, lacking.get(threat.source)! + delay),
    }));
  const separate = rebuilt.map((threat, i) => ({ ...threat, victims: [i] }));
  const withoutRoom = chanceOfBreaking(separate, Math.min(spareHosts, SPARE_HOSTS_COUNTED_MAX));
  // Without a source, the outage lasts for a repair instead of a rebuild. Hosts that fail meanwhile prolong
  // it, by the factor e^load of the busy period of a queue with unlimited servers.
  const load = unavailabilityOf(rebuilt);
  const prolonged = (exp(Math.min(load, LOAD_MAX)) * load) / unavailabilityOf(shortened(0)) || 0;
  const withoutSource = prolonged * chanceOfBreaking(shortened(0), spareCopies);
  // Each term has the overlaps in which the longest delay by another failure is `delay`.
  const heldUp = sumBy([...new Set(others.map(delayOf))], (delay) => {
    const upTo = others.filter((threat) => delayOf(threat) <= delay);
    const below = upTo.filter((threat) => delayOf(threat) < delay);
    const hosts = shortened(delay);
    return (
      chanceOfBreaking([...hosts, ...upTo], tolerance) - chanceOfBreaking([...hosts, ...below], tolerance)
    );
  });
  const total = chanceOfBreaking(shortened(0), tolerance) + withoutRoom + withoutSource + heldUp;
  return Math.min(chanceOfBreaking(threats, tolerance), total);
}
