/** Builds small scripted scenarios for the tests of placement rules, and reads what users would see. */
import { selectForReplay, TEXT_INCIDENT_LIMITS } from "../../../src/analysis/replay/selection.ts";
import { linePerEvent } from "../../../src/report/narrative/event-text.ts";
import { simulateReplayOverview } from "../../../src/runner/replay/replay.ts";
import { compile, parseScenario } from "../../../src/scenario/index.ts";
import { scenarioWarnings } from "../../../src/warnings/warnings.ts";
import { runScripted } from "../platforms/scripted-run.ts";

export const FAIL = [{ at: "1h", fail: "a" }];
export const DRAIN = [{ at: "1h", maintain: "a", for: "2d" }];

/**
 * Returns a scenario whose `hosts` have 32 cores and 128 GiB unless they say otherwise. An instance group
 * starts on the host `on`, which is `a` by default.
 */
export function site(platform, { hosts = { a: {}, b: {} }, instances, ...cluster }, script = [], more = {}) {
  const mapped = (groups, change) =>
    Object.fromEntries(Object.entries(groups).map(([name, group]) => [name, change(group)]));
  return {
    only: "script",
    horizon: "12h",
    people: { ops: { count: 5, response: "10m" } },
    clusters: {
      c: {
        platform,
        management: "none",
        spare: 0,
        rebalancing: "none",
        hosts: mapped(hosts, (host) => ({ count: 1, cpu: 32, memory: "128GiB", ...host })),
        instances: mapped(instances, ({ on = "a", ...group }) => ({
          ...{ cpu: 2, memory: "8GiB", failures: { from: "none" }, in: { [on]: group.count ?? 1 } },
          ...group,
        })),
        ...cluster,
      },
    },
    services: { app: { needs: `all of ${Object.keys(instances)[0]}` } },
    script,
    ...more,
  };
}

/** Returns the host group of each instance that runs at the horizon, as in `{ "web-1": "b" }`. */
export function hostsAtEnd(scenario, replication = 0) {
  const { running } = runScripted(scenario, replication, replication === 0 ? "listed" : "random");
  return Object.fromEntries(Object.entries(running).map(([vm, host]) => [vm, host.replace(/-\d+$/, "")]));
}

const resolve = (scenario) => parseScenario(JSON.stringify(scenario), "site.yaml");

export function selectionOf(scenario, query = { all: true }) {
  const model = compile(resolve(scenario));
  const path = { seed: "story", replication: 0 };
  const overview = simulateReplayOverview(model, path);
  return { model, selection: selectForReplay(model, path, overview, query, TEXT_INCIDENT_LIMITS) };
}

export const eventsOf = (scenario) => selectionOf(scenario).selection.events;

/** Returns the text of `quorate replay --all`. */
export function replayOf(scenario) {
  return linePerEvent(eventsOf(scenario), 0)
    .map(({ text }) => text)
    .join("\n");
}

export function unplacedWarningOf(scenario) {
  const resolved = resolve(scenario);
  return scenarioWarnings(resolved, compile(resolved)).find(({ code }) => code === "unplaced-instances");
}
