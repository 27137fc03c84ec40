/** Exports the edits and injected faults of a playground session as scenario YAML. */

import { Document, visit } from "yaml";
import { hasRandomFaults } from "../../model/injection/without-random-faults.ts";
import type { Model } from "../../model/model.ts";
import type { ResolvedScenario } from "../../scenario/load/load.ts";
import { type InjectedFault, scriptEntriesOf } from "./injected-faults.ts";

export interface ExportedYaml {
  /**
   * The YAML for the scenario keys `only` and `script`, including the script entries that the scenario
   * already had.
   */
  readonly script: string;
  /** The whole scenario with the user's edits and the new script, but without comments and variants. */
  readonly scenario: string;
  /**
   * Whether the export dropped the scenario's reference to a file of recorded outages. The scenario key
   * `script` can hold either such a file or a list of faults, so the injected faults replace the file.
   */
  readonly replacesRecordedOutages: boolean;
}

/** Returns the scenario and its script as YAML, with the injected `faults` added to the script. */
export function exportYaml(
  { written, scenario, record }: ResolvedScenario,
  model: Model,
  faults: readonly InjectedFault[],
): ExportedYaml {
  // A script would turn a scenario without random failures into a drill, which begins new.
  const start = model.start.state === "settled" && !hasRandomFaults(model) && { initialState: "settled" };
  const before = Array.isArray(written.script) ? written.script : [];
  const script =
    faults.length === 0 ? written.script : [...before, ...scriptEntriesOf(faults, scenario.horizon)];
  return {
    script: yamlOf({ only: written.only, ...start, script }),
    scenario: yamlOf({ ...written, ...start, script }),
    replacesRecordedOutages: record !== undefined && faults.length > 0,
  };
}

/** Serializes `data` as YAML, with each map of scalars on one line as in handwritten scenarios. */
function yamlOf(data: object): string {
  const document = new Document(data);
  visit(document, {
    Map: (key, node) => {
      node.flow = key !== null && Object.values(node.toJSON()).every((value) => typeof value !== "object");
    },
  });
  return document.toString({ flowCollectionPadding: false, lineWidth: 0 });
}
