/** `quorate validate` accepts the YAML that `quorate fit` prints, whatever the conclusion of the fit. */
import { expect } from "vitest";
import { fitAndRecommend } from "../../../../src/analysis/fit/analysis.ts";
import { readDurations } from "../../../../src/analysis/fit/durations.ts";
import { renderTerminal } from "../../../../src/report/document/terminal.ts";
import { terminalAppearanceOf } from "../../../../src/report/terminal/appearance.ts";
import { fitView } from "../../../../src/report/views/fit/fit.ts";
import { quorate, writeScenario } from "../../../end-to-end/quorate.ts";
import { ciTest } from "../../../support/cases.ts";
import { useTemporaryFolder } from "../../../support/temporary-folder.ts";

const inFolder = useTemporaryFolder();
const OPTIONS = { confidence: 0.95, seed: "1", simulations: 19 };

const series = (count: number, valueAt: (fraction: number) => number): number[] =>
  Array.from({ length: count }, (_, i) => valueAt((i + 0.5) / count));

/** Complete and right-censored durations in days, and the start of the snippet for lifetimes. */
const CASES: readonly [ended: number[], censored: number[], start: RegExp][] = [
  [series(40, (p) => -100 * Math.log(p)), [], /^lifetime: \{exponential/],
  [series(40, (p) => 100 * (-Math.log(p)) ** 0.25), [], /^lifetime: \{weibull/],
  [series(60, (p) => 10 * (p / (1 - p)) ** 0.5), [], /^lifetime: \{median/],
  [series(40, (p) => (p < 0.5 ? 1 + p : 50 + p)), [], /^# Poor fit.*\nlifetime/],
  [[30], [], /^# Too few.*\nlifetime/],
  [[700, 1000], series(400, () => 1800), /^# Too few.*\nafr/],
  [series(12, (p) => 1500 * p ** 4), series(48, () => 1800), /^# The log is too short.*\nlifetime/],
  [[5, 5], [], /^lifetime: 5d/],
  [[], [5], /^# lifetime: no complete observations/],
];

/** Returns the YAML at the end of the output for one column of durations. */
function printedSnippet(column: string, ended: readonly number[], censored: readonly number[]): string {
  const rows = [...ended.map((days) => `${days},0`), ...censored.map((days) => `${days},1`)];
  const reading = readDurations(`${column},censored\n${rows.join("\n")}`, {}, "d");
  const analyses = reading.observed.map((observed) => fitAndRecommend(observed, OPTIONS));
  const style = terminalAppearanceOf({ isTTY: false, columns: 80 });
  const view = fitView(reading, analyses, { ...OPTIONS, file: "log.csv", fragment: undefined, width: 80 });
  const output = renderTerminal(view, style);
  expect(output.split("\n").filter(({ length }) => length > 80)).toEqual([]);
  return output.split("in your scenario:\n\n")[1].replaceAll(/^ {2}/gm, "");
}

ciTest("validate accepts the lifetime and repair snippets of every kind of fit", async () => {
  const processes = CASES.map(([ended, censored, start], i) => {
    const lifetime = printedSnippet("ttf", ended, censored);
    expect(lifetime).toMatch(start);
    // Without complete observations the snippet is only a comment, and the user's own values remain.
    const userValues = ended.length === 0 ? "mtbf: 1y\nmttr: 1h\n" : "";
    const lines = `${lifetime}${printedSnippet("ttr", ended, censored)}${userValues}`;
    return `case${i}:\n${lines.replaceAll(/^(?=.)/gm, "  ")}`;
  });
  const failures = processes.join("").replaceAll(/^(?=.)/gm, " ".repeat(10));
  const scenario = `clusters:\n  site:\n    platform: plain\n    hosts:\n      host:\n        failures:\n${failures}`;
  writeScenario(inFolder("site.yaml"), `${scenario}services:\n  all: {needs: site}\n`);
  expect(await quorate(["validate", "site.yaml"], inFolder())).toMatchObject({ code: 0, stderr: "" });
});
