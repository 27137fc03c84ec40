import { expect, test } from "vitest";
import type { Result } from "../../../../src/metrics/estimates/result.ts";
import { renderMarkdown } from "../../../../src/report/document/markdown.ts";
import { validationOutput } from "../../../../src/report/views/validate.ts";
import { warningLines, warningLinesForOneScreen } from "../../../../src/report/views/warnings.ts";
import { toWarning, type Warning } from "../../../../src/warnings/warning.ts";

/** Returns the warning lines of the scenarios s1, s2 and so on, which have the given warnings. */
function linesOf(warnings: readonly (readonly Warning[])[]): string[] {
  const runs = warnings.map((diagnostics, i) => ({ run: { scenario: { name: `s${i + 1}` }, diagnostics } }));
  return warningLines(runs as unknown as Result[]).map(({ text }) => text);
}

function times(count: number, warningsOf: (number: number) => Warning[]): Warning[][] {
  return Array.from({ length: count }, (_, i) => warningsOf(i + 1));
}

function unused(domain: string, file?: string, line = 3): Warning {
  const location = file === undefined ? undefined : { file, line, column: 5, path: "domains" };
  return { ...toWarning({ code: "unused-domain", parts: [domain] }), location };
}

function few(service: string, count: number): Warning {
  return toWarning({
    code: "few-outages",
    parts: [service],
    figures: { replications: 20, with_outages: count },
  });
}

const UNUSED = "or depends on it, so it does not affect the results.";

test("names every scenario that a warning applies to, in the shortest form", () => {
  const linesIn = (applies: (number: number) => boolean) =>
    linesOf(times(30, (i) => (applies(i) ? [unused("lab")] : [])));
  expect(linesIn((i) => i <= 20)).toEqual([`In s1 to s20: Nothing is in lab ${UNUSED}`]);
  expect(linesIn((i) => i !== 7)[0]).toMatch(/^In all but s7: /);
  expect(linesIn((i) => i % 5 === 0)[0]).toMatch(/^In s5, s10, s15, s20, s25, s30: /);
  expect(linesIn(() => true)[0]).toMatch(/^In all: /);
});

test("abbreviates the scenarios whose names begin alike, if all of those have the warning", () => {
  const names = ["a", "b"].flatMap((x) =>
    ["r2", "r3"].flatMap((y) => ["on", "off"].map((z) => `${x}-${y}-${z}`)),
  );
  const runs = names.map((name, i) => ({
    run: { scenario: { name }, diagnostics: i % 7 === 0 || i > 3 ? [unused("lab")] : [] },
  }));
  expect(warningLines(runs as unknown as Result[])[0].text).toMatch(/^In a-r2-on, b-\*: /);
});

test("prints a warning once although its figures and services differ, and keeps each of them", () => {
  const lines = linesOf(times(8, (i) => [few(i < 8 ? "shop" : "c++ (api)", i < 5 ? 3 : 7)]));
  expect(lines).toEqual([
    "In s1 to s4: shop: Fewer than ten replications had an outage (3 of 20), so the estimates are unreliable. " +
      "Run more replications. The same holds in all others, for shop and c++ (api).",
  ]);
});

test("omits file names that the scenarios imply, and names the scenarios whose lines or files differ", () => {
  expect(linesOf(times(7, (i) => [unused("lab", `s${i}.yaml`)]))).toEqual([
    `In all: line 3:5 domains: Nothing is in lab ${UNUSED}`,
  ]);
  const [line] = linesOf(
    times(7, (i) => [unused("lab", i === 7 ? "base.yaml" : `s${i}.yaml`, i === 6 ? 9 : 3)]),
  );
  expect(line).toContain("In s1 to s5: line 3:5 domains");
  expect(line).toContain("The same holds in s6, s7, at another place.");
});

test("keeps a line for each component if one scenario has all of them, or if the scenarios are few", () => {
  expect(linesOf(times(9, (i) => [unused("lab"), ...(i > 6 ? [unused("attic")] : [])]))).toEqual([
    `In all: Nothing is in lab ${UNUSED}`,
    `In s7 to s9: Nothing is in attic ${UNUSED}`,
  ]);
  expect(linesOf([[unused("lab")], [unused("attic")]])).toEqual([
    `In s1: Nothing is in lab ${UNUSED}`,
    `In s2: Nothing is in attic ${UNUSED}`,
  ]);
});

test("leaves the warnings of a single run as they are, in their order", () => {
  const note = (text: string) => toWarning({ code: "note", parts: [], figures: { text } });
  const warnings = [note("Row 4 was skipped."), unused("lab"), note("Row 9 was skipped.")];
  expect(linesOf([warnings])).toEqual(warnings.map(({ message }) => message));
});

test("validate prints a warning that files share after the last file, and the others with their file", () => {
  const counts = { domains: 1, hosts: 1, instances: 0, services: 1 };
  const files = ["a.yaml", "b.yaml", "c.yaml"].map((file, i) => ({
    ...counts,
    file,
    variants: [],
    clusters: [],
    defaults: [],
    notes: [],
    topology: [],
    diagnostics: [unused(i === 1 ? "attic" : "lab", file)],
  }));
  const [a, b, c, shared] = validationOutput(files).map(renderMarkdown);
  expect(a + c).not.toContain("Nothing is in");
  expect(b).toContain("b.yaml:3:5 domains: Nothing is in attic");
  expect(shared).toContain("In a.yaml, c.yaml: line 3:5 domains: Nothing is in lab");
});

test("keeps an interruption on a screen that has room for only one warning", () => {
  const diagnostics = [
    toWarning({ code: "no-services", parts: [] }),
    unused("lab"),
    toWarning({ code: "interrupted", parts: [], figures: { finished: 117, asked: 600 } }),
  ];
  const runs = [{ run: { scenario: { name: "s1" }, diagnostics } }] as unknown as Result[];
  expect(warningLinesForOneScreen(warningLines(runs, "varied"), 2).map(({ text }) => text)).toEqual([
    expect.stringMatching(/^The run was interrupted after 117 of 600 replications\./),
  ]);
});
