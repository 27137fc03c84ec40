/** Tests the warning that outages in progress at time 0 distort the rate of outages. */
import { expect, test } from "vitest";
import { smallSampleWarnings } from "../../../src/metrics/estimates/warnings.ts";
import { DAY, YEAR } from "../../../src/text/units.ts";
import { estimateServices } from "../../support/estimate-services.ts";

function estimated(failure, more = "", method = "plain", replications = 4000) {
  const { accumulator, services } = estimateServices(
    `clusters: {prod: {platform: plain, hosts: {host: {count: 1, failures: {from: none, board: {${failure}}}}}}}
services: {app: {needs: host}}
${more}`,
    method,
    replications,
  );
  const warning = smallSampleWarnings(accumulator).find(({ code }) => code === "cut-outages");
  return { warning, rate: services[0].metrics.outages_per_year.estimate };
}

const SLOW = "mtbf: 305d, repair: 60d";

test("long outages get a warning, whose horizon gives the long-run rate", () => {
  // A cycle takes a year, and the host is down at time 0 with a chance of 60 / 365.
  const { warning, rate } = estimated(SLOW);
  expect(rate).toBeCloseTo(1 + (60 * DAY) / YEAR, 1);
  expect(warning.parts).toEqual(["app"]);
  const longer = estimated(SLOW, `horizon: ${warning.figures.horizon_s / YEAR}y`);
  expect(longer.rate).toBeCloseTo(1, 1);
  expect(longer.warning).toBeUndefined();
});

test.each([
  ["with importance sampling", "", "forced"],
  ["after an explicit warm-up", "warmUp: 1y\nhorizon: 2y", "plain"],
])("the warning also appears %s", (_, more, method) => {
  expect(estimated(SLOW, more, method, 100).warning).toBeDefined();
});

test.each([
  ["outages of days", "mtbf: 20d, repair: 5d", ""],
  ["a new site", SLOW, "initialState: new\nscript: [{at: 0s, fail: host, for: 60d}]"],
  ["a service that is only ever down from the start", "mtbf: 1d, repair: 4y", "warmUp: 1y\nhorizon: 2y"],
  [
    "long outages that never cross the start",
    "mtbf: 1e6y, repair: 4y",
    "script: [{at: 9d, fail: host, for: 60d}]",
  ],
])("there is no warning for %s", (_, failure, more) => {
  expect(estimated(failure, more, "plain", 100).warning).toBeUndefined();
});
