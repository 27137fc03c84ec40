import { describe, expect, it } from "vitest";
import { ciTest } from "../../../support/cases.ts";
import { useTemporaryFolder } from "../../../support/temporary-folder.ts";
import { compared } from "./compared.ts";

const inFolder = useTemporaryFolder();
const HOUR = 3600;

describe("variants that differ only in infrastructure", () => {
  const site = (variant: string) => `
clusters:
  site:
    platform: plain
    hosts: {host: {count: 1, start: 0s, failures: {crash: {mtbf: 875h, mttr: 1h}}}}
services:
  shop: {needs: host, objective: 99.5%, failures: {bug: {mtbf: 2000h, mttr: 40h}}}
variants:
  other: {${variant}}
`;

  it("lead with infrastructure downtime, and keep the total and the SLO", async () => {
    const scenario = site("clusters.site.hosts.host.failures.crash.mtbf: 4379h");
    const { change, title, text, conclusions } = await compared(inFolder(), scenario, 60);
    // The host is down for 10 h or 2 h per year. Of that, 2 % falls into an outage that software began.
    const { lower = 0, upper = 0 } = change("infrastructure_downtime_per_year", "other") ?? {};
    expect(lower / HOUR).toBeLessThan(-8 * 0.98);
    expect(upper / HOUR).toBeGreaterThan(-8 * 0.98);
    expect(title).toBe("No design meets every SLO; other has the lowest downtime of shop");
    expect(conclusions[0].infrastructure).toMatchObject({ kind: "best", best: "other" });
    expect(change("downtime_per_year", "other")).toBeDefined();
    // The total is 2 % of a year, or about 7 days.
    expect(text).toMatch(/base [\d.]+ h baseline [678](\.\d)? d 99\.5 %: not met/);
  });

  it("do not include those that change a software fault", async () => {
    const { change, title } = await compared(inFolder(), site("services.shop.failures.bug.mttr: 4h"), 20);
    expect(change("infrastructure_downtime_per_year", "other")).toBeUndefined();
    expect(title).toBe("Build other, because it alone meets every SLO");
  });

  ciTest("do not include those in which the same software faults last longer", async () => {
    const scenario = `
horizon: 90d
clusters:
  site:
    platform: vsphere
    management: none
    rebalancing: none
    hosts: {host: {count: 2, cpu: 8, memory: 64GiB, failures: {from: none, crash: {mtbf: 1y, mttr: 1h}}}}
    instances: {vm: {cpu: 1, memory: 1GiB, start: 1m, failures: {stuck: none}}}
changes: {reboots: {to: vm, every: 1d}}
services: {shop: {needs: vm}}
variants: {other: {clusters.site.instances.vm.start: 20m}}
`;
    const { change, runs } = await compared(inFolder(), scenario, 20);
    expect(runs[0].services[0].metrics.availability_infrastructure?.estimate).toBeLessThan(1);
    expect(change("infrastructure_downtime_per_year", "other")).toBeUndefined();
  });
});

describe("an SLO with a window", () => {
  // Any outage exceeds the budget of 4.3 min, so a window is breached with the chance 1 - exp(-30 d / MTBF).
  const site = (variant: string) => `
clusters:
  site:
    platform: plain
    hosts: {host: {count: 1, start: 0s, failures: {crash: {mtbf: 60d, repair: 10m}}}}
services:
  shop: {needs: host, objective: {availability: 99.99%, window: 30d, windows: 80%}}
variants:
  other: {${variant}}
`;

  it("has a verdict, a chance of a breach and a paired difference in each variant", async () => {
    const scenario = site("clusters.site.hosts.host.failures.crash.mtbf: 300d");
    const { change, text } = await compared(inFolder(), scenario, 100);
    const { lower = 0, upper = 0 } = change("window_breach_chance", "other") ?? {};
    expect(lower).toBeLessThan(Math.exp(-0.5) - Math.exp(-0.1));
    expect(upper).toBeGreaterThan(Math.exp(-0.5) - Math.exp(-0.1));
    expect(upper - lower).toBeLessThan(0.08);
    expect(text).toMatch(
      /calendar 30-day windows base not met (3[6-9]|4[0-2]) % .* other met .* −[23]\d points/,
    );
  });

  it("has no paired difference if the variants define it differently", async () => {
    const { change, text } = await compared(inFolder(), site("services.shop.objective.window: 7d"), 10);
    expect(change("window_breach_chance", "other")).toBeUndefined();
    expect(text).toMatch(/30-day windows base .* 7-day windows other/);
  });

  it("qualifies the headline if the variant with less downtime misses it", async () => {
    // One outage of 5 h in 300 days is more downtime than five of 10 min, but breaches fewer windows.
    const scenario = site("clusters.site.hosts.host.failures.crash: {mtbf: 300d, repair: 5h}");
    const { title } = await compared(inFolder(), scenario, 60);
    expect(title).toBe("Build other, because it alone meets every SLO");
  });
});
