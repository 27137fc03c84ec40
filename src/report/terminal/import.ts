/** What `quorate import` says: what it found, and after an earlier import what changed and what that costs. */
import type { Difference } from "../../experiment/compare/comparison.ts";
import { joined } from "../../format/joined.ts";
import { inBrackets, rough, roughly, TIME } from "../../format/rough.ts";
import type { Estate } from "../../import/write/estate.ts";
import { warningsText } from "./warnings.ts";
import { wrap } from "./wrap.ts";

export interface Imported {
  readonly estate: Estate;
  readonly estateFile: string;
  /** Sentences on the scenario: that it was written, what shares its fate, what is perhaps not meant. */
  readonly remarks: readonly string[];
  readonly warnings: readonly string[];
  /** Since an earlier import. */
  readonly since?: Since;
  /** The command to type next. */
  readonly next: string;
}

export interface Since {
  readonly changes: readonly string[];
  /** Downtime a year with this estate, less that with the earlier one; by service. */
  readonly differences: readonly Difference[];
  /** Why the check fails; none if it does not. */
  readonly failures: readonly string[];
}

const CHANGES_MAX = 5;
const SERVICES_MAX = 3;
const WARNINGS_MAX = 2;

/** `width`: characters a line may have. */
export function importText(
  { estate, estateFile, remarks, warnings, since, next }: Imported,
  width: number,
): string {
  const found = [
    `${estateFile}: ${estate.summary}.`,
    ...(estate.leftOut === "" ? [] : [`VMs left out: ${estate.leftOut}.`]),
  ];
  const checks = [
    ...estate.checks.map((text) => `${text[0].toUpperCase()}${text.slice(1)}.`),
    ...first(warnings, WARNINGS_MAX, "; quorate validate tells them"),
  ];
  const parts = [
    ...[...(since === undefined ? [] : sinceParagraphs(since)), [...found, ...remarks]].map((sentences) =>
      paragraph(sentences, width),
    ),
    warningsText(checks, width),
    `Next: ${next}\n`,
  ];
  return parts.filter((part) => part !== "").join("\n");
}

function paragraph(sentences: readonly string[], width: number): string {
  return sentences
    .flatMap((text) => wrap(text, width - 2).map((line, i) => `${i === 0 ? "" : "  "}${line}\n`))
    .join("");
}

function first(texts: readonly string[], most: number, what: string): readonly string[] {
  return texts.length <= most + 1
    ? texts
    : [...texts.slice(0, most), `And ${texts.length - most} more${what}.`];
}

function sinceParagraphs({ changes, differences, failures }: Since): string[][] {
  if (changes.length === 0) return [["Nothing has changed since the last import."]];
  const list = (title: string, items: readonly string[]) =>
    items.length === 0 ? [] : [title, ...items.map((item) => `- ${item}`)];
  return [
    [
      ...list("Since the last import", first(changes, CHANGES_MAX, "")),
      ...list("What that means", meaningOf(differences)),
    ],
    failures.length === 0 ? [] : [`The check fails: ${joined(failures)}.`],
  ];
}

/** The services that are surely other, the worst first; of the rest how much it can be at most. */
function meaningOf(differences: readonly Difference[]): string[] {
  const sure = differences
    .filter(({ lower, upper }) => lower > 0 || upper < 0)
    .sort((a, b) => b.estimate - a.estimate);
  const lines = sure.map(({ service, estimate, lower, upper }) => {
    const [low, high] = [lower, upper].map(Math.abs).sort((a, b) => a - b);
    const time = inBrackets(roughly({ estimate: Math.abs(estimate), lower: low, upper: high }, TIME));
    return `${service} is down ${time} ${estimate > 0 ? "more" : "less"} a year.`;
  });
  const others = differences.filter((one) => !sure.includes(one));
  const open = Math.max(0, ...others.flatMap(({ lower, upper }) => [-lower, upper]));
  const within = open > 0 && Number.isFinite(open) ? `: at most ${rough(open, TIME)} a year` : "";
  const who =
    others.length === 1 ? others[0].service : sure.length > 0 ? "the other services" : "any service";
  return [
    ...first(lines, SERVICES_MAX, " services"),
    ...(others.length === 0 ? [] : [`No difference is shown for ${who}${within}.`]),
  ];
}
