import { DAY, YEAR } from "../units.ts";

/**
 * The shortest period, in seconds, that is shown in years rather than days. A longer period is still shown in
 * days if it is a whole number of days and under a year.
 */
const YEARS_FROM = YEAR / 12;

/** Formats the length of an observation or planning period: "1 year", "0.5 years", "90 days", "0.5 h". */
export function formatSpan(seconds: number): string {
  if (seconds < DAY) return `${Number((seconds / 3600).toPrecision(3))} h`;
  if (seconds < YEARS_FROM || (seconds < YEAR && seconds % DAY === 0)) return inUnit(seconds / DAY, "day");
  return inUnit(seconds / YEAR, "year");
}

function inUnit(value: number, unit: string): string {
  const rounded = Number(value.toPrecision(3));
  return rounded === 1 ? `1 ${unit}` : `${rounded} ${unit}s`;
}
