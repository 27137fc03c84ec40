/** Tests which failures happen in the background instead of being forced. */
import { expect, test } from "vitest";
import { ForcingRule } from "../../../src/engine/rare-events/branching/forcing-rule.ts";
import { REMOTE, SUPPORTING } from "../../../src/engine/rare-events/branching/relevance/levels.ts";
import { forcibleFailureClasses } from "../../../src/engine/rare-events/branching/sources/source-classes.ts";
import { modelFor } from "../../support/simulate.ts";

/** Each host fails once a year, and the plan forces `forced` failures a year in every cell. */
function ruleFor({ hosts = 100, forced = 1, isShared = false }) {
  const model = modelFor(
    `clusters: {site: {platform: plain, hosts: {host: {count: ${hosts}, failures: {crash: {mtbf: 1y, mttr: 1h}}}}}}
services: {api: {needs: 1 of host}}`,
    {},
  );
  const [crashes] = forcibleFailureClasses(model);
  const sources = {
    classes: [{ ...crashes, isShared }],
    branchStreams: [{ clock: 0, sourceClass: 0, rate: crashes.rate }],
  };
  // With so large a weight, forcing would always be worthwhile.
  const clocks = { stratum: [0], scales: [1], weight: [1000], isOpen: [1] };
  const rule = new ForcingRule(model, sources, {}, { of: () => 1 }, clocks);
  rule.plan.frequencies.fill(forced / model.horizon);
  return rule;
}

test("frequent remote failures are not forced", () => {
  expect(ruleFor({}).isBackground(0, REMOTE)).toBe(true);
  expect(ruleFor({}).forcedFrequency(0, REMOTE)).toBe(0);
});

test.each([
  ["they support a service", {}, SUPPORTING],
  ["they are rare", { hosts: 5 }, REMOTE],
  ["several sectors share them", { isShared: true }, REMOTE],
  ["the plan forces nearly as many as occur", { forced: 60 }, REMOTE],
])("failures are forced if %s", (_, site, level) => {
  expect(ruleFor(site).forcedFrequency(0, level)).toBeGreaterThan(0);
});
