/** Tests the HTML report of a sweep, as written by `sweep`, `resume` and `report`. */
import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { parseHTML } from "linkedom";
import { describe, expect, test } from "vitest";
import {
  formatAvailability,
  formatDurationChange,
  formatDurationInterval,
} from "../../src/text/format/format.ts";
import { FIRST_RELEASES, jsonIn, rowsIn, unpack } from "../regression/compat/storage/released.ts";
import { useTemporaryFolder } from "../support/temporary-folder.ts";
import { type Finished, quorate, writeScenario } from "./quorate.ts";

const inFolder = useTemporaryFolder();

const COUNT = "clusters.site.hosts.host.count";
const MTTR = "clusters.site.hosts.host.failures.failure.mttr";

const SCENARIO = `title: One host
clusters:
  site:
    platform: plain
    hosts: {host: {failures: {failure: {mtbf: 400h, mttr: 20h}}, cost: 5 kEUR/y}}
services:
  web: {needs: 1 of site, objective: 99%}
`;

type Row = ReturnType<typeof rowsIn>[number];
type Page = ReturnType<typeof parseHTML>["document"];

const command = (line: string): Promise<Finished> => quorate(line.split(" "), inFolder());
const htmlIn = (folder: string): string => readFileSync(inFolder(folder, "report.html"), "utf8");
const pageIn = (folder: string): Page => parseHTML(htmlIn(folder)).document;
const spaced = (text: string | null | undefined): string => (text ?? "").replace(/\s+/g, " ").trim();
const textsOf = (page: Page, selector: string): string[] =>
  [...page.querySelectorAll(selector)].map(({ textContent }) => spaced(textContent));

function sweep(options: string, scenario = SCENARIO): Promise<Finished> {
  writeScenario(inFolder("small.yaml"), scenario);
  return command(`sweep small.yaml -q --method plain -o out ${options}`);
}

/** Returns the table rows under `selector`, each as a map from column heading to cell text. */
function tableIn(page: Page, selector: string): Record<string, string>[] {
  const headings = textsOf(page, `${selector} thead th`);
  return [...page.querySelectorAll(`${selector} tbody tr`)].map((row) =>
    Object.fromEntries([...row.children].map((cell, i) => [headings[i], spaced(cell.textContent)])),
  );
}

function estimateOf(row: Row, column: string): { estimate: number; lower: number; upper: number } {
  return { estimate: row[column], lower: row[`${column}_lower`], upper: row[`${column}_upper`] };
}

function expectStoredEstimates(folder: string): void {
  const expected = rowsIn(inFolder(folder, "sweep.arrow")).map((row) => ({
    design: expect.stringMatching(`^${row.point}( best| tie)?$`),
    "downtime per year (95 % CI)": spaced(
      Object.values(formatDurationInterval(estimateOf(row, "downtime_per_year_s"))).join(" "),
    ),
    availability: formatAvailability(estimateOf(row, "availability")).estimate,
  }));
  expect(expected.length).toBeGreaterThan(1);
  expect(tableIn(pageIn(folder), "#designs-content")).toMatchObject(expected);
}

test("a grid's report names the cheapest design first and shows the estimates of sweep.arrow", async () => {
  const { stdout } = await sweep(`--set ${COUNT}=3,2,1 -n 30`);
  expect(stdout).toMatch(/\nHTML report: out\/report\.html\n$/);
  const page = pageIn("out");
  expect([...page.querySelectorAll("h2")].map(({ id }) => id)).toEqual([
    "answer",
    "causes",
    "layouts",
    "services",
    "notes",
    "designs",
    "activity",
    "sensitivity",
    "investigate",
    "reproduce",
  ]);
  const sentence =
    "Build host.count=2 (design 1), because it has the lowest cost of the designs that meet every SLO, at 10 kEUR over 1 year.";
  expect(textsOf(page, "#answer ~ p")).toContain(sentence);
  expect(spaced(stdout)).toContain(sentence);
  expectStoredEstimates("out");
  expect(tableIn(page, "#designs-content")).toMatchObject([
    { "host.count": "3", cost: "15 kEUR", "SLO verdict": "met" },
    { "host.count": "2", cost: "10 kEUR", "SLO verdict": "met" },
    { "host.count": "1", cost: "5,000 EUR", "SLO verdict": "not met" },
  ]);
  const labels = textsOf(page, "#answer ~ figure svg:first-of-type text");
  expect(labels.filter((label) => /^\d.*: /.test(label))).toEqual([
    "2: host.count=1",
    "1: host.count=2",
    "0: host.count=3",
  ]);
  expect(labels).toContain("10 kEUR, met, best");
  expect(labels).toContain("error budget 3 d 16 h");
});

test("a one-at-a-time sweep charts the changes of sensitivity.arrow, largest first", async () => {
  await sweep(`--one-at-a-time --set ${MTTR}=15h,60h -n 20`);
  const page = pageIn("out");
  expect(textsOf(page, "#answer ~ p")[0]).toMatch(
    /^host\.failure\.mttr=60h has the largest estimated effect/,
  );
  expect(textsOf(page, "#answer ~ figure figcaption")).toEqual([
    "Sensitivity of web: change in downtime per year (95 % CI)",
  ]);
  expect(tableIn(page, "#sensitivity-content").map(Object.values)).toEqual(
    rowsIn(inFolder("out", "sensitivity.arrow"))
      .toReversed()
      .map((row) => [`host.failure.mttr=${row.value}`, Object.values(formatDurationChange(row)).join(" ")]),
  );
});

test("the report limits the number of designs, and its chart keeps the best one", async () => {
  const values = Array.from({ length: 201 }, (_, i) => `${201 - i}m`);
  const { stdout } = await sweep(`--set ${MTTR}=${values} -n 1 --horizon 60d`);
  expect(spaced(stdout)).toContain("the best designs, and the 5 with the highest downtime");
  const page = pageIn("out");
  expect(tableIn(page, "#designs-content")).toHaveLength(200);
  expect(textsOf(page, "#designs-content p")[0]).toContain("All 201 are in sweep.arrow.");
  expect(textsOf(page, "figcaption")[0]).toContain("lowest first: ranks 1 to 40 of 201");
  expect(textsOf(page, "figure svg text")).toContain("200: 1m");
});

test("the command in the report reproduces a selection", async () => {
  const scenario = `${SCENARIO}variants: {slow: {${MTTR}: 25h}}\n`;
  const options = "--select --indifference 30h --variant slow --horizon 200d --seed 7 --confidence 90%";
  await sweep(`--set ${COUNT}=1,2,3 ${options}`, scenario);
  const page = pageIn("out");
  expect(textsOf(page, "#answer ~ p")[0]).toMatch(/^Selected: design 1 \(host\.count=2\), the cheapest/);
  expect(tableIn(page, "#designs-content").map(({ selection }) => selection)).toEqual([
    "SLO not met",
    "selected",
  ]);
  const words = textsOf(page, "#reproduce-content code")[0].replaceAll(/\\ |'/g, "").split(" ");
  expect((await quorate([...words.slice(1), "-q"], inFolder("out"))).code).toBe(0);
  expect(rowsIn(inFolder("again", "sweep.arrow"))).toEqual(rowsIn(inFolder("out", "sweep.arrow")));
});

test("the terminal, JSON and the report show the same warnings", async () => {
  const scenario = SCENARIO.replace("400h", "{unknown: 300h..500h}").replace(
    "99%",
    "[99%, {availability: 98%, years: 90%}]",
  );
  const { stdout } = await sweep(`--set ${COUNT}=1,2 -n 4 --full`, scenario);
  const { diagnostics } = JSON.parse((await sweep(`--set ${COUNT}=1,2 -n 4 --json`, scenario)).stdout);
  expect(diagnostics.map(({ code }: Row) => code)).toEqual(["few-outages", "sweep-without-sensitivity"]);
  expect(jsonIn(inFolder("out", "run.json")).diagnostics).toEqual(diagnostics);
  const messages: string[] = diagnostics.map(({ message }: Row) => message);
  expect(textsOf(pageIn("out"), "#warnings ~ p")).toEqual(messages.slice(1));
  expect(textsOf(pageIn("out"), "#notes-content p")).toContain(messages[0]);
  for (const message of messages) expect(spaced(stdout)).toContain(`! ${message}`);
  expect(tableIn(pageIn("out"), "#designs-content")[0]["SLO verdict"]).toBe("undecided too few replications");
});

test("the report is rebuilt, replaced and skipped like that of a run", async () => {
  await sweep(`--set ${COUNT}=1,2 -n 2`);
  const original = htmlIn("out");
  await command("export out -f csv -q");
  expect(readdirSync(inFolder("out", "csv")).filter((name) => name.includes("report"))).toEqual([]);
  expect(readFileSync(inFolder("out", "SHA256SUMS"), "utf8")).not.toContain("report.html");
  rmSync(inFolder("out", "report.html"));
  rmSync(inFolder("small.yaml"));
  expect((await command("report out")).code).toBe(0);
  expect(htmlIn("out")).toBe(original);
  expect((await command("resume out -n 3 -q")).stdout).toContain("out/report.html");
  expect(htmlIn("out")).toContain("3 replications of 1 year per design");
  expect((await command("resume out -n 4 -q --no-report")).stdout).not.toContain("report.html");
  expect(existsSync(inFolder("out", "report.html"))).toBe(false);
  await command("report out");
  await sweep(`--set ${COUNT}=1,3 -n 2 --no-report`);
  expect(existsSync(inFolder("out", "report.html"))).toBe(false);
  writeFileSync(inFolder("out", "sweep.arrow"), "changed");
  expect(await command("report out")).toMatchObject({
    code: 2,
    stderr: expect.stringContaining("sweep.arrow is damaged"),
  });
});

test("markup in names is escaped", async () => {
  const markup = "<img><script>&amp;";
  const scenario = SCENARIO.replace("One host", `"${markup}"`).replace("web:", `"${markup}":`);
  const { code, stderr } = await sweep(`--set ${COUNT}=1,2 -n 10 --seed ${markup}`, scenario);
  expect([code, stderr]).toEqual([0, ""]);
  const page = pageIn("out");
  expect(page.querySelectorAll("img, script")).toHaveLength(0);
  expect(textsOf(page, "h1")).toEqual([markup]);
  expect(textsOf(page, "figcaption")[0]).toContain(markup);
  expect(textsOf(page, "#reproduce-content li")).toContain(`Seed: ${markup}`);
});

describe.each(FIRST_RELEASES)("a sweep folder of $release", ({ release }) => {
  test("gets a report with its stored estimates and a notice about the engine version", async () => {
    unpack(release, inFolder());
    expect(await command("report sweep")).toMatchObject({ code: 0, stderr: "" });
    expectStoredEstimates("sweep");
    const page = pageIn("sweep");
    expect(textsOf(page, "main > p")[0]).toContain(`different engine version (quorate ${release}`);
    expect(tableIn(page, "#designs-content").map((row) => Object.values(row)[1])).toEqual(["3", "4"]);
    expect(textsOf(page, "#warnings ~ p")).toEqual([expect.stringContaining("at least 10 replications")]);
  });
});
