/**
 * Tests generators and batteries. The mains fail for an hour on day 10, and a generator takes a minute to
 * start.
 */
import { expect, it } from "vitest";
import { type Fragment, failure } from "./scenario-builders.ts";
import { DAY, TestTimeline } from "./test-timeline.ts";

const T = 10 * DAY;

/**
 * Returns when a host goes down and comes back, relative to the loss of the mains. By default it needs the
 * mains, the generator or a battery.
 */
function hostEvents(
  more: Fragment,
  needs = "1 of mains + generator + battery",
  script: readonly Fragment[] = [],
): string[] {
  const timeline = new TestTimeline({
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
  return timeline.since(T, /a-01 (down|back)/);
}

it("a host stays up if the battery lasts until the generator has started", () => {
  expect(hostEvents({ battery: { lasts: "61s" } })).toEqual([]);
});

it("a host is down from the end of a shorter battery until the generator has started", () => {
  expect(hostEvents({})).toEqual(["30 a-01 down", "60 a-01 back"]);
});

it("a host without a battery goes down immediately and returns with the generator", () => {
  expect(hostEvents({}, "1 of mains + generator")).toEqual(["0 a-01 down", "60 a-01 back"]);
});

it("a generator without a start time keeps the host up without a battery", () => {
  expect(hostEvents({ generator: { start: "0s" } }, "1 of mains + generator")).toEqual([]);
});

it("if the generator fails to start, the host is down from the end of the battery until the mains return", () => {
  const failures = { dead: { chance: "100%", when: "mains", repair: "5h" } };
  expect(hostEvents({ generator: { start: "1m", failures } })).toEqual(["30 a-01 down", "3600 a-01 back"]);
});

it("a second generator keeps the host up when the first one fails", () => {
  const generator = { count: 2, start: "1m" };
  const script = [{ at: `${T + 600}s`, fail: "generator-1" }];
  const needs = "1 of mains + generator + battery";
  expect(hostEvents({ generator }, needs, script)).toEqual(["30 a-01 down", "60 a-01 back"]);
});
