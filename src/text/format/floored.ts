import { DOWNTIME_FLOOR } from "../../statistics/nines.ts";

/** Returns `exact`, the text of a downtime of `seconds` a year, or "< 1 s" if that is below the floor. */
export function flooredText(seconds: number, exact: string): string {
  return Math.abs(seconds) < DOWNTIME_FLOOR ? `< ${DOWNTIME_FLOOR} s` : exact;
}
