import { expect, test } from "vitest";
import { advisedScenarioFileTexts } from "../../../../src/analysis/advise/advised-scenario.ts";
import { candidateChangesTo } from "../../../../src/analysis/advise/candidates.ts";
import { CHANGE_CATALOG } from "../../../../src/analysis/advise/catalog/index.ts";
import { PatchedDesign } from "../../../../src/analysis/advise/design.ts";
import { AdviceSearchState } from "../../../../src/analysis/advise/findings.ts";
import type { MeasuredChange } from "../../../../src/analysis/advise/screening.ts";
import { meanDifference } from "../../../../src/analysis/designs/figures.ts";
import type { Model } from "../../../../src/model/model.ts";
import { compile, parseScenario } from "../../../../src/scenario/index.ts";
import { WEAK_SITES } from "../../../support/weak-sites.ts";

/** Returns the models of advised.yaml and of its variant "current", after the first change of `entry`. */
function roundTrip(baseline: PatchedDesign, entry: string) {
  const findings = new AdviceSearchState();
  findings.plan = candidateChangesTo(
    baseline,
    CHANGE_CATALOG.filter(({ id }) => id === entry),
  ).slice(0, 1) as MeasuredChange[];
  const { "advised.yaml": text, ...files } = Object.fromEntries(advisedScenarioFileTexts(findings, baseline));
  const [advised, current] = [undefined, "current"].map((variant) =>
    compile(parseScenario(text, "advised.yaml", {}, files, variant)),
  );
  return { text, advised, current, planned: findings.plan[0].after.model };
}

const content = ({ name: _name, title: _title, unknowns, ...model }: Model) => ({
  ...model,
  inputs: unknowns?.inputs,
});

test.each(Object.entries(WEAK_SITES))(
  "advised.yaml has the model with %s, and a variant with the model before",
  (entry, site) => {
    const baseline = PatchedDesign.baseline(parseScenario(site, "site.yaml"));
    const { advised, current, planned } = roundTrip(baseline, entry);
    expect(content(advised)).toEqual(content(planned));
    expect(content(current)).toEqual(content(baseline.model));
  },
);

test("advised.yaml keeps the included file, the variant, the outage log and a shared uncertain parameter", () => {
  const files = {
    "estate.yaml":
      "clusters: {prod: {platform: vsphere, management: none, hosts: {esx: {count: 2, needs: [feed-a, feed-b]}}, instances: {db: {}}}}",
    "logs/past.csv": "part,start,end\nesx-01,2025-01-02 00:00,2025-01-02 01:00\n",
  };
  const text = `include: estate.yaml
domains:
  feed-a: {failures: &grid {outage: {mtbf: {unknown: 2y..9y}}}}
  feed-b: {failures: *grid}
script: {file: logs/past.csv, from: 2025-01-01, until: 2026-01-01}
services: {orders: {needs: db}}
variants: {larger: {clusters.prod.hosts.esx.count: 3}}`;
  const baseline = PatchedDesign.baseline(parseScenario(text, "site.yaml", {}, files, "larger"));
  const { advised, current } = roundTrip(baseline, "isolation-response");
  expect(advised.clusters[0].recovery.isolationResponse).toBe("power-off");
  expect(current.unknowns?.inputs).toHaveLength(1);
  expect(current.hosts).toHaveLength(3);
  expect(current.traces).toMatchObject([
    { starts: Float64Array.of(86_400), durations: Float64Array.of(3600) },
  ]);
});

test("one very long outage does not hide a saving that every replication shows", () => {
  const interval = meanDifference(
    Float64Array.from({ length: 32 }, (_, i) => (i === 0 ? 100_000 : 400 + i)),
    0.95,
  );
  expect(interval.lower).toBeGreaterThan(400);
  expect(interval.lower).toBeLessThan(420);
  expect(
    meanDifference(
      Float64Array.from({ length: 32 }, (_, i) => (i === 0 ? -100_000 : 400 + i)),
      0.95,
    ).lower,
  ).toBeLessThan(0);
});
