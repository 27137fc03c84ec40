/** Compiles anti-affinity, topology spread and disruption budgets, each of which can span workloads. */
import { entryIn } from "../../../kernel/entry-in.ts";
import { NONE } from "../../../kernel/none.ts";
import {
  type CountOrShare,
  type DisruptionBudget,
  type PodConstraint,
  resolveCountOrShare,
  type Workload,
  type WorkloadSet,
} from "../../../model/kubernetes.ts";
import { groupByKey } from "../../../text/format/grouped.ts";
import type { NameAtPath } from "../../schema/reference.ts";
import type { PodRuleSpec, WorkloadSpec } from "../../schema/workloads.ts";
import type { Compilation } from "../compilation.ts";
import type { TopologyCollector } from "./node-labels.ts";

/**
 * The maxSkew of the default topology spread constraints, which kube-scheduler applies to a pod that
 * specifies none.
 */
const DEFAULT_SKEW = { host: 3, zone: 5 };
const PREFERENCE = { isRequired: false, maxSkew: 1, honorsTaints: false };

interface SelectedPods {
  readonly among: WorkloadSet;
  readonly members: ReadonlySet<number>;
  readonly replicas: number;
}

export class PodRuleCompiler {
  readonly #compilation: Compilation;
  readonly #cluster: number;
  readonly #topologies: TopologyCollector;
  readonly #zone: number;
  readonly #selections = new Map<string, SelectedPods>();
  readonly #repelling: { group: number; constraint: PodConstraint }[] = [];
  readonly #budgets = new Map<WorkloadSet, DisruptionBudget>();

  constructor(compilation: Compilation, cluster: number, topologies: TopologyCollector, zone: number) {
    this.#compilation = compilation;
    this.#cluster = cluster;
    this.#topologies = topologies;
    this.#zone = zone;
  }

  /**
   * Returns the scheduling constraints and disruption budget that the workload `group` declares in its own
   * `spec`.
   */
  of(group: number, spec: WorkloadSpec): Pick<Workload, "constraints" | "budget"> {
    const { apart = [], preferApart = [], near = [] } = spec;
    const spreads = this.#spreadsOf(group, spec);
    const repelling = [...apart, ...preferApart].map(
      (rule, i): PodConstraint => ({
        ...PREFERENCE,
        kind: "anti-affinity",
        ...this.#scopeOf(rule, rule),
        isRequired: i < apart.length,
      }),
    );
    for (const constraint of repelling) if (constraint.among) this.#repelling.push({ group, constraint });
    const budget = this.#budgetOf(group, spec);
    const attracting = near.map(
      (rule): PodConstraint => ({
        ...PREFERENCE,
        kind: "affinity",
        ...this.#scopeOf(rule, rule),
        isRequired: true,
      }),
    );
    return { constraints: [...repelling, ...attracting, ...spreads], ...(budget && { budget }) };
  }

  /**
   * Applies each workload's disruption budget and anti-affinity rules to the other workloads that the budget
   * or rule selects. Anti-affinity is symmetric: a running pod keeps away the pods that it would itself avoid
   * (`satisfyExistingPodsAntiAffinity` in kube-scheduler).
   */
  share(): void {
    const { groups } = this.#compilation;
    const change = (group: number, changed: (workload: Workload) => Partial<Workload>): void => {
      const workload = groups[group].workload as Workload;
      groups[group] = { ...groups[group], workload: { ...workload, ...changed(workload) } };
    };
    for (const [among, shared] of this.#budgets)
      for (const group of among) change(group, ({ budget = shared }) => ({ budget }));
    for (const [selected = [], rules] of groupByKey(this.#repelling, ({ constraint }) => constraint.among))
      for (const [, same] of groupByKey(
        rules,
        ({ constraint }) => `${constraint.topology} ${constraint.isRequired}`,
      )) {
        const among = same.map(({ group }) => group);
        if (String(among) === String(selected)) continue;
        for (const group of selected)
          change(group, ({ constraints }) => ({
            constraints: [...constraints, { ...same[0].constraint, among }],
          }));
      }
  }

  #spreadsOf(group: number, { spread }: WorkloadSpec): PodConstraint[] {
    const written = spread?.map((rule): PodConstraint => {
      const { over, among, skew, strict, nodeTaintsPolicy, tainted, minDomains } = rule;
      if (minDomains !== undefined && !strict)
        this.#compilation.report(
          [...over.path.slice(0, -1), "minDomains"],
          '"minDomains" applies only to a strict spread; remove it',
          true,
        );
      const isCounted = among === undefined || this.#selected(among).members.has(group);
      return {
        kind: "spread",
        ...this.#scopeOf(over, rule),
        isRequired: strict,
        // A pod that does not match the selector of its own rule adds nothing to the skew when it is placed.
        // To allow for that, a strict rule's `maxSkew` is raised by 1.
        maxSkew: strict && !isCounted ? skew + 1 : skew,
        honorsTaints: nodeTaintsPolicy === "Honor",
        ...(tainted && { tainted: new Set(tainted.flatMap((node) => this.#named(node, "host"))) }),
        ...(minDomains && { minDomains }),
      };
    });
    const byDefault: PodConstraint[] = [
      { ...PREFERENCE, kind: "spread", topology: this.#topologies.ofNodes(), maxSkew: DEFAULT_SKEW.host },
      { ...PREFERENCE, kind: "spread", topology: this.#zone, maxSkew: DEFAULT_SKEW.zone },
    ];
    return written ?? byDefault.filter(({ topology }) => topology !== NONE);
  }

  #scopeOf(
    over: NameAtPath,
    { among, perRevision }: Partial<PodRuleSpec>,
  ): Pick<PodConstraint, "topology" | "among" | "isPerRevision"> {
    if (among && perRevision)
      this.#compilation.report(
        [...over.path.slice(0, -1), "perRevision"],
        '"perRevision" applies only to a workload\'s own pods; remove it',
        true,
      );
    return {
      topology: this.#topologies.require(over),
      ...(among && { among: this.#selected(among).among }),
      ...(perRevision && { isPerRevision: true }),
    };
  }

  #budgetOf(group: number, { disruptionBudget, count }: WorkloadSpec): DisruptionBudget | undefined {
    if (disruptionBudget === undefined) return undefined;
    const { minAvailable, maxUnavailable, unhealthyPodEvictionPolicy, among } = disruptionBudget;
    let shared = among && this.#selected(among);
    if (among && !shared?.members.has(group))
      shared = this.#selected([...among, { ...among[0], name: this.#compilation.groups[group].name }]);
    const total = shared?.replicas ?? count;
    const budget = {
      minAvailable:
        minAvailable === undefined
          ? Math.max(0, total - resolveCountOrShare(maxUnavailable as CountOrShare, total, "up"))
          : resolveCountOrShare(minAvailable, total, "up"),
      alwaysEvictsUnready: unhealthyPodEvictionPolicy === "AlwaysAllow",
      ...(shared && { among: shared.among }),
    };
    if (shared) this.#budgets.set(shared.among, budget);
    return budget;
  }

  #selected(names: readonly NameAtPath[]): SelectedPods {
    const key = JSON.stringify(names.map(({ name }) => name).sort());
    return entryIn(this.#selections, key, () => {
      const { instances, groups, clusters, limits } = this.#compilation;
      const members = new Set(
        names.flatMap((name) => this.#named(name, "instance")).map((pod) => instances[pod].group),
      );
      const among = [...members]
        .filter((group) => groups[group].cluster === this.#cluster)
        .sort((a, b) => a - b);
      if (among.length < members.size)
        this.#compilation.report(
          names[0].path,
          "a rule cannot span clusters; name only workloads of this cluster",
        );
      limits.take("ties", among.length + clusters[this.#cluster].hosts.length / 10, names[0].path);
      const pods = among.flatMap((group) =>
        this.#compilation.names.indicesOf(groups[group].name, ["instance"]),
      );
      return { among, members, replicas: pods.length };
    });
  }

  #named({ name, path }: NameAtPath, kind: "host" | "instance"): readonly number[] {
    const { names, clusters } = this.#compilation;
    const full = name.includes("/") ? name : `${clusters[this.#cluster].name}/${name}`;
    return (
      names.find({ name: full, path }, [kind], kind === "host" ? "node or node group" : "workload or tag")
        ?.indices ?? []
    );
  }
}
