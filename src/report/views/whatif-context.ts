/**
 * Formats individual findings of `whatif`, the suggested next steps, and caveats such as the age of the
 * export.
 */

import {
  isUnsafeFinding,
  type WhatIfAcceptance,
  type WhatIfAnswer,
  type WhatIfContext,
  type WhatIfFinding,
} from "../../analysis/whatif/answer.ts";
import { formatDuration } from "../../text/format/format.ts";
import { joined } from "../../text/format/joined.ts";
import { quoteForShell } from "../../text/shell-word.ts";
import { DAY, MINUTE } from "../../text/units.ts";
import { type Blocks, code, list, quietLine, text, warningToneLine } from "../document/document.ts";

export interface WhatIfViewOptions {
  /** If true, no list is cut to fit one screen. */
  readonly isWhole: boolean;
  /** The current time in milliseconds since 1970, from which the age of the export is counted. */
  readonly now: number;
}

/**
 * A finding also states the worst seed's downtime if it exceeds the median downtime by more than this factor.
 */
const NOTABLE_SPREAD = 1.2;
/**
 * The maximum length of the suggested flags on one line, in characters. With its indent, the line then fits
 * 80 columns.
 */
const FLAGS_WIDTH = 78;

export function whatifFindingLine({
  text,
  step,
  sometimes,
  after_force,
  down_s,
  down_max_s,
}: WhatIfFinding): string {
  const conditions = [step && `step ${step}`, after_force && "with --force", sometimes && "sometimes"]
    .filter(Boolean)
    .join(", ");
  const prefix = conditions && `${conditions[0].toUpperCase()}${conditions.slice(1)}: `;
  if (typeof down_s !== "number" || down_max_s === undefined) return prefix + text;
  if (down_max_s === null) return `${prefix}${text} At worst, it stays down.`;
  return down_max_s > NOTABLE_SPREAD * down_s
    ? `${prefix}${text} At worst, it takes ${formatDuration(down_max_s)}.`
    : prefix + text;
}

/**
 * Lists the missing files that could settle unknown findings. If there are no such files, it shows the flags
 * that would make the verdict safe.
 */
export function whatifNextStepsView({ safe_with, next_steps, findings }: WhatIfAnswer): Blocks {
  if (next_steps) {
    const advice = "Add these exports, and check by hand what then stays unknown:";
    return [text(advice), list(next_steps)];
  }
  const losesData = findings.some((finding) => finding.kind === "erased" && isUnsafeFinding(finding));
  const what = losesData ? "this and the loss of data" : "this";
  return (
    safe_with && [text(`If you accept ${what}, these flags make the verdict safe:`), code(flagsOf(safe_with))]
  );
}

export function whatifCaveatsView(
  { warnings = [], assumed_working, exported_at, reboot_s, premises }: WhatIfContext,
  { now }: WhatIfViewOptions,
  isSafe: boolean,
): Blocks {
  const notes = [
    isSafe && premises && `"Safe" presumes that ${joined(premises)}.`,
    assumed_working && `Not in the exports, and assumed to work: ${joined(assumed_working)}.`,
    reboot_s && rebootSentence(reboot_s),
    exported_at && ageSentence(exported_at, now),
  ];
  return text(...warnings.map(warningToneLine), ...notes.flatMap((note) => (note ? quietLine(note) : [])));
}

function flagsOf({ tolerate, ignore = [], force }: WhatIfAcceptance): string {
  const duration = tolerate && (tolerate > 2 * MINUTE ? `${tolerate / MINUTE}m` : `${tolerate}s`);
  const flags = [
    duration && `--tolerate ${duration}`,
    ...ignore.map((pattern) => `--ignore ${quoteForShell(pattern)}`),
    force && "--force",
  ].filter(Boolean);
  return flags.join(flags.join(" ").length > FLAGS_WIDTH ? " \\\n" : " ");
}

function rebootSentence({ vm, machine }: NonNullable<WhatIfContext["reboot_s"]>): string {
  if (vm === undefined || machine === undefined)
    return `A reboot is assumed to take ${formatDuration(vm ?? machine ?? 0)}.`;
  return `A reboot is assumed to take ${formatDuration(vm)} for a VM, and otherwise ${formatDuration(machine)}.`;
}

function ageSentence(time: string, now: number): string {
  const age = (now - Date.parse(time)) / 1000;
  if (age < 1) return `The newest object of the export is from ${time}.`;
  const rounded = age > DAY ? Math.ceil(age / DAY) * DAY : age;
  return `The export is at most ${formatDuration(rounded)} old; its newest object is from ${time}.`;
}
