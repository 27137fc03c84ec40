/** Exports the edits and injected faults of a playground session as scenario YAML. */

import { Document, visit } from "yaml";
import { hasRandomFaults } from "../../model/injection/without-random-faults.ts";
import type { Model } from "../../model/model.ts";
import type { ResolvedScenario } from "../../scenario/load/load.ts";
import { writtenEntriesOf } from "../../scenario/load/load.ts";
import { withOutageLogFiles } from "../../scenario/schema/script.ts";
import { quoteForShell } from "../../text/shell-word.ts";
import { type InjectedFault, isWithinHorizon, scriptEntriesOf } from "./injected-faults.ts";

/** The name under which a scenario is downloaded. */
export const EXPORTED_FILE = "played.yaml";

/** Returns the option that a command needs to use `seed`, with its leading space. */
export function seedOption(seed: string): string {
  return seed === "1" ? "" : ` --seed ${quoteForShell(seed)}`;
}

export interface ExportedYaml {
  /** The whole scenario with the user's edits and the new script, but without comments and variants. */
  readonly scenario: string;
  /** The outage logs that the scenario reads from its own folder. */
  readonly logs: readonly { readonly name: string; readonly text: string }[];
}

/** Returns the scenario as YAML, with the injected `faults` added to its script. The script comes first. */
export function exportYaml(
  resolved: ResolvedScenario,
  model: Model,
  faults: readonly InjectedFault[],
): ExportedYaml {
  const { scenario, files, records } = resolved;
  // A script would turn a scenario without random failures into a drill, which begins new.
  const start = model.start.state === "settled" && !hasRandomFaults(model) && { initialState: "settled" };
  const { script: own, ...rest } = writtenEntriesOf(resolved);
  // A browser saves all files to one folder.
  const logs = records.map(({ spec: { file } }) => ({
    name: file.replace(/^.*[\\/]/, ""),
    text: files[file],
  }));
  const moved = withOutageLogFiles(own, (log) => logs[log].name);
  const entries = typeof moved === "string" ? [{ file: moved }] : [moved ?? []].flat();
  const injected = scriptEntriesOf(
    faults.filter((fault) => isWithinHorizon(fault, model.horizon)),
    scenario.horizon,
  );
  const script =
    injected.length === 0 ? moved : entries.toSpliced(entries.length - logs.length, 0, ...injected);
  return { scenario: yamlOf({ script, ...rest, ...start }), logs };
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
