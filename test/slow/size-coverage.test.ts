/**
 * Measures the coverage of default runs for small groups among 10 to 600 hosts. The true values are exact.
 */
import { expect, test } from "vitest";
import { reportMeasurement } from "../support/measurements.ts";
import { runModel } from "../validation/rare-events/beyond-the-branch/run.ts";
import { cephCluster, withInstantCatchUp } from "../validation/rare-events/ceph-clusters.ts";
import { groupAmongHosts } from "../validation/rare-events/large-clusters.ts";

const GROUPS = [
  { need: 1, members: 2 },
  { need: 2, members: 3 },
  { need: 3, members: 5 },
];

const SITES = GROUPS.flatMap((group) =>
  [10, 30, 80, 180, 350, 600].flatMap((hosts) =>
    ["host", "rack", "switch"].flatMap((failing) =>
      [false, true].map((hasGlitches) => ({ ...group, hosts, failing, hasGlitches })),
    ),
  ),
);

test("the size of a cluster does not change the downtime of a small group", async () => {
  const missed = [];
  let ratios = 0;
  for (const [seed, site] of SITES.entries()) {
    const { text, exact } = groupAmongHosts(site);
    const { metric } = await runModel(text, { seed: `${seed}`, replications: undefined });
    const { lower, estimate, upper } = metric("downtime_per_year");
    if (exact < lower || upper < exact) missed.push({ ...site, exact, lower, upper });
    ratios += estimate / exact;
    expect.soft(upper, JSON.stringify(site)).toBeGreaterThan(exact / 2);
  }
  const bias = 100 * (ratios / SITES.length - 1);
  reportMeasurement(
    `${SITES.length - missed.length} of ${SITES.length} intervals cover the exact value; bias ${bias.toFixed(1)} %`,
  );
  expect(missed.length, JSON.stringify(missed)).toBeLessThanOrEqual(0.1 * SITES.length);
});

test("the intervals of large Ceph clusters cover the exact value, with and without room to rebuild", async () => {
  const sites = [96, 240, 480, 600].flatMap((hosts) =>
    [true, false].flatMap((hasRoom) => [5, 20, 80].map((mtbf) => ({ hosts, hasRoom, mtbf }))),
  );
  const missed = [];
  for (const [seed, site] of sites.entries()) {
    const { text, exact } = cephCluster(site);
    const { lower, upper } = (await runModel(text, { seed: `${seed}` }, withInstantCatchUp)).metric(
      "downtime_per_year",
    );
    if (exact < lower || upper < exact) missed.push({ ...site, exact, lower, upper });
    expect.soft(upper, JSON.stringify(site)).toBeGreaterThan(exact / 2);
  }
  reportMeasurement(
    `${sites.length - missed.length} of ${sites.length} intervals of Ceph cover the exact value`,
  );
  expect(missed.length, JSON.stringify(missed)).toBeLessThanOrEqual(0.1 * sites.length);
});
