/**
 * Reads, validates and writes notebook files in Jupyter's format (nbformat 4.5), as far as the tests need it.
 */
import { readFileSync, writeFileSync } from "node:fs";
import { z } from "zod";
import { REPOSITORY } from "../../end-to-end/quorate.ts";

/** Multiline text, which a notebook stores as one string or as a list of lines with their line endings. */
const text = z.union([z.string(), z.array(z.string())]).transform((lines) => [lines].flat().join(""));
const metadata = z.record(z.string(), z.unknown());
const data = z.record(z.string(), text);
const id = z.string().regex(/^[a-zA-Z0-9_-]{1,64}$/);

// The keys are in Jupyter's order, because the notebook is written back in this order.
const output = z.discriminatedUnion("output_type", [
  z.strictObject({ data, metadata, output_type: z.literal("display_data") }),
  z.strictObject({ output_type: z.literal("stream"), name: z.enum(["stdout", "stderr"]), text }),
  z.strictObject({
    output_type: z.literal("error"),
    ename: z.string(),
    evalue: z.string(),
    traceback: z.array(z.string()),
  }),
]);

const cell = z.discriminatedUnion("cell_type", [
  z.strictObject({ cell_type: z.literal("markdown"), id, metadata, source: text }),
  z.strictObject({
    cell_type: z.literal("code"),
    execution_count: z.int().min(0).nullable(),
    id,
    metadata,
    outputs: z.array(output),
    source: text,
  }),
]);

const notebook = z.strictObject({
  cells: z.array(cell),
  metadata: z.looseObject({
    kernelspec: z.looseObject({ name: z.string(), display_name: z.string() }),
    language_info: z.looseObject({ name: z.string() }),
  }),
  nbformat: z.literal(4),
  nbformat_minor: z.literal(5),
});

export type Notebook = z.infer<typeof notebook>;
type CodeCell = Extract<Notebook["cells"][number], { cell_type: "code" }>;

/** The content of one cell output, by media type. */
export type Shown = Readonly<Record<string, string>>;

/** Returns the path of the example notebook `name`. */
export function pathOf(name: string): string {
  return `${REPOSITORY}examples/notebooks/${name}`;
}

/** Reads the notebook at `path`. If the file is invalid, throws an error that locates the problem. */
export function readNotebook(path: string): Notebook {
  return notebook.parse(JSON.parse(readFileSync(path, "utf8")));
}

export function codeCells({ cells }: Notebook): CodeCell[] {
  return cells.filter((candidate) => candidate.cell_type === "code");
}

/** Returns the displayed outputs of all code cells in order, without the kernel's stream output. */
export function shownIn(document: Notebook): Shown[] {
  return codeCells(document).flatMap(({ outputs }) =>
    outputs.flatMap((cellOutput) => (cellOutput.output_type === "display_data" ? [cellOutput.data] : [])),
  );
}

/**
 * Rewrites the notebook at `path` with new outputs. `shown` has the outputs of each code cell, by cell id.
 */
export function writeShown(path: string, shown: ReadonlyMap<string, readonly Shown[]>): void {
  let executed = 0;
  const { cells, ...rest } = readNotebook(path);
  const written = cells.map((original) => {
    const source = linesOf(original.source);
    if (original.cell_type === "markdown") return { ...original, source };
    const outputs = (shown.get(original.id) ?? []).map((display) => ({
      data: Object.fromEntries(Object.entries(display).map(([type, content]) => [type, linesOf(content)])),
      metadata: {},
      output_type: "display_data",
    }));
    return { ...original, execution_count: ++executed, outputs, source };
  });
  writeFileSync(path, `${JSON.stringify({ cells: written, ...rest }, null, 1)}\n`);
}

/** Splits text into lines as Jupyter stores it, which keeps diffs readable. */
function linesOf(whole: string): string[] {
  return whole.split(/(?<=\n)/);
}
