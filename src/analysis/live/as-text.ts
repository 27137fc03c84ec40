/** What was tried while watching, in the words of a scenario. */
import { Document, visit } from "yaml";
import type { Resolved } from "../../scenario/load/load.ts";
import { type Act, scriptOf } from "./acts.ts";

export interface Texts {
  /** The key `script`, with the lines that the scenario had, and `only`. */
  readonly script: string;
  /** All of the scenario with its changes and that script; without comments and variants. */
  readonly scenario: string;
  /** Its script was a file of outages, beside which there can be no lines: they have taken its place. */
  readonly losesRecord: boolean;
}

export function asText({ written, scenario, record }: Resolved, acts: readonly Act[]): Texts {
  const before = Array.isArray(written.script) ? written.script : [];
  const script = acts.length === 0 ? written.script : [...before, ...scriptOf(acts, scenario.horizon)];
  return {
    script: yamlOf({ only: written.only, script }),
    scenario: yamlOf({ ...written, script }),
    losesRecord: record !== undefined && acts.length > 0,
  };
}

/** Maps of plain values stand on one line, as people write them. */
function yamlOf(data: object): string {
  const document = new Document(data);
  visit(document, {
    Map: (key, node) => {
      node.flow = key !== null && Object.values(node.toJSON()).every((value) => typeof value !== "object");
    },
  });
  return document.toString({ flowCollectionPadding: false, lineWidth: 0 });
}
