/**
 * The values of vSphere's enumerated fields (govmomi, vim25/types/enum.go), with their RVTools headings. For
 * fields that are enums in the API, some workbooks hold a value's zero-based index instead of its name.
 */
import type { EnumeratedField } from "./enumerations.ts";

const BOOLEANS = "True False yes no 1 0 wahr falsch vrai faux verdadero falso vero waar onwaar - n/a";

function words(field: string, list: string, traits: Partial<EnumeratedField> = {}): EnumeratedField {
  return { field, values: list.split(" "), ...traits };
}

const NUMBERED = { isNumbered: true };
const MINOR = { isMinor: true };

export const VSPHERE_ENUMERATIONS = {
  power: words("Powerstate", "poweredOff poweredOn suspended", NUMBERED),
  connection: words("Connection state", "connected disconnected orphaned inaccessible invalid", NUMBERED),
  faultTolerance: words(
    "FT State",
    "notConfigured disabled enabled needSecondary starting running",
    NUMBERED,
  ),
  latency: words("Latency Sensitivity", "low normal medium high custom", { ...NUMBERED, ...MINOR }),
  shares: words("Level", "low normal high custom", { ...NUMBERED, ...MINOR }),
  sharedBus: words("Shared Bus", "noSharing virtualSharing physicalSharing", NUMBERED),
  behavior: words("DRS behavior", "manual partiallyAutomated fullyAutomated", { ...NUMBERED, ...MINOR }),
  priority: words("Restart Priority", "disabled lowest low medium high highest clusterRestartPriority"),
  isolation: words("Isolation Response", "none powerOff shutdown clusterIsolationResponse", MINOR),
  vmMonitoring: words("VM Monitoring", "vmMonitoringDisabled vmMonitoringOnly vmAndAppMonitoring", MINOR),
  hostMonitoring: words("Host monitoring", "disabled enabled"),
  storageLoss: words(
    "vmStorageProtectionForAPD",
    "disabled warning restartConservative restartAggressive clusterDefault",
    MINOR,
  ),
  ruleKind: words("Cluster rule(s)", "Affinity Anti-Affinity"),
  datastoreType: words("Type", "VMFS NFS NFS41 CIFS vsan vsanD VFFS VVOL PMEM OTHER", MINOR),
  keepApart: words("das.respectVmVmAntiAffinityRules", "true false"),
  // These Boolean columns are checked too, because unknown text in them would count as true, which is the
  // optimistic reading.
  isProtected: words("DAS protection", BOOLEANS),
  vmotion: words("VMotion support", BOOLEANS),
  hyperthreading: words("HT Active", BOOLEANS),
  accessible: words("Accessible", BOOLEANS),
} satisfies Record<string, EnumeratedField>;
