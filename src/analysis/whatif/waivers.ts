/** Settles the open questions that the user names with `--ignore`. */
import type { LiveSite, Waivable } from "./site.ts";

/**
 * Returns `site` with the favorable case of each assumption and gap whose waiver is among `ignore`. Only
 * whole names match, so that a pattern for workloads waives nothing.
 */
export function withWaivers(site: LiveSite, ignore: readonly string[] = []): LiveSite {
  const { assumptions, gaps, unseenCalls, reserves } = site;
  const known = [...assumptions, ...gaps, ...unseenCalls, ...reserves].map(({ waiver }) => waiver);
  const waived = new Set(ignore.filter((name) => known.includes(name)));
  if (waived.size === 0) return site;
  const isOpen = ({ waiver }: Waivable): boolean => waiver === undefined || !waived.has(waiver);
  const settled: LiveSite = {
    ...site,
    waived,
    assumptions: assumptions.filter(isOpen),
    gaps: gaps.filter(isOpen),
    unseenCalls: unseenCalls.filter(isOpen),
    reserves: reserves.filter(isOpen),
  };
  return assumptions.filter((each) => !isOpen(each)).reduce((each, { lift }) => lift(each), settled);
}
