/** The notice that a command prints for each scenario file that it reads in the 0.1.0 format. */
import { resolve } from "node:path";
import { onScenarioText } from "../../scenario/input-files.ts";
import { parseRaw } from "../../scenario/load/load.ts";
import { ScenarioError } from "../../scenario/load/problems.ts";
import { shellWord } from "../../text/shell-word.ts";
import { isLegacy } from "../scenario/detect.ts";

/** Prints a notice on standard error once for each 0.1.0 file, until the returned function is called. */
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
  // Every 0.1.0 file has a `name` key, so this check avoids parsing most other files a second time.
  if (!/\bname["']?\s*:/.test(text)) return false;
  try {
    return isLegacy(parseRaw(text, file).data);
  } catch (error) {
    // Print no notice for an invalid file, because the command itself reports the error.
    if (error instanceof ScenarioError) return false;
    throw error;
  }
}
