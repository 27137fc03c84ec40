/** Checks that the designs of a study refer to one period: a year, or drills of one length. */
import { isScriptOnly } from "../../model/injection/without-random-faults.ts";
import type { Model } from "../../model/model.ts";
import { formatPeriodLength } from "../../text/format/span.ts";

/** Returns why the downtimes of `models` cannot be compared, if they cannot. */
export function periodMismatchOf(models: readonly Model[]): string | undefined {
  const drills = models.filter(isScriptOnly);
  const yearly = models.find((model) => !drills.includes(model));
  if (drills.length === 0) return undefined;
  if (yearly !== undefined)
    return `${drills[0].name} has only scripted faults, so its downtime cannot be compared with the yearly downtime of ${yearly.name}; show them side by side with quorate run`;
  const lengthOf = ({ horizon, warmUp }: Model): number => horizon - warmUp;
  const other = drills.find((model) => lengthOf(model) !== lengthOf(drills[0]));
  return (
    other &&
    `the drill ${drills[0].name} lasts ${formatPeriodLength(lengthOf(drills[0]))}, but ${other.name} lasts ${formatPeriodLength(lengthOf(other))}; give them the same horizon, for example with --horizon`
  );
}
