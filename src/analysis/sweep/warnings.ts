/** Builds the warnings of a sweep. */
import type { Resolved } from "../../scenario/index.ts";
import { toWarning, type Warning } from "../../warnings/warning.ts";
import type { DesignMatrix } from "./design.ts";
import { SENSITIVITY_REPLICATIONS_MIN } from "./sensitivity.ts";

/** Returns warnings for the features of a scenario that a sweep does not evaluate. */
export function scenarioWarnings({ ranges }: Resolved): Warning[] {
  const parameters = new Set(ranges.map(({ input }) => input)).size;
  if (parameters === 0) return [];
  return [toWarning({ code: "sweep-fixes-uncertain-parameters", parts: [], figures: { parameters } })];
}

/** The fields of a sweep's run.json from which its warnings are derived. */
interface SweepSummary {
  readonly design: { readonly kind: DesignMatrix["plan"]["kind"]; readonly points: number };
  readonly replications: { readonly per_point: number };
  readonly selection?: object;
  readonly interrupted: boolean;
}

/**
 * Returns the scenario's warnings, plus warnings if the sweep was interrupted or too small. The added
 * warnings are computed from the sweep's summary and replication counts, so they also appear for results
 * saved by older releases.
 */
export function sweepWarnings(
  { design, replications, selection, interrupted }: SweepSummary,
  designs: readonly { readonly replications: number }[],
  ofScenario: readonly Warning[],
): Warning[] {
  const warnings = [...ofScenario];
  if (interrupted) {
    const complete = designs.filter((point) => point.replications >= replications.per_point).length;
    const partial = designs.filter((point) => point.replications > 0).length - complete;
    const figures = { designs: design.points, ...(selection === undefined && { complete, partial }) };
    warnings.unshift(toWarning({ code: "sweep-interrupted", parts: [], figures }));
  }
  const hasSensitivity = selection === undefined && design.kind !== "latin" && design.kind !== "table";
  if (hasSensitivity && replications.per_point < SENSITIVITY_REPLICATIONS_MIN) {
    const figures = { replications: replications.per_point, minimum: SENSITIVITY_REPLICATIONS_MIN };
    warnings.push(toWarning({ code: "sweep-without-sensitivity", parts: [], figures }));
  }
  return warnings;
}
