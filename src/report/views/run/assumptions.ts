/** Every input of the scenario with its source: assumptions first, then defaults, then what the user set. */

import { plausibleRangeText } from "../../../catalog/sourced-default.ts";
import type { ExplainedValue } from "../../../scenario/index.ts";
import { ORIGINAL_REPORT_FILE } from "../../../storage/run-folder.ts";
import { groupByKey } from "../../../text/format/grouped.ts";
import { groupedTable, type Section, section, text } from "../../document/document.ts";
import type { RunReportData } from "../../read/run-data.ts";

const ORIGINS: readonly (readonly [origin: ExplainedValue["origin"], title: string])[] = [
  ["assumption", "Assumptions without a measured source"],
  ["platform default", "Platform defaults"],
  ["field data", "Published failure data"],
  ["set by you", "Set in the scenario"],
  ["default", "Other defaults"],
];

/** Lists a run's inputs, grouped by origin. Inputs that are identical in the `baseline` run are omitted. */
export function inputsByOriginSection(
  run: RunReportData,
  prefix: string,
  baseline?: RunReportData,
): Section | undefined {
  const summary = "Every input and its source";
  const heading = {
    id: `${prefix}assumptions`,
    title: "Inputs and assumptions",
    summary,
    fold: "screen",
  } as const;
  const inputs = run.inputs.values;
  if (inputs === undefined) return section(heading, text(notStored(run.result.run.quorate)));
  const shared = new Set(baseline?.inputs.values?.map(keyOf));
  const listed = inputs.filter((value) => !shared.has(keyOf(value)));
  return section(
    heading,
    text(
      baseline === undefined
        ? "The results are only as accurate as these inputs. Measure the ones that are uncertain and cause much downtime."
        : sharedWith(baseline, inputs, listed.length),
    ),
    ORIGINS.map(([origin, title]) => {
      const values = listed.filter((value) => value.origin === origin);
      const groups = groupByKey(values, (value) => value.section).map(([name, rows]) => ({
        title: name || "scenario",
        rows,
      }));
      return section(
        { title: `${title} (${values.length})`, fold: "screen" },
        groupedTable(title, groups, [
          ["key", ({ section: parent, path }) => (parent === "" ? path : path.slice(parent.length + 1))],
          ["value", ({ value }) => value],
          [
            "source or meaning",
            ({ source, range, meaning }) =>
              range ? `${source}. ${plausibleRangeText(range)}.` : (source ?? meaning),
          ],
        ]),
      );
    }),
  );
}

function keyOf({ path, value, origin, source }: ExplainedValue): string {
  return JSON.stringify([path, value, origin, source]);
}

/**
 * Explains that an old run stored no default values. The current defaults may differ, so they are not listed.
 */
function notStored(quorate: string): string {
  return `quorate ${quorate} did not store the defaults that were in force. They are listed in the report that it wrote, which is kept as ${ORIGINAL_REPORT_FILE} when a newer version replaces it. The scenario itself is shown below, and quorate explain lists today's defaults for it.`;
}

function sharedWith(baseline: RunReportData, inputs: readonly ExplainedValue[], listed: number): string {
  const { name } = baseline.result.run.scenario;
  const paths = new Set(inputs.map(({ path }) => path));
  const absent = (baseline.inputs.values ?? []).filter(({ path }) => !paths.has(path)).length;
  const shared = `${listed === 0 ? "All" : "The other"} ${inputs.length - listed} inputs are the same as in ${name}, and are listed there.`;
  return absent === 0 ? shared : `${shared} This design lacks ${absent} of the inputs of ${name}.`;
}
