/** Reads the recordings of a real control plane, and compares a recorded timeline with simulated ones. */
import { readFileSync } from "node:fs";
import { parse, stringify } from "yaml";
import { Simulation } from "../../../src/engine/simulation.ts";
import type { Model } from "../../../src/model/model.ts";
import { compile, parseScenario } from "../../../src/scenario/index.ts";

/** The number of running pods over time, as steps of seconds and pods. */
export type Series = readonly (readonly [seconds: number, pods: number])[];

export interface Recording {
  readonly zones: Record<string, string | string[]>;
  readonly hypervisors?: Record<string, string[]>;
  /** The nodes that join the first zone later, with the time at which they do. */
  readonly joins?: Record<string, string>;
  readonly workloads: Record<string, { count: number }>;
  readonly script?: object[];
  readonly seconds?: number;
  readonly running?: Record<string, Series>;
  readonly placements?: Record<string, number>;
}

export const RECORDINGS: Record<string, Recording> = parse(
  readFileSync(new URL("recordings.yaml", import.meta.url), "utf8"),
);

const REPLICATIONS = 100;
/** A change that is undone within this many seconds reflects the order of API calls, and is ignored. */
const FLICKER = 1.5;

/** Returns the model of the experiment in `recording`. */
export function modelOf({
  zones,
  hypervisors,
  joins = {},
  workloads,
  script = [],
  seconds = 60,
}: Recording): Model {
  const size = { cpu: 4, memory: "16GiB" };
  const late = Object.entries(joins).map(([name, at]) => [
    `late-${name}`,
    { ...size, in: { [Object.keys(zones)[0]]: [name] }, joins: at },
  ]);
  const node = { ...size, in: zones, ...(hypervisors && { labels: { hypervisor: hypervisors } }) };
  const scenario = {
    horizon: `${seconds}s`,
    only: "script",
    domains: Object.fromEntries(Object.keys(zones).map((zone) => [zone, { kind: "zone" }])),
    clusters: {
      control: { platform: "plain", hosts: { server: 1 } },
      k8s: {
        platform: "kubernetes",
        management: "api",
        hosts: { node, ...Object.fromEntries(late) },
        // The recordings count the pods that run, whether or not a Service would use them.
        instances: Object.fromEntries(
          Object.entries(workloads).map(([name, keys]) => [name, { ...keys, direct: true }]),
        ),
      },
    },
    services: { api: { needs: "control" } },
    script,
  };
  return compile(parseScenario(stringify(scenario), "recording.yaml"));
}

/** Returns the number of available replicas of each instance group over time, in each replication. */
export function simulatedSeries(model: Model, replications = REPLICATIONS): Map<string, Series>[] {
  let steps: [number, number][][] = [];
  const simulation: Simulation = new Simulation(model, {
    checked: true,
    extension: ({ engine, parts }) => ({
      listeners: [
        {
          partChanged(part, up) {
            const series = steps[model.instances[part - parts.firstInstance]?.group];
            series?.push([engine.queue.now, series[series.length - 1][1] + (up ? 1 : -1)]);
          },
        },
      ],
    }),
  });
  return Array.from({ length: replications }, (_, replication) => {
    steps = model.groups.map(() => [[0, 0]]);
    simulation.run("recordings", replication);
    return new Map(model.groups.map(({ name }, group) => [name.replace(/^.*\//, ""), steps[group]]));
  });
}

/**
 * Returns the times at which fewer than `level` pods begin to run, and at which that many run again, in turn.
 * A service counts replicas, so pods beyond a workload's replicas do not show.
 */
function crossings(series: Series, level: number): number[] {
  const times: number[] = [];
  for (const [time, pods] of series) {
    if (pods < level === (times.length % 2 === 1)) continue;
    if (time - (times.at(-1) ?? -Infinity) < FLICKER) times.pop();
    else times.push(time);
  }
  return times;
}

/**
 * Compares recorded with simulated timelines, and describes each disagreement. For every number of pods, some
 * replications must fall below it and regain it as often as the recording does, and each recorded time must
 * lie within 20 s or 5 % of their range.
 */
export function disagreements(model: Model, running: Record<string, Series>): string[] {
  const simulated = simulatedSeries(model);
  return Object.entries(running).flatMap(([workload, recorded]) =>
    Array.from({ length: recorded[0][1] }, (_, i) => i + 1).flatMap((level) => {
      const expected = crossings(recorded, level);
      const all = simulated.map((series) => crossings(series.get(workload) as Series, level));
      const alike = all.filter(({ length }) => length === expected.length);
      const what = `${workload} crosses ${level} pods`;
      if (alike.length === 0) return `${what} at [${expected}], but in the simulation at [${all[0]}]`;
      return expected.flatMap((time, step) => {
        const times = alike.map((each) => each[step]);
        const [least, most] = [Math.min(...times), Math.max(...times)];
        const isClose = Math.max(least - time, time - most) <= Math.max(20, 0.05 * time);
        return isClose ? [] : `${what} at ${time} s, but in the simulation at ${least} to ${most} s`;
      });
    }),
  );
}
