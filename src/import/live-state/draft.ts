/**
 * Holds a `LiveSite` while it is being built. It starts as the compiled estate, and the other modules in this
 * folder add the live state.
 */

import type {
  BrokenStaticPod,
  GapComponents,
  HostLossLimit,
  LiveSite,
  QuestionTarget,
  SiteAssumption,
  SiteClusterFacts,
  SiteGap,
  SiteHost,
  SiteHostExclusion,
  SiteInstance,
  SiteProgram,
  SiteQuota,
  UnseenCalls,
} from "../../analysis/whatif/site.ts";
import { KUBERNETES_CHECKS } from "../../catalog/checks/kubernetes.ts";
import type { Domain } from "../../model/domains.ts";
import type { Host } from "../../model/hosts.ts";
import type { Instance, InstanceGroup } from "../../model/instances.ts";
import type { PodStartDependency } from "../../model/kubernetes.ts";
import type { Model } from "../../model/model.ts";
import type { Quorum } from "../../model/quorums.ts";
import type { AffinityGroup, PlacementRule } from "../../model/rules.ts";
import type { ComponentRef, Service, ServiceRequirement } from "../../model/services.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import type { InventoryCluster, InventoryHost, Vm } from "../inventory.ts";
import type { NoteObjectType } from "../notes/definition.ts";

/** A cluster of hypervisors, with the model indexes of the cluster, its hosts and its VMs. */
export interface ClusterDraft {
  readonly source: InventoryCluster;
  readonly index: number;
  readonly hosts: ReadonlyMap<InventoryHost, number>;
  readonly instances: ReadonlyMap<Vm, number>;
}

/**
 * A mutable `LiveSite` that starts as a copy of the compiled estate, and to which the readers add the live
 * state.
 */
export class LiveSiteDraft implements LiveSite {
  readonly model: Omit<Model, "groups" | "clusters" | "stores"> & {
    stores: Model["stores"];
    clusters: Model["clusters"];
    hosts: Host[];
    groups: InstanceGroup[];
    instances: Instance[];
    rules: PlacementRule[];
    affinityGroups: AffinityGroup[];
    domains: Domain[];
    quorums: Quorum[];
    services: Service[];
  };
  readonly hosts: SiteHost[];
  readonly instances: (SiteInstance | undefined)[];
  readonly clusters: SiteClusterFacts[];
  targets: QuestionTarget[] = [];
  readonly nodesWithoutPods: string[] = [];
  damagedFiles: readonly string[] = [];
  readonly programs: SiteProgram[] = [];
  readonly unseenPrograms: Pick<SiteProgram, "cluster" | "name">[] = [];
  readonly limits: SiteHostExclusion[] = [];
  readonly quotas: SiteQuota[] = [];
  readonly reserves: HostLossLimit[] = [];
  readonly assumptions: SiteAssumption[] = [];
  readonly brokenStaticPods: BrokenStaticPod[] = [];
  readonly brokenDaemons: string[] = [];
  readonly services = new Map<number, string>();
  readonly gaps: SiteGap[] = [];
  readonly arrayNames = new Map<number, string>();
  readonly unseenCalls: UnseenCalls[] = [];
  readonly premises = new Set<string>();
  /** The components that stand for each exported object. The keys are a type and a name, as in "VM erp-1". */
  readonly #scopes = new Map<string, GapComponents>();
  readonly #hostByName: ReadonlyMap<string, number>;
  readonly #members: ReadonlyMap<string, number[]>;

  constructor(model: Model) {
    const { hosts, groups, instances, rules } = model;
    this.model = {
      ...model,
      hosts: [...hosts],
      groups: [...groups],
      instances: [...instances],
      rules: [...rules],
      affinityGroups: [],
      domains: [...model.domains],
      quorums: [...model.quorums],
      services: [...model.services],
    };
    this.hosts = hosts.map(({ name }) => ({ name }));
    this.clusters = model.clusters.map(() => ({ table: KUBERNETES_CHECKS, missingInputs: new Set() }));
    this.instances = instances.map(() => undefined);
    this.#hostByName = new Map(hosts.map(({ name }, host) => [name, host]));
    this.#members = new Map(
      groupByKey([...instances.keys()], (instance) => groups[instances[instance].group].name),
    );
  }

  clusterNamed(name: string): number {
    return this.model.clusters.findIndex((cluster) => cluster.name === name);
  }

  hostNamed(cluster: string, name: string): number {
    const host = this.#hostByName.get(`${cluster}/${name}`);
    if (host === undefined) throw new Error(`the estate has no host ${cluster}/${name}`);
    return host;
  }

  /** Returns the host or the VM that the estate calls `reference`. */
  componentNamed(reference: string): ComponentRef {
    const host = this.#hostByName.get(reference);
    if (host !== undefined) return { kind: "host", index: host };
    const [index] = this.model.clusters.flatMap(({ name }) => this.membersOf(name, reference));
    return { kind: "instance", index };
  }

  membersOf(cluster: string, group: string): readonly number[] {
    return this.#members.get(`${cluster}/${group}`) ?? [];
  }

  /**
   * Sets the host on which `instance` is at the start of the simulation. If `host` is undefined, the instance
   * starts unplaced.
   */
  place(instance: number, host: number | undefined): void {
    this.model.instances[instance] = {
      ...this.model.instances[instance],
      beginsOn: host === undefined ? [] : [host],
    };
  }

  /** Adds a dependency to the pods of the instance group `group`. */
  addStartNeed(group: number, need: PodStartDependency): void {
    const { workload } = this.model.groups[group];
    const startNeeds = [...(workload?.startNeeds ?? []), need];
    this.model.groups[group] = {
      ...this.model.groups[group],
      workload: workload && { ...workload, startNeeds },
    };
  }

  /** Returns the components that stand for an exported object, or undefined if the model does not have it. */
  scopeOf(type: NoteObjectType, name: string): GapComponents | undefined {
    return this.#scopes.get(`${type === "guest" ? "VM" : type} ${name}`);
  }

  addScope(type: NoteObjectType, name: string, { hosts = [], instances = [] }: GapComponents): void {
    const known = this.scopeOf(type, name);
    this.#scopes.set(`${type} ${name}`, {
      hosts: hosts.concat(known?.hosts ?? []),
      instances: instances.concat(known?.instances ?? []),
    });
  }

  /** Returns the index of the service that the estate calls `written`, or -1. */
  serviceNamed(written: string | undefined): number {
    return this.model.services.findIndex((each) => each.name === written);
  }

  /**
   * Registers the service whose name in the estate is `written`. An interruption of that service is then
   * reported as a finding under its real name, `name`.
   */
  addService(written: string | undefined, name: string): void {
    const service = this.serviceNamed(written);
    if (service >= 0) this.services.set(service, name);
  }

  /**
   * Adds a service that the estate lacks, and returns its index. An interruption of it is reported as a
   * finding only once it is registered in `services`.
   */
  defineService(name: string, terms: readonly ServiceRequirement[]): number {
    return (
      this.model.services.push({
        name: `${name}|${this.model.services.length}`,
        terms,
        objective: Number.NaN,
      }) - 1
    );
  }
}
