/** Compares the mean downtime of one settled year with the closed form of the long run. */
import { expect, test } from "vitest";
import { compile, parseScenario } from "../../../src/scenario/index.ts";
import { mean, simulate, standardError, totals } from "../../support/simulate.ts";
import { LONG_RUN_KINDS } from "./kinds.ts";

const modelOf = ({ text }) => compile(parseScenario(text, "site.yaml"));
/** The other kinds are too rare for plain replications, or need more than the longest warm-up. */
const kinds = Object.entries(LONG_RUN_KINDS).filter(
  ([name, kind]) => !/long outage|heavy tail/.test(name) && modelOf(kind).start.unsettled === undefined,
);

test.each(kinds)("a year with %s has its long-run downtime", (_, kind) => {
  const downtimes = totals(simulate(modelOf(kind), 10_000), "downtime_s");
  const error = standardError(downtimes);
  expect(error).toBeLessThan(0.05 * kind.exact);
  // The default warm-up may omit a thousandth of the harm for each duration.
  expect(Math.abs(mean(downtimes) - kind.exact)).toBeLessThan(4 * error + 0.002 * kind.exact);
});
