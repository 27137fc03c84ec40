/** `quorate export`: writes the result tables of a run as CSV, Parquet or JSON. */

import { existsSync } from "node:fs";
import { join } from "node:path";
import { type Command, InvalidArgumentError, Option } from "commander";
import { CLEAR_LINE, canRepaint } from "../report/terminal/appearance.ts";
import type { ExportedTable } from "../storage/export/export-tables.ts";
import { EXPORT_FORMATS, type ExportFormat } from "../storage/export/formats.ts";
import type { ResultTableFile } from "../storage/export/tables-of-run.ts";
import { RUN_MANIFEST_FILE } from "../storage/run-folder.ts";
import { formatCount } from "../text/format/format.ts";
import { UsageError } from "../usage-error.ts";
import { checkedBatchMemberFolders } from "./batch/stored.ts";
import { overwritePolicy } from "./options/force.ts";
import { installInterruptHandlers } from "./running/interrupt.ts";

interface ExportArguments {
  readonly format: ExportFormat;
  readonly out?: string;
  readonly tables?: readonly string[];
  readonly quiet?: boolean;
}

export function register(program: Command): void {
  program
    .command("export")
    .description("export result tables as CSV, Parquet or JSON")
    .argument("<run>", "results folder of a run, batch, comparison, sweep, advice or sizing")
    .addOption(
      new Option("-f, --format <format>", "output format").choices([...EXPORT_FORMATS]).makeOptionMandatory(),
    )
    .option("-o, --out <folder>", "output folder (default: <run>/<format>)")
    .option(
      "--tables <names>",
      "comma-separated tables to export, such as metrics,outages (default: all)",
      parseNames,
    )
    .option("-q, --quiet", "do not show progress")
    .addHelpText("after", HELP)
    .action(exportRun);
}

const HELP = `
A batch or comparison also gets one combined file for each table of its runs.
Unedited exports are replaced, and a new run into the results folder deletes
those in the default output folder. For format details and for reading the
Arrow tables directly, see docs/guides/analyze.md.`;

async function exportRun(run: string, options: ExportArguments): Promise<void> {
  const { tablesInResultsFolder } = await import("../storage/export/tables-of-run.ts");
  const tables = tablesInResultsFolder(run, options.tables);
  await checkedBatchMemberFolders(run);
  const folder = options.out ?? defaultFolder(run, options.format);
  const { checkFolderIsNotLink, exportTables } = await import("../storage/export/export-tables.ts");
  if (options.out === undefined) checkFolderIsNotLink(folder);
  const interrupt = installInterruptHandlers({}, () => {});
  const progress = options.quiet ? undefined : progressLine();
  try {
    const { signal } = interrupt;
    const { format } = options;
    const overwrite = overwritePolicy();
    const written = await exportTables(tables, {
      format,
      folder,
      overwrite,
      signal,
      onProgress: progress?.show,
    });
    progress?.clear();
    process.stdout.write(formatWrittenTables(written));
  } catch (error) {
    progress?.clear();
    if (!interrupt.signal.aborted) throw error;
    process.stderr.write("Export interrupted. No files were written.\n");
    process.exitCode = interrupt.exitCode;
  }
}

function parseNames(text: string): string[] {
  const names = text.split(",").map((name) => name.trim());
  if (names.includes(""))
    throw new InvalidArgumentError("Expected comma-separated table names, such as metrics,outages.");
  return names;
}

function defaultFolder(run: string, format: ExportFormat): string {
  const folder = join(run, format);
  if (!existsSync(join(folder, RUN_MANIFEST_FILE))) return folder;
  throw new UsageError(
    `${folder} contains the results of a variant or scenario; specify another folder with --out`,
  );
}

/**
 * Returns a progress line that is redrawn in place on stderr, or undefined if the stream cannot be redrawn.
 */
function progressLine() {
  if (!canRepaint(process.stderr)) return undefined;
  const clear = () => process.stderr.write(CLEAR_LINE);
  const show = ({ variant, name }: ResultTableFile, rows: number) => {
    clear();
    process.stderr.write(`${join(variant, name)}: ${formatCount(rows)} rows`);
  };
  return { show, clear };
}

function formatWrittenTables(written: readonly ExportedTable[]): string {
  return written
    .map(({ path, rows, bytes }) => `${path}: ${formatCount(rows)} rows, ${formatBytes(bytes)}\n`)
    .join("");
}

function formatBytes(bytes: number): string {
  return bytes < 1e6
    ? `${formatCount(Math.ceil(bytes / 1e3))} kB`
    : `${formatCount(Math.round(bytes / 1e6))} MB`;
}
