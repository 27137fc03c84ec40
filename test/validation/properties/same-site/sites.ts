/** Generates small sites with scripted faults, and simulates them with every duration fixed at its mean. */
import seedrandom from "seedrandom";
import { Simulation } from "../../../../src/engine/simulation.ts";
import { fixed, mean } from "../../../../src/kernel/distributions.ts";
import { compile, parseScenario } from "../../../../src/scenario/index.ts";
import { simulate } from "../../../support/simulate.ts";

export const numbers = (count) => Array.from({ length: count }, (_, i) => i + 1);

export function pickerFor(seed) {
  const random = seedrandom(seed);
  return (choices) => choices[Math.floor(random() * choices.length)];
}

/** Returns a site with two racks in each room, two hosts in each rack, and as many controllers as rooms. */
export function siteFor(
  platform,
  pick,
  storage = pick(["array", "array", "array-1", "local", "replicated"]),
) {
  const rooms = pick([2, 3]);
  const generators = pick([1, 3]);
  const size = { cpu: 32, memory: "256GiB" };
  const isPods = platform === "kubernetes";
  const vm = { cpu: 2, memory: "8GiB", ...(isPods && { kind: "StatefulSet", storage }) };
  const site = {
    horizon: "2d",
    only: "script",
    domains: {
      room: { count: rooms, needs: [pick(["1 of mains + bus", "1 of mains + battery + bus"])] },
      mains: { per: "room" },
      battery: { per: "room", lasts: pick(["2m", "20m"]) },
      generator: {
        per: "room",
        count: generators,
        start: pick(["1m", "5m"]),
        failures: { from: "none", dead: { chance: pick(["0%", "100%"]), repair: "3h" } },
      },
      bus: { kind: "feed", per: "room", needs: [`${Math.max(1, generators - 1)} of generator`] },
      rack: { count: 2 * rooms, in: "room", needs: ["1 of switch"] },
      switch: { per: "rack", count: pick([1, 2]) },
      array: { per: "room" },
      ...(pick([false, false, true]) && { link: { between: "room" } }),
    },
    clusters: {
      prod: {
        platform,
        storage,
        hosts: {
          controllers: { count: rooms, in: "rack", ...size },
          host: { count: 4 * rooms, in: "rack", ...size },
        },
        instances: {
          db: { count: 1, ...vm },
          cp: { count: 3, per: "api", ...vm, ...(!isPods && pick([{ apart: "host" }, { spread: "room" }])) },
        },
      },
    },
    services: {
      database: { needs: "db" },
      api: { count: 2, quorum: { etcd: pick(["cp", "prod/cp"]) } },
    },
  };
  if (generators === 1) {
    delete site.domains.bus;
    site.domains.room.needs = site.domains.room.needs.map((need) => need.replace("bus", "generator"));
  }
  if (!isPods && pick([false, true])) {
    site.clusters.prod.instances.node = { count: 3, ...vm, apart: "host" };
    site.clusters.k8s = {
      platform: "kubernetes",
      hosts: { nodes: { instances: "node" } },
      instances: { web: { count: 2, cpu: 1, memory: "1GiB" } },
    };
    site.services.shop = { needs: "1 of web" };
  }
  const targets = [
    ...["room", "mains", "mains", "array", "rack", "switch"].map((kind) => `${kind}-${pick(numbers(rooms))}`),
    `host-${pick(numbers(4 * rooms))}`,
    ...(site.domains.link ? ["link"] : []),
  ];
  let at = 600;
  site.script = numbers(4).map(() => {
    at += pick([47, 101, 1009, 10_007]);
    const [host, room] = [`host-${pick(numbers(4 * rooms))}`, `room-${pick(numbers(rooms))}`];
    const rarer = pick([
      { maintain: host },
      { fail: room, effect: "cut-off" },
      { fail: room, effect: "destroyed" },
    ]);
    const usual = { fail: pick(targets) };
    return { at: `${at}s`, ...pick([usual, usual, usual, rarer]), for: pick(["23s", "907s", "14401s"]) };
  });
  // Every site also needs its generators, and loses a room, while nothing else is broken.
  site.script.push(
    { at: "24h", fail: "mains", for: "1511s" },
    { at: "36h", fail: `room-${pick(numbers(rooms))}`, for: "6h" },
  );
  return site;
}

export function modelOf(site) {
  return compile(parseScenario(JSON.stringify(site), "site.yaml"));
}

function withFixedDurations(value) {
  if (Array.isArray(value)) return value.map(withFixedDurations);
  if (value === null || typeof value !== "object" || value.constructor.name !== "Object") return value;
  if (value.voteWindow > 0) return withFixedDurations({ ...value, voteWindow: 0 });
  if ("kind" in value && "table" in value) return fixed(mean(value));
  return Object.fromEntries(Object.entries(value).map(([key, inner]) => [key, withFixedDurations(inner)]));
}

/** Returns the start and length of each outage, by service. The invariants are checked after every event. */
export function outagesOf(model) {
  const { outages } = simulate(withFixedDurations(model), 1, { checked: true, hostOrder: "random" });
  const rows = [...outages.service.keys()].filter((row) => outages.duration_s[row] > 0);
  const periodOf = (row) => `${outages.start_s[row].toFixed(3)} +${outages.duration_s[row].toFixed(3)}`;
  return Object.fromEntries(
    model.services.map(({ name }, i) => [
      name,
      rows.filter((row) => outages.service[row] === i).map(periodOf),
    ]),
  );
}

export function started(model) {
  const simulation = new Simulation(withFixedDurations(model), { checked: true });
  simulation.begin("test", 0);
  return simulation;
}

export function servicesDownAtEnd(model) {
  const simulation = started(model);
  simulation.advance(model.horizon);
  return model.services.filter((_, i) => !simulation.mechanisms.services.isUp(i)).map(({ name }) => name);
}
