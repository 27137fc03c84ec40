import { DOWNTIME_FLOOR } from "../../statistics/nines.ts";

/**
 * Returns "< 1 s" if the annual downtime `seconds` is below `DOWNTIME_FLOOR` in magnitude. Otherwise returns
 * `exact`, the caller's formatted text for that downtime.
 */
export function flooredDowntimeText(seconds: number, exact: string): string {
  return Math.abs(seconds) < DOWNTIME_FLOOR ? `< ${DOWNTIME_FLOOR} s` : exact;
}
