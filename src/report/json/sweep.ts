/**
 * Builds the output of `quorate sweep --json`: the fields of run.json, the conclusion, the folder, each
 * design's results and each parameter's sensitivity.
 */
import type { SweepOutcome } from "../../analysis/sweep/outcome.ts";
import { sweepRows } from "../../analysis/sweep/tables.ts";
import { type SweepReportData, sweepReportDataOf } from "../read/sweep.ts";
import { designHasSlo, sweepAnswerOf } from "../views/sweep/answer.ts";
import { parameterFindingSentences } from "../views/sweep/finding.ts";

export function sweepJson(outcome: SweepOutcome): Record<string, unknown> {
  const { sweep, options, points, sensitivities } = outcome;
  const data = sweepReportDataOf(outcome);
  const { version, quorate, format, engine, command, seed, confidence, ...rest } = data.run;
  return {
    version,
    quorate,
    format,
    engine,
    command,
    seed,
    confidence,
    conclusion: sweepConclusionJson(data),
    ...rest,
    folder: options.folder,
    points: sweepRows(sweep.parameters, points),
    sensitivity: sensitivities,
  };
}

export interface SweepConclusionJson {
  /** The number of the recommended design, or null if none qualifies. */
  readonly design: number | null;
  readonly decided: boolean;
  readonly confidence: number | null;
  readonly sentences: readonly string[];
}

/**
 * Returns which design a sweep recommends. If the sweep ran a statistical selection, `design` is the winner.
 * Otherwise `design` is the cheapest one that meets every SLO, and `confidence` is null. With neither a
 * selection nor an SLO, the function returns null.
 */
export function sweepConclusionJson(data: SweepReportData): SweepConclusionJson | null {
  const { selection } = data.run;
  if (selection === undefined && !data.designs.some(designHasSlo)) return null;
  const { design, goal, sentences } = sweepAnswerOf(data);
  const cheapest = goal === "cheapest" ? design?.number : undefined;
  return {
    design: selection === undefined ? (cheapest ?? null) : selection.selected,
    decided: selection?.decided ?? false,
    confidence: selection?.confidence ?? null,
    sentences: [...parameterFindingSentences(data), ...sentences],
  };
}
