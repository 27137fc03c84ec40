/**
 * Helpers for timeline tests that use a platform's real policies and timers. The first failure happens after
 * ten days, and only the failures that a test specifies occur. The timers are random, so tests state bounds
 * instead of exact times.
 */
import { expect } from "vitest";
import { type Fragment, vms, withDefaults } from "../timelines/scenario-builders.ts";
import { DAY, TestTimeline } from "../timelines/test-timeline.ts";

/** The time of the first failure, in seconds. Expected times are given relative to it. */
export const T = 10 * DAY;

/** A rollout on the cluster `prod` that is due at `T` and then every 40 days. */
export const PATCHES = { to: "prod", every: "40d", first: "10d" };

export interface PlatformSetup {
  /** The host groups. By default, a host has 16 cores and 64 GiB, and boots in ten minutes. */
  readonly hosts: Fragment;
  /** The instance groups. The default is two small VMs. */
  readonly instances?: Fragment;
  /** The host groups outside the cluster, such as those that run its management plane. */
  readonly beside?: Fragment;
  readonly domains?: Fragment;
  readonly services?: Fragment;
  readonly changes?: Fragment;
  /** The timers of all quorums. */
  readonly quorum?: Fragment;
  readonly horizon?: string;
  readonly seed?: string;
  /** Any other key is passed to the cluster, which is named `prod`. */
  readonly [more: string]: unknown;
}

/** Runs one replication of a cluster on `platform` and returns its timeline. */
export function runOn(
  platform: string,
  {
    hosts,
    instances = { vm: vms(2) },
    beside = { machine: {} },
    domains,
    services,
    changes,
    quorum,
    horizon = "20d",
    seed,
    ...cluster
  }: PlatformSetup,
): TestTimeline {
  return new TestTimeline({
    horizon,
    domains,
    clusters: {
      prod: {
        platform,
        hosts: withDefaults({ cpu: 16, memory: "64GiB", start: "10m" }, hosts),
        instances,
        ...cluster,
      },
      beside: { platform: "plain", hosts: beside },
    },
    services,
    changes,
    policies: { quorum },
  }).run(seed);
}

/** An expected event with its earliest and latest time, in seconds after `T`. */
export type ExpectedEvent = readonly [from: number, to: number, what: string];

/**
 * Asserts that the matching events in the `length` seconds after `T` are exactly `expected`, in order and
 * each within its time bounds.
 */
export function expectTimeline(
  timeline: TestTimeline,
  matching: RegExp,
  expected: readonly ExpectedEvent[],
  length = DAY,
): void {
  const actual = timeline.since(T, matching, T + length).map((line) => {
    const space = line.indexOf(" ");
    return { time: Number(line.slice(0, space)), what: line.slice(space + 1) };
  });
  expect(actual.map(({ what }) => what)).toEqual(expected.map(([, , what]) => what));
  actual.forEach(({ time, what }, i) => {
    const [from, to] = expected[i];
    expect(time, `${what}: from ${from} to ${to}`).toBeGreaterThanOrEqual(from);
    expect(time, `${what}: from ${from} to ${to}`).toBeLessThanOrEqual(to);
  });
}
