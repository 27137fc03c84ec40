/** What was used up by one loss is missing at the next: batteries that were emptied, rooms that are still warm. */
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { History } from "../../../../behaviour/timelines/history.ts";
import type { Part } from "../../../../behaviour/timelines/story.ts";
import { cases } from "../../../../support/cases.ts";

const MINUTE = 60;

/** How long each loss lasts by when it begins, min. */
type Losses = Readonly<Record<number, number>>;

/** What becomes of a host that needs the first of the domains, which is lost so; times in min. */
function story(losses: Losses, domains: Part, needs: string): string[] {
  const [lost] = Object.keys(domains);
  const history = new History({
    horizon: "30d",
    only: "script",
    domains,
    clusters: { prod: { platform: "plain", hosts: { host: { count: 1, needs } } } },
    script: Object.entries(losses).map(([at, last]) => ({ at: `${at}m`, fail: lost, for: `${last}m` })),
  }).run();
  return history.happened
    .filter(({ what }) => /^host-01 (down|back)$/.test(what))
    .map(({ time, what }) => `${Number((time / MINUTE).toFixed(6))} ${what.slice("host-01 ".length)}`);
}

const battery = (losses: Losses, more: Part = {}) =>
  story(losses, { feed: {}, battery: { lasts: "10m", ...more } }, "1 of feed + battery");

describe("a battery for ten minutes", () => {
  it("that was emptied carries for half a minute when the power goes again after five", () => {
    expect(battery({ 100: 20, 125: 20 })).toEqual(["110 down", "120 back", "125.5 down", "145 back"]);
  });

  it("is full again after ten times the ten minutes, and not before", () => {
    expect(battery({ 100: 20, 210: 20 }).slice(2)).toEqual(["219 down", "230 back"]);
    expect(battery({ 100: 20, 220: 20 }).slice(2)).toEqual(["230 down", "240 back"]);
    expect(battery({ 100: 20, 900: 20 }).slice(2)).toEqual(["910 down", "920 back"]);
  });

  it("is emptied by three cuts of four minutes, one every ten", () => {
    // Used up, min: 4, less 0.6 is 3.4, then 7.4, less 0.6 is 6.8: 3.2 are left.
    expect(battery({ 100: 4, 110: 4 })).toEqual([]);
    expect(battery({ 100: 4, 110: 4, 120: 4 })).toEqual(["123.2 down", "124 back"]);
  });

  it("carries them all if it recharges sooner", () => {
    expect(battery({ 100: 4, 110: 4, 120: 4 }, { recharge: 2 })).toEqual([]);
  });

  it("is emptied only where no generator takes over", () => {
    const lasts = { "99%": "never", "1%": "10m" };
    const losses = Object.fromEntries(Array.from({ length: 400 }, (_, i) => [100 * i, 60]));
    // Each time it was emptied it has to recharge; what the generator carried uses nothing up.
    const down = battery(losses, { lasts }).filter((what) => what.endsWith("down"));
    expect(down.length).toBeGreaterThan(0);
    expect(down.length).toBeLessThan(12);
    for (const what of down) expect(Number.parseFloat(what) % 100).toBe(10);
  });

  it("never has more left where another power loss came before, or one was longer", () => {
    const at = fc.integer({ min: 0, max: 300 });
    const duration = fc.integer({ min: 1, max: 30 });
    let fewer = 0;
    fc.assert(
      fc.property(
        fc.dictionary(at.map(String), duration, { maxKeys: 4 }),
        at,
        duration,
        (some, more, last) => {
          const until = (losses: Losses) =>
            Number.parseFloat(battery({ ...losses, 301: 10_000 }).at(-2) ?? "");
          const without = until(some);
          const withIt = until({ ...some, [more + 0.5]: last });
          expect(withIt).toBeLessThanOrEqual(without + 1e-5);
          if (withIt < without) fewer++;
        },
      ),
      { seed: 3, numRuns: cases(60) },
    );
    expect(fewer).toBeGreaterThan(cases(10));
  });
});

describe("what else goes on without its supply", () => {
  it("a room cools down as fast as it heated up", () => {
    const cooling = { cooling: { lasts: "10m" } };
    // Of five minutes' heat that of two is left.
    expect(story({ 100: 5, 108: 20 }, cooling, "cooling")).toEqual(["116 down", "128 back"]);
    expect(story({ 100: 5, 110: 20 }, cooling, "cooling")).toEqual(["120 down", "130 back"]);
  });

  it("a feed with a battery of its own recharges it", () => {
    const feed = { feed: { lasts: "10m" } };
    expect(story({ 100: 5, 106: 20 }, feed, "feed")).toEqual(["111.1 down", "126 back"]);
  });

  it("what needs no battery waits as long each time", () => {
    const rack = { rack: { lasts: "10m", recharge: 0 } };
    expect(story({ 100: 9, 110: 9, 120: 11 }, rack, "rack")).toEqual(["130 down", "131 back"]);
  });
});
