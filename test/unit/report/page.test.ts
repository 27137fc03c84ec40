import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parseHTML } from "linkedom";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import type { Difference } from "../../../src/analysis/study/differences/difference.ts";
import { contentSecurityHash, readBundle } from "../../../src/report/bundles.ts";
import { type Blocks, withNoBreakSpaces } from "../../../src/report/document/document.ts";
import { renderHtml } from "../../../src/report/document/html.tsx";
import { readResultsForReport } from "../../../src/report/read/results.ts";
import { differencesSection } from "../../../src/report/views/compare/differences.ts";
import { commandBlocks, reproduceSection } from "../../../src/report/views/run/reproduce.ts";
import { writeReport } from "../../../src/report/write.ts";
import { formatAvailability, formatDurationInterval } from "../../../src/text/format/format.ts";
import { ciTest } from "../../support/cases.ts";
import { compareInto } from "./write-comparison.ts";
import { runInto, TWO_OF_THREE } from "./write-run.ts";

/**
 * Markup to inject: `NASTY_TITLE` goes into free text, and `NASTY` has only the characters that a name may
 * contain.
 */
const NASTY_TITLE = `</title></style></script><script>alert(1)</script>`;
const NASTY = `<script>alert(1)<img src=x onerror="alert(2)">'\\"& --><!--`;

/** Returns a scenario with markup in every name, title and cause that accepts arbitrary text. */
function nastyScenario(name: string, hosts = 3): string {
  const text = JSON.stringify;
  return `title: ${text(`${NASTY_TITLE}${NASTY} ${name}`)}
domains:
  ${text(`rack${NASTY}`)}: {kind: rack, count: 2, failures: {from: none, ${text(`outage${NASTY}`)}: {mtbf: 60d, mttr: 5h}}}
clusters:
  site:
    platform: plain
    hosts:
      host:
        count: ${hosts}
        in: ${text(`rack${NASTY}`)}
        failures: {${text(`crash${NASTY}`)}: {mtbf: 1000h, mttr: 20h}}
services:
  ${text(`api${NASTY}`)}: {needs: 2 of host, objective: 99.9%}
  any: {needs: 1 of host}
# ${NASTY_TITLE}
`;
}

const folder = mkdtempSync(join(tmpdir(), "quorate-page-"));
const run = join(folder, "run");
const comparison = join(folder, "comparison");
let pages: Record<"run" | "comparison", string>;

beforeAll(async () => {
  await runInto(run, nastyScenario(NASTY), { name: NASTY });
  await compareInto(comparison, { [NASTY]: nastyScenario(NASTY), four: nastyScenario("four", 4) });
  await writeReport(run);
  await writeReport(comparison);
  const read = (name: string) => readFileSync(join(folder, name, "report.html"), "utf8");
  pages = { run: read("run"), comparison: read("comparison") };
});
afterAll(() => rmSync(folder, { recursive: true }));

const rendered = (blocks: Blocks) => parseHTML(renderHtml({ title: "", blocks }, "")).document;
const spaced = (text?: string | null) => text?.replaceAll("\u00a0", " ") ?? "";
const documentOf = (kind: keyof typeof pages) => parseHTML(pages[kind]).document;

describe.each(["run", "comparison"] as const)("the page of a %s", (kind) => {
  test("runs only its own script and loads no resource, even if names contain markup", () => {
    const document = documentOf(kind);
    const elements = [...document.querySelectorAll("*")];
    const tags = new Set(elements.map(({ tagName }) => tagName.toLowerCase()));
    for (const tag of ["img", "iframe", "object", "embed", "link", "base", "form"]) {
      expect(tags.has(tag), tag).toBe(false);
    }
    const attributes = elements.flatMap((element) => [...element.attributes]);
    expect(attributes.filter(({ name }) => /^on/i.test(name))).toEqual([]);
    const targets = attributes.filter(({ name }) => /^(href|src|xlink:href)$/.test(name));
    expect(targets.every(({ value }) => value.startsWith("#"))).toBe(true);
    expect(pages[kind]).not.toMatch(/url\((?!#)|@import/);
    const script = readBundle("tables.js");
    const policy = document.querySelector("meta[http-equiv=Content-Security-Policy]");
    expect(policy?.getAttribute("content")).toBe(
      `default-src 'none'; style-src 'unsafe-inline'; img-src data:; script-src ${contentSecurityHash(script)}`,
    );
    expect([...document.querySelectorAll("script")].map(({ textContent }) => textContent)).toEqual([script]);
    expect(document.querySelectorAll("style").length).toBeGreaterThan(0);
    for (const style of document.querySelectorAll("style")) expect(style.textContent).not.toContain("alert");
  });

  test("shows names verbatim", () => {
    const document = documentOf(kind);
    expect(document.querySelector("h1")?.textContent).toContain(NASTY);
    expect(document.querySelector("pre code")?.textContent).toBeTruthy();
    expect(document.querySelector("[aria-labelledby=answer] tbody th")?.textContent).toContain(`api${NASTY}`);
    expect([...document.querySelectorAll("pre")].map((pre) => pre.textContent)).toContain(
      nastyScenario(NASTY),
    );
  });

  test("has ordered headings, unique ids, and labeled tables and charts", () => {
    const document = documentOf(kind);
    const levels = [...document.querySelectorAll("h1,h2,h3,h4")].map(({ tagName }) => Number(tagName[1]));
    expect(levels.filter((level) => level === 1)).toHaveLength(1);
    for (const [i, level] of levels.entries()) expect(level - (levels[i - 1] ?? 0)).toBeLessThanOrEqual(1);
    const ids = [...document.querySelectorAll("[id]")].map(({ id }) => id);
    expect(ids.filter((id, i) => ids.indexOf(id) !== i)).toEqual([]);
    for (const element of document.querySelectorAll("[aria-labelledby],[aria-describedby]")) {
      const named = `${element.getAttribute("aria-labelledby") ?? ""} ${element.getAttribute("aria-describedby") ?? ""}`;
      for (const id of named.trim().split(/ +/)) expect(ids).toContain(id);
    }
    for (const table of document.querySelectorAll("table")) {
      expect(table.querySelector("caption")?.textContent).toBeTruthy();
      for (const head of table.querySelectorAll("th")) expect(head.getAttribute("scope")).toBeTruthy();
      const widths = [...table.querySelectorAll("tr")].map(({ children }) =>
        [...children].reduce((sum, cell) => sum + Number(cell.getAttribute("colspan") ?? 1), 0),
      );
      expect(new Set(widths).size).toBe(1);
    }
    for (const figure of document.querySelectorAll("figure:has(.chart)")) {
      expect(figure.querySelectorAll("svg[role=img]").length).toBeGreaterThan(0);
      expect(figure.closest("section")?.querySelectorAll("table").length).toBeGreaterThan(0);
    }
    for (const details of document.querySelectorAll("details")) {
      expect(details.querySelector("summary")?.textContent).toBeTruthy();
    }
    const links = [...document.querySelectorAll("nav a")].map((link) => link.getAttribute("href")?.slice(1));
    expect(links).toHaveLength(document.querySelectorAll("main h2").length);
    for (const target of links) expect(ids).toContain(target);
    expect(document.querySelector("html")?.getAttribute("lang")).toBe("en");
    expect(document.querySelector(".skip")?.getAttribute("href")).toBe("#main");
  });

  test("contains no NaN, undefined or similar placeholder", () => {
    const text = documentOf(kind).querySelector("main")?.textContent ?? "";
    expect(text).not.toMatch(/NaN|undefined|\[object|Infinity|null/);
  });

  test("is under 1 MB and identical when written again", async () => {
    expect(pages[kind].length).toBeLessThan(1_000_000);
    const again = join(folder, `${kind}-again.html`);
    const { file, size } = await writeReport(join(folder, kind), again);
    expect(file).toBe(again);
    expect(readFileSync(again, "utf8")).toBe(pages[kind]);
    expect(size).toBe(readFileSync(again).length);
  });
});

describe("on the report page", () => {
  test("availability and downtime match metrics.arrow", async () => {
    const results = await readResultsForReport(run);
    if (results.kind !== "run") throw new Error("several");
    const rows = [
      ...documentOf("run").querySelectorAll("[aria-labelledby=answer] table"),
    ][0].querySelectorAll("tbody tr");
    const { services } = results.run.result;
    expect(rows).toHaveLength(services.length);
    services.forEach(({ metrics }, i) => {
      const text = spaced(rows[i].textContent);
      for (const { estimate, interval } of [
        formatAvailability(metrics.availability),
        formatDurationInterval(metrics.downtime_per_year),
      ]) {
        expect(text).toContain(estimate);
        expect(text).toContain(interval.replace(" %", ""));
      }
    });
  });

  test("metrics are listed under their labels for each service", () => {
    const metricsTable = documentOf("run").querySelector("[aria-label='All metrics of each service']");
    const labels = [...(metricsTable?.querySelectorAll("th[scope=row]") ?? [])].map(
      (head) => head.textContent,
    );
    for (const label of ["nines of availability", "mean outage duration", "median downtime per year"]) {
      expect(labels.filter((text) => text === label)).toHaveLength(2);
    }
  });

  test("the table of all metrics gives the interval of an availability in percent", () => {
    const rows = documentOf("run").querySelectorAll("[aria-label='All metrics of each service'] tr");
    const intervals = [...rows]
      .filter((row) => row.querySelector("th")?.textContent === "availability")
      .map((row) => row.querySelector(".interval")?.textContent);
    expect(intervals).toEqual([expect.stringMatching(/\d\s%$/), expect.stringMatching(/\d\s%$/)]);
  });

  test("the answer and the site come first, and details are collapsed under the ids of earlier releases", () => {
    const headings = [...documentOf("run").querySelectorAll("main h2")].filter(({ id }) => id !== "warnings");
    const idsOf = (isFolded: boolean) =>
      headings
        .filter((heading) => Boolean(heading.closest("details:not([open])")) === isFolded)
        .map(({ id }) => id);
    expect(idsOf(false)).toEqual(["answer", "single-points", "site", "downtime"]);
    expect(idsOf(true).sort()).toEqual(
      "account activity assumptions durations history parts reproduce services words years".split(" "),
    );
    expect(documentOf("run").querySelector("svg title")?.id).toBe("by-cause-chart-wide-title");
  });

  test("the error budget used is the downtime over the budget", async () => {
    const results = await readResultsForReport(run);
    if (results.kind !== "run") throw new Error("several");
    const { estimate, lower, upper } = results.run.result.services[0].metrics.downtime_per_year;
    const cell = documentOf("run").querySelector("[aria-labelledby=answer] td:has(.meter) .bad");
    const hours = (Number(cell?.textContent?.replace(/\D/g, "")) / 100) * 8.76;
    expect(Math.abs(hours * 3600 - estimate)).toBeLessThan((upper - lower) / 4);
  });

  test("a comparison begins with the chart of the differences, and has a section for every variant", () => {
    const document = documentOf("comparison");
    const ids = [...document.querySelectorAll("main h2")]
      .map(({ id }) => id)
      .filter((id) => id !== "warnings");
    expect(ids).toEqual(["answer", "differences", "side-by-side", "years", "again", "v1-title", "v2-title"]);
    expect(document.querySelector("#answer ~ figure svg title")?.id).toBe("differences-chart-wide-title");
    expect(document.querySelector("#differences-content")?.textContent).toContain("four vs");
    expect(document.querySelector("pre code")?.textContent).toBe(
      "quorate compare v0/scenario.yaml v1/scenario.yaml --replications 20 --seed 1 --method plain --confidence 95% --out ../again",
    );
  });

  test("every variant of a comparison is collapsed below its verdict, and only the baseline is printed", () => {
    const variants = ["v1", "v2"].map((id) =>
      documentOf("comparison").querySelector(`#${id}-title`)?.closest("details"),
    );
    expect(variants.map((details) => details?.hasAttribute("open"))).toEqual([false, false]);
    expect(variants.map((details) => details?.className)).toEqual(["printed", ""]);
    for (const details of variants)
      expect(details?.querySelector(".gist")?.textContent).toMatch(/The SLO is \w+/);
  });

  test("assumptions that all variants share are listed only under the first", () => {
    const [first, second] = ["v1", "v2"].map((id) =>
      documentOf("comparison").querySelector(`#${id}-assumptions-content`),
    );
    const keys = (section: typeof first) =>
      [...(section?.querySelectorAll("tbody tr:not(.group) th") ?? [])].map((code) => code.textContent);
    expect(keys(first).length).toBeGreaterThan(10);
    expect(keys(second).length).toBeLessThan(keys(first).length / 2);
    expect(keys(second)).toContain("count");
    expect(second?.textContent).toMatch(/The other \d+ inputs are the same as in .*, and are listed there\./);
  });

  ciTest("variants of one file show its text once, and the others refer to the first", async () => {
    const text = `${TWO_OF_THREE}variants:\n  four:\n    clusters.site.hosts.host.count: 4\n`;
    const both = join(folder, "variants");
    await runInto(join(both, "a"), text);
    await runInto(join(both, "b"), text, { variant: "four" });
    await writeReport(both);
    const { document } = parseHTML(readFileSync(join(both, "report.html"), "utf8"));
    const texts = [...document.querySelectorAll("pre")].filter((pre) => pre.textContent === text);
    expect(texts).toHaveLength(1);
    expect(document.querySelector("#v2-reproduce-content")?.textContent).toContain(
      "The scenario file is the same as that of small.",
    );
  });

  test("availability charts show each service's SLO", () => {
    const chart = documentOf("run").querySelector("#services-content figure svg.wide");
    expect(chart?.querySelector("desc")?.textContent).toMatch(/^api.*SLO 99\.9 %\. any: /);
    expect([...(chart?.querySelectorAll("text") ?? [])].map((element) => element.textContent)).toContain(
      "SLO",
    );
    const compared = documentOf("comparison").querySelector("#side-by-side-content figure svg.wide desc");
    expect(compared?.textContent?.match(/SLO 99\.9 %/g)).toHaveLength(2);
  });

  test("all pairs of up to five variants are shown, and more variants are shown only against the first", async () => {
    const names = ["a", "b", "c", "d", "e", "f"];
    const pairs = (count: number) =>
      names
        .slice(0, count)
        .flatMap((variant, i) => names.slice(0, i).map((than) => difference(variant, than)));
    const shown = (count: number) => {
      const runs = names.slice(0, count).map(() => ({ run: {}, services: [] }));
      const document = rendered(differencesSection({ runs, differences: pairs(count) }));
      return [...document.querySelectorAll("tbody th[scope=row]")].map((head) => head.textContent);
    };
    expect(shown(5)).toHaveLength(10);
    expect(shown(6)).toEqual(["b", "c", "d", "e", "f"].map((name) => `${name} vs a`));
  });
});

test("each availability is compared with its own SLO, and colored by the verdict", () => {
  const dots = [...documentOf("run").querySelectorAll("#services-content svg.wide circle")];
  expect(dots.map((dot) => dot.getAttribute("fill"))).toEqual(["var(--bad)", "var(--accent)"]);
});

test("the instructions for repeating a run name the files that the scenario reads", async () => {
  const results = await readResultsForReport(run);
  if (results.kind !== "run") throw new Error("several");
  const files = { "fans.csv": "1", "data/psus.csv": "2" };
  const reading = { ...results.run, scenario: { ...results.run.scenario, files } };
  const commands = [{ purpose: "Repeat the run", command: "quorate run scenario.yaml" }];
  const textOf = (blocks: Blocks) => rendered(blocks).querySelector("main")?.textContent;
  for (const blocks of [
    reproduceSection(reading, commands, ""),
    commandBlocks(commands, [reading, results.run]),
  ])
    expect(textOf(blocks)).toContain("The scenario reads fans.csv and data/psus.csv");
  expect(textOf(commandBlocks(commands, [results.run]))).not.toContain("The scenario reads");
});

test("non-breaking spaces join numbers to their units and intervals, but not to other words", () => {
  expect(withNoBreakSpaces("41 min (12 … 70) less, with 95 % confidence, than 3 hosts")).toBe(
    "41\u00a0min (12\u00a0…\u00a070) less, with 95\u00a0% confidence, than 3 hosts",
  );
});

function difference(variant: string, than: string): Difference {
  return {
    service: "api",
    metric: "downtime_per_year",
    unit: "s/year",
    variant,
    than,
    estimate: -60,
    lower: -90,
    upper: -30,
    confidence: 0.95,
    comparisons: 1,
    verdict: "better",
    chance_better: Number.NaN,
    correlation: 0.5,
    variance_saved: 0.4,
    replications: 10,
    replications_needed: Number.NaN,
    method: "given",
  };
}
