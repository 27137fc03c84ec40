/**
 * Converts vSphere's HA and DRS settings to scenario keys. RVTools and govc both export these settings with
 * the values of the vSphere API.
 */
import type { RawMap } from "../../scenario/paths.ts";
import type { InventoryCluster, Vm } from "../inventory.ts";
import { parseEsxiRelease } from "./vsphere-compatibility.ts";

/** The HA and DRS settings of a vSphere cluster, with the values of the vSphere API. */
export interface VsphereClusterConfig {
  readonly ha?: boolean;
  readonly hostMonitoring?: string;
  readonly isolation?: string;
  readonly vmMonitoring?: string;
  /** The response of HA when a host has lost all paths to its VMs' disks (vSphere's APD setting). */
  readonly storageLoss?: string;
  /** The advanced option `das.respectVmVmAntiAffinityRules`. */
  readonly keepApart?: boolean;
  readonly admission?: boolean;
  readonly spare?: number | RawMap;
  readonly drs?: boolean;
  readonly behavior?: string;
  readonly rate?: number;
}

const ISOLATION = new Map([
  ["poweroff", "power-off"],
  ["shutdown", "shut-down"],
]);

/** Gives `cluster` its settings, and the facts that `whatif` reports about HA and DRS. */
export function applyClusterConfig(cluster: InventoryCluster, config: VsphereClusterConfig): void {
  const { ha, admission, spare = 1 } = config;
  cluster.settings = vsphereClusterScenarioKeys(config);
  cluster.keepsApartOnRestart = config.keepApart;
  const mode = manualDrsMode(config);
  cluster.whyManual = mode && `DRS is ${mode} in ${cluster.name}`;
  const level = typeof spare === "number" ? spare : Number(spare.slots ?? 0);
  cluster.failoverLevel = ha !== false && admission && level > 0 ? level : undefined;
  applyDrsOutage(cluster);
}

/**
 * The first vSphere release in which DRS works without vCLS (Broadcom, article 312147). The value means
 * 9.0.0, in the format of `parseEsxiRelease`.
 */
const WITHOUT_VCLS_RELEASE = 900;

/**
 * Records that DRS does not work, because the cluster has no running VM of vSphere Cluster Services (vCLS).
 * `cause` is a clause that says why no such VM runs. The function does nothing for a cluster on a recent
 * release, which does not need vCLS.
 */
export function recordDrsOutageWithoutVcls(cluster: InventoryCluster, cause: string): void {
  // The need for vCLS depends on the vCenter release, which is at least as new as the newest host's ESXi
  // release.
  if (cluster.hosts.some(({ version }) => (parseEsxiRelease(version) ?? 0) >= WITHOUT_VCLS_RELEASE)) return;
  cluster.drsOutage = `DRS does not work in ${cluster.name} while ${cause}`;
  applyDrsOutage(cluster);
}

function applyDrsOutage(cluster: InventoryCluster): void {
  if (cluster.drsOutage === undefined) return;
  cluster.whyManual ??= cluster.drsOutage;
  cluster.settings = { ...cluster.settings, rebalancing: "none" };
}

/**
 * Returns a description of the DRS mode, such as "manual", if DRS does not migrate VMs automatically.
 * Otherwise it returns undefined.
 */
export function manualDrsMode({
  drs,
  behavior = "",
}: Pick<VsphereClusterConfig, "drs" | "behavior">): string | undefined {
  if (drs === false) return "off";
  if (/manual/i.test(behavior)) return "manual";
  return /partially/i.test(behavior) ? "only partially automated" : undefined;
}

/**
 * Returns the scenario keys for a cluster's HA and DRS settings, omitting unknown values and platform
 * defaults.
 */
export function vsphereClusterScenarioKeys(config: VsphereClusterConfig): RawMap {
  const { ha, hostMonitoring, vmMonitoring = "", storageLoss = "", admission, spare, rate = 3 } = config;
  const isolation = ISOLATION.get(config.isolation?.toLowerCase() ?? "");
  const tuned = {
    ...(isolation && { isolation }),
    ...(/^vm(MonitoringOnly|AndAppMonitoring)$/i.test(vmMonitoring) && { monitoring: true }),
    ...(storageLoss.startsWith("restart") && { storageLoss: "restart" }),
    ...(config.keepApart !== undefined && { keepApart: config.keepApart }),
  };
  const restarts = ha !== false && hostMonitoring !== "disabled";
  const moves = manualDrsMode(config) === undefined;
  // The API's DRS rate runs opposite to the migration threshold slider: a rate of 1 migrates for any gain.
  const threshold = 6 - Math.min(5, Math.max(1, Math.round(rate)));
  return {
    ...(restarts ? Object.keys(tuned).length > 0 && { recovery: { ha: tuned } } : { recovery: "people" }),
    ...(ha === false || admission === false ? { spare: 0 } : spare !== undefined && { spare }),
    ...(moves ? threshold !== 3 && { rebalancing: { drs: { threshold } } } : { rebalancing: "none" }),
  };
}

/**
 * Converts a VM's vSphere HA restart priority to scenario settings. The priority "disabled" means that
 * responders must restart the VM.
 */
export function restartPrioritySettings(priority: string | undefined): Vm["settings"] {
  const word = priority?.toLowerCase() ?? "";
  if (word === "disabled") return { recovery: "people" };
  return /^(high|low)(est)?$/.test(word) ? { priority: word } : {};
}
