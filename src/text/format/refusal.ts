/** Formats the reasons why a pod cannot be placed on a node, or a VM on a host. */
import type { NodeRefusal } from "../../model/kubernetes.ts";
import type { PlacementRefusal } from "../../model/placement-refusals.ts";

type AnyRefusal = NodeRefusal | PlacementRefusal;

const SUFFIXES: Readonly<Record<AnyRefusal, readonly [singular: string, plural: string, rest: string]>> = {
  "not permitted": ["is", "are", "excluded by a selector or taint"],
  "not ready": ["is", "are", "not ready"],
  cordoned: ["is", "are", "cordoned"],
  volume: ["cannot", "cannot", "attach its volume"],
  "anti-affinity": ["violates", "violate", "anti-affinity"],
  affinity: ["violates", "violate", "pod affinity"],
  spread: ["violates", "violate", "topology spread"],
  resource: ["lacks", "lack", "a counted resource"],
  "pod limit": ["is", "are", "at the pod limit"],
  memory: ["lacks", "lack", "memory"],
  cpu: ["lacks", "lack", "CPU"],
  "out of service": ["is", "are", "out of service"],
  "failover host": ["is", "are", "reserved for failover"],
  "host affinity": ["is", "are", "excluded by host affinity"],
  "anti-affinity rule": ["is", "are", "excluded by anti-affinity"],
  "spread rule": ["is", "are", "excluded by a spread rule"],
  "own pod": ["is", "are", "excluded by anti-affinity with the VM's own pod"],
  incompatible: ["is", "are", "incompatible"],
  "CPU generation": ["has", "have", "an older CPU generation"],
  "too few threads": ["has", "have", "fewer CPU threads than the VM has vCPUs"],
  "too little memory": ["has", "have", "less memory than the VM"],
  "instance limit": ["is", "are", "at the limit on instances"],
  "disk full": ["lacks", "lack", "free space on local disks"],
  "memory full": ["lacks", "lack", "free memory"],
  "memory in use": ["lacks", "lack", "room for the memory that the VM uses"],
  "CPU full": ["lacks", "lack", "free CPU"],
  "NUMA nodes full": ["lacks", "lack", "room in a NUMA node"],
  "affinity rule": ["cannot", "cannot", "run all VMs that must stay together"],
  "not chosen": ["is", "are", "passed over by HA, whose choice cannot run the VM"],
};

/**
 * Returns the reason for a refusal as a verb phrase, such as "lacks memory", or "lack memory" if `isPlural`
 * is set. If given, `resource` names the resource that is lacking.
 */
export function placementRefusalPhrase(refusal: AnyRefusal, isPlural: boolean, resource?: string): string {
  const [singular, plural, rest] = SUFFIXES[refusal];
  return `${isPlural ? plural : singular} ${resource ?? rest}`;
}
