/** The section of a sweep's report that says how to run the sweep again. */

import type { StoredParameter } from "../../../analysis/sweep/manifest.ts";
import type { Request } from "../../../runner/checkpoints/request.ts";
import { provenanceOf } from "../../../storage/provenance.ts";
import { SCENARIO_FILE } from "../../../storage/run-folder.ts";
import { shellWord } from "../../../text/shell-word.ts";
import { type Blocks, code, list, section, table, text } from "../../document/document.ts";
import type { StoredSweep } from "../../read/sweep.ts";

export function reproduceBlocks({ run, request, scenario }: StoredSweep): Blocks {
  const { quorate, engine } = provenanceOf(run);
  const command = request && commandOf(request, run.replications.per_point);
  return [
    command === undefined
      ? text(`quorate ${quorate} did not store the options of this sweep, so its command cannot be shown.`)
      : [
          text("The same scenario, seed and version give the same figures. Run this in the results folder:"),
          code(command),
        ],
    request?.sweep?.table !== undefined &&
      section({ title: "Save this as designs.csv first", fold: "screen" }, code(request.sweep.table)),
    table("Swept parameters", run.parameters, [
      ["scenario path", ({ paths }) => paths.join(" + ")],
      ["values", valuesText],
    ]),
    list([
      `Version: quorate ${quorate}, engine version ${engine}`,
      `Seed: ${run.seed}`,
      `SHA-256 of the scenario: ${run.scenario.sha256}`,
    ]),
    text("To convert the Arrow tables to CSV, run:"),
    code("quorate export . --format csv"),
    section({ title: "Scenario file", fold: "screen" }, code(scenario.text)),
  ];
}

function commandOf(
  { sweep, scenarios, seed, method, confidence }: Request,
  replications: number,
): string | undefined {
  if (sweep === undefined) return undefined;
  const { set, plan, select } = sweep;
  const [{ variant, changes: { horizon } = {} }] = scenarios;
  const options = {
    designs: sweep.table && "designs.csv",
    variant,
    horizon,
    ...("size" in plan && { [plan.kind]: plan.size }),
    indifference: select?.indifference && `${select.indifference}s`,
    replications,
    method,
    seed,
    confidence: `${Number((100 * confidence).toPrecision(12))}%`,
    out: "../again",
  };
  const flags = [
    ...(plan.kind === "one-at-a-time" ? ["--one-at-a-time"] : []),
    ...(select ? ["--select"] : []),
  ];
  return [
    ["quorate sweep", SCENARIO_FILE, ...flags].join(" "),
    ...set.map((parameter) => `--set ${shellWord(parameter)}`),
    Object.entries(options)
      .flatMap(([name, value]) => (value === undefined ? [] : `--${name} ${shellWord(String(value))}`))
      .join(" "),
  ].join(" \\\n  ");
}

function valuesText(parameter: StoredParameter): string {
  if (!("values" in parameter)) return `${parameter.low} to ${parameter.high} (${parameter.scale} scale)`;
  return parameter.values.map((value) => [...new Set([value].flat())].map(String).join("+")).join(", ");
}
