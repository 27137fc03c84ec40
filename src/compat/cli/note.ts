/** Prints a notice when a command reads scenario files in the 0.1.0 format. */
import { resolve } from "node:path";
import { onScenarioTextRead } from "../../scenario/input-files.ts";
import { parseYamlMap } from "../../scenario/load/load.ts";
import { ScenarioError } from "../../scenario/load/problems.ts";
import { quoteForShell } from "../../text/shell-word.ts";
import { wrapText } from "../../text/wrap.ts";
import { isLegacyScenario } from "../scenario/detect.ts";

/**
 * Starts watching the scenario files that are read, and prints a notice on standard error for the first one
 * in the 0.1.0 format. The returned function stops watching and prints a single notice for all later such
 * files, so that a batch does not repeat it.
 */
export function printNoticeOnFirstLegacyFile(): () => void {
  const seen = new Set<string>();
  const legacy: string[] = [];
  const stop = onScenarioTextRead((file, text) => {
    if (seen.has(resolve(file))) return;
    seen.add(resolve(file));
    if (!isLegacyText(text, file)) return;
    if (legacy.length === 0) noteFile(file);
    legacy.push(file);
  });
  return () => {
    stop();
    const others = legacy.slice(1);
    if (others.length === 1) noteFile(others[0]);
    if (others.length < 2) return;
    const note = `note: ${others.length} more files use the 0.1.0 format: ${others.join(", ")}`;
    process.stderr.write(`${wrapText(note, 78).join("\n  ")}\n`);
  };
}

function noteFile(file: string): void {
  const update = `quorate convert ${quoteForShell(file)}`;
  process.stderr.write(
    `note: ${file} is in the scenario language of 0.1.0; "${update}" prints an updated version.\n`,
  );
}

function isLegacyText(text: string, file: string): boolean {
  // Every 0.1.0 file has a `name` key, so this check avoids parsing most other files a second time.
  if (!/\bname["']?\s*:/.test(text)) return false;
  try {
    return isLegacyScenario(parseYamlMap(text, file).data);
  } catch (error) {
    // Print no notice for an invalid file, because the command itself reports the error.
    if (error instanceof ScenarioError) return false;
    throw error;
  }
}
