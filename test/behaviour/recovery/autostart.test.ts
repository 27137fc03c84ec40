import { expect, test } from "vitest";
import { selectionOf, site } from "../placement/support.ts";

test.each(["people", "masakari", "none"])("with %s, autostart spares a dark cloud the response", (method) => {
  const downtimeWith = (autostart) => {
    const hosts = { a: { count: 3, in: "room", start: "5m" } };
    const scenario = site(
      "openstack",
      { hosts, instances: { vm: { start: "1m" } }, recovery: { [method]: { autostart } } },
      [{ at: "1h", fail: "room", for: "10m" }],
      { domains: { room: {} }, people: { ops: { response: "2h" } } },
    );
    return selectionOf(scenario).selection.overview.services[0].downtime;
  };
  expect(downtimeWith(true)).toBeCloseTo(16 * 60);
  expect(downtimeWith(false)).toBeGreaterThan(2 * 3600);
});
