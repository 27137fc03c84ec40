/** What vSphere's API says of HA and DRS, in the words of the language: RVTools and govc both hand it on as it is. */
import type { RawMap } from "../../scenario/paths.ts";
import type { Vm } from "../inventory.ts";

export interface ClusterConfig {
  readonly ha?: boolean;
  readonly hostMonitoring?: string;
  readonly isolation?: string;
  readonly vmMonitoring?: string;
  /** What is done with VMs on a host that has lost all paths to their disks. */
  readonly storageLoss?: string;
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

/** Nothing of what is not known, or is as the platform has it. */
export function clusterSettings(config: ClusterConfig): RawMap {
  const {
    ha,
    hostMonitoring,
    vmMonitoring = "",
    storageLoss = "",
    admission,
    spare,
    drs,
    behavior = "",
    rate = 3,
  } = config;
  const isolation = ISOLATION.get(config.isolation?.toLowerCase() ?? "");
  const tuned = {
    ...(isolation && { isolation }),
    ...(/^vm(MonitoringOnly|AndAppMonitoring)$/i.test(vmMonitoring) && { monitoring: true }),
    ...(storageLoss.startsWith("restart") && { storageLoss: "restart" }),
  };
  const restarts = ha !== false && hostMonitoring !== "disabled";
  const moves = drs !== false && !/manual|partially/i.test(behavior);
  // The API counts the other way round than the slider: 1 is any gain.
  const threshold = 6 - Math.min(5, Math.max(1, Math.round(rate)));
  return {
    ...(restarts ? Object.keys(tuned).length > 0 && { recovery: { ha: tuned } } : { recovery: "people" }),
    ...(ha === false || admission === false ? { spare: 0 } : spare !== undefined && { spare }),
    ...(moves ? threshold !== 3 && { rebalancing: { drs: { threshold } } } : { rebalancing: "none" }),
  };
}

/** Of a VM's restart priority. */
export function restartSettings(priority: string | undefined): Vm["settings"] {
  const word = priority?.toLowerCase() ?? "";
  if (word === "disabled") return { recovery: "people" };
  return /^(high|low)(est)?$/.test(word) ? { priority: word } : {};
}
