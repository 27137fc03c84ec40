import { describe, expect, test } from "vitest";
import { parseScenario } from "../../../src/index.ts";
import { LruCache } from "../../../workers/lru-cache.ts";
import { createSimulationTaskHandler } from "../../../workers/simulators.ts";

describe("LruCache", () => {
  /** Uses each of `keys` in a cache of two values, and returns the keys whose value had to be created. */
  function createdBy(keys: string): string {
    const cache = new LruCache<string, number>(2);
    const created: string[] = [];
    for (const key of keys) cache.use(key, () => created.push(key));
    return created.join("");
  }

  test("reuses as many values as its capacity", () => {
    expect(createdBy("abab")).toBe("ab");
  });

  test("drops the value that was used least recently", () => {
    expect(createdBy("abacab")).toBe("abcb");
  });

  test("does not count a peek as a use", () => {
    const cache = new LruCache<string, string>(2);
    for (const key of "ab") cache.use(key, () => key);
    expect(cache.peek("a")).toBe("a");
    cache.use("c", () => "c");
    expect(cache.peek("a")).toBeUndefined();
  });
});

test("a thread returns the same rows after it has dropped a simulation", () => {
  const models = [3, 4].map(
    (hosts) =>
      parseScenario(`
        clusters: {prod: {platform: vsphere, hosts: {esx: ${hosts}}, instances: {web: 4}}}
        services: {shop: {needs: web}}
      `).compiled().model,
  );
  const batchesWith = (keptModels?: number) => {
    const handle = createSimulationTaskHandler({ models, migrations: false, keptModels });
    return [0, 1, 0].map((model, i) => {
      const result = handle({ model, seed: "s", from: 10 * i, to: 10 * (i + 1) });
      if (!result.ok) throw new Error(result.message);
      return result.value.batches;
    });
  };
  const kept = batchesWith();
  expect(kept[2].find(({ table }) => table === "outages")?.rows).toBeGreaterThan(0);
  expect(batchesWith(1)).toEqual(kept);
});
