/**
 * Freezes the names of checks, which scripts read from the JSON of `whatif`, and generates their reference
 * page with `npm run docs:update checks`.
 */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { PLATFORM_CHECK_TABLES } from "../../../src/catalog/checks/index.ts";
import { NOTE_CATALOG } from "../../../src/import/notes/catalog.ts";
import { joined } from "../../../src/text/format/joined.ts";
import { expectGenerated } from "../../support/generated-files.ts";

const PAGE = "docs/reference/checks.md";
const TABLES = [...new Set(Object.values(PLATFORM_CHECK_TABLES))];
/** The names of each platform's checks. Add new ones, and never change one. */
const FROZEN = JSON.parse(readFileSync("test/unit/catalog/check-names.json", "utf8"));

test("every check has its frozen name", () => {
  expect(Object.fromEntries(TABLES.map(({ title, checks }) => [title, Object.keys(checks)]))).toEqual(FROZEN);
});

test("every check of a hypervisor says what an import makes of it, and names a gap that exists", () => {
  const known = Object.entries(NOTE_CATALOG).map(([code, { gapName = code }]) => gapName);
  for (const { checks } of TABLES.filter((table) => table !== PLATFORM_CHECK_TABLES.kubernetes))
    for (const [name, { simulation }] of Object.entries(checks)) {
      expect(simulation, name).toBeDefined();
      if (simulation.gap !== undefined) expect(known).toContain(simulation.gap);
    }
});

function simulationText(simulation) {
  if (simulation.gap !== undefined) return `gap \`${simulation.gap}\``;
  return simulation === "momentary" ? "state of the moment" : simulation;
}

function sectionOf({ title, checks, unseen }) {
  const isHypervisor = checks !== PLATFORM_CHECK_TABLES.kubernetes.checks;
  const line = (cells) => `| ${cells.join(" | ")} |`;
  const rows = Object.entries(checks).map(
    ([name, { topic, requires, input, source, simulation, isDrainOnly }]) =>
      line([
        ...[`\`${name}\``, `${topic}${isDrainOnly ? " (drains only)" : ""}`, requires, input, source],
        ...(isHypervisor ? [simulationText(simulation)] : []),
      ]),
  );
  const headings = [
    "name",
    "topic",
    "what must be true",
    "input",
    "source",
    ...(isHypervisor ? ["in an import"] : []),
  ];
  const table = [line(headings), `|${"---|".repeat(headings.length)}`, ...rows].join("\n");
  return `## ${title}\n\n${table}\n\nNo export that quorate reads shows ${joined(unseen, "or")}.\n`;
}

test(`${PAGE} lists every check`, { tags: ["docs"] }, () => {
  const text = readFileSync(PAGE, "utf8");
  expectGenerated(PAGE, text.slice(0, text.indexOf("\n## ") + 1) + TABLES.map(sectionOf).join("\n"));
});
