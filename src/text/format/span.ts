import { DAY, YEAR } from "../units.ts";

/**
 * Periods shorter than this (one month, in seconds) are never shown in years. Between a month and a year, a
 * period that is a whole number of days is shown in days ("90 days"), and any other in years ("0.5 years").
 */
const YEARS_FROM = YEAR / 12;

/** Formats the length of an observation or planning period: "1 year", "0.5 years", "90 days", "0.5 h". */
export function formatPeriodLength(seconds: number): string {
  if (seconds < DAY) return `${Number((seconds / 3600).toPrecision(3))} h`;
  if (seconds < YEARS_FROM || (seconds < YEAR && seconds % DAY === 0)) return inUnit(seconds / DAY, "day");
  return inUnit(seconds / YEAR, "year");
}

function inUnit(value: number, unit: string): string {
  const rounded = Number(value.toPrecision(3));
  return rounded === 1 ? `1 ${unit}` : `${rounded} ${unit}s`;
}
