/** Checks rare failures whose effects outlast their branches, or reach another sector, against exact values. */

import { expect, test } from "vitest";
import { modelText, runModel } from "./run.ts";

/** The share of a year that follows the first of the failures that occur once in 100 years. */
const AFTER_FAILURE = 1 - (1 - Math.exp(-0.01)) / 0.01;

test.each([
  ["crowded-host", "degraded_per_year", AFTER_FAILURE * 31_536_000],
  ["quorum-in-one-rack", "downtime_per_year", AFTER_FAILURE * 10],
  // This follows from a two-state Markov chain for the holder of the role, with 10 min for each failover.
  ["role-on-worse-host", "downtime_per_year", 5.5],
  // These two are stationary values of the Markov chain of a first-come, first-served repair queue.
  ["shared-team", "downtime_per_year", 33_170],
  ["team-of-two", "downtime_per_year", 7043],
  // These two are the unavailability of y, divided by the error budget.
  ["planned-outage", "slo_budget_used", 48 / 20 / 2.19],
  ["nightly-work-office-hours", "slo_budget_used", 30 / 60 / 0.876],
])("30 replications of %s give the exact %s", async (name, metric, exact) => {
  const { estimate, lower, upper } = (await runModel(modelText(name))).metric(metric);
  expect(Math.abs(estimate - exact)).toBeLessThan(upper - lower + 0.01 * exact);
  expect(upper - lower).toBeLessThan(0.7 * exact);
});
