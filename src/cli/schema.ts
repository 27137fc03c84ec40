/** `quorate schema`: the scenario language for editors and other programs. */
import type { Command } from "commander";

export function register(program: Command): void {
  program
    .command("schema")
    .description(
      "print the JSON Schema (draft 2020-12) for scenario files, for completion and validation in editors",
    )
    .action(async () => {
      const { jsonSchema } = await import("../scenario/index.ts");
      process.stdout.write(`${JSON.stringify(jsonSchema(), null, 2)}\n`);
    });
}
