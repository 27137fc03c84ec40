/** Branches leave branches: that they do not multiply is what keeps a run from taking for ever. */
import { expect, test } from "vitest";
import { compile, loadScenario } from "../../../src/scenario/index.ts";
import { learned } from "../../support/learned.ts";

/** A history is planned with some 50,000 events in its branches. */
const EVENTS = 200_000;

test.each([
  ["very rare failures in many situations", "keystone-with-ha"],
  ["mistakes that have their chance at certain moments", "bad-patch-rollout"],
])("no history has many more events than planned: %s", (_, scenario) => {
  const model = compile(loadScenario(`scenarios/${scenario}.yaml`));
  expect(learned(model, "1").mostEvents).toBeLessThan(EVENTS);
});
