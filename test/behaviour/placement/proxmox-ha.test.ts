/** Tests the choices of Proxmox VE's HA. The right answers follow from select_service_node in Manager.pm. */
import { expect, test } from "vitest";
import { hostsAtEnd, site } from "./support.ts";

test("HA moves its VMs back after maintenance, but not after a failure", () => {
  const cluster = { instances: { ha: {}, unmanaged: { recovery: "people" } } };
  const after = (event) => hostsAtEnd(site("proxmox", cluster, [{ at: "1h", [event]: "a", for: "2h" }]));
  expect(after("maintain")).toEqual({ "ha-1": "a", "unmanaged-1": "b" });
  expect(after("fail")["ha-1"]).toBe("b");
});
