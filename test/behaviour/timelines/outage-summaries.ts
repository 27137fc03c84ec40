/** Summarizes an outage from the result tables: its causal chains and its recovery phases. */
import { RECOVERY_PHASES } from "../../../src/engine/attribution/phases.ts";
import type { TestTimeline } from "./test-timeline.ts";

export type Tables = ReturnType<TestTimeline["tables"]>;

/**
 * Returns the cause and causal chain of each incident behind `outage`, such as "feed loss: feed > a-01 >
 * api".
 */
export function chainsOf({ chains }: Tables, outage = 0): string[] {
  const byIncident = new Map<number, string[]>();
  for (const row of chains.filter((candidate) => candidate.outage === outage)) {
    byIncident.set(row.incident, [...(byIncident.get(row.incident) ?? [`${row.cause}:`]), row.part]);
  }
  return [...byIncident.values()].map(([cause, ...steps]) => `${cause} ${steps.join(" > ")}`);
}

/**
 * Returns the seconds that `outage` spent in each recovery phase, rounded to milliseconds. Empty phases are
 * omitted.
 */
export function phasesOf({ outages }: Tables, outage = 0): Record<string, number> {
  const seconds = RECOVERY_PHASES.map(
    (phase) => [phase, Math.round(1000 * outages[outage][`${phase}_s`]) / 1000] as const,
  );
  return Object.fromEntries(seconds.filter(([, value]) => value > 0));
}
