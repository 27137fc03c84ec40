/**
 * Checks that the example notebooks are valid, small and correct. The TypeScript notebook always runs as a
 * module, and also in Deno's kernel if that is installed. The Python notebook is compiled, and is executed if
 * Jupyter and its libraries are installed. A kernel runs a copy in a temporary folder.
 * QUORATE_PYTHON selects the Python to use (test/support/tools.ts).
 */

import { cpSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { readRows } from "../../../src/storage/read-rows.ts";
import { type LoadedTable, readTable } from "../../../src/storage/read-table.ts";
import { SLO_VERDICTS_TABLE } from "../../../src/tables/schemas/batch.ts";
import type { TableDefinition } from "../../../src/tables/table.ts";
import { DIFFERENCES_TABLE, METRICS_TABLE } from "../../../src/tables/tables.ts";
import { quorate, REPOSITORY } from "../../end-to-end/quorate.ts";
import { nightlyTest } from "../../support/cases.ts";
import { docsMode, expectGeneratedAtRelease } from "../../support/generated-files.ts";
import { execFileSync } from "../../support/processes.ts";
import { hasPython, PYTHON } from "../../support/tools.ts";
import { executeNotebook, hasKernel } from "./jupyter.ts";
import {
  codeCells,
  type Notebook,
  pathOf,
  readNotebook,
  type Shown,
  shownIn,
  writeShown,
} from "./notebook.ts";
import { compileCells, NPM_IMPORT, runCells } from "./typescript-module.ts";

const IN_TYPESCRIPT = "voters-typescript.ipynb";
const IN_PYTHON = "voters-python.ipynb";
const SERVICE = "three-members";
/** The ids of the cells that display a figure. */
const FIGURES = ["differences-figure", "survival-figure", "causes-figure"];
const UPDATE = "npm run docs:update notebooks regenerates it";

const hasDeno = hasKernel("deno");
const hasJupyter = hasKernel("python3") && hasPython("ipykernel", "pandas", "matplotlib", "pyarrow");
const folder = mkdtempSync(join(tmpdir(), "quorate-notebooks-"));
const comparison = join(folder, "comparison");
let shown: Map<string, Shown[]>;

const EXAMPLES = ["two", "two-and-witness", "three"].map((name) => `scenarios/domains-${name}.yaml`);

const markdownOf = (outputs: readonly Shown[]) => outputs.flatMap((output) => output["text/markdown"] ?? []);
const figuresOf = (outputs: readonly Shown[]) => outputs.flatMap((output) => output["image/svg+xml"] ?? []);

beforeAll(async () => {
  const { code, stderr } = await quorate(
    ["compare", ...EXAMPLES, "-n", "40", "--out", comparison, "-q"],
    REPOSITORY,
  );
  expect(stderr).toBe("");
  expect(code).toBe(0);
  const module = join(folder, "module");
  expect((await compileCells(readNotebook(pathOf(IN_TYPESCRIPT)), module)).stdout, "type errors").toBe("");
  shown = await runCells(module, comparison);
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

describe.each([IN_TYPESCRIPT, IN_PYTHON])("the notebook %s", (name) => {
  it("is valid for Jupyter and small enough to view on a web page", () => {
    const { cells } = readNotebook(pathOf(name));
    expect(new Set(cells.map(({ id }) => id)).size).toBe(cells.length);
    expect(statSync(pathOf(name)).size).toBeLessThan(500_000);
  });
});

describe("the TypeScript notebook", () => {
  it("imports the versions that these tests use", () => {
    const { dependencies, devDependencies } = JSON.parse(
      readFileSync(join(REPOSITORY, "package.json"), "utf8"),
    );
    const imports = [...codeCells(readNotebook(pathOf(IN_TYPESCRIPT)))[0].source.matchAll(NPM_IMPORT)];
    expect(imports).toHaveLength(3);
    for (const [, name, version] of imports)
      expect(version).toBe({ ...dependencies, ...devDependencies }[name]);
  });

  it.runIf(docsMode())("reproduces its committed outputs as one module", { tags: ["docs"] }, () => {
    const outputs = [...shown.values()].flat();
    if (docsMode() === "update") writeShown(pathOf(IN_TYPESCRIPT), shown);
    else expect(outputs, UPDATE).toEqual(shownIn(readNotebook(pathOf(IN_TYPESCRIPT))));
  });

  it.each(FIGURES)("produces the %s of docs/guides/analyze.md", { tags: ["docs"] }, (cell) => {
    const [figure, ...others] = figuresOf(shown.get(cell) ?? []);
    const image = join(REPOSITORY, "docs", "images", `voters-${cell}.svg`);
    expect(figure).toContain("<svg");
    expect(others).toEqual([]);
    expectGeneratedAtRelease(image, `${figure}\n`);
  });

  // Retry, because an output is occasionally lost between this kernel and nbconvert (in 5 of 48 executions on
  // a busy machine).
  it.runIf(hasDeno)("has the same outputs in Deno's kernel", { retry: 3 }, async () => {
    cpSync(comparison, join(folder, "deno", "results", "voters"), { recursive: true });
    const inKernel = await executeNotebook(IN_TYPESCRIPT, join(folder, "deno"));
    expect(shownIn(inKernel)).toEqual([...shown.values()].flat());
  });

  nightlyTest.runIf(hasDeno)("runs the comparison itself in an empty folder", { retry: 3 }, async () => {
    const inKernel = await executeNotebook(IN_TYPESCRIPT, join(folder, "empty"));
    expect(shownIn(inKernel)).toEqual([...shown.values()].flat());
  });
});

/** Spares the grid its twelve pilots. Only the committed output depends on the grid's figures. */
function usePlainGrid(notebook: Notebook): void {
  const cell = codeCells(notebook).find(({ id }) => id === "grid-run");
  expect(cell.source).toContain('"--out", grid');
  cell.source = cell.source.replace('"--out", grid', '"--method", "plain", $&');
}

describe("the Python notebook", () => {
  it.runIf(hasPython())("has cells that compile", () => {
    const program = "import ast, json, sys\nfor cell in json.load(sys.stdin): ast.parse(cell)";
    const cells = codeCells(readNotebook(pathOf(IN_PYTHON))).map(({ source }) => source);
    execFileSync(PYTHON, ["-c", program], { input: JSON.stringify(cells) });
  });

  describe.runIf(hasJupyter)("when it is executed", () => {
    let executed: Notebook;
    const shownBy = (cell: string) =>
      shownIn({ ...executed, cells: executed.cells.filter(({ id }) => id === cell) });

    beforeAll(async () => {
      // docs:update and docs:check run the notebook as it is. Other runs shorten its two longest commands.
      const isWhole = docsMode() !== undefined;
      if (!isWhole) cpSync(comparison, join(folder, "python", "results", "voters"), { recursive: true });
      executed = await executeNotebook(IN_PYTHON, join(folder, "python"), isWhole ? undefined : usePlainGrid);
    });

    it("reports the same numbers for the comparison as the TypeScript notebook", () => {
      expect(markdownOf(shownIn(executed)).slice(0, -3)).toEqual(markdownOf([...shown.values()].flat()));
      expect(figuresOf(shownIn(executed)).length).toBe(FIGURES.length + 3);
    });

    // docs:check compares only tables, because the markup of figures depends on the version of matplotlib.
    it("is committed with the chart that the guide shows", { tags: ["docs"] }, () => {
      const image = join(REPOSITORY, "docs", "images", "voters-batch-figure.svg");
      if (docsMode() === "update") {
        writeShown(pathOf(IN_PYTHON), new Map(codeCells(executed).map(({ id }) => [id, shownBy(id)])));
        writeFileSync(image, figuresOf(shownBy("batch-figure"))[0]);
      }
      const committed = shownIn(readNotebook(pathOf(IN_PYTHON)));
      if (docsMode() === "check")
        expect(markdownOf(shownIn(executed)), UPDATE).toEqual(markdownOf(committed));
      expect(figuresOf(committed).slice(-3, -2), UPDATE).toEqual([readFileSync(image, "utf8")]);
    });

    it("plots the grid by platform and racks in at most ten lines", () => {
      const { source } = codeCells(executed).find(({ id }) => id === "grid-figure")!;
      expect(source.split("\n").length).toBeLessThanOrEqual(10);
      for (const label of ["vsphere", "openstack", "kubevirt", "racks"])
        expect(figuresOf(shownBy("grid-figure"))[0]).toContain(`>${label}<`);
    });

    it("reads one row for each design, whose downtime grows with the repair time of the hall", () => {
      const hours = rowsOf(markdownOf(shownBy("designs-run"))[0]).map(([, value]) => Number(value));
      // The hall with two members fails once a year, and its repair takes 1, 2, 4 or 8 h.
      expect(hours.map((value) => value - hours[0])).toEqual([0, 1, 3, 7].map((h) => expect.closeTo(h, 0)));
    });

    it("finds that only a long network gap limits patching", () => {
      const rows = rowsOf(markdownOf(shownBy("patching-table"))[0]);
      expect(rows).toHaveLength(6);
      for (const [variant, migrations, interruption, elections, , most] of rows) {
        const isSlow = variant.endsWith("3s");
        expect(most === "more than 365", variant).toBe(!isSlow);
        if (!isSlow) continue;
        // Each migration has the gap, and a rollout moves every member, so it deposes the leader.
        expect(secondsOf(interruption) / Number(migrations)).toBeCloseTo(3.1, 0);
        expect(Number(elections)).toBeGreaterThanOrEqual(1);
      }
    });

    it("runs thirty scenarios whose results and verdicts agree with the exact solution", async () => {
      const rows = await readRows(
        join(folder, "python", "results", "halls", SLO_VERDICTS_TABLE.file),
        SLO_VERDICTS_TABLE,
      );
      expect(rows.length).toBe(30);
      const judged = rows.map((row) => ({ ...row, exact: exactAvailability(row.scenario) }));
      // One or two of thirty 95 % intervals are expected to miss, and a shared seed makes misses cluster.
      expect(judged.filter(({ lower, upper, exact }) => exact < lower || exact > upper).length).toBeLessThan(
        6,
      );
      for (const { scenario, verdict, exact, target } of judged)
        expect(verdict, scenario).not.toBe(exact >= target ? "missed" : "met");
      const table = rowsOf(markdownOf(shownBy("batch-table"))[0]);
      expect(table.length).toBe(3);
      for (const [placement, ...counts] of table) {
        const own = rows.filter(({ scenario }) => scenario.startsWith(placement));
        const countOf = (wanted: string) => own.filter(({ verdict }) => verdict === wanted).length;
        expect(counts.map(Number)).toEqual(["met", "undecided", "missed"].map(countOf));
      }
    });
  });
});

/**
 * Returns the probability that a majority is up in a scenario of the batch, such as
 * `3-in-2-halls-012-months`.
 */
function exactAvailability(scenario: string): number {
  const [members, halls, months] = (scenario.match(/\d+/g) ?? []).map(Number);
  const [hall, host] = [(730 * months) / (730 * months + 4), 4380 / (4380 + 24)];
  const hasBit = (mask: number, bit: number) => ((mask >> bit) & 1) === 1;
  const hostIndexes = Array.from({ length: members }, (_, i) => i);
  let sum = 0;
  // The low bits of a state say which hosts work, and the high bits which halls do.
  for (let state = 0; state < 2 ** (members + halls); state++) {
    const up = hostIndexes.filter((i) => hasBit(state, i) && hasBit(state, members + (i % halls)));
    const chances = [...Array(members).fill(host), ...Array(halls).fill(hall)];
    if (2 * up.length > members)
      sum += chances.reduce(
        (product, chance, bit) => product * (hasBit(state, bit) ? chance : 1 - chance),
        1,
      );
  }
  return sum;
}

/** Returns the cells of a Markdown table by row, without its heading. */
function rowsOf(table: string): string[][] {
  const lines = table.split("\n").slice(2);
  return lines.map((line) =>
    line
      .split("|")
      .slice(1, -1)
      .map((text) => text.trim()),
  );
}

/** Converts a duration such as "−6.4 min" to seconds. */
function secondsOf(text: string): number {
  const [value, unit] = text.replace("−", "-").split(" ");
  return Number(value) * { s: 1, min: 60, h: 3600, d: 86_400 }[unit as "s" | "min" | "h" | "d"];
}

/** Asserts that `seconds` is within 5 % of `exact`, the largest error from rounding to two digits. */
function expectRounded(seconds: number, exact: number): void {
  expect(Math.abs(seconds - exact)).toBeLessThan(0.05 * Math.abs(exact));
}

/** Returns the index of the first row whose name columns have the `wanted` values, or -1 if there is none. */
function rowWhere<T extends TableDefinition>(
  { rows, columns, names }: LoadedTable<T>,
  wanted: Record<string, string>,
): number {
  const codes = columns as Record<string, ArrayLike<number>>;
  const matches = (row: number) =>
    Object.entries(wanted).every(([column, value]) => names[column][codes[column][row]] === value);
  return Array.from({ length: rows }, (_, row) => row).find(matches) ?? -1;
}

describe("the notebooks agree with the comparison's tables", () => {
  it("on the differences, their intervals and their verdicts", async () => {
    const differences = await readTable(join(comparison, "differences.arrow"), DIFFERENCES_TABLE);
    const rows = rowsOf(markdownOf(shown.get("differences-table") ?? [])[0]);
    expect(rows.length).toBe(3);
    const conclusion = markdownOf(shown.get("conclusion") ?? [])[0];
    for (const [variant, than, difference, interval, ...counts] of rows) {
      const row = rowWhere(differences, { service: SERVICE, metric: "downtime_per_year", variant, than });
      const { estimate, lower, upper, replications, verdict } = differences.columns;
      expectRounded(secondsOf(difference), estimate[row]);
      const [low, high] = interval.split(" … ");
      expectRounded(secondsOf(`${low} ${high.split(" ")[1]}`), lower[row]);
      expectRounded(secondsOf(high), upper[row]);
      const [less, more, same] = counts.map(Number);
      expect(less + more + same).toBe(replications[row]);
      const words =
        differences.names.verdict[verdict[row]] === "undecided"
          ? `There is no significant difference between **${variant}** and ${than}`
          : `**${variant}** has ${difference.replace("−", "")} ${estimate[row] < 0 ? "less" : "more"} downtime per year than ${than}`;
      expect(conclusion).toContain(words);
    }
  });

  it("on the outages and their root causes", async () => {
    const rows = rowsOf(markdownOf(shown.get("survival-table") ?? [])[0]);
    const conclusion = markdownOf(shown.get("conclusion") ?? [])[0];
    for (const [variant, , rate, median, longest] of rows) {
      const metrics = await readTable(join(comparison, variant, "metrics.arrow"), METRICS_TABLE);
      const estimateOf = (metric: string) =>
        metrics.columns.estimate[rowWhere(metrics, { subject: SERVICE, metric })];
      expectRounded(Number(rate), 1000 * estimateOf("outages_per_year"));
      expectRounded(secondsOf(median), estimateOf("outage_duration_median"));
      expectRounded(secondsOf(longest), estimateOf("outage_duration_p95"));
      const [, cause, share, seconds] =
        new RegExp(
          `The main root cause for \\*\\*${variant}\\*\\* is (.*): (\\d+) % of its downtime, (.*) per year`,
        ).exec(conclusion) ?? [];
      expect(Number(share) / 100).toBeCloseTo(estimateOf(`downtime_share/${cause}`), 2);
      expectRounded(
        secondsOf(seconds),
        estimateOf(`downtime_share/${cause}`) * estimateOf("downtime_per_year"),
      );
    }
  });
});
