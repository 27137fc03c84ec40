/** The mains fail for an hour on the tenth day, and a generator takes a minute to carry the load. */
import { expect, it } from "vitest";
import { DAY, History } from "./history.ts";
import { failure, type Part } from "./story.ts";

const T = 10 * DAY;

/** What becomes of a host that needs the mains, the generator or a battery, from the loss on. */
function host(
  more: Part,
  needs = "1 of mains + generator + battery",
  script: readonly Part[] = [],
): string[] {
  const history = new History({
    horizon: "11d",
    script,
    domains: {
      mains: { kind: "feed", failures: { from: "none", outage: failure("10d", "1h") } },
      generator: { start: "1m" },
      battery: { lasts: "30s" },
      ...more,
    },
    clusters: { prod: { platform: "plain", hosts: { a: { needs, start: "0s" } } } },
  }).run();
  return history.since(T, /a-01 (down|back)/);
}

it("a battery that lasts until it has started carries over", () => {
  expect(host({ battery: { lasts: "61s" } })).toEqual([]);
});

it("a battery that does not leaves the rest of the start without power", () => {
  expect(host({})).toEqual(["30 a-01 down", "60 a-01 back"]);
});

it("without a battery everything goes down at once, and is back with the generator", () => {
  expect(host({}, "1 of mains + generator")).toEqual(["0 a-01 down", "60 a-01 back"]);
});

it("one that is always running takes no time", () => {
  expect(host({ generator: { start: "0s" } }, "1 of mains + generator")).toEqual([]);
});

it("one that does not start leaves all to the battery, and then to the mains", () => {
  const failures = { dead: { chance: "100%", when: "mains", repair: "5h" } };
  expect(host({ generator: { start: "1m", failures } })).toEqual(["30 a-01 down", "3600 a-01 back"]);
});

it("the second of two runs on when the first fails", () => {
  const generator = { count: 2, start: "1m" };
  const script = [{ at: `${T + 600}s`, fail: "generator-1" }];
  const needs = "1 of mains + generator + battery";
  expect(host({ generator }, needs, script)).toEqual(["30 a-01 down", "60 a-01 back"]);
});
