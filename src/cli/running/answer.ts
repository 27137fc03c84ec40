/** The short answer of `run` and `compare`, with what is to be said of their files and what to do next. */
import type { Result } from "../../experiment/result/result.ts";
import { type Brief, paragraphOf, type Sentence } from "../../report/brief/brief.ts";
import { briefMarkdown } from "../../report/markdown.ts";
import { appearanceOf } from "../../report/terminal/appearance.ts";
import { blocksText, briefText } from "../../report/terminal/brief.ts";
import { warningLine } from "../../report/terminal/warnings.ts";
import type { ReadScenario } from "../input/scenarios.ts";
import type { RunArguments } from "../options/run.ts";

/** `next` is for whoever sits at the terminal. */
export function answerText(
  title: string,
  brief: Brief,
  notes: readonly Sentence[],
  next: readonly string[],
  { markdown }: RunArguments,
): string {
  if (markdown) return briefMarkdown(title, [...brief, ...paragraphOf(notes)]);
  return (
    briefText(title, brief, appearanceOf(process.stdout)) +
    notesText([...notes, ...next.map((text) => ({ text }))])
  );
}

export function notesText(notes: readonly Sentence[]): string {
  return notes.length === 0 ? "" : `${blocksText(paragraphOf(notes), appearanceOf(process.stdout))}\n`;
}

/** Each once: what is perhaps not meant, and what most downtime is from though no line says how often that fails. */
export function notesOn(scenarios: readonly ReadScenario[], runs: readonly Result[]): Sentence[] {
  const warnings = scenarios
    .flatMap((one) => one.warnings)
    .filter(
      (one, i, all) =>
        all.findIndex(
          ({ file, path, message }) => file === one.file && path === one.path && message === one.message,
        ) === i,
    );
  const rates = runs.flatMap(({ services }, i) => {
    const first = services.flatMap(({ shares }) => shares.downtime_share[0]?.of ?? []);
    return scenarios[i].unsaid
      .filter(({ cause }) => first.includes(cause))
      .map(({ cause, rate }) => `${cause} ${rate}`);
  });
  return [
    ...warnings.map(warningLine),
    ...(rates.length === 0
      ? []
      : [`decided by defaults: ${[...new Set(rates)].join(", ")}; sources: quorate explain`]),
  ].map((text) => ({ text, tone: "warn" }));
}

/** Of those that an interruption left out. */
export function notBegun(names: readonly string[]): Sentence[] {
  return names.map((name) => ({ text: `${name}: interrupted before it began`, tone: "warn" }));
}

export const MIDDLE_VALUES: Sentence = {
  text: "Ranges have their middle values here; run and compare play all that may be true.",
  tone: "warn",
};
