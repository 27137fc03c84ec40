/**
 * Runs every query that the documentation and the report publish, and compares its result with metrics.arrow.
 */

import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parseHTML } from "linkedom";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { quorate, REPOSITORY, twoOfThree, writeScenario } from "../../end-to-end/quorate.ts";
import { rowsIn, unpack } from "../../regression/compat/storage/released.ts";
import { consoleBlocksIn } from "../../support/console-blocks.ts";
import { execFileSync } from "../../support/processes.ts";
import { STUDY_ARGUMENTS, STUDY_FOLDER } from "../../support/readme-study.ts";
import { hasProgram, hasPython, PYTHON } from "../../support/tools.ts";
import { queryWithDuckDb } from "../../unit/storage/duckdb.ts";

const RUN = "results/opencenter-vsphere-1";
const folder = mkdtempSync(join(tmpdir(), "quorate-queries-"));
const command = (line: string) => quorate(line.split(" "), folder);
const documentText = (file: string) => readFileSync(join(REPOSITORY, file), "utf8");

const documents = [
  "README.md",
  ...readdirSync(join(REPOSITORY, "docs"), { recursive: true }).map((name) => `docs/${name}`),
];

/**
 * The documentation's code blocks that read a table. Those in R and Julia only open a table and are not run,
 * as the last test checks.
 */
const queries = documents
  .filter((file) => file.endsWith(".md"))
  .flatMap((file) =>
    [...documentText(file).matchAll(/^```(\w*)\n([\s\S]*?)^```/gm)].map(([, language, code]) => ({
      file,
      language,
      code,
    })),
  )
  .filter(({ language, code }) => language !== "" && /\.(arrow|parquet)["']|json\/\w+\.json/.test(code));

/**
 * A Python program that runs the code on its standard input and prints the value of the last line as JSON.
 */
const RUNNER = `
import ast, json, sys
*body, last = ast.parse(sys.stdin.read()).body
names = {}
exec(compile(ast.Module(body, []), "query", "exec"), names)
value = eval(compile(ast.Expression(last.value), "query", "eval"), names)
if hasattr(value, "fetchall"): value = [dict(zip(value.columns, row)) for row in value.fetchall()]
elif hasattr(value, "to_dicts"): value = value.to_dicts()
elif hasattr(value, "to_dict"): value = value.astype(object).where(value.notna(), None).to_dict("records")
print(json.dumps(value, default=bytes.decode))
`;

const output = (program: string, args: string[], input = "", cwd = folder) =>
  execFileSync(program, args, { cwd, input, encoding: "utf8" });
const python = (code: string, cwd = folder) => JSON.parse(output(PYTHON, ["-c", RUNNER], code, cwd));

function metricOf(run: string, name: string): Record<string, number> {
  const rows = rowsIn(join(folder, run, "metrics.arrow")).filter(({ metric }) => metric === name);
  return Object.fromEntries(rows.map(({ subject, estimate }) => [subject, estimate]));
}

/** Asserts that the `amounts` of each service add up to its `downtime_per_year` metric in `run`. */
function expectDowntime(amounts: [service: string, seconds: number][], run = RUN): void {
  const metrics = Object.entries(metricOf(run, "downtime_per_year"));
  expect(metrics.some(([, seconds]) => seconds > 0)).toBe(true);
  for (const [service, seconds] of metrics) {
    const sum = amounts.reduce((total, [name, amount]) => total + (name === service ? amount : 0), 0);
    expect(Math.abs(sum - seconds), service).toBeLessThanOrEqual(1e-9 * seconds);
  }
}

const byService = (rows: { service: string; downtime_per_year_s: number }[]) =>
  rows.map((row): [string, number] => [row.service, row.downtime_per_year_s]);

beforeAll(async () => {
  symlinkSync(join(REPOSITORY, "node_modules"), join(folder, "node_modules"));
  symlinkSync(join(REPOSITORY, "scenarios"), join(folder, "scenarios"));
  await command("run scenarios/opencenter-vsphere.yaml -n 4 -q");
  for (const format of ["parquet", "json"])
    await command(`export ${RUN} -f ${format} --tables outages,metrics -q`);
  expect(rowsIn(join(folder, RUN, "outages.arrow")).some(({ weight }) => weight < 0.1)).toBe(true);
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

async function checkPython(code: string): Promise<void> {
  if (code.includes("timeline.arrow")) {
    writeScenario(join(folder, "small.yaml"), twoOfThree().replace("1000h", "300h"));
    // Replay one replication of one year, whose downtime equals the downtime per year of a run of only that
    // replication.
    await command("run small.yaml --horizon 1y -n 1 --method plain -o one -q --no-report");
    await command("replay one -k 0 --arrow timeline.arrow -q");
    const rows: { part: string; duration_s: number }[] = python(code);
    expectDowntime(
      rows.map(({ part, duration_s }) => [part, duration_s]),
      "one",
    );
  } else if (code.includes("majority_losses_per_year")) {
    await command(
      "sweep scenarios/one-room.yaml --set domains.room.failures.outage.mtbf=30d,60d -n 10 --method plain -o mechanisms/study -q --no-report",
    );
    const rows = python(code, join(folder, "mechanisms"));
    expect(rows).toHaveLength(2);
    for (const [i, outages] of [365 / 30, 365 / 60].entries()) {
      expect(Math.abs(rows[i].majority_losses_per_year - outages)).toBeLessThan(3 * Math.sqrt(outages / 10));
      expect(rows[i].time_without_majority_per_year).toBeLessThanOrEqual(rows[i].downtime_per_year);
      expect(rows[i].migrations_per_year).toBeGreaterThan(0);
    }
  } else if (code.includes("designs.arrow")) {
    writeScenario(join(folder, "pair.yaml"), `${twoOfThree()}\nvariants: {later: {warmUp: 1d}}`);
    await command("compare pair.yaml -n 20 --method plain -o study -q --no-report");
    const rows = python(code).filter((row) => row.metric === "downtime_per_year" && row.warmUp === 86_400);
    expectDowntime(
      rows.map(({ subject, estimate }) => [subject, estimate]),
      "study/later",
    );
  } else if (code.includes(`${STUDY_FOLDER}/`)) {
    await quorate([...STUDY_ARGUMENTS, "-n", "2", "--method", "plain", "-q"], folder);
    const rows = rowsIn(join(folder, STUDY_FOLDER, "sweep.arrow"));
    const byPlatform = (scenario) =>
      Object.fromEntries(
        rows
          .filter((row) => row.service === "kubernetes-api" && row.scenario === scenario)
          .map((row) => [row.translate, row.downtime_per_year_s]),
      );
    const expected = ["one-room", "two-rooms", "three-rooms"].map(byPlatform);
    expect(new Set(expected.flatMap(Object.values)).size).toBeGreaterThan(3);
    expect(python(code)).toEqual(expected);
  } else if (code.includes("observations.arrow")) {
    const guide = documentText("docs/guides/sweep.md");
    writeFileSync(join(folder, "edge-site.yaml"), /```yaml\n([\s\S]*?)```/.exec(guide)[1]);
    await quorate([...consoleBlocksIn(guide)[0].args, "-q", "--no-report"], folder);
    // A fifth server costs 4 kUSD. It avoids the overlaps of two of four servers, but not of three of five.
    const down = 24 / (4380 + 24);
    const exact = 4000 + 5000 * 8760 * (10 * down ** 3 - 6 * down ** 2 + 8 * down ** 3);
    const [lower, upper] = python(code);
    expect([lower < exact, exact < upper, upper < 0]).toEqual([true, true, true]);
  } else if (code.includes("sweep.arrow")) {
    const [, scenario] = /```yaml\n([\s\S]*?)```/.exec(documentText("docs/guides/sweep.md")) ?? [];
    writeFileSync(join(folder, "edge-site.yaml"), scenario);
    const [, count] = /server: *\{?\s*count: (\d+)/.exec(scenario) ?? [];
    const size = "-n 60 --method plain -q";
    await command(`sweep edge-site.yaml --set clusters.site.hosts.server.count=${count},7 ${size}`);
    await command(`run edge-site.yaml -o edge --no-report ${size}`);
    const rows: Record<string, never>[] = python(code);
    expectDowntime(
      byService(rows.filter((row) => row["clusters.site.hosts.server.count"] === Number(count)) as never),
      "edge",
    );
  } else if (code.includes("metadata")) expect(python(code)).toEqual(["opencenter-vsphere", "s"]);
  else expectDowntime(byService(python(code)));
}

async function checkSql(code: string): Promise<void> {
  const rows = await queryWithDuckDb(code.replaceAll(`'${RUN}`, `'${join(folder, RUN)}`));
  if (code.includes("metadata")) expect(rows).toContainEqual(["scenario", "opencenter-vsphere"]);
  else expectDowntime(rows.map((row) => [row[0] as string, row.at(-1) as number]));
}

function checkJavaScript(code: string): void {
  writeFileSync(join(folder, "query.mjs"), code);
  expectDowntime(Object.entries(JSON.parse(output(process.execPath, ["query.mjs"]))));
}

function checkJq(code: string): void {
  const rows = output("sh", ["-c", code])
    .trimEnd()
    .split("\n")
    .map((line) => line.split("\t"));
  expect(Object.fromEntries(rows.map(([service, value]) => [service, Number(value)]))).toEqual(
    metricOf(RUN, "availability"),
  );
}

const hasLibraries = hasPython("polars", "pyarrow", "pandas", "duckdb");

const CHECKS = {
  python: { canRun: hasLibraries, check: checkPython },
  sql: { canRun: true, check: checkSql },
  js: { canRun: true, check: checkJavaScript },
  sh: { canRun: hasProgram("jq"), check: checkJq },
};

describe.each(Object.entries(CHECKS))("among the queries in %s", (language, { canRun, check }) => {
  test.runIf(canRun).each(queries.filter((query) => query.language === language))(
    "number %#, in $file, agrees with the run",
    ({ code }) => check(code),
  );
});

test.runIf(hasLibraries).each([RUN, "0.1.0/run", "0.2.0/sampled"])(
  "the query in the report of %s agrees with metrics.arrow",
  async (run) => {
    if (run !== RUN) {
      const [release] = run.split("/");
      mkdirSync(join(folder, release));
      unpack(release, join(folder, release));
      await command(`report ${run}`);
    }
    const { document } = parseHTML(readFileSync(join(folder, run, "report.html"), "utf8"));
    const blocks = [...document.querySelectorAll("pre")].map(({ textContent }) => textContent);
    const [code, ...others] = blocks.filter((text) => text.includes("read_ipc"));
    expect(others).toEqual([]);
    expectDowntime(byService(python(code, join(folder, run))), run);
  },
);

test("no query that aggregates is in a language that these tests do not run", () => {
  const others = queries.filter(({ language }) => !(language in CHECKS));
  expect(others.filter(({ code }) => /sum|mean|group|aggregate|combine/i.test(code))).toEqual([]);
  expect(queries.length - others.length).toBeGreaterThan(10);
});
