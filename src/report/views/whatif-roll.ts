/** Formats the answer of `whatif --roll`. */

import {
  isUnsafeFinding,
  UNSAFE_FINDING_KINDS,
  type WhatIfAnswer,
  type WhatIfRoll,
  type WhatIfStep,
} from "../../analysis/whatif/answer.ts";
import { formatCountWithNoun, formatDuration } from "../../text/format/format.ts";
import { joined } from "../../text/format/joined.ts";
import { formatAbridgedNameList } from "../../text/format/name-list.ts";
import { type Blocks, list, section, text } from "../document/document.ts";
import { whatifFindingLine } from "./whatif-context.ts";

const NAMES_MAX = 3;

export function rollingRebootTitle({ reboots = [] }: WhatIfAnswer, { parallel }: WhatIfRoll): string {
  const pace = parallel === 1 ? "one after another" : `${parallel} at a time`;
  // The names are not sorted, because the reboot order affects the verdict.
  const names =
    reboots.length > NAMES_MAX
      ? `${reboots.length} machines (first ${reboots[0]}, last ${reboots.at(-1)})`
      : joined(reboots);
  return `reboot ${names}${reboots.length > 1 ? `, ${pace}` : ""}`;
}

export function rollingRebootSentences(roll: WhatIfRoll): string[] {
  const { steps, unreached, duration_s, largest_parallel, tested_parallel, tested_all } = roll;
  const stop = steps.findIndex((step) => step.duration_s === null);
  const before = steps.slice(0, stop).reduce((sum, step) => sum + (step.duration_s ?? 0), 0);
  const isBlocked = steps[stop]?.findings.some(({ kind, sometimes }) => kind === "blocked" && !sometimes);
  const rest =
    unreached.length > 0
      ? ` It does not reach ${formatAbridgedNameList(unreached, NAMES_MAX, " and ")}.`
      : "";
  const time =
    duration_s === null
      ? `The roll ${isBlocked ? "stops" : "may stop"} at step ${stop + 1}${stop > 0 ? `, after about ${formatDuration(before)}` : ""}.${rest}`
      : `The roll takes about ${formatDuration(duration_s)}, in ${formatCountWithNoun(steps.length, "step")}.`;
  const largest =
    largest_parallel === null
      ? `No ${tested_all ? "" : "tested "}value of --parallel gives a safe verdict for this order.`
      : `The largest ${tested_all ? "" : "tested "}--parallel for which this order is safe is ${largest_parallel}.`;
  return [
    time,
    tested_all ? largest : `${largest} Only some values were tested: ${tested_parallel.join(", ")}.`,
  ];
}

/** Gives one line for each step that is not safe. */
export function stepsNotSafeView({ steps }: WhatIfRoll, isWhole: boolean): Blocks {
  const lines = steps.flatMap((step, i) => (step.verdict === "safe" ? [] : stepLine(step, i + 1, isWhole)));
  const title = "Steps that are not safe";
  return lines.length > 0 && (isWhole ? section({ title }, list(lines)) : [text(`${title}:`), list(lines)]);
}

function stepLine(
  { names, verdict, findings, unknowns }: WhatIfStep,
  number: number,
  isWhole: boolean,
): string {
  const harms = UNSAFE_FINDING_KINDS.flatMap((kind) =>
    findings.filter((each) => each.kind === kind && isUnsafeFinding(each)),
  );
  const [first, ...others] = [
    ...harms.map((harm) => whatifFindingLine({ ...harm, step: undefined })),
    ...unknowns,
  ];
  const more = others.length > 0 ? ` (${others.length} more ${isWhole ? "below" : "in --markdown"})` : "";
  return `Step ${number} (${formatAbridgedNameList(names, NAMES_MAX)}) is ${verdict}. ${first}${more}`;
}
