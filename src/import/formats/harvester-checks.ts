/** Runs the checks that Harvester adds to those of KubeVirt when a node enters maintenance mode. */
import { addVmRestriction, findVmRestriction } from "../restrictions.ts";
import type { RunningGuest } from "./kubevirt-guests.ts";
import type { KubevirtCheckContext } from "./kubevirt-launchers.ts";

const STRATEGY = "harvesterhci.io/maintain-mode-strategy";
/**
 * The number of control plane nodes that Harvester requires before it lets one of them enter maintenance
 * mode.
 */
const CONTROL_PLANE_NODES = 3;

/**
 * Records what Harvester does to each running VM when its node enters maintenance mode, and Harvester's limit
 * on control plane nodes in maintenance.
 */
export function recordHarvesterDrainBehavior(
  { cluster, nodeOf }: KubevirtCheckContext,
  running: readonly RunningGuest[],
): void {
  for (const each of running) checkGuest(each);
  const available = cluster.hosts.filter((host) => host.isController && !nodeOf(host)?.isInMaintenance);
  const messageSuffix =
    available.length === cluster.hosts.filter(({ isController }) => isController).length &&
    available.length < CONTROL_PLANE_NODES
      ? `refuses maintenance mode, because the control plane has fewer than ${CONTROL_PLANE_NODES} nodes`
      : "refuses maintenance mode while another control plane node is in it";
  cluster.facts.reserves.push({
    check: "maintenance-mode",
    hosts: available,
    spare: available.length - (CONTROL_PLANE_NODES - 1),
    step: "drain",
    outcome: "blocked",
    subject: "Harvester",
    messageSuffix,
  });
}

function checkGuest({ vm, guest }: RunningGuest): void {
  const strategy = guest.metadata.labels[STRATEGY];
  const immovable = findVmRestriction(vm, "immovable");
  const { domain, volumes } = guest.spec;
  // Harvester refuses to drain an immovable VM, whatever maintenance strategy the VM has.
  if (immovable !== undefined) addVmRestriction(vm, immovable.check, "blocks", immovable.messageSuffix);
  else if (
    domain.devices.disks.some(({ cdrom }) => cdrom) ||
    volumes.some(({ containerDisk }) => containerDisk)
  )
    addVmRestriction(
      vm,
      "media",
      "migration doubt",
      "has a CD drive or container disk, which Harvester refuses before 1.8",
    );
  const cause = `because its maintenance strategy is ${strategy}`;
  if (strategy === "ShutdownAndRestartAfterEnable")
    addVmRestriction(vm, "maintenance-strategy", "restarts", `has the maintenance strategy ${strategy}`);
  else if (strategy?.startsWith("Shutdown"))
    addVmRestriction(
      vm,
      "maintenance-strategy",
      "stops",
      `is shut down and stays off during the maintenance, ${cause}`,
    );
}
