import { DAY, YEAR } from "../units.ts";

/** Times shorter than this are not told in years, s; nor are whole days below a year. */
const SHORT = YEAR / 12;

/** "1 year", "0.5 years", "90 days", "0.5 h": how long something was observed or is planned for. */
export function formatSpan(seconds: number): string {
  if (seconds < DAY) return `${Number((seconds / 3600).toPrecision(3))} h`;
  if (seconds < SHORT || (seconds < YEAR && seconds % DAY === 0)) return counted(seconds / DAY, "day");
  return counted(seconds / YEAR, "year");
}

function counted(value: number, unit: string): string {
  const rounded = Number(value.toPrecision(3));
  return rounded === 1 ? `1 ${unit}` : `${rounded} ${unit}s`;
}
