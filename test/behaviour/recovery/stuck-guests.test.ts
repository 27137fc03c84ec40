/**
 * Tests guests that get stuck when they restart after a crash. Operators fix them one at a time, so the last
 * returns long after the first.
 */
import { expect, it } from "vitest";
import { ciTest } from "../../support/cases.ts";
import { durations, simulate } from "../../support/simulate.ts";
import { HOUR, MINUTE, site } from "./site.ts";

/**
 * Returns the outages, in seconds, of a service that needs all 20 guests after a ten-hour power loss.
 * Operators are already present when it ends.
 */
function untilAllAreBack(platform: string, failures: string, replications: number): number[] {
  const instances = `{web: {count: 20, memory: 4GB, start: 60s, failures: ${failures}, cpu: 1}}`;
  const text = site({ platform, instances, script: "{at: 10d, fail: room, for: 10h}" });
  const policies = { recovery: { operator: "1h" } };
  return durations(simulate(text, replications, { checked: true, policies }));
}

const mean = (values: readonly number[]) => values.reduce((sum, value) => sum + value, 0) / values.length;

ciTest("operators fix stuck guests one at a time, each taking the full repair time", () => {
  const without = mean(untilAllAreBack("nutanix", "none", 10));
  const allStuck = mean(untilAllAreBack("nutanix", "{stuck: {chance: 100%, repair: 10m}}", 10));
  // All guests have got stuck by the time the first is fixed, so the repairs are back to back. Each guest
  // then needs its start time again.
  expect(allStuck - without).toBeGreaterThan(20 * 10 * MINUTE);
  expect(allStuck - without).toBeLessThan(20 * 10 * MINUTE + 2 * MINUTE);
});

ciTest("the fraction of guests that get stuck matches the configured chance", () => {
  const replications = 100;
  const chance = 0.1;
  const without = mean(untilAllAreBack("nutanix", "none", 10));
  const some = untilAllAreBack("nutanix", "{stuck: {chance: 10%, repair: 10m}}", replications);
  const extra = some.map((duration) => duration - without);
  // None of the 20 guests is stuck with probability 0.9^20. Otherwise each stuck guest adds ten minutes, and
  // the last one also its start time.
  const none = (1 - chance) ** 20;
  const expected = 20 * chance * 10 * MINUTE + (1 - none) * MINUTE;
  const error = Math.sqrt((20 * chance * (1 - chance)) / replications) * 10 * MINUTE;
  expect(Math.abs(mean(extra) - expected)).toBeLessThan(4 * error + 10);
});

it("guests do not get stuck after a graceful shutdown", () => {
  const instances = "{web: {memory: 4GB, failures: {stuck: {chance: 100%, repair: 10h}}, cpu: 1}}";
  const text = site({
    platform: "kubevirt",
    instances,
    script: [1, 2, 3, 4, 5, 6].map((host) => `{at: ${host}d, maintain: host-0${host}}`).join(", "),
  });
  const outages = durations(simulate(text, 10));
  expect(outages.length).toBeGreaterThan(0);
  expect(Math.max(...outages)).toBeLessThan(HOUR);
});
