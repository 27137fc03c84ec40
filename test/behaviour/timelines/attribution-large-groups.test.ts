/** Checks the attribution of outages in which hundreds of VMs change at one instant. */
import { expect, test, vi } from "vitest";
import { DownReasonRecords } from "../../../src/engine/attribution/reasons.ts";
import { Drill, HOUR, MINUTE } from "../../support/drill.ts";

/** Three rooms have `vms` VMs each, which return with their hosts. */
const rooms = (vms: number) => `
horizon: 1d
domains: {room: 3}
clusters:
  prod:
    platform: plain
    hosts: {host: {count: 30, cpu: 64, memory: 512GiB, start: 10m, in: room}}
    instances: {vm: {count: ${3 * vms}, cpu: 1, memory: 1GiB, start: 1m, spread: room}}
services:
  work: {needs: 100% of vm}`;

test.each([10, 300])(
  "the boot of the hosts under %i VMs per room counts as boot time, and not as repair",
  (vms) => {
    const script = [1, 2, 3].map((room) => `{at: 1h, fail: room-${room}, for: 1h}`);
    const drill = new Drill(rooms(vms), script);
    expect(drill.outages("work").map(({ phases }) => phases)).toEqual([{ repair: HOUR, boot: 11 * MINUTE }]);
  },
);

test("the failure of a host leaves the explanations of the VMs on other hosts alone", () => {
  const script = ["{at: 1h, fail: room-1, for: 5h}", "{at: 2h, fail: host-02, for: 1h}"];
  const drill = new Drill(rooms(10), script).at(HOUR);
  const invalidate = vi.spyOn(DownReasonRecords.prototype, "invalidateInstances");
  try {
    expect(drill.outages("work")).toMatchObject([{ start: HOUR, duration: 5 * HOUR + 11 * MINUTE }]);
    expect(invalidate).not.toHaveBeenCalled();
  } finally {
    invalidate.mockRestore();
  }
});
