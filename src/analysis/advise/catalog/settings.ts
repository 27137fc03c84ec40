/** Builds the text of real settings, in which names from the scenario are always quoted. */
import { stringify } from "yaml";
import { shellWord } from "../../../text/shell-word.ts";
import type { RealSetting } from "../advice.ts";

export const SOURCES = {
  powerCli: "https://developer.broadcom.com/powercli/latest",
  vsphereApi: "https://github.com/vmware/govmomi/blob/main/vim25/types/types.go",
  govc: "https://github.com/vmware/govmomi/blob/main/govc/USAGE.md",
  kubernetes: "https://github.com/kubernetes/api/blob/master/core/v1/types.go",
  kubernetesApps: "https://github.com/kubernetes/api/blob/master/apps/v1/types.go",
  kubevirt: "https://github.com/kubevirt/api/blob/main/core/v1/types.go",
  clusterApi: "https://github.com/kubernetes-sigs/cluster-api/tree/main/docs/book/src/tasks",
  proxmox: "https://github.com/proxmox/pve-docs/blob/master/ha-manager.adoc",
  patroni: "https://github.com/patroni/patroni/blob/master/docs/replication_modes.rst",
};

/** Quotes `text` for PowerShell, which also ends a string at the typographic single quotes. */
export function powerShellWord(text: string): string {
  return `'${text.replace(/['\u2018-\u201b]/g, "$&$&")}'`;
}

/** Returns a PowerCLI pipeline that selects objects by exact name. `-Name` would expand wildcards. */
export function powerCliObjects(noun: string, names: readonly string[]): string {
  return `Get-${noun} | Where-Object Name -cin ${names.map(powerShellWord).join(",")}`;
}

/** Returns PowerCLI commands for the vSphere cluster `cluster`, which they refer to as `$cluster`. */
export function powerCli(
  summary: string,
  cluster: string,
  lines: readonly string[],
  source = SOURCES.powerCli,
): RealSetting {
  const text = [`$cluster = ${powerCliObjects("Cluster", [cluster])}`, ...lines].join("\n");
  return { language: "powershell", summary, text, source };
}

/** Returns the PowerCLI lines that change the HA configuration `$ha` and its defaults for VMs, `$vms`. */
export function haReconfiguration(lines: readonly string[]): string[] {
  return [
    "$vms = New-Object VMware.Vim.ClusterDasVmSettings",
    "$ha = New-Object VMware.Vim.ClusterDasConfigInfo",
    ...lines,
    "$ha.DefaultVmSettings = $vms",
    "$spec = New-Object VMware.Vim.ClusterConfigSpecEx",
    "$spec.DasConfig = $ha",
    "$cluster.ExtensionData.ReconfigureComputeResource($spec, $true)",
  ];
}

/** A template tag for a shell command, which quotes each value as one word. */
export function sh(parts: TemplateStringsArray, ...values: readonly (string | number)[]): string {
  return parts.reduce((text, part, i) => text + shellWord(String(values[i - 1])) + part);
}

/** The width at which a command is wrapped, which leaves room for indentation in 80 columns. */
const COMMAND_WIDTH = 70;

/** Returns `start` followed by the quoted `words`, on as many lines as they need. */
export function wordList(start: string, words: readonly string[]): string {
  const lines = [start];
  for (const word of words.map(shellWord))
    if (lines[lines.length - 1].length + word.length < COMMAND_WIDTH) lines[lines.length - 1] += ` ${word}`;
    else lines.push(`  ${word}`);
  return lines.join(" \\\n");
}

export function indented(text: string): string {
  return `  ${text.replaceAll("\n", "\n  ")}`;
}

/** Joins commands and comments, so that each command runs only if the one before it succeeded. */
export function chained(steps: readonly string[]): string {
  const isCommand = (step: string): boolean => !step.startsWith("#");
  const last = steps.findLastIndex(isCommand);
  return steps.map((step, i) => (isCommand(step) && i < last ? `${step} &&` : step)).join("\n");
}

export function shell(summary: string, steps: readonly string[], source: string): RealSetting {
  return { language: "sh", summary, text: chained(steps), source };
}

/** Returns Kubernetes manifests, or the fields to merge into existing ones. */
export function manifests(summary: string, documents: readonly object[], source: string): RealSetting {
  const texts = documents.map((document) =>
    // Kubernetes reads YAML 1.1, in which a name such as `on` needs quotes.
    stringify(document, { version: "1.1", aliasDuplicateObjects: false }).trimEnd(),
  );
  return { language: "yaml", summary, text: texts.join("\n---\n"), source };
}

/** Returns the fields that set `spec` in the pod or VM template of each object in `names`. */
export function templates(kind: string, names: readonly string[], spec: object, app?: string): object[] {
  const apiVersion = kind === "VirtualMachine" ? "kubevirt.io/v1" : "apps/v1";
  const template = { ...(app !== undefined && { metadata: { labels: { app } } }), spec };
  return names.map((name) => ({ apiVersion, kind, metadata: { name }, spec: { template } }));
}

/** Returns a soft topology spread constraint for the pods with the label `app`. */
export function spreadConstraint(app: string, topologyKey: string): object {
  const labelSelector = { matchLabels: { app } };
  return {
    topologySpreadConstraints: [
      { maxSkew: 1, topologyKey, whenUnsatisfiable: "ScheduleAnyway", labelSelector },
    ],
  };
}

/** Returns the node label for a kind of location. Only zones have a standard one. */
export function topologyKeyOf(level: string): string {
  return level === "zone" ? "topology.kubernetes.io/zone" : level;
}

/** Returns a change that is a purchase or a procedure, and so has no command. */
export function procedure(text: string): RealSetting {
  return { language: "text", summary: text, text, source: null };
}

/** Returns the command that resizes a Cluster API object. */
export function clusterApiScale(
  kind: "KubeadmControlPlane" | "MachineDeployment",
  name: string,
  replicas: number,
): RealSetting {
  const command = sh`kubectl scale ${`${kind.toLowerCase()}/${name}`} --replicas=${replicas}`;
  return shell(`Cluster API: ${kind} replicas`, [command], SOURCES.clusterApi);
}
