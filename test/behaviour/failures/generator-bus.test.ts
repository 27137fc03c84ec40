/** Tests standby power behind other domains. */
import { expect, test } from "vitest";
import { Drill, fail, HOUR } from "../../support/drill.ts";
import { simulate } from "../../support/simulate.ts";

const site = (domains, needs) => `
horizon: 1d
domains: {mains: {}, ${domains}}
clusters: {prod: {platform: plain, hosts: {host: {start: 0s, needs: ${needs}}}}}
services: {power: {needs: host}}`;

const SLOW = "generator: {start: 5m, failures: none}";

test.each([
  [`${SLOW}, bus: {kind: feed, needs: generator}`, [300]],
  [`${SLOW}, panel: {kind: feed, in: generator}, bus: {kind: feed, needs: panel}`, [300]],
  [`${SLOW}, battery: {lasts: 2m}, bus: {kind: feed, needs: 1 of generator + battery}`, [180]],
  [`${SLOW}, feed: {}, bus: {kind: feed, needs: 1 of generator + feed}`, []],
])("with %s, a power cut lasts %j s", (domains, durations) => {
  const drill = new Drill(site(domains, "1 of mains + bus"), [fail("mains", HOUR, HOUR)]);
  expect(drill.durations("power")).toEqual(durations);
});

test("two of three generators fail to start with the binomial chance", () => {
  const generators =
    "generator: {count: 3, start: 0s, failures: {from: none, dead: {chance: 30%, repair: 8h}}}";
  const text = site(`${generators}, bus: {kind: feed, needs: 2 of generator}`, "1 of mains + bus");
  const { outages } = simulate(`${text}\nonly: script\nscript: [${fail("mains", HOUR, HOUR)}]`, 4000);
  const exact = 3 * 0.3 ** 2 * 0.7 + 0.3 ** 3;
  expect(Math.abs(outages.duration_s.length / 4000 - exact)).toBeLessThan(3 * Math.sqrt(exact / 4000));
});
