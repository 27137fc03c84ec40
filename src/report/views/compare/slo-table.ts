/** The tables of a comparison's SLOs, with the change in the chance of a breach. */
import type { UnitScale } from "../../../text/format/rough.ts";
import { type Blocks, numericColumn } from "../../document/document.ts";
import { BREACH_SPAN, sloRowsOf, sloTables } from "../study/slo-tables.ts";
import { baselineDifferenceCell } from "./change.ts";
import { type ComparedRuns, differencesInMetric } from "./design-pairs.ts";
import { DESIGN_COLUMN, type RunRow, rowsOfService } from "./design-rows.ts";

/** Formats a difference between percentages in points, because "%" would suggest a relative change. */
const POINTS: UnitScale = (difference) => [100 * difference, " points"];

export function comparedSloTables({ runs, differences }: ComparedRuns, names: readonly string[]): Blocks {
  return sloTables<RunRow>(
    runs[0].run,
    sloRowsOf(names.flatMap((name) => rowsOfService(runs, name))),
    [DESIGN_COLUMN],
    [
      [
        numericColumn("change vs\u00a0baseline", BREACH_SPAN),
        ({ design, service, slo }) => {
          // Paired differences are stored only for the first SLO with a window.
          const compared = service.thresholds.find(({ budget }) => budget?.window !== undefined);
          const pairs = differencesInMetric(differences, service.name, "window_breach_chance");
          return compared?.words === slo.words && baselineDifferenceCell(pairs, design, POINTS);
        },
      ],
    ],
  );
}
