/** Checks that `compare` and `sweep` agree on which design is better, and on which designs tie. */
import { expect, test } from "vitest";
import { compare, parseScenario, sweep } from "../../src/index.ts";
import { useTemporaryFolder } from "../support/temporary-folder.ts";
import { quorate, writeScenario } from "./quorate.ts";

const inFolder = useTemporaryFolder();

// Two hosts are down for (4 h / 5 y)^2 of a year, which is 0.26 s, and three for almost none.
const textWith = (objective) => `
clusters: {prod: {platform: plain, hosts: {host: {count: 2, failures: {from: none, board: {mtbf: 5y, mttr: 4h}}}}}}
services: {app: {needs: 1 of host, objective: ${objective}}}
variants: {three: {clusters.prod.hosts.host.count: 3}}`;

test.each([
  ["99.9%", "negligible", undefined, [1, 0]],
  ["99.999999%", "better", "three", [1]],
])("with an SLO of %s, saving 0.26 s a year is %s", async (objective, verdict, best, tied) => {
  const scenario = parseScenario(textWith(objective), "two.yaml");
  const options = { replications: 30, workers: 1 };
  const compared = await compare(scenario, options);
  const swept = await sweep([scenario, scenario.variant("three")], options);
  for (const { differences } of [compared, swept])
    expect(differences.find(({ metric }) => metric === "downtime_per_year").verdict).toBe(verdict);
  expect(compared.conclusions[0].best).toBe(best);
  const [choice] = swept.recommendation.cases;
  expect([...new Set([choice.best, ...choice.tied])]).toEqual(tied);
});

test("compare says that the variants tie, and why", async () => {
  writeScenario(inFolder("two.yaml"), textWith("99.9%"));
  const { stdout } = await quorate(["compare", "two.yaml", "-q", "--no-report"], inFolder());
  expect(stdout).toMatch(/^Build two or three, which are equivalent: they tie/);
  expect(stdout).toContain("A change below 1 % of the error budget");
});
