/** `quorate validate`: whether a scenario is right, without running it. */
import type { Command } from "commander";
import { jsonText } from "../report/json/text.ts";
import { widthOf } from "../report/terminal/appearance.ts";
import type { Problem } from "../scenario/index.ts";
import { VARIANT_OPTION } from "./options/variant.ts";
import { printError } from "./running/print-error.ts";

export function register(program: Command): void {
  program
    .command("validate")
    .description("check scenario files and print what they hold")
    .argument("<file...>", "scenario files")
    .option(...VARIANT_OPTION)
    .option("--json", "print JSON")
    .action(validate);
}

async function validate(
  files: string[],
  { json = false, variant }: { json?: boolean; variant?: string },
): Promise<void> {
  const { ScenarioError } = await import("../scenario/index.ts");
  const { scenarioText } = await import("../scenario/readable.ts");
  const { validText } = await import("../report/terminal/validate.ts");
  const scenarios = [];
  for (const file of files) {
    try {
      const text = scenarioText(file);
      const contents = await contentsOf(file, text, variant);
      scenarios.push(contents);
      if (!json) process.stdout.write(validText(contents, widthOf(process.stdout)));
    } catch (error) {
      if (!(error instanceof ScenarioError)) throw error;
      scenarios.push({ file, valid: false, problems: error.problems });
      if (!json) printError(error);
      process.exitCode = 2;
    }
  }
  if (json) process.stdout.write(jsonText({ version: 1, scenarios }));
}

/** What a scenario holds. ScenarioError when it, or one of its variants, is not right. */
async function contentsOf(file: string, text: string, only: string | undefined) {
  const { allRight, compile, notesOn, parseVariants, scenarioHash, unsaidRates } = await import(
    "../scenario/index.ts"
  );
  const { parseVariant } = await import("../scenario/load/one-variant.ts");
  const { sharedFates } = await import("../warnings/shared-fates.ts");
  const [resolved, ...variants] =
    only === undefined ? parseVariants(text, file) : [parseVariant(text, file, only)];
  const { capacityOf, largestLosses } = await import("../warnings/capacity.ts");
  const { warningsOn } = await import("../warnings/warnings.ts");
  const [model, ...models] = allRight([resolved, ...variants].map((one) => () => compile(one)));
  const warnings = warningsOn(resolved, model);
  // The same with other numbers is the same.
  const kindOf = ({ path, message }: Problem) => `${path} ${message.replace(/\d+/g, "")}`;
  const seen = new Set(warnings.map(kindOf));
  const ofVariants = variants.flatMap((variant, i) =>
    warningsOn(variant, models[i]).flatMap((one) =>
      seen.has(kindOf(one)) ? [] : { ...one, variant: variant.name },
    ),
  );
  const losses = largestLosses(model);
  return {
    file,
    valid: true,
    name: model.name,
    sha256: scenarioHash(resolved.source.text, resolved.files),
    domains: model.domains.length,
    hosts: model.hosts.length,
    instances: model.instances.length,
    services: model.services.length,
    variants: resolved.variants,
    clusters: model.clusters.map((cluster, i) => ({
      ...capacityOf(model, cluster),
      without: losses[i],
    })),
    defaults: unsaidRates(resolved),
    notes: notesOn(resolved, variants),
    shared_fates: sharedFates(model),
    warnings: [...warnings, ...ofVariants],
  };
}
