/** `quorate schema`: prints the JSON Schema of scenario files, for editors and other tools. */
import type { Command } from "commander";

export function register(program: Command): void {
  program
    .command("schema")
    .description(
      "print the JSON Schema (draft 2020-12) for scenario files, for completion and validation in editors",
    )
    .action(async () => {
      const { scenarioJsonSchema } = await import("../scenario/index.ts");
      process.stdout.write(`${JSON.stringify(scenarioJsonSchema(), null, 2)}\n`);
    });
}
