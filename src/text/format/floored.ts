import { ANNUAL_DOWNTIME_FLOOR } from "../../statistics/nines.ts";

/**
 * Returns "< 1 s" if the annual downtime `seconds` is below `ANNUAL_DOWNTIME_FLOOR` in magnitude. Otherwise
 * returns `exact`, the caller's formatted text for that downtime.
 */
export function downtimeTextOrUnderOneSecond(seconds: number, exact: string): string {
  return Math.abs(seconds) < ANNUAL_DOWNTIME_FLOOR ? `< ${ANNUAL_DOWNTIME_FLOOR} s` : exact;
}
