/** The restarts, migrations, rollouts and quorum losses of each design. */

import { designVariantName } from "../../../analysis/sweep/parameters/names.ts";
import { changesInRows } from "../../../metrics/estimates/changes.ts";
import { quorumsInRows } from "../../../metrics/estimates/quorums.ts";
import { groupByKey } from "../../../text/format/grouped.ts";
import { UNITLESS_SCALE } from "../../../text/format/rough.ts";
import { type Blocks, numericColumn, section, type TableColumn, table } from "../../document/document.ts";
import type { SweepReportData } from "../../read/sweep.ts";
import { isDrill } from "../period.ts";
import { boundedCell, quorumsSection } from "../quorums.ts";
import { rolloutsSection } from "../rollouts.ts";
import { withConfidenceLevel } from "../services.ts";
import { designLabel } from "./names.ts";

const ACTIVITIES = { restarts_per_year: "restarts", migrations_per_year: "live migrations" };

export function mechanismSections(data: SweepReportData): Blocks {
  if (isDrill(data)) return [];
  const byVariant = new Map(groupByKey(data.metrics ?? [], ({ variant }) => variant));
  const designs = data.designs
    .map((design) => ({
      design: designLabel(data, design),
      rows: byVariant.get(designVariantName(design)) ?? [],
    }))
    .filter(({ rows }) => rows.some(({ metric }) => metric in ACTIVITIES));
  const title = "Platform activity";
  return [
    section(
      {
        id: "activity",
        title,
        label: "Activity",
        summary: withConfidenceLevel("Restarts and migrations", data.run),
        fold: "screen",
      },
      table(title, designs, [
        ["design", ({ design }) => design],
        ...Object.entries(ACTIVITIES).map(
          ([name, label]): TableColumn<(typeof designs)[number]> => [
            numericColumn(`${label} per year`),
            ({ rows }) =>
              boundedCell(
                rows.find(({ metric }) => metric === name),
                UNITLESS_SCALE,
              ),
          ],
        ),
      ]),
    ),
    rolloutsSection(
      designs.flatMap(({ design, rows }) => changesInRows(rows).map((change) => ({ ...change, design }))),
    ),
    quorumsSection(
      designs.flatMap(({ design, rows }) => quorumsInRows(rows).map((quorum) => ({ ...quorum, design }))),
      data.run,
    ),
  ];
}
