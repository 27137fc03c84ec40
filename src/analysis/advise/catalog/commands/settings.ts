/**
 * Builds the commands and procedures that apply a change on the real platform. Names from the scenario are
 * always quoted.
 */
import { quoteForShell } from "../../../../text/shell-word.ts";
import type { ChangeInstructions } from "../../advice.ts";

export const DOCUMENTATION_URLS = {
  powerCli: "https://developer.broadcom.com/powercli/latest",
  vsphereApi: "https://github.com/vmware/govmomi/blob/main/vim25/types/types.go",
  govc: "https://github.com/vmware/govmomi/blob/main/govc/USAGE.md",
  kubernetes: "https://github.com/kubernetes/api/blob/master/core/v1/types.go",
  kubernetesApps: "https://github.com/kubernetes/api/blob/master/apps/v1/types.go",
  kubevirt: "https://github.com/kubevirt/api/blob/main/core/v1/types.go",
  clusterApi: "https://github.com/kubernetes-sigs/cluster-api/tree/main/docs/book/src/tasks",
  proxmox: "https://github.com/proxmox/pve-docs/blob/master/ha-manager.adoc",
  cloudNativePg: "https://github.com/cloudnative-pg/cloudnative-pg/blob/main/docs/src/replication.md",
  longhorn: "https://github.com/longhorn/website/tree/master/content/docs",
  patroni: "https://github.com/patroni/patroni/blob/master/docs/replication_modes.rst",
};

/** A template tag for a shell command, which quotes each value as one word. */
export function sh(parts: TemplateStringsArray, ...values: readonly (string | number)[]): string {
  return parts.reduce((text, part, i) => text + quoteForShell(String(values[i - 1])) + part);
}

/** The width at which a command is wrapped, which leaves room for indentation in 80 columns. */
const COMMAND_WIDTH = 70;

/** Returns `start` followed by the quoted `words`, on as many lines as they need. */
export function lineWrappedShellCommand(start: string, words: readonly string[]): string {
  const lines = [start];
  for (const word of words.map(quoteForShell))
    if (lines[lines.length - 1].length + word.length < COMMAND_WIDTH) lines[lines.length - 1] += ` ${word}`;
    else lines.push(`  ${word}`);
  return lines.join(" \\\n");
}

export function indented(text: string): string {
  return `  ${text.replaceAll("\n", "\n  ")}`;
}

/** Joins commands and comments, so that each command runs only if the one before it succeeded. */
export function chainCommands(steps: readonly string[]): string {
  const isCommand = (step: string): boolean => !step.startsWith("#");
  const last = steps.findLastIndex(isCommand);
  return steps.map((step, i) => (isCommand(step) && i < last ? `${step} &&` : step)).join("\n");
}

/**
 * Returns instructions that run `steps` in a shell. `source` is the URL of the page that documents the steps.
 */
export function shellInstructions(
  summary: string,
  steps: readonly string[],
  source: string,
): ChangeInstructions {
  return { language: "sh", summary, text: chainCommands(steps), source };
}

/** Returns the instructions for a purchase or a procedure, which are plain text instead of a command. */
export function procedureInstructions(text: string): ChangeInstructions {
  return { language: "text", summary: text, text, source: null };
}

export const VM_RESTART_NOTE = "# A restart erases data in memory and on ephemeral disks. Move it first.";

export const NEW_SERVER_NOTE = "# A new server is empty. Keep the old one until its data has been moved.";

/**
 * Returns the command that creates a replacement for an OpenStack server. `option` must already be quoted for
 * the shell.
 */
export function openStackCreateServerCommand(option: string, name: string): string {
  return `openstack server create ${option} \\\n${sh`  --flavor FLAVOR --image IMAGE --network NETWORK -- ${name}`}`;
}
