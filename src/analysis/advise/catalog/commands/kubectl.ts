/** Builds kubectl commands that change only the fields that they name. */

import { quoteForShell } from "../../../../text/shell-word.ts";
import { escapeAndTruncate } from "../../../../text/visible.ts";
import type { ChangeInstructions } from "../../advice.ts";
import type { SiteCluster, SiteGroup } from "../site.ts";
import { indented, sh, shellInstructions } from "./settings.ts";

/** The JSON pointer of the pod's or VM's spec in a Deployment, StatefulSet or VirtualMachine. */
export const TEMPLATE_SPEC_POINTER = "/spec/template/spec";

/**
 * The placeholder for an unknown pod selector. It is deliberately invalid so that the API server rejects it;
 * a valid label would silently select nothing.
 */
const UNKNOWN_SELECTOR = { matchLabels: { "<POD_LABEL>": "<VALUE>" } };

/** The width at which JSON is wrapped, which leaves room for indentation in 80 columns. */
const JSON_WIDTH = 66;

const MANAGER_LENGTH_MAX = 60;

/** The start of a kubectl command, and the object that it acts on. Both are quoted for the shell. */
export interface KubectlTarget {
  readonly kubectl: string;
  readonly object: string;
}

/**
 * Returns the kubectl command prefix for the cluster-scoped objects of `cluster`, with `--context` if needed.
 */
export function kubectlPrefixForCluster({ name, needsContext }: SiteCluster): string {
  return needsContext ? sh`kubectl --context ${`CONTEXT_OF_${name}`}` : "kubectl";
}

/** Returns the kubectl command prefix for objects in `namespace`. */
export function kubectlPrefixForNamespace(cluster: SiteCluster, namespace = "NAMESPACE"): string {
  return `${kubectlPrefixForCluster(cluster)} -n ${quoteForShell(namespace)}`;
}

export function kubectlTargetOfWorkload({
  cluster,
  localName,
  workload,
  imported,
}: SiteGroup): KubectlTarget {
  return {
    kubectl: kubectlPrefixForNamespace(cluster, imported?.namespace),
    object: quoteForShell(`${workload?.kind.toLowerCase()}/${cluster.real.workloadName(localName)}`),
  };
}

/**
 * Returns the commands that change a workload. If a tool manages the workload, they start with a warning that
 * the tool would undo them.
 */
export function workloadChangeInstructions(
  { imported }: SiteGroup,
  summary: string,
  steps: readonly string[],
  source: string,
): ChangeInstructions {
  if (imported?.source === undefined) return shellInstructions(summary, steps, source);
  const manager = escapeAndTruncate(imported.source, MANAGER_LENGTH_MAX);
  const note = [
    `# This workload is managed by ${manager}.`,
    "# Change the value there, or the next update undoes these commands.",
  ];
  return shellInstructions(
    `change it where it is managed, such as in ${manager}, which would undo ${summary}`,
    [...note, ...steps],
    source,
  );
}

/** Returns the label selector of a workload's pods, or an invalid placeholder if the selector is unknown. */
export function podLabelSelectorOf({ imported }: SiteGroup): object {
  return imported?.selector ?? UNKNOWN_SELECTOR;
}

/** Returns a shell comment that explains how the workload's pods restart when its pod template changes. */
export function podRestartShellComment({ workload }: SiteGroup): string {
  return workload?.recreates
    ? "# This restarts all pods at once, because the strategy is Recreate."
    : "# This restarts every pod, in a rolling update.";
}

/** Formats `value` as one shell word, with line breaks between its fields. */
function jsonWord(value: unknown): string {
  const lines = [""];
  for (const piece of JSON.stringify(value, undefined, 1).split(/\n *(?=[^ }\]])/)) {
    const compact = piece.replace(/\n */g, "").replace(/^("(?:[^"\\]|\\.)*":) /, "$1");
    if (lines[lines.length - 1].length + compact.length > JSON_WIDTH) lines.push(compact);
    else lines[lines.length - 1] += compact;
  }
  return quoteForShell(lines.join("\n   "));
}

export function kubectlPatchCommand(
  { kubectl, object }: KubectlTarget,
  type: "json" | "merge" | "strategic",
  body: object,
): string {
  return `${kubectl} patch ${object} --type ${type} -p \\\n  ${jsonWord(body)}`;
}

/** Returns the command that creates `manifest`. Unlike `apply`, it fails if the name is taken. */
export function kubectlCreateCommand(kubectl: string, manifest: object): string {
  return `printf %s \\\n  ${jsonWord(manifest)} |\n  ${kubectl} create -f -`;
}

/**
 * Returns the command that scales an object to `replicas`. The command fails unless the object's replica
 * count equals `current`.
 */
export function kubectlScaleCommand(
  { kubectl, object }: KubectlTarget,
  current: number,
  replicas: number,
): string {
  return `${kubectl} scale ${object} \\\n  --current-replicas=${current} --replicas=${replicas}`;
}

/** Returns the command that sets the field at `path`. The command fails if the field already has a value. */
export function kubectlSetIfAbsentCommand(target: KubectlTarget, path: string, value: unknown): string {
  return kubectlPatchCommand(target, "json", [
    { op: "test", path, value: null },
    { op: "add", path, value },
  ]);
}

/** Returns the command that inserts `items` into the existing list at `path`, by default at its end. */
export function kubectlInsertIntoListCommand(
  target: KubectlTarget,
  path: string,
  items: readonly object[],
  position = "-",
): string {
  return kubectlPatchCommand(
    target,
    "json",
    items.map((value) => ({ op: "add", path: `${path}/${position}`, value })),
  );
}

/**
 * Returns a shell command that creates the list at `path` from `items`, or inserts them if the list exists.
 * One JSON patch cannot handle both cases.
 */
export function kubectlCreateOrExtendListCommand(
  target: KubectlTarget,
  path: string,
  items: readonly object[],
  position = "-",
): string {
  return [
    `list=$(${target.kubectl} get ${target.object} \\`,
    `  -o jsonpath='{${path.replaceAll("/", ".")}}') &&`,
    'if [ -z "$list" ]; then',
    indented(kubectlSetIfAbsentCommand(target, path, items)),
    "else",
    indented(kubectlInsertIntoListCommand(target, path, items, position)),
    "fi",
  ].join("\n");
}

/** Returns a soft topology spread constraint. */
export function softSpreadConstraint(labelSelector: object, topologyKey: string): object {
  return { maxSkew: 1, topologyKey, whenUnsatisfiable: "ScheduleAnyway", labelSelector };
}
