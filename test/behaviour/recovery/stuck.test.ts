/** Some guests do not come up after a crash: people look at one after the other, so that the last is back long after the first. */
import { expect, it } from "vitest";
import { durations, simulate } from "../../support/simulate.ts";
import { HOUR, MINUTE, site } from "./site.ts";

/** Outages of the service that needs all, s, after all hosts were dark for ten hours: people have long been there. */
function untilAllAreBack(platform: string, failures: string, histories: number): number[] {
  const instances = `{web: {count: 20, memory: 4GB, start: 60s, failures: ${failures}, cpu: 1}}`;
  const text = site({ platform, instances, script: "{at: 10d, fail: room, for: 10h}" });
  const policies = { recovery: { operator: "1h" } };
  return durations(simulate(text, histories, { checked: true, policies }));
}

const mean = (all: readonly number[]) => all.reduce((sum, one) => sum + one, 0) / all.length;

it("each takes its time, one after the other", () => {
  const without = mean(untilAllAreBack("nutanix", "none", 10));
  const all = mean(untilAllAreBack("nutanix", "{stuck: {chance: 100%, repair: 10m}}", 10));
  // The first is looked at when the others are, at the latest, about to get stuck; each needs its start once more.
  expect(all - without).toBeGreaterThan(20 * 10 * MINUTE);
  expect(all - without).toBeLessThan(20 * 10 * MINUTE + 2 * MINUTE);
});

it("as many as the chance says", () => {
  const histories = 100;
  const chance = 0.1;
  const without = mean(untilAllAreBack("nutanix", "none", 10));
  const some = untilAllAreBack("nutanix", "{stuck: {chance: 10%, repair: 10m}}", histories);
  const extra = some.map((one) => one - without);
  // Of 20 guests none with 0.9^20; otherwise each adds ten minutes, and the last its start.
  const none = (1 - chance) ** 20;
  const expected = 20 * chance * 10 * MINUTE + (1 - none) * MINUTE;
  const error = Math.sqrt((20 * chance * (1 - chance)) / histories) * 10 * MINUTE;
  expect(Math.abs(mean(extra) - expected)).toBeLessThan(4 * error + 10);
});

it("not after a shutdown in good order", () => {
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
