/**
 * With storage that is there at once and guests that bear any wait, a loss of power that takes more and lasts as long never ends
 * sooner. Not by more than a platform's own clocks differ: those that watch are elected anew, tries are some minutes apart.
 */
import fc from "fast-check";
import { expect, it } from "vitest";
import { durations, simulate } from "../../support/simulate.ts";
import { MINUTE, site } from "./site.ts";

const parts = ["room-1", "room-2", "switch-1", "array", "host-01", "host-03", "host-05", "host-06"];

const loss = fc.record({
  platform: fc.constantFrom(
    "vsphere",
    "openstack",
    "kubevirt",
    "harvester",
    "proxmox",
    "nutanix",
    "bare-metal",
  ),
  some: fc.subarray(parts, { minLength: 1 }),
  more: fc.subarray(parts, { minLength: 1 }),
  minutes: fc.integer({ min: 1, max: 3000 }),
  seed: fc.integer({ min: 0, max: 1000 }),
});

it("a larger loss of power never ends sooner", () => {
  fc.assert(
    fc.property(loss, ({ platform, some, more, minutes, seed }) => {
      const end = (what: readonly string[]) => {
        const script = `{at: 10d, fail: [${[...new Set(what)].join(", ")}], for: ${minutes}m}`;
        const cluster =
          platform === "openstack" ? "recovery: {none: {autostart: true}}" : "diskTimeout: never";
        const all = durations(simulate(site({ platform, cluster, script }), 1, { seed: String(seed) }));
        return all.reduce((sum, duration) => sum + duration, 0);
      };
      expect(end([...some, ...more])).toBeGreaterThanOrEqual(end(some) - 10 * MINUTE);
    }),
    { seed: 20261217, numRuns: 40 },
  );
});
