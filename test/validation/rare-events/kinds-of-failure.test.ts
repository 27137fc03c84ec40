/** Runs a few of the models that test/slow/kind-coverage.test.ts runs in full. */
import { expect, test } from "vitest";
import { runModel } from "./beyond-the-branch/run.ts";
import { GROUPS, KINDS, modelOfKind } from "./kinds-of-failure.ts";
import { keysOfOccurrence, schemaKeysWhere } from "./schema-keys.ts";

test("every kind of failure in the schema has a model", () => {
  const commonCauses = schemaKeysWhere(({ alpha }) => alpha).filter((key) => key !== "among");
  const kinds = [...keysOfOccurrence().filter((key) => key !== "hits"), ...commonCauses];
  expect(Object.keys(KINDS).sort()).toEqual(kinds.sort());
});

test.each([
  ["warning", 1, 8, "forced"],
  ["uniform", 2, 8, "forced"],
  ["chance", 1, 8, "forced"],
  ["fail", 1, 8, "forced"],
  ["in", 2, 200, "plain"],
  ["per", 1, 8, "forced"],
  ["mode", 1, 200, "forced"],
  ["acrossGroups", 1, 8, "plain"],
  ["alpha", 2, 200, "plain"],
  ["after", 2, 200, "plain"],
])("a short run allows for %s (group %i, %i hosts, %s)", async (kind, group, hosts, method) => {
  const { text, exact } = modelOfKind(kind, GROUPS[group], hosts);
  const { metric, run } = await runModel(text, { method });
  expect(metric("downtime_per_year").upper).toBeGreaterThan(kind === "warning" ? 0.9 * exact : exact);
  expect(run.objectives[0].verdict).not.toBe("met");
});
