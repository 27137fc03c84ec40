import { expect, test } from "vitest";
import { renderBlocksForTerminal } from "../../../src/report/document/terminal.ts";
import { NO_COLORS } from "../../../src/report/terminal/standard.ts";
import { explainView } from "../../../src/report/views/explain.ts";
import { type ExplainedValue, loadScenario } from "../../../src/scenario/index.ts";

const render = (values: readonly ExplainedValue[], width = 80): string =>
  renderBlocksForTerminal(explainView(values), { colors: NO_COLORS, width });

function row(section: string, key: string, fields: Partial<ExplainedValue>): ExplainedValue {
  return { section, path: `${section}.${key}`, value: "10m", origin: "assumption", ...fields };
}

test("a note is printed once, below the first table that refers to it", () => {
  const output = render([
    row("domains.a", "start", { source: "typical boot time", meaning: "boot time" }),
    row("domains.b", "in", { value: "rack", origin: "set by you", meaning: "location", standsFor: "rack-1" }),
    row("domains.b", "start", { source: "typical boot time" }),
    row("clusters.c.policies.recovery", "fencing", { source: "IPMI", meaning: "fencing time" }),
  ]);
  expect(output.slice(output.indexOf("domains.a"))).toBe(`domains.a
  key    value  origin      note
  start  10m    assumption  [1]

  [1] typical boot time

domains.b
  key    value  origin      note
  in     rack   set by you  [2]
  start  10m    assumption  [1]

  [2] location. Resolves to rack-1

clusters.c.policies.recovery (fixed internal parameters, not scenario keys)
  parameter  value  origin      note
  fencing    10m    assumption  [3]

  [3] fencing time. Assumption: IPMI
`);
});

test.each([60, 80, 110])("every source of the reference scenario is printed within %d columns", (width) => {
  const { values } = loadScenario("scenarios/opencenter-vsphere.yaml");
  const output = render(values, width);
  expect(output.split("\n").filter(({ length }) => length > width)).toEqual([]);
  const squeezed = (text: string): string => text.replaceAll(/\s/g, "");
  const printed = squeezed(output);
  expect(values.filter(({ source = "" }) => !printed.includes(squeezed(source)))).toEqual([]);
});

test("each further group with the same sources adds only its rows and three lines", () => {
  const groups = (count: number): ExplainedValue[] =>
    Array.from({ length: count }, (_, i) =>
      ["start", "age"].map((key) => row(`domains.d${i}`, key, { source: "a long source ".repeat(20) })),
    ).flat();
  const lines = (count: number): number => render(groups(count)).split("\n").length;
  expect(lines(501) - lines(1)).toBe(500 * (2 + 3));
});
