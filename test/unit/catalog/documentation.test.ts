/**
 * docs/reference/field-data.md has a generated summary of each data set. `npm run docs:update field-data`
 * regenerates them.
 */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { type FailureDataSet, FIELD_DATA } from "../../../src/catalog/field-data/index.ts";
import { type DefaultTree, isSourcedDefault } from "../../../src/catalog/sourced-default.ts";
import { formatValueForDisplay } from "../../../src/scenario/schema/type.ts";
import { expectGenerated } from "../../support/generated-files.ts";

const FILE = "docs/reference/field-data.md";
const MARKER = "<!-- Generated below this line: npm run docs:update field-data -->\n";
const RATE_LABELS = { mtbf: "MTBF", afr: "AFR", lifetime: "lifetime", chance: "probability" };

function rateText(failure: DefaultTree): string {
  for (const [key, label] of Object.entries(RATE_LABELS)) {
    const rate = failure[key];
    if (isSourcedDefault(rate))
      return `${label} ${formatValueForDisplay(rate.value)} (${rate.isAssumed ? "assumed, " : ""}factor ${rate.range?.errorFactor})`;
  }
  throw new Error(`no rate among ${Object.keys(failure).join(", ")}`);
}

function summary({ name, title, citation, leavesOut, kinds }: FailureDataSet): string {
  const rates = Object.entries(kinds).flatMap(([kind, failures]) =>
    Object.entries(failures).map(
      ([key, failure]) => `${kind} \`${key}\`, ${rateText(failure as DefaultTree)}`,
    ),
  );
  const limitations = leavesOut.map((line) => `- ${line}\n`).join("");
  return `## ${name}\n\n${title}. ${citation}.\n\nFailures: ${rates.join("; ")}.\n\nLimitations:\n\n${limitations}`;
}

test(`${FILE} summarizes every data set with its source, rates and limitations`, { tags: ["docs"] }, () => {
  const text = readFileSync(FILE, "utf8");
  const head = text.slice(0, text.indexOf(MARKER) + MARKER.length);
  expect(head).toContain(MARKER);
  const page = `${head}\n${FIELD_DATA.map(summary).join("\n")}`;
  expectGenerated(FILE, page);
});
