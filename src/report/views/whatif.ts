/** The answers of `whatif`, for a terminal or a change ticket. */

import {
  isUnsafeFinding,
  UNSAFE_FINDING_KINDS,
  type WhatIfAnswer,
  type WhatIfFinding,
  type WhatIfTable,
} from "../../analysis/whatif/answer.ts";
import { formatDuration } from "../../text/format/format.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import { joined } from "../../text/format/joined.ts";
import { type Blocks, type Document, list, quietLine, section, table, text } from "../document/document.ts";
import { whatifChecksView } from "./whatif-checks.ts";
import {
  type WhatIfViewOptions,
  whatifCaveatsView,
  whatifFindingLine,
  whatifNextStepsView,
} from "./whatif-context.ts";
import { rollingRebootSentences, rollingRebootTitle, stepsNotSafeView } from "./whatif-roll.ts";

const HEADINGS: Readonly<Record<WhatIfFinding["kind"], string>> = {
  blocked: "Blocks the drain",
  interrupted: "Goes down",
  stranded: "Does not run again",
  erased: "Loses data",
  exposed: "Exposed meanwhile",
  noted: "Also happens",
};
const TONES = { safe: "good", unsafe: "bad", unknown: "warn" } as const;

/**
 * The number of list items that fit on one screen. This total is divided equally among the lists of an
 * answer.
 */
const ITEMS_ON_SCREEN = 10;

function listOf(heading: string, items: readonly string[], most: number): Blocks {
  if (most === Infinity) return section({ title: heading }, list(items));
  const count = items.length > most ? ` (${most} of ${items.length}; --markdown lists all)` : "";
  return items.length > 0 && [text(`${heading}${count}:`), list(items.slice(0, most))];
}

export function whatifView(answer: WhatIfAnswer, view: WhatIfViewOptions): Document {
  const { verdict, drains, roll } = answer;
  const lists = (roll && !view.isWhole ? briefRollLists(answer) : listsOf(answer)).filter(
    ([, items]) => items.length > 0,
  );
  const most = view.isWhole ? Infinity : Math.ceil(ITEMS_ON_SCREEN / lists.length);
  return {
    title: `What if you ${roll ? rollingRebootTitle(answer, roll) : stepsOf(answer)}?`,
    blocks: [
      text(
        { text: `Verdict: ${verdict}`, tone: TONES[verdict] },
        ...(roll ? rollingRebootSentences(roll) : drains.map(drainSentence)),
      ),
      roll && stepsNotSafeView(roll, view.isWhole),
      lists.map(([heading, items]) => listOf(heading, items, most)),
      mayOnlyWait(answer) &&
        text("If the drained nodes return soon, ask with --reboot, which lets pods wait."),
      whatifNextStepsView(answer),
      whatifCaveatsView(answer, view, verdict === "safe"),
      whatifChecksView(answer, view.isWhole),
    ],
  };
}

/**
 * Returns whether the only problem with a drain, without reboots or failures, is that some pods fit on no
 * other node and would stay pending.
 */
function mayOnlyWait({ findings, failures, reboots }: WhatIfAnswer): boolean {
  const harms = findings.filter(isUnsafeFinding);
  const isPending = ({ kind, checks }: WhatIfFinding): boolean =>
    kind === "stranded" && checks?.includes("scheduling") === true;
  return failures.length === 0 && reboots === undefined && harms.length > 0 && harms.every(isPending);
}

function stepsOf({ drains, reboots = [], failures }: WhatIfAnswer): string {
  const drained = drains.slice(0, drains.length - reboots.length).map(({ name }) => name);
  const steps = [
    drained.length > 0 && `drain ${joined(drained)}`,
    reboots.length > 0 && `reboot ${joined(reboots)}`,
  ].filter(Boolean);
  if (failures.length === 0) return steps.join(", and then ");
  return [steps.join(", "), `lose ${joined(failures)}`]
    .filter(Boolean)
    .join(reboots.length > 0 ? ", and meanwhile " : ", and then ");
}

type TitledList = readonly [heading: string, items: readonly string[]];

function listsOf({ findings, unknowns, already }: WhatIfAnswer): TitledList[] {
  const open = findings.filter(({ accepted }) => !accepted);
  return [
    ...Object.entries(HEADINGS).map(
      ([kind, heading]): TitledList => [
        heading,
        open.filter((each) => each.kind === kind).map(whatifFindingLine),
      ],
    ),
    ["Accepted", findings.filter(({ accepted }) => accepted).map(whatifFindingLine)],
    ["Unknown", unknowns],
    ["Already broken or out of service", already],
  ];
}

/**
 * Returns the one-screen lists of findings for a roll, with each workload or other subject listed once.
 * Unsafe steps are listed separately by `stepsNotSafeView`.
 */
function briefRollLists({ findings, already }: WhatIfAnswer): TitledList[] {
  const once = (some: readonly WhatIfFinding[]): string[] =>
    groupByKey(some, ({ subject, workload = subject }) => workload).map(([, same]) =>
      whatifFindingLine(same[0]),
    );
  // Lasting exposures come before temporary ones. Within each group, exposures of a control plane's quorum
  // come first.
  const rankOf = ({ lasts, checks }: WhatIfFinding): number =>
    Number(!lasts) + Number(!checks?.includes("quorum")) / 2;
  const exposed = findings.filter(({ kind }) => kind === "exposed").sort((a, b) => rankOf(a) - rankOf(b));
  return [
    [HEADINGS.exposed, once(exposed)],
    ["Accepted, at the first step that has it", once(findings.filter(({ accepted }) => accepted))],
    ["Already broken or out of service", already],
  ];
}

function drainSentence({
  name,
  sometimes,
  duration_s,
  undecided,
  manual,
}: WhatIfAnswer["drains"][number]): string {
  if (undecided) return `The drain of ${name} may be blocked.`;
  if (duration_s === null) return `The drain of ${name} is ${sometimes ? "sometimes " : ""}blocked.`;
  if (manual)
    return `The drain of ${name} needs manual migrations, which take about ${formatDuration(duration_s)}.`;
  return `The drain of ${name} finishes ${duration_s < 1 ? "at once" : `in about ${formatDuration(duration_s)}`}.`;
}

export function whatifTableView(answers: WhatIfTable, view: WhatIfViewOptions): Document {
  const { rows, already } = answers;
  return {
    title: "What if you drain, lose or reboot each node, host or location?",
    blocks: [
      table("The verdict on a drain, a failure and a reboot, worst first", rows, [
        ["name", ({ name }) => name],
        ["kind", ({ kind }) => kind],
        ["drain", ({ drain }) => summaryOf(drain)],
        ["failure", ({ failure }) => summaryOf(failure)],
        ["reboot", ({ reboot }) => (reboot ? summaryOf(reboot) : "")],
      ]),
      listOf("Already broken or out of service", already, view.isWhole ? Infinity : ITEMS_ON_SCREEN / 2),
      text(quietLine("For the reasons, add --drain NAME, --fail NAME or --reboot NAME.")),
      whatifCaveatsView(answers, view, true),
      whatifChecksView(answers, view.isWhole),
    ],
  };
}

/** Returns the verdict with its gravest reason, such as "unsafe: 2 down". */
function summaryOf({ verdict, findings }: WhatIfAnswer): string {
  const gravest = UNSAFE_FINDING_KINDS.map((kind) =>
    findings.filter((each) => each.kind === kind && !each.accepted),
  ).find(({ length }) => length > 0);
  if (gravest === undefined) return verdict;
  const [{ kind, sometimes }] = gravest;
  const counted = `${gravest.length} ${kind === "interrupted" ? "down" : kind}`;
  return `unsafe: ${sometimes ? "sometimes " : ""}${kind === "blocked" ? kind : counted}`;
}
