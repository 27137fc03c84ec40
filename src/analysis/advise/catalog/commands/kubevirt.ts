/** Builds the commands that change the templates of KubeVirt VMs. */
import { groupByKey } from "../../../../text/format/grouped.ts";
import type { ChangeInstructions } from "../../advice.ts";
import type { LocationsAtLevel, SiteGroup } from "../site.ts";
import {
  type KubectlTarget,
  kubectlCreateOrExtendListCommand,
  kubectlPatchCommand,
  kubectlPrefixForNamespace,
  softSpreadConstraint,
  TEMPLATE_SPEC_POINTER,
} from "./kubectl.ts";
import { HOSTNAME_LABEL_KEY, nodeLocationLabelCommands, topologyKeyForLevel } from "./node-labels.ts";
import {
  chainCommands,
  DOCUMENTATION_URLS,
  indented,
  lineWrappedShellCommand,
  shellInstructions,
  VM_RESTART_NOTE,
} from "./settings.ts";

/** The maximum length of a Kubernetes label name, in characters. */
const LABEL_MAX = 63;

/**
 * Returns instructions that run the commands in `first` once, and then run `commands` for each VM of
 * `groups`.
 */
export function perVmInstructions(
  summary: string,
  groups: readonly SiteGroup[],
  commands: (vm: KubectlTarget) => readonly string[],
  first: readonly string[] = [],
): ChangeInstructions {
  return withRestartNote(summary, [...first, ...loopsOver(groups, commands)]);
}

function loopsOver(
  groups: readonly SiteGroup[],
  commands: (vm: KubectlTarget) => readonly string[],
): string[] {
  return groupByKey(
    groups.flatMap(({ vms }) => vms),
    ({ namespace }) => namespace,
  ).map(([namespace, vms]) => {
    const body = chainCommands(
      commands({
        kubectl: kubectlPrefixForNamespace(groups[0].cluster, namespace),
        object: '"virtualmachine/$vm"',
      }),
    );
    // The loop runs in a subshell, so that `exit` reports a failure without closing the user's own shell.
    const loop = lineWrappedShellCommand(
      "(code=0; for vm in",
      vms.map(({ name }) => name),
    );
    return `${loop}; do\n${indented(body)} ||\n  { echo "The change of $vm failed." >&2; code=1; }\ndone; exit $code)`;
  });
}

function withRestartNote(summary: string, lines: readonly string[]): ChangeInstructions {
  const restart = "# This takes effect when a VM restarts. Restart them one at a time.";
  return shellInstructions(
    `${summary}, and a restart of each VM`,
    [...lines, restart, VM_RESTART_NOTE],
    DOCUMENTATION_URLS.kubevirt,
  );
}

/**
 * Returns a new label that selects only the VMs of a group. An existing label is not used, because it may
 * also match other VMs.
 */
function labelOf({ localName }: SiteGroup): Record<string, string> {
  const label = `quorate-${localName}`
    .replace(/[^\w.-]+/g, "-")
    .slice(0, LABEL_MAX)
    .replace(/[_.-]+$/, "");
  // The label's value omits the prefix "quorate", because a later `quorate import` names the group of VMs
  // after that value.
  return { [label]: label.replace(/^quorate[_.-]+/, "") };
}

function namespacesOf({ vms }: SiteGroup): string[] {
  return [...new Set(vms.flatMap(({ namespace }) => namespace ?? []))];
}

/**
 * Returns the commands that spread the VMs of `group` over `level`. Returns undefined if the VMs are in
 * several namespaces, because a topology spread constraint covers only one.
 */
export function vmSpreadInstructions(group: SiteGroup, level: string): ChangeInstructions | undefined {
  if (namespacesOf(group).length > 1) return undefined;
  const labels = labelOf(group);
  const constraint = softSpreadConstraint({ matchLabels: labels }, topologyKeyForLevel(group.cluster, level));
  return perVmInstructions(
    "a new label and topologySpreadConstraints",
    [group],
    (vm) => [
      kubectlPatchCommand(vm, "merge", { spec: { template: { metadata: { labels } } } }),
      kubectlCreateOrExtendListCommand(vm, `${TEMPLATE_SPEC_POINTER}/topologySpreadConstraints`, [
        constraint,
      ]),
    ],
    nodeLocationLabelCommands(group.cluster, level),
  );
}

/** Returns the commands that assign the VMs of `group` to the `places` in turn. */
export function vmPinInstructions(group: SiteGroup, { level, places }: LocationsAtLevel): ChangeInstructions {
  const { cluster } = group;
  const labeling = nodeLocationLabelCommands(cluster, level);
  const loops = places.flatMap(({ name, hosts: [node] }, place) => {
    const known = level === "zone" ? cluster.real.host(node).zone : undefined;
    const value = labeling.length > 0 ? name : (known ?? `<${level.toUpperCase()}_OF_${node}>`);
    const nodeSelector = { [topologyKeyForLevel(cluster, level)]: value };
    const vms = group.vms.filter((_, i) => i % places.length === place);
    return loopsOver([{ ...group, vms }], (vm) => [
      kubectlPatchCommand(vm, "merge", { spec: { template: { spec: { nodeSelector } } } }),
    ]);
  });
  return withRestartNote(`a nodeSelector for one ${level}`, [...labeling, ...loops]);
}

export function vmAntiAffinityInstructions(group: SiteGroup): ChangeInstructions {
  const [labels, namespaces] = [labelOf(group), namespacesOf(group)];
  const term = {
    labelSelector: { matchLabels: labels },
    topologyKey: HOSTNAME_LABEL_KEY,
    ...(namespaces.length > 1 && { namespaces }),
  };
  const list = `${TEMPLATE_SPEC_POINTER}/affinity/podAntiAffinity/requiredDuringSchedulingIgnoredDuringExecution`;
  return perVmInstructions("a new label and podAntiAffinity", [group], (vm) => [
    // Merging an empty map creates the parent fields of the anti-affinity list if they are missing, and
    // leaves existing ones unchanged.
    kubectlPatchCommand(vm, "merge", {
      spec: { template: { metadata: { labels }, spec: { affinity: { podAntiAffinity: {} } } } },
    }),
    kubectlCreateOrExtendListCommand(vm, list, [term]),
  ]);
}
