/** Converts the scheduling constraints of KubeVirt VMs to placement rules, and notes the unused ones. */

import { sumBy } from "../../statistics/sum.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import type { Inventory, InventoryCluster, InventoryHost, InventoryRule } from "../inventory.ts";
import { addNote } from "../notes/add.ts";
import type { KUBEVIRT_NOTES } from "../notes/kubevirt.ts";
import { addVmRestriction } from "../restrictions.ts";
import type { ListedNode } from "./kubernetes-nodes.ts";
import {
  exactLabelRequirements,
  HOSTNAME_LABEL,
  type LabelRequirement,
  labelRequirementsOf,
  matchesAnyNodeSelectorTerm,
  meetsLabelRequirements,
} from "./kubernetes-selectors.ts";
import { requiredCpuNodeLabels } from "./kubevirt-checks.ts";
import {
  type GuestPodAffinityTerm,
  type KubevirtGuest,
  namespacedNameOf,
  type RunningGuest,
} from "./kubevirt-guests.ts";

type KubevirtNoteCode = keyof typeof KUBEVIRT_NOTES;

interface RuleSource {
  readonly running: readonly RunningGuest[];
  readonly nodes: readonly ListedNode[];
  readonly cluster: InventoryCluster;
  /**
   * Adds a note that the import ignores a scheduling constraint of the VMs in `members`. Pass false for
   * `must` if the constraint is only a preference.
   */
  readonly leaveOut: (members: readonly RunningGuest[], code: KubevirtNoteCode, must?: boolean) => void;
}

/** A pod affinity, anti-affinity or spread term, with the VMs that have it and the VMs that it selects. */
interface SharedTerm {
  readonly name: string;
  readonly term: GuestPodAffinityTerm;
  readonly must: boolean;
  readonly owners: ReadonlySet<RunningGuest>;
  readonly targets: ReadonlySet<RunningGuest>;
}

const NAMESPACE_LABEL = "kubernetes.io/metadata.name";
const ZONE_LABEL = /^(topology|failure-domain\.beta)\.kubernetes\.io\/zone$/;
/**
 * The maximum number of VMs that are compared pairwise for mutual anti-affinity. The comparison is needed
 * when the VMs have different anti-affinity terms.
 */
const PAIRWISE_MAX = 50;

/** The settings that affect where or whether a VM restarts, but that the import does not convert. */
const UNUSED_SETTINGS: readonly (readonly [
  code: KubevirtNoteCode,
  applies: (guest: KubevirtGuest) => unknown,
])[] = [
  [
    "kubevirt-host-devices",
    ({
      spec: {
        domain: { devices },
      },
    }) =>
      devices.gpus.length + devices.hostDevices.length > 0 || devices.interfaces.some(({ sriov }) => sriov),
  ],
  ["host-disks", ({ spec }) => spec.volumes.some(({ hostDisk }) => hostDisk)],
  [
    "dedicated-resources",
    ({ spec: { domain } }) => domain.cpu?.dedicatedCpuPlacement || domain.memory?.hugepages,
  ],
  ["custom-scheduler", ({ spec }) => spec.schedulerName && spec.schedulerName !== "default-scheduler"],
  ["external-eviction-strategy", ({ spec }) => spec.evictionStrategy === "External"],
  ["no-automatic-restart", ({ isUnmanaged, runStrategy }) => !isUnmanaged && runStrategy === undefined],
];

/**
 * Returns the placement rules for the running VMs of a KubeVirt cluster, and adds notes about the constraints
 * that are not converted.
 */
export function kubevirtRules(
  running: readonly RunningGuest[],
  nodes: readonly ListedNode[],
  cluster: InventoryCluster,
  inventory: Inventory,
): InventoryRule[] {
  const unused: { member: RunningGuest; code: KubevirtNoteCode; must: boolean }[] = [];
  const leaveOut: RuleSource["leaveOut"] = (members, code, must = true) => {
    for (const member of members) unused.push({ member, code, must });
  };
  const source = { running, nodes, cluster, leaveOut };
  const rules = [
    ...apartRules(source),
    ...togetherRules(source),
    ...nodeRules(source),
    ...preferredNodeRules(source),
  ];
  const having = (applies: (guest: KubevirtGuest) => unknown) =>
    running.filter(({ guest }) => applies(guest));
  for (const [code, applies] of UNUSED_SETTINGS) leaveOut(having(applies), code);
  leaveOutUnchecked(source);
  for (const [code, same] of groupByKey(unused, (each) => each.code)) {
    const names = [...new Set(same.map(({ member }) => namespacedNameOf(member.guest)))].map((name) => ({
      name,
    }));
    addNote(inventory, code, names, { isHarmless: !same.some(({ must }) => must) });
  }
  addNote(
    inventory,
    "kubevirt-unschedulable-hosts",
    nodes.filter(({ labels }) => labels["kubevirt.io/schedulable"] === "false"),
  );
  return rules;
}

/**
 * Adds notes about the VM settings that could not be checked against the nodes.
 * `recordKubevirtVmRestrictions` can check them only if the VM's current node and that node's labels are
 * known.
 */
function leaveOutUnchecked({ running, nodes, leaveOut }: RuleSource): void {
  const labelsOf = new Map<string | undefined, ListedNode["labels"]>(
    nodes.map(({ name, labels }) => [name, labels]),
  );
  const unplaced = running.filter(({ vm }) => !labelsOf.has(vm.host?.name));
  leaveOut(
    unplaced.filter(({ guest }) => guest.spec.tolerations.length > 0),
    "tolerations",
  );
  leaveOut(
    running.filter(({ guest, vm }) =>
      requiredCpuNodeLabels(guest).some((label) => !labelsOf.get(vm.host?.name)?.[label]),
    ),
    "required-cpu-model",
  );
  if (new Set(nodes.flatMap(({ labels }) => labels["kubernetes.io/arch"] ?? [])).size > 1)
    leaveOut(unplaced, "mixed-architectures");
}

/** Returns a rule for each set of VMs that `podAntiAffinity` or topology spread keeps apart. */
function apartRules(source: RuleSource): InventoryRule[] {
  const { nodes, leaveOut } = source;
  const terms = sharedTerms(source, "unmatched-anti-affinity", ({ spec }) => {
    const { required, preferred } = termsOf(spec.affinity.podAntiAffinity);
    const soft = [
      ...preferred.filter((term) => !isHarvesterDefault(term)),
      ...spec.topologySpreadConstraints,
    ];
    return { required, preferred: soft };
  });
  const termsByOwner = new Map(
    groupByKey(
      terms.flatMap((shared) => [...shared.owners].map((owner) => ({ owner, shared }))),
      ({ owner }) => owner,
    ),
  );
  const indices = new Map(source.running.map((member, i) => [member, i]));
  const rules = new Map<string, InventoryRule>();
  for (const { name, term, must, owners, targets } of terms) {
    // The scheduler enforces an anti-affinity term in both directions, so two VMs are kept apart even if only
    // one of them has the term.
    const avoids = (a: RunningGuest, b: RunningGuest) =>
      termsByOwner
        .get(a)
        ?.some(
          ({ shared }) =>
            shared.must === must && shared.term.topologyKey === term.topologyKey && shared.targets.has(b),
        );
    const all = [...new Set([...owners, ...targets])];
    const mutual = [...owners].filter((owner) => targets.has(owner));
    const isWhole =
      mutual.length === all.length ||
      (all.length <= PAIRWISE_MAX &&
        all.every((a) => all.every((b) => a === b || avoids(a, b) || avoids(b, a))));
    const members = isWhole ? all : mutual;
    if (!isWhole)
      leaveOut([...owners], "one-sided-anti-affinity", must || term.whenUnsatisfiable === "DoNotSchedule");
    const selectsOwnPod = must && mutual.length > 0;
    if (members.length < (isWhole || selectsOwnPod ? 1 : 2)) continue;
    const level = levelOf(term.topologyKey, nodes);
    if (level === undefined) leaveOut(members, "other-topology-key");
    if (term.whenUnsatisfiable === "DoNotSchedule") leaveOut(members, "strict-topology-spread-limit");
    const domains = level ?? (must ? term.topologyKey : "host");
    const key = JSON.stringify([must, domains, members.map((member) => indices.get(member)).sort()]);
    const countsSource = sourceCountedBy(term, mutual.length > 0);
    const known = rules.get(key);
    if (known === undefined || (countsSource !== undefined && known.countsSource !== "always"))
      rules.set(key, {
        name,
        kind: "apart",
        must,
        vms: members.map(({ vm }) => vm),
        byZone: level === "zone",
        selectsOwnPod,
        countsSource,
        ...(must && level === undefined && { domainOf: labelValues(nodes, term.topologyKey) }),
      });
  }
  return [...rules.values()];
}

/**
 * Returns when a migration can break `term`. A strict spread that excludes its own pod gains nothing, because
 * the scheduler then allows one more pod in each domain (podtopologyspread, selfMatchNum).
 */
function sourceCountedBy(term: GuestPodAffinityTerm, selectsOwner: boolean): InventoryRule["countsSource"] {
  if (!selectsOwner) return term.whenUnsatisfiable === "DoNotSchedule" ? "always" : undefined;
  return term.nodeTaintsPolicy === "Honor" ? "unless-drained" : "always";
}

function labelValues(nodes: readonly ListedNode[], key: string): Map<string, string> {
  return new Map(nodes.flatMap(({ name, labels }) => (key in labels ? [[name, labels[key]]] : [])));
}

/**
 * Returns the `podAffinity` rules. A rule is simulated only if all its VMs require each other to be on the
 * same host.
 */
function togetherRules(source: RuleSource): InventoryRule[] {
  return sharedTerms(source, "unmatched-pod-affinity", ({ spec }) => termsOf(spec.affinity.podAffinity)).map(
    ({ name, term, must, owners, targets }) => {
      const all = [...new Set([...owners, ...targets])];
      const isLocked =
        all.length === owners.size &&
        levelOf(term.topologyKey, source.nodes) === "host" &&
        all.every(({ vm }) => vm.host !== undefined && vm.host === all[0].vm.host);
      for (const { vm } of must && !isLocked ? owners : [])
        addVmRestriction(vm, "rules", "doubt", "has a required pod affinity, which is not simulated");
      return { name, kind: "together", must, vms: all.map(({ vm }) => vm), bindsToOneHost: must && isLocked };
    },
  );
}

function termsOf(
  affinity: KubevirtGuest["spec"]["affinity"]["podAffinity"],
): Record<"required" | "preferred", GuestPodAffinityTerm[]> {
  return {
    required: affinity.requiredDuringSchedulingIgnoredDuringExecution,
    preferred: affinity.preferredDuringSchedulingIgnoredDuringExecution.map((it) => it.podAffinityTerm),
  };
}

/** Groups equivalent terms and finds the VMs that they select. Terms that select none are left out. */
function sharedTerms(
  { running, leaveOut }: RuleSource,
  unmatchedNote: KubevirtNoteCode,
  termsOfGuest: (guest: KubevirtGuest) => ReturnType<typeof termsOf>,
): SharedTerm[] {
  const byNamespace = groupByKey(running, ({ guest }) => guest.metadata.namespace);
  const uses = running.flatMap((owner) => {
    const { required, preferred } = termsOfGuest(owner.guest);
    return [...required, ...preferred].map((term, i) => ({
      owner,
      term,
      must: i < required.length,
      requirements: requirementsFor(term, owner.guest),
      // A term applies to its own namespace unless it lists or selects namespaces.
      namespaces:
        term.namespaces.length > 0 || term.namespaceSelector
          ? term.namespaces
          : [owner.guest.metadata.namespace],
    }));
  });
  const identity = ({ term, must, requirements, namespaces }: (typeof uses)[number]) =>
    JSON.stringify([
      [
        must,
        term.topologyKey,
        term.whenUnsatisfiable,
        term.nodeTaintsPolicy,
        term.namespaceSelector,
        namespaces.toSorted(),
      ],
      requirements
        ?.map(({ key, operator, values }) => JSON.stringify([key, operator, values.toSorted()]))
        .sort(),
    ]);
  return groupByKey(uses, identity).flatMap(([, same]) => {
    const [{ owner, term, must, requirements, namespaces }] = same;
    const owners = new Set(same.map((use) => use.owner));
    const scope = term.namespaceSelector ? labelRequirementsOf(term.namespaceSelector) : undefined;
    // The exports lack namespace labels. If the selector uses any label other than the namespace's name,
    // assume that it selects the namespaces of the VMs that have this term.
    const isOpaque = scope?.some(({ key }) => key !== NAMESPACE_LABEL);
    if (isOpaque) leaveOut([...owners], "namespace-selector", must);
    const own = new Set([...owners].map(({ guest }) => guest.metadata.namespace));
    const isInScope = (name: string) =>
      namespaces.includes(name) ||
      (isOpaque ? own.has(name) : scope && meetsLabelRequirements(scope, { [NAMESPACE_LABEL]: name }));
    const targets = byNamespace.flatMap(([namespace, members]) =>
      requirements && isInScope(namespace)
        ? members.filter(({ guest }) => meetsLabelRequirements(requirements, guest.podLabels))
        : [],
    );
    if (targets.length === 0) {
      leaveOut([...owners], unmatchedNote, must);
      return [];
    }
    const name = requirements?.[0]?.values[0] ?? owner.guest.metadata.namespace;
    return [{ name, term, must, owners, targets: new Set(targets) }];
  });
}

/**
 * Returns the label requirements by which `term` selects pods, including those derived from the VM's own pod
 * labels. Returns undefined if the term has no selector and so matches no pod. An empty selector matches all
 * pods.
 */
function requirementsFor(
  term: GuestPodAffinityTerm,
  { podLabels }: KubevirtGuest,
): LabelRequirement[] | undefined {
  const own = (keys: readonly string[], operator: "In" | "NotIn") =>
    keys
      .filter((key) => Object.hasOwn(podLabels, key))
      .map((key) => ({ key, operator, values: [podLabels[key]] }));
  return term.labelSelector
    ? [
        ...labelRequirementsOf(term.labelSelector),
        ...own(term.matchLabelKeys, "In"),
        ...own(term.mismatchLabelKeys, "NotIn"),
      ]
    : undefined;
}

/** Returns whether a topology key divides the nodes into hosts or zones, and undefined if it does neither. */
function levelOf(key: string, nodes: readonly ListedNode[]): "host" | "zone" | undefined {
  if (key === HOSTNAME_LABEL) return "host";
  if (ZONE_LABEL.test(key)) return "zone";
  if (nodes.length === 0 || !nodes.every(({ labels }) => Object.hasOwn(labels, key))) return undefined;
  const distinct = (valueOfNode: (node: ListedNode) => unknown) => new Set(nodes.map(valueOfNode)).size;
  const values = distinct(({ labels }) => labels[key]);
  const isZone =
    nodes.every(({ zone }) => zone !== undefined) &&
    distinct(({ zone }) => zone) === values &&
    distinct(({ zone, labels }) => `${zone} ${labels[key]}`) === values;
  return isZone ? "zone" : values === nodes.length ? "host" : undefined;
}

/**
 * Returns true for the anti-affinity term that Harvester adds to every VM. That term is Harvester's placement
 * policy, not a user's rule.
 */
function isHarvesterDefault({ labelSelector }: GuestPodAffinityTerm): boolean {
  return Boolean(labelSelector?.matchExpressions.some(({ key }) => key === "harvesterhci.io/creator"));
}

/**
 * Returns the rules that restrict each VM to the hosts that match both the VM's node selector and its
 * required node affinity.
 */
function nodeRules({ running, nodes, cluster, leaveOut }: RuleSource): InventoryRule[] {
  const constraintOf = ({ guest: { spec } }: RunningGuest) => ({
    selector: exactLabelRequirements(spec.nodeSelector),
    terms: spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms,
  });
  const labelsOf = new Map(nodes.map(({ name, labels }) => [name, labels]));
  return groupByKey(running, (member) => JSON.stringify(constraintOf(member))).flatMap(([, members]) => {
    const { selector, terms } = constraintOf(members[0]);
    if (selector.length === 0 && terms === undefined) return [];
    const requirements = [...selector, ...(terms ?? []).flatMap(({ matchExpressions }) => matchExpressions)];
    if (nodes.length === 0 && requirements.some(({ key }) => key !== HOSTNAME_LABEL)) {
      leaveOut(members, "node-selector-without-nodes");
      return [];
    }
    const hosts = cluster.hosts.filter(({ name }) => {
      const labels = { [HOSTNAME_LABEL]: name, ...labelsOf.get(name) };
      return (
        meetsLabelRequirements(selector, labels) &&
        (terms === undefined || matchesAnyNodeSelectorTerm(terms, name, labels))
      );
    });
    if (hosts.length === 0) {
      leaveOut(members, "unsatisfied-node-selector");
      return [];
    }
    return [
      { name: members[0].vm.name, kind: "on" as const, must: true, vms: members.map(({ vm }) => vm), hosts },
    ];
  });
}

/**
 * Returns a soft rule for each preferred node affinity. Like the scheduler, it adds up the matching weights.
 */
function preferredNodeRules({ running, nodes, cluster, leaveOut }: RuleSource): InventoryRule[] {
  const preferencesOf = ({ guest }: RunningGuest) =>
    guest.spec.affinity.nodeAffinity.preferredDuringSchedulingIgnoredDuringExecution;
  const labelsOf = new Map(nodes.map(({ name, labels }) => [name, labels]));
  return groupByKey(running, (member) => JSON.stringify(preferencesOf(member))).flatMap(
    ([, members]): InventoryRule[] => {
      const terms = preferencesOf(members[0]);
      if (terms.length === 0) return [];
      const requirements = terms.flatMap(({ preference }) => preference.matchExpressions);
      if (nodes.length === 0 && requirements.some(({ key }) => key !== HOSTNAME_LABEL)) {
        leaveOut(members, "preferred-node-affinity");
        return [];
      }
      const weightOf = ({ name }: InventoryHost): number => {
        const labels = { [HOSTNAME_LABEL]: name, ...labelsOf.get(name) };
        return sumBy(terms, ({ weight, preference }) =>
          matchesAnyNodeSelectorTerm([preference], name, labels) ? weight : 0,
        );
      };
      const hosts = cluster.hosts.filter((host) => weightOf(host) > 0);
      if (hosts.length === 0) return [];
      const vms = members.map(({ vm }) => vm);
      return [{ name: vms[0].name, kind: "on", must: false, vms, hosts, priorities: hosts.map(weightOf) }];
    },
  );
}
