/** The designs of a sweep that cannot be chosen because they are overloaded after a failure. */

import { RUN_MANIFEST_FILE } from "../../../storage/run-folder.ts";
import { formatCountWithNoun } from "../../../text/format/format.ts";
import { list, quietLine, type Section, section, text } from "../../document/document.ts";
import type { SweepReportData } from "../../read/sweep.ts";
import { designName } from "./names.ts";

/**
 * Lists at most `limit` overloaded designs, each with the failure that overloads it and the resource that it
 * lacks.
 */
export function overloadedDesignsSection(data: SweepReportData, limit: number): Section | undefined {
  const { overloaded = [] } = data.run;
  if (overloaded.length === 0) return undefined;
  const lines = overloaded.slice(0, limit).map(({ point, values, reason }) => {
    const name = designName(data, { number: point, values: values.map((value) => value ?? undefined) });
    return `Design ${name}: ${reason}`;
  });
  const rest = overloaded.length - lines.length;
  return section(
    { title: "Excluded for lack of capacity" },
    list(lines),
    text(rest > 0 && quietLine(`See ${RUN_MANIFEST_FILE} for ${formatCountWithNoun(rest, "more design")}.`)),
  );
}
