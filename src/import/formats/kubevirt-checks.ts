/**
 * Runs KubeVirt's checks on a running VM. They determine whether the VM can migrate and restart, and which
 * nodes can take it.
 */
import { refusalForLackOf, refusalForState } from "../../catalog/checks/refusal.ts";
import { type InventoryCluster, maxOf, type Vm } from "../inventory.ts";
import type { KubernetesNode } from "../node.ts";
import { platformDefaultsOf } from "../platform-defaults.ts";
import {
  addVmRestriction,
  findVmRestriction,
  recordMissingCheckInputs,
  restrictMigrationTargets,
  restrictVmHosts,
} from "../restrictions.ts";
import { isTemporaryStateTaint, tolerates } from "./kubernetes-taints.ts";
import type { KubevirtGuest, RunningGuest } from "./kubevirt-guests.ts";
import {
  type KubevirtCheckContext,
  launcherNeedsOf,
  restrictHostsByLauncherNeeds,
} from "./kubevirt-launchers.ts";

const ARCHITECTURE = "kubernetes.io/arch";
const SCHEDULABLE = "kubevirt.io/schedulable";
/**
 * The longest normal time between two heartbeats of virt-handler, in milliseconds: a period of 60 s, plus a
 * jitter of up to 1.2 times that (virt-handler/heartbeat/heartbeat.go).
 */
const HEARTBEAT_GAP_MAX = 132_000;
/** Returns the prefix of the labels that KubeVirt gives a node for `kind`, such as `cpu-model`. */
const prefixOf = (kind: string): string => `${kind}.node.kubevirt.io/`;

/** Records whether a running VM can be live-migrated and restarted, and which nodes can take it. */
export function recordKubevirtVmRestrictions(checked: KubevirtCheckContext, running: RunningGuest): void {
  checkMigration(checked, running);
  checkRestart(checked.cluster, running);
  if (checked.nodeOf(running.vm.host) === undefined) return;
  checkNodeState(checked, running);
  checkCpu(checked, running);
  restrictHostsByLauncherNeeds(checked, running.vm, launcherNeedsOf(running));
}

function evictionOf({ platform }: InventoryCluster, { vm }: Pick<RunningGuest, "vm">): string {
  return vm.settings.eviction ?? platformDefaultsOf(platform).eviction;
}

/**
 * Returns how a drain would move `vm` off its node, given the results of the checks so far. Returns undefined
 * if the VM blocks the drain.
 */
export function drainMethodOf(cluster: InventoryCluster, vm: Vm): "migration" | "restart" | undefined {
  const eviction = evictionOf(cluster, { vm });
  if (eviction === "restart") return "restart";
  if (findVmRestriction(vm, "blocks")) return undefined;
  if (!findVmRestriction(vm, "immovable")) return "migration";
  return eviction === "migrate" ? undefined : "restart";
}

/**
 * Records that nothing migrates off a node whose virt-handler has stopped (virt-handler/migration-source.go).
 * After 300 s without a heartbeat, virt-controller marks such a node as unschedulable (watch/node/node.go).
 */
export function checkVirtHandlers(cluster: InventoryCluster): void {
  const nodes = new Map(cluster.nodes?.map((node) => [node.name, node]));
  const newest = maxOf([...nodes.values()], ({ handlerHeartbeat }) => handlerHeartbeat);
  for (const vm of cluster.vms) {
    const node = nodes.get(vm.host?.name ?? "");
    if (node === undefined || node.isNotReady || drainMethodOf(cluster, vm) !== "migration") continue;
    const isMarked = node.labels[SCHEDULABLE] === "false";
    const isSilent = newest - (node.handlerHeartbeat ?? newest) > HEARTBEAT_GAP_MAX;
    const needs = `migrates only if virt-handler runs on ${node.name}`;
    if (isMarked && isSilent)
      addVmRestriction(
        vm,
        "host-state",
        "blocks",
        `cannot migrate, because virt-handler has stopped on ${node.name}`,
      );
    else if (isMarked)
      addVmRestriction(
        vm,
        "host-state",
        "migration doubt",
        `${needs}, which has the label ${SCHEDULABLE}=false`,
      );
    else if (isSilent)
      addVmRestriction(vm, "host-state", "migration doubt", `${needs}, whose last heartbeat is overdue`);
  }
}

function checkMigration({ cluster }: KubevirtCheckContext, running: RunningGuest): void {
  const { vm, guest } = running;
  const condition = guest.status.conditions.find(({ type }) => type === "LiveMigratable");
  recordMissingCheckInputs(cluster, { migration: condition !== undefined });
  if (condition?.status === "False") {
    const reason = condition.reason ? ` (${condition.reason})` : "";
    addVmRestriction(vm, "migration", "immovable", `cannot be live-migrated${reason}`);
  }
  if (evictionOf(cluster, running) === "restart")
    addVmRestriction(vm, "migration", "restarts", "has no eviction strategy that migrates it");
}

function checkRestart(cluster: InventoryCluster, running: RunningGuest): void {
  const { vm, guest } = running;
  if (guest.spec.volumes.some(({ emptyDisk, ephemeral }) => emptyDisk ?? ephemeral))
    addVmRestriction(
      vm,
      "disks",
      "erases",
      "has an empty or ephemeral disk, and loses what it has written there",
    );
  const eviction = evictionOf(cluster, running);
  const isShutDown =
    eviction === "restart" || (eviction !== "migrate" && findVmRestriction(vm, "immovable") !== undefined);
  recordMissingCheckInputs(cluster, { automation: guest.isUnmanaged || guest.runStrategy !== undefined });
  if (guest.isUnmanaged) {
    const cause = guest.runStrategy ? `its run strategy is ${guest.runStrategy}` : "it has no VirtualMachine";
    addVmRestriction(vm, "automation", "not restarted", `stays down, because ${cause}`);
    if (isShutDown)
      addVmRestriction(vm, "automation", "stops", `is shut down and stays down, because ${cause}`);
  } else if (isShutDown && guest.runStrategy === "RerunOnFailure") {
    const messageSuffix =
      "is shut down, and its run strategy RerunOnFailure restarts it only if that ends in a failure";
    addVmRestriction(vm, "automation", "stops", messageSuffix);
  }
}

function checkNodeState({ cluster, nodeOf }: KubevirtCheckContext, { vm, guest }: RunningGuest): void {
  const { tolerations } = guest.spec;
  restrictVmHosts(cluster, vm, {
    check: "host-state",
    refusal: refusalForState("tainted against it"),
    key: JSON.stringify(tolerations),
    sparesRunningVms: true,
    accepts: (host) =>
      (nodeOf(host)?.taints ?? []).every(
        (taint) =>
          !taint.effect.startsWith("No") ||
          isTemporaryStateTaint(taint) ||
          tolerations.some((each) => tolerates(each, taint)),
      ),
  });
  if (nodeOf(vm.host)?.labels[SCHEDULABLE] === undefined) return;
  restrictVmHosts(cluster, vm, {
    check: "host-state",
    refusal: refusalForLackOf(`the label ${SCHEDULABLE}`),
    accepts: (host) => nodeOf(host) === undefined || nodeOf(host)?.labels[SCHEDULABLE] !== undefined,
  });
}

/** Returns the labels that a node needs for the CPU model and features that `guest` names. */
export function requiredCpuNodeLabels({ spec: { domain } }: KubevirtGuest): string[] {
  const { model = "host-model", features } = domain.cpu ?? {};
  const required = (features ?? []).filter(({ policy }) => (policy || "require") === "require");
  return [
    ...(model === "" || model.startsWith("host-") ? [] : [prefixOf("cpu-model") + model]),
    ...required.map(({ name }) => prefixOf("cpu-feature") + name),
  ];
}

function checkCpu(checked: KubevirtCheckContext, running: RunningGuest): void {
  const { cluster, nodeOf } = checked;
  const { vm, guest } = running;
  const own = nodeOf(vm.host)?.labels ?? {};
  const architecture = guest.spec.architecture || own[ARCHITECTURE];
  if (architecture !== undefined)
    restrictVmHosts(cluster, vm, {
      check: "cpu",
      refusal: refusalForLackOf(`the architecture ${architecture}`),
      accepts: (host) => (nodeOf(host)?.labels[ARCHITECTURE] ?? architecture) === architecture,
    });
  for (const label of requiredCpuNodeLabels(guest))
    if (label in own)
      restrictVmHosts(cluster, vm, {
        check: "cpu",
        refusal: refusalForLackOf(`the label ${label}`),
        accepts: (host) => nodeOf(host)?.labels[label] === "true",
      });
  if (evictionOf(cluster, running) !== "restart") checkCpuOfMigration(checked, running, own);
}

/**
 * Restricts a VM's live migration to nodes that support the CPU model and features of its current node. `own`
 * holds the current node's labels. A restart has no such restriction.
 */
function checkCpuOfMigration(
  { cluster, nodeOf }: KubevirtCheckContext,
  { vm, guest }: RunningGuest,
  own: KubernetesNode["labels"],
): void {
  const valuesOf = (kind: string, labels = own): string[] =>
    Object.keys(labels).flatMap((key) =>
      key.startsWith(prefixOf(kind)) ? key.slice(prefixOf(kind).length) : [],
    );
  const model = guest.spec.domain.cpu?.model || "host-model";
  const [hostModel] = valuesOf("host-model-cpu");
  recordMissingCheckInputs(cluster, { cpu: hostModel !== undefined || !model.startsWith("host-") });
  const needed = valuesOf("cpu-vendor").map((vendor) => prefixOf("cpu-vendor") + vendor);
  if (model === "host-model" && hostModel !== undefined)
    needed.push(
      prefixOf("cpu-model-migration") + hostModel,
      ...valuesOf("host-model-required-features").map((feature) => prefixOf("cpu-feature") + feature),
    );
  const cpu = hostModel ?? valuesOf("cpu-vendor").at(0);
  if (cpu === undefined) return;
  const messageSuffix = `uses the CPU of its node (${cpu}), which no other node offers`;
  const isStuck = restrictMigrationTargets(
    cluster,
    vm,
    {
      check: "cpu",
      refusal: refusalForLackOf(`the CPU of its node (${cpu})`),
      key: JSON.stringify([model === "host-passthrough", needed]),
      sparesRunningVms: true,
      accepts: (host) => {
        const labels = nodeOf(host)?.labels ?? {};
        if (!needed.every((label) => label in labels)) return false;
        // For host-passthrough, KubeVirt does not compare CPUs but libvirt does, so the result is unknown
        // (undefined) if the host models differ.
        return (
          model !== "host-passthrough" || valuesOf("host-model-cpu", labels)[0] === hostModel || undefined
        );
      },
      unless: "libvirt accepts their CPU for host-passthrough, which the exports do not say",
    },
    messageSuffix,
  );
  // KubeVirt reports a VM as migratable even if no other node supports its CPU. So even the strategy
  // LiveMigrateIfPossible waits for a target instead of restarting the VM.
  if (isStuck && vm.settings.migration === undefined) addVmRestriction(vm, "cpu", "blocks", messageSuffix);
}
