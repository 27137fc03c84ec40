/** The output of `quorate sweep --json`: run.json, the conclusion, the folder and both tables. */
import type { SweepOutcome } from "../../analysis/sweep/outcome.ts";
import { sweepRows } from "../../analysis/sweep/tables.ts";
import { type SweepData, sweepDataOf } from "../read/sweep.ts";
import { answerOf, hasSlo } from "../views/sweep/answer.ts";

export function sweepJson(outcome: SweepOutcome): Record<string, unknown> {
  const { sweep, options, points, sensitivities } = outcome;
  const data = sweepDataOf(outcome);
  const { version, quorate, format, engine, command, seed, confidence, ...rest } = data.run;
  return {
    version,
    quorate,
    format,
    engine,
    command,
    seed,
    confidence,
    conclusion: conclusionOf(data),
    ...rest,
    folder: options.folder,
    points: sweepRows(sweep.parameters, points),
    sensitivity: sensitivities,
  };
}

/**
 * Returns the conclusion of a sweep, or null if it has no SLO and did not select a design statistically.
 * Without such a selection, `design` is the cheapest one that meets every SLO, and `confidence` is null.
 */
function conclusionOf(data: SweepData): Record<string, unknown> | null {
  const { selection } = data.run;
  if (selection === undefined && !data.designs.some(hasSlo)) return null;
  const { design, goal, sentences } = answerOf(data);
  const cheapest = goal === "cheapest" ? design?.number : undefined;
  return {
    design: selection === undefined ? (cheapest ?? null) : selection.selected,
    decided: selection?.decided ?? false,
    confidence: selection?.confidence ?? null,
    sentences,
  };
}
