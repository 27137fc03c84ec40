/** Decides from when on each class is forced in the default warm-up. */

import type { Model } from "../../../model/model.ts";
import { FailureSourceNumbers } from "../../../model/source-numbers.ts";
import { SettlingTimes } from "../../../model/start/warm-up.ts";
import type { FailureClass } from "./sources/source-classes.ts";
import { timedFailureProcesses } from "./sources/unforced-classes.ts";

/**
 * Returns, for each class, the earliest time at which its failures can still do harm after time 0. Earlier
 * ones are left to chance. Failures on demand are forced throughout.
 */
export function firstForcingTimes(model: Model, classes: readonly FailureClass[]): Float64Array {
  const { warmUp } = model.start;
  if (warmUp === 0) return new Float64Array(classes.length);
  const times = new SettlingTimes(model);
  const timed = timedFailureProcesses(model);
  const { firstCommonCause, firstDiskLoss } = new FailureSourceNumbers(model);
  return Float64Array.from(classes, ({ members: [source] }) => {
    if (source >= firstDiskLoss) return -warmUp;
    const cause = model.commonCauses[source - firstCommonCause];
    const aftermath = [cause?.spread, cause?.jointFailure?.noticed, ...times.aftermathOf(timed[source])];
    return 0 - Math.min(warmUp, times.of(aftermath));
  });
}
