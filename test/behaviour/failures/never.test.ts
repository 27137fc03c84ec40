/** A failure mode with `mtbf: never` fires only when something else starts it. */

import { expect, test } from "vitest";
import { HOUR } from "../../support/drill.ts";
import { durations, simulate } from "../../support/simulate.ts";

const scenario = (hazards) => `
horizon: 10d
initialState: new
domains: {mains: {kind: feed, failures: {outage: none, storm: {mtbf: never, repair: 6h}}}}
${hazards}
clusters:
  edge: {platform: plain, hosts: {box: {failures: none}}}
services: {store: {needs: mains}}`;

test("the mode never fires by itself", () => {
  expect(durations(simulate(scenario(""), 20))).toEqual([]);
});

test("a hazard starts the mode, which lasts for its own repair time", () => {
  const hazard = "hazards: {storm: {lifetime: 7d, fail: mains, mode: storm}}";
  expect(durations(simulate(scenario(hazard), 1))).toEqual([6 * HOUR]);
});
