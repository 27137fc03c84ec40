/** Writes the HTML reports of finished results. */
import { quiet, text } from "../../report/document/document.ts";
import { renderBlocks } from "../../report/document/terminal.ts";
import { appearanceOf } from "../../report/terminal/appearance.ts";

/**
 * Writes the HTML report of each results folder and, unless `isQuiet`, prints the report's path. Errors
 * propagate to the caller.
 */
export async function writePages(folders: readonly string[], isQuiet: boolean): Promise<void> {
  const { writeReport } = await import("../../report/write.ts");
  for (const folder of folders) {
    const { file } = await writeReport(folder);
    if (!isQuiet)
      process.stdout.write(renderBlocks(text(quiet(`HTML report: ${file}`)), appearanceOf(process.stdout)));
  }
}
