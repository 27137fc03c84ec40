/**
 * Stories told on a platform with its own policies and clocks: ten days after the beginning something fails, and nothing else
 * does. As the clocks are the platform's, a story states bounds in place of times.
 */
import { expect } from "vitest";
import { DAY, History } from "../timelines/history.ts";
import { alike, type Part, vms } from "../timelines/story.ts";

/** When the story begins: what fails first fails at this age. */
export const T = 10 * DAY;

/** Every 40 days, first when the story begins. */
export const PATCHES = { to: "prod", every: "40d", first: "10d" };

export interface Story {
  /** Groups of hosts, of 16 cores and 64 GiB each and with a boot of ten minutes unless given. */
  readonly hosts: Part;
  /** Two small ones unless given. */
  readonly instances?: Part;
  /** Machines beside the cluster, such as those that carry its management. */
  readonly beside?: Part;
  readonly domains?: Part;
  readonly services?: Part;
  readonly changes?: Part;
  /** Clocks of all voters. */
  readonly quorum?: Part;
  readonly horizon?: string;
  readonly seed?: string;
  /** Of the cluster, which is called prod. */
  readonly [more: string]: unknown;
}

export function tellOn(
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
  }: Story,
): History {
  return new History({
    horizon,
    domains,
    clusters: {
      prod: {
        platform,
        hosts: alike({ cpu: 16, memory: "64GiB", start: "10m" }, hosts),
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

/** What happens, between which times from the beginning of the story, s. */
export type Line = readonly [from: number, to: number, what: string];

/** The story from `T` on, as far as it matches, is these lines in this order, each within its bounds. */
export function expectStory(history: History, matching: RegExp, lines: readonly Line[], length = DAY): void {
  const told = history.since(T, matching, T + length).map((line) => {
    const space = line.indexOf(" ");
    return { time: Number(line.slice(0, space)), what: line.slice(space + 1) };
  });
  expect(told.map(({ what }) => what)).toEqual(lines.map(([, , what]) => what));
  told.forEach(({ time, what }, i) => {
    const [from, to] = lines[i];
    expect(time, `${what}: from ${from} to ${to}`).toBeGreaterThanOrEqual(from);
    expect(time, `${what}: from ${from} to ${to}`).toBeLessThanOrEqual(to);
  });
}
