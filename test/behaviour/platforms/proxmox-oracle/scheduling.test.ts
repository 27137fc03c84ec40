/** Upstream tests of placement and rebalancing. See harness.ts for their source and the time bounds. */
import { describe, expect, it } from "vitest";
import type { ScriptedRun } from "../scripted-run.ts";
import { expectNear, FAULT, MASTER_ROUNDS, node, on, run, UPSTREAM } from "./harness.ts";

describe(`placement by the static scheduler (${UPSTREAM})`, () => {
  it("test-crs-static1: the guest goes to a node that is empty, whatever its size", () => {
    const hosts = Object.fromEntries(
      ["small", "medium", "large"].map((name, i) => [name, { cpu: 32, memory: `${100 * (i + 1)}GB` }]),
    );
    const script = [{ at: `${FAULT}s`, fail: "pve/small", effect: "cut-off" }];
    const cluster = { hosts, recovery: { "ha-manager": { crs: "static" } } };
    const result = run(3, { vm: { cpu: 2, memory: "4GB", in: { "small-01": 1 } } }, script, cluster);
    const [start] = result.all("start");
    expectNear(start.time - FAULT, 162, MASTER_ROUNDS);
    // Difference: upstream prefers the large node. Empty nodes tie in the model, here in listed order.
    expect(start.host).toBe("medium-01");
  });
});

describe(`automatic rebalancing (${UPSTREAM})`, () => {
  /** Returns guests that each use `cores` and `memory`, as in upstream's `dynamic_service_stats`. */
  const using = (cores: number, memory: string, place: object, cpu = 8) => ({
    cpu,
    demand: `${((100 * cores) / cpu).toFixed(4)}%`,
    memory,
    ...place,
  });
  const rebalance = (cpu: number, memory: string, instances: object) =>
    run(3, instances, [], {
      rebalancing: "ha-auto-rebalance",
      overcommit: { cpu: 2 },
      hosts: { node: { count: 3, cpu, memory, reserved: { cpu: 0, memory: "0B" } } },
    });
  const movesOf = (result: ScriptedRun) =>
    result.all("migration").map(({ instance, host }) => [instance, host]);

  it("test-crs-dynamic-auto-rebalance1: a single guest stays, because no move lowers the imbalance", () => {
    expect(movesOf(rebalance(4, "16GiB", { vm: using(1, "4GiB", on(1), 2) }))).toEqual([]);
  });

  it("test-crs-dynamic-auto-rebalance2: two of four guests move, one after the other", () => {
    // In the log of 5.2.8, the imbalance falls from 100 % to 66.1 % and 25 %.
    const result = rebalance(24, "32GiB", { vm: using(1, "4GiB", on(1, 1, 1, 1)) });
    const moves = result.all("migration");
    expect(moves.map(({ host }) => host).sort()).toEqual([node(2), node(3)]);
    // Upstream holds each move for three rounds, which last 10 s outside the harness.
    expect(moves[0].time).toBe(30);
    // The next hold begins when the first migration has ended, which takes at least 5 s (assumption).
    expect(moves[1].time).toBeGreaterThanOrEqual(30 + 5 + 30);
    expect(moves[1].time).toBeLessThanOrEqual(160 - 20);
  });

  /** Returns the guests of test-crs-dynamic-auto-rebalance3, given the cores and MiB that the last three use. */
  const seven = (...last: [number, number][]) => ({
    a: using(0.9, "5192MiB", on(1)),
    b: using(1.2, "2500MiB", on(1)),
    c: using(0.8, "5192MiB", on(2)),
    d: using(0.9, "2500MiB", on(2)),
    ...Object.fromEntries(last.map(([cores, mib], i) => ["efg"[i], using(cores, `${mib}MiB`, on(3))])),
  });

  it("test-crs-dynamic-auto-rebalance3, first phase: memory use offsets an uneven CPU load", () => {
    expect(movesOf(rebalance(24, "48GiB", seven([3, 768], [2.9, 1538], [2.1, 1538])))).toEqual([]);
  });

  it("test-crs-dynamic-auto-rebalance3, second phase: the busiest guest moves to the idlest node", () => {
    const moves = movesOf(rebalance(24, "48GiB", seven([7.8, 7912], [5.7, 8192], [6, 8011])));
    // Upstream's loads change again before it could make a second move.
    expect(moves[0]).toEqual(["e-1", node(2)]);
  });

  it("test-crs-dynamic-constrained-auto-rebalance1: only the guest without a node affinity moves", () => {
    const pinned = { in: node(1) };
    const result = rebalance(24, "48GiB", {
      a: using(0.9, "2500MiB", pinned),
      b: using(7.9, "8GiB", pinned),
      c: using(4.7, "5000MiB", pinned),
      free: using(4, "4GiB", on(1)),
    });
    expect(result.all("migration").map(({ instance }) => instance)).toEqual(["free-1"]);
  });

  it("test-crs-dynamic-constrained-auto-rebalance4: two moves avoid the idle node that rules exclude", () => {
    // Upstream keeps a and b away from an idle guest on node2, which amounts to excluding that node.
    const allowed = { in: [node(1), node(3)] };
    const result = rebalance(24, "48GiB", {
      // The 24 vCPUs of c make the initial placement put both a and b on node1, as upstream does.
      c: using(1, "1GiB", on(3), 24),
      a: using(0.9, "4GiB", allowed),
      b: using(2.4, "2500MiB", allowed),
    });
    expect(movesOf(result)).toEqual([
      ["a-1", node(3)],
      ["c-1", node(2)],
    ]);
  });
});
