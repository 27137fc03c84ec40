import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parseHTML } from "linkedom";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import type { BatchManifest } from "../../../src/metrics/estimates/manifest.ts";
import { renderHtml } from "../../../src/report/document/html.tsx";
import { renderBlocksForTerminal, renderTerminal } from "../../../src/report/document/terminal.ts";
import { type BatchReportData, readBatchData } from "../../../src/report/read/batch.ts";
import { NO_COLORS } from "../../../src/report/terminal/standard.ts";
import { batchDocument } from "../../../src/report/views/batch/page.ts";
import { batchRows, batchSummary } from "../../../src/report/views/batch/summary.ts";
import { commandsForBatch } from "../../../src/report/views/commands.ts";
import { severalRunsOutput } from "../../../src/report/views/compare/output.ts";
import { runInto } from "./write-run.ts";

const STYLE = { width: 80, colors: NO_COLORS };
const MARKUP = "<img src=x>";

/** Returns a scenario whose only host is available 99 % of the time, with the given services. */
function scenario(services: Readonly<Record<string, string | undefined>>): string {
  const entries = Object.entries(services).map(([name, objective]) => [
    name,
    { needs: "1 of host", objective },
  ]);
  const hosts = { host: { failures: { crash: { mtbf: "990h", mttr: "10h" } } } };
  return JSON.stringify({
    horizon: "2y",
    clusters: { site: { platform: "plain", hosts } },
    services: Object.fromEntries(entries),
  });
}

const SCENARIOS = {
  lax: scenario({ shop: "90%", wiki: undefined }),
  [MARKUP]: scenario({ [MARKUP]: "95%" }),
  strict: scenario({ shop: "99.9%", mail: "99.99%" }),
};

const folder = mkdtempSync(join(tmpdir(), "quorate-batch-view-"));
let batch: BatchReportData;

beforeAll(async () => {
  for (const [i, [name, text]] of Object.entries(SCENARIOS).entries())
    await runInto(join(folder, `s${i}`), text, { name, replications: i === 2 ? 50 : 40 });
  writeFileSync(join(folder, "s1", "report.html"), "");
  const manifest = { scenarios: [0, 1, 2].map((i) => ({ folder: `s${i}` })), not_run: ["late"] };
  batch = await readBatchData(folder, manifest as BatchManifest, join(folder, "elsewhere", "batch.html"));
});
afterAll(() => rmSync(folder, { recursive: true }));

function terminalText(indexes: readonly number[], notRun: readonly string[]): string {
  const finished = indexes.map((i) => ({ ...batch.finished[i], replaced: false }));
  const document = severalRunsOutput(
    { title: "Batch", finished, differences: [], notRun, folder: "out" },
    [],
    {},
  );
  return renderTerminal(document, STYLE);
}

describe("the terminal output", () => {
  const notRun = ["late-1", "late-2", "late-3", "late-4"];

  test("leads with the count of verdicts and the unfinished scenarios, and lists missed SLOs first", () => {
    const text = terminalText([0, 1, 2], notRun);
    expect(text).toMatch(
      /^7 scenarios\nOf 4 SLOs, 2 are not met and 2 are met\.\n! 4 scenarios have not finished: late-1 to late-4\./,
    );
    expect(text).toMatch(
      /SLO not met\n +strict +mail +99\.99 % .*\n +strict +shop .*\nSLO met\n +lax +shop .*\n.*\nNo SLO\n +lax +wiki/,
    );
    expect(text.split("\n").filter(({ length }) => length > 80)).toEqual([]);
  });

  test("lists each SLO if the table of services cannot show its target", async () => {
    const objective = { longest: "1min", years: "90%" };
    const text = scenario({ shop: "90%" }).replace('"90%"', JSON.stringify(["90%", objective]));
    const { result } = await runInto(join(folder, "yearly"), text, { name: "yearly", replications: 40 });
    const summary = renderBlocksForTerminal(batchSummary([result], { rows: 9, elsewhere: "" }), STYLE);
    expect(summary).toMatch(/service shop: no outage over 1 min in 90 % of years\n +yearly +not met/);
  });

  test("stays side by side for a few scenarios", () => {
    expect(terminalText([0, 2], [])).toMatch(/service shop\n +lax .*\n +strict /);
  });

  test("keeps every scenario and every missed SLO when the table is shortened", () => {
    const runs = batch.finished.map(({ result }) => result);
    expect(batchRows(runs, 3).map(({ service }) => service.name)).toEqual(["shop", MARKUP, "mail", "shop"]);
  });
});

describe("the HTML report", () => {
  const page = () =>
    parseHTML(renderHtml(batchDocument(batch, commandsForBatch(batch.finished, folder)), "")).document;

  test("links only to reports that exist, relative to its own place, and keeps names as text", () => {
    const document = page();
    const links = [...document.querySelectorAll("main a")].map((a) => [
      a.getAttribute("href"),
      a.textContent,
    ]);
    expect(links).toEqual(Array(2).fill(["../s1/report.html", MARKUP]));
    expect(document.querySelector("img")).toBeNull();
  });

  test("counts and names the scenario that has not finished", () => {
    expect(page().querySelector("h1")?.textContent).toBe("Batch of 4 scenarios");
    expect(page().querySelector("main")?.textContent).toContain("1 scenario has not finished: late.");
  });

  test("charts each service in the color of its verdict", () => {
    const dots = [...(page().querySelector("figure svg")?.querySelectorAll("circle") ?? [])];
    const fills = dots.map((dot) => [dot.textContent?.split(" · ")[0], dot.getAttribute("fill")]);
    expect(Object.fromEntries(fills)).toEqual({
      lax: "var(--good)",
      strict: "var(--bad)",
      "lax: wiki": "var(--accent)",
      "strict: mail": "var(--bad)",
      [`${MARKUP}: ${MARKUP}`]: "var(--good)",
    });
  });

  test("repeats each scenario with its own number of replications", () => {
    const commands = commandsForBatch(batch.finished, folder).map(({ command }) => command);
    expect(commands[0]).toMatch(
      /^quorate run s0\/scenario.yaml s1\/scenario.yaml --replications 40 .* \.\.\/again-1$/,
    );
    expect(commands[1]).toMatch(/^quorate run s2\/scenario.yaml --replications 50 .* \.\.\/again-2$/);
  });
});
