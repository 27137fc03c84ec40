/** `quorate convert`: a scenario of 0.1.0 in the language as it is now. */
import type { Command } from "commander";

export function register(program: Command): void {
  program
    .command("convert")
    .description("convert a version 0.1.0 scenario to the current format and print it, keeping its comments")
    .argument("<file>", "scenario file in the format of version 0.1.0")
    .action(async (file: string) => {
      const { convert } = await import("../compat/scenario/convert.ts");
      const { languageFor } = await import("./input/language.ts");
      const { writtenIn } = await import("../scenario/index.ts");
      const { scenarioText } = await import("../scenario/readable.ts");
      const text = scenarioText(file);
      process.stdout.write(convert(text, writtenIn(text, file).data, languageFor(file)));
    });
}
