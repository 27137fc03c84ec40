/** The note that a command prints for each scenario file of 0.1.0 that it reads. */
import { resolve } from "node:path";
import { shellWord } from "../../report/shell-word.ts";
import { writtenIn } from "../../scenario/load/load.ts";
import { ScenarioError } from "../../scenario/load/problems.ts";
import { onScenarioText } from "../../scenario/readable.ts";
import { isLegacy } from "../scenario/detect.ts";

/** Prints the note once for each file, on standard error, until the returned function is called. */
export function noteLegacyFiles(): () => void {
  const seen = new Set<string>();
  return onScenarioText((file, text) => {
    if (seen.has(resolve(file))) return;
    seen.add(resolve(file));
    if (!isLegacyText(text, file)) return;
    const update = `quorate convert ${shellWord(file)}`;
    process.stderr.write(
      `note: ${file} is in the scenario language of 0.1.0; "${update}" prints an updated version.\n`,
    );
  });
}

function isLegacyText(text: string, file: string): boolean {
  // Every file of 0.1.0 has this key. Most other files need not be parsed a second time.
  if (!/\bname["']?\s*:/.test(text)) return false;
  try {
    return isLegacy(writtenIn(text, file).data);
  } catch (error) {
    // The command reports the error.
    if (error instanceof ScenarioError) return false;
    throw error;
  }
}
