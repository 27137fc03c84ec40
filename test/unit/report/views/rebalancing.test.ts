import { describe, expect, it } from "vitest";
import { useTemporaryFolder } from "../../../support/temporary-folder.ts";
import { compared } from "./compared.ts";

const inFolder = useTemporaryFolder();
const YEAR = 8760 * 3600;

/**
 * Returns a day on `hosts` hosts of 10 cores, without DRS. All `count` instances start on the first host, and
 * each demands 2 cores.
 */
const site = (count: number, variants: string, hosts = 2) => `
horizon: 1d
only: script
script: [{at: 1h, fail: other/host, for: 1h}]
clusters:
  other: {platform: plain, hosts: {host: {count: 1}}}
  site:
    platform: vsphere
    management: none
    spare: 0
    rebalancing: none
    overload: {response: never}
    hosts: {host: {count: ${hosts}, cpu: 10, memory: 64GiB, reserved: {cpu: 0, memory: 0B}, cost: 100 EUR/d}}
    instances: {vm: {count: ${count}, cpu: 2, memory: 1GiB, demand: 100%, in: {host-01: ${count}}}}
services:
  shop: {needs: all of vm, downtime: 1 kEUR/h}
variants: {${variants}}
`;

const drs = (threshold: number) =>
  `t${threshold}: {clusters.site.rebalancing: {drs: {threshold: ${threshold}}}}`;

describe("variants that differ in rebalancing", () => {
  it("show contention against migrations, and recommend the fewest that avoid it", async () => {
    // Six instances lack a sixth of their demand. Threshold 2 stops below its limit, at a load of 0.6 after three
    // moves. Threshold 5 makes a fourth, which evens out the three hosts.
    const result = await compared(inFolder(), site(6, [1, 2, 5].map(drs).join(", "), 3), 12);
    const { change, title, text } = result;
    expect(change("migrations_per_year", "t2")?.estimate).toBeCloseTo(3 * 365);
    expect(change("migrations_per_year", "t5")?.estimate).toBeCloseTo(4 * 365);
    expect(change("stun_per_year", "t5")?.estimate).toBeGreaterThan(0);
    expect(change("unmet_cpu_share", "t2")?.estimate).toBeCloseTo(-1 / 6, 3);
    expect((change("degraded_per_year", "t2")?.estimate ?? 0) / YEAR).toBeCloseTo(-1, 2);
    expect(change("degraded_per_year", "t1")?.verdict).toBe("alike");
    expect(result.recommendation.rebalancing).toEqual([
      {
        variant: "t2",
        among: ["base", "t1", "t2", "t5"],
        adequate: ["t2", "t5"],
        worse: ["base", "t1"],
        is_settled: true,
      },
    ]);
    expect(title).toMatch(/^Build t2, because it has the gentlest rebalancing/);
    expect(text).toContain("Recommended rebalancing: t2. The workload fares worse with base and t1.");
  });

  it("recommend no rebalancing where there is no contention", async () => {
    const result = await compared(inFolder(), site(4, drs(5)), 12);
    expect(result.recommendation.rebalancing).toMatchObject([{ variant: "base", adequate: ["base", "t5"] }]);
  });

  it("do not recommend an overloaded variant for lack of replications", async () => {
    const result = await compared(inFolder(), site(6, drs(3)), 2);
    expect(result.recommendation.rebalancing).toMatchObject([
      { variant: "t3", worse: [], is_settled: false },
    ]);
    expect(result.text).not.toContain("worse with");
  });

  it("get no recommendation if their hosts differ too", async () => {
    const variant = "other: {clusters.site.rebalancing: drs, clusters.site.hosts.host.count: 3}";
    const result = await compared(inFolder(), site(6, variant), 12);
    expect(result.recommendation.rebalancing).toEqual([]);
    expect(result.text).toContain("interruption");
  });
});

describe("capacity that only avoids degraded time", () => {
  const larger = "larger: {clusters.site.hosts.host.cpu: 12, clusters.site.hosts.host.cost: 150 EUR/d}";

  it.each([2, 12])(
    "is never dismissed without that time being named, with %i replications",
    async (count) => {
      const { text, conclusions, title } = await compared(inFolder(), site(6, larger), count);
      expect(text).toMatch(
        /larger costs 100 EUR more .* Service shop is degraded \d+ h .*longer in base than in larger/,
      );
      expect(conclusions[0].sentences.at(-1)).toMatch(/degraded .* longer per drill in base than in larger/);
      expect(title).toMatch(/build base for a lower cost, or larger for less degraded time/);
    },
  );
});
