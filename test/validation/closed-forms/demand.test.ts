import seedrandom from "seedrandom";
import { describe, expect, test } from "vitest";
import type { CpuDemandProfile } from "../../../src/model/instances.ts";
import type { Model } from "../../../src/model/model.ts";
import { mean, simulate } from "../../support/simulate.ts";
import { expectMean } from "./expect-exact.ts";

const DAY = 24 * 3600;

/**
 * Simulates three instances of 2 vCPUs on one host with `cores` cores for 20 days. `profile` overrides how
 * their demand varies.
 */
function oneHost(cores: number, demand: string, profile: Partial<CpuDemandProfile> = {}, replications = 1) {
  const text = `
horizon: 20d
clusters:
  prod:
    platform: plain
    hosts: {host: {cpu: ${cores}, memory: 3GiB}}
    instances: {vm: {count: 3, cpu: 2, demand: ${demand}}}
`;
  const change = (model: Model): Model => ({
    ...model,
    groups: model.groups.map((group) => ({ ...group, demand: { ...group.demand, ...profile } })),
  });
  return simulate(text, replications, { change, checked: replications === 1 });
}

describe("unmet CPU demand", () => {
  test("equals the excess of a constant demand over the host's cores", () => {
    const { activity } = oneHost(4, "90%");
    expect(activity.demanded_cpu_core_s[0] / (20 * DAY)).toBeCloseTo(5.4, 9);
    expect(activity.unmet_cpu_core_s[0] / (20 * DAY)).toBeCloseTo(1.4, 9);
  });

  test("equals the hourly sum of a daily curve's excess over the cores, and total demand equals the curve's mean", () => {
    const { activity } = oneHost(4, "30%..90%", { noise: 0 });
    let unmet = 0;
    for (let hour = 0; hour < 24; hour++) {
      const demanded = 6 * 0.6 * (1 + 0.5 * Math.cos((2 * Math.PI * (hour - 14)) / 24));
      unmet += Math.max(0, demanded - 4) / 24;
    }
    expect(activity.demanded_cpu_core_s[0] / (20 * DAY)).toBeCloseTo(3.6, 6);
    expect(activity.unmet_cpu_core_s[0] / (20 * DAY)).toBeCloseTo(unmet, 6);
  });

  test("matches, at rare peaks, a reference in which each instance draws its demand every hour", () => {
    const random = seedrandom("own hours");
    const noises = [0, 0, 0];
    const hours = 2_400_000;
    let unmet = 0;
    for (let hour = 0; hour < hours; hour++) {
      const usual = 2 * (0.6 + 0.2 * Math.cos((2 * Math.PI * (hour - 14)) / 24));
      let demanded = 0;
      for (let i = 0; i < 3; i++) {
        noises[i] = 0.9 * noises[i] + Math.sqrt(12 * (1 - 0.81)) * (random.quick() - 0.5);
        demanded += Math.max(0, Math.min(2, usual * (1 + 0.2 * noises[i])));
      }
      unmet += Math.max(0, demanded - 5) / hours;
    }
    const { activity } = oneHost(5, "40%..80%", { noise: 0.2, correlation: 0.9 }, 200);
    expectMean(
      Array.from(activity.unmet_cpu_core_s, (sum) => sum / (20 * DAY)),
      unmet,
    );
  });

  test("comes from demand whose noise preserves the mean and has the stated coefficient of variation", () => {
    const { activity } = oneHost(8, "50%", { noise: 0.2, correlation: 0 }, 100);
    const means = Array.from(activity.demanded_cpu_core_s, (sum) => sum / (20 * DAY));
    expectMean(means, 3);
    // With 480 independent hours of three instances, a replication's mean varies by 20 % / sqrt(480 x 3).
    const variance = mean(means.map((x) => (x - 3) * (x - 3)));
    const ratio = Math.sqrt(variance) / (3 * (0.2 / Math.sqrt(480 * 3)));
    // The tolerance is four standard errors of a deviation that is estimated from 500 values: 1 / sqrt(2 x
    // 500) = 3 %.
    expect(Math.abs(ratio - 1)).toBeLessThan(4 * 0.032);
  });
});
