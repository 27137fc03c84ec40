/** Names and writes the services that are proposed for the workloads of one cluster. */

import { stronglyConnectedComponents } from "../../kernel/cycles.ts";
import { CHAIN_DEPTH_MAX, MODEL_SIZE_LIMITS } from "../../scenario/compile/limits.ts";
import type { RawMap } from "../../scenario/paths.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import {
  type InventoryCall,
  type InventoryService,
  type InventoryWorkload,
  isEntryPoint,
} from "../applications.ts";
import { sanitizeForDisplay } from "../files/table.ts";
import { addNote } from "../notes/add.ts";
import type { KubernetesWriteContext } from "./context.ts";
import { scalarOrList, yamlEntryLines } from "./lines.ts";
import { impliedGroupNameOf, sortByName } from "./names.ts";
import type { WorkloadNameAllocator } from "./pod-names.ts";

interface WrittenCall {
  readonly name: string;
  readonly source?: string;
  readonly need: InventoryCall["need"];
}

export interface WrittenService {
  readonly name: string;
  readonly role: InventoryService["role"];
  /**
   * The calls that this service makes to other services. `source` is the evidence for a call, such as an
   * environment variable, and is omitted in an anonymized import.
   */
  readonly calls: readonly WrittenCall[];
  readonly lines: readonly string[];
}

/**
 * The maximum length of a chain of required calls. It is below the scenario's limit, to leave room for the
 * user's own services.
 */
const DEPTH_MAX = CHAIN_DEPTH_MAX - 10;

export class WorkloadServiceWriter {
  readonly #context: KubernetesWriteContext;
  readonly #pods: WorkloadNameAllocator;
  readonly #names = new Map<InventoryService, string>();
  readonly #applications = new Map<string, string>();
  /** The `id` of each workload whose volumes may be on a Ceph cluster outside Kubernetes. */
  readonly #cephClients: ReadonlySet<number>;
  readonly #volumes: ReadonlyMap<number, InventoryWorkload["volume"]>;

  /**
   * Reserves a service name for each workload in `first` before any other service is named, so that later
   * clashes cannot change these names. The workloads must already have their names in `pods`.
   */
  constructor(
    context: KubernetesWriteContext,
    pods: WorkloadNameAllocator,
    first: readonly InventoryWorkload[],
  ) {
    this.#context = context;
    this.#pods = pods;
    const { names, prefix, services, workloads, externalCeph } = context;
    this.#cephClients = new Set(
      workloads.filter((each) => externalCeph.clients.has(each)).map(({ id }) => id),
    );
    this.#volumes = new Map(workloads.map(({ id, volume }) => [id, volume]));
    const ofWorkload = new Map(
      services.flatMap((service) =>
        service.members.length === 1 && !service.namesLast ? [[service.members[0], service]] : [],
      ),
    );
    const namesakes = new Map(groupByKey(first, ({ name }) => name));
    for (const { id, name } of first) {
      // The service takes its workload's original name, such as `worker`. This holds even if the workload
      // itself was renamed because that name clashed with node names such as `worker-1`.
      const isOwn = !names.isAnonymous && !impliedGroupNameOf(name) && namesakes.get(name)?.length === 1;
      const wanted = prefix + (isOwn ? names.verbatim("workload", name) : pods.of([id]));
      this.#names.set(
        ofWorkload.get(id) as InventoryService,
        names.reserve(names.isTaken(wanted) ? `${wanted}-service` : wanted),
      );
    }
  }

  /**
   * Names the remaining services, and then keeps at most `room` services in total. Webhooks, entry points and
   * the services that they call have priority.
   */
  complete(room: number, isAvoided: (name: string) => boolean): void {
    const { names, prefix, services, webhooks } = this.#context;
    const isRunning = ({ members, needsAny }: InventoryService): boolean =>
      members[needsAny ? "some" : "every"]((id) => this.#pods.has(id));
    const callees = new Set(services.flatMap(({ calls }) => [...calls.keys()]));
    addNote(
      this.#context,
      "calls-to-excluded-workloads",
      [...callees].filter((called) => !isRunning(called)),
    );
    const others = services.filter((service) => !this.#names.has(service) && isRunning(service));
    const namesakes = new Map(groupByKey(others, ({ name }) => name));
    const sorted = sortByName(
      others,
      ({ name, namespace, namesLast }) => `${namesLast ? 1 : 0} ${namespace} ${name}`,
    );
    for (const service of sorted) {
      const { name, namespace, calls } = service;
      if (
        isEntryPoint(service) &&
        ![...calls].some(([called, { source }]) => source === "backend" && isRunning(called))
      )
        continue;
      const own = namesakes.get(name)?.length === 1 ? name : `${namespace}-${name}`;
      const wanted = prefix + names.verbatim(isEntryPoint(service) ? "entry" : "service", own);
      this.#names.set(service, names.reserve(isAvoided(wanted) ? `${wanted}-service` : wanted));
    }
    const all = [...this.#names.keys()];
    const kept = new Set<InventoryService>();
    for (const root of new Set([...[...webhooks.values()].flat(), ...all.filter(isEntryPoint), ...all])) {
      const needed = new Set(kept.has(root) || !this.#names.has(root) ? [] : [root]);
      for (const service of needed)
        for (const called of this.#calleesOf(service))
          if (!kept.has(called) && kept.size + needed.size <= room) needed.add(called);
      if (kept.size + needed.size <= room) for (const service of needed) kept.add(service);
    }
    const omitted = all.filter((service) => !kept.has(service));
    for (const [isEntry, same] of groupByKey(omitted, ({ role }) => role === "entry"))
      addNote(this.#context, isEntry ? "too-many-entry-points" : "too-many-services", same, {
        details: { limit: MODEL_SIZE_LIMITS.services },
      });
    for (const service of omitted) this.#names.delete(service);
  }

  nameOf(service: InventoryService): string | undefined {
    return this.#names.get(service);
  }

  /**
   * Returns the YAML lines and outgoing calls of each service in `cluster`. `api` names the service that
   * represents the cluster's control plane.
   */
  written(cluster: string, api: string | undefined): WrittenService[] {
    const tooDeep = this.#tooDeep();
    const podsOf = (ids: readonly number[]): string => `${cluster}/${this.#pods.of(ids)}`;
    return [...this.#names].map(([service, name]): WrittenService => {
      const calls = this.#calleesOf(service).map(
        (called): WrittenCall => ({
          name: this.#names.get(called) as string,
          source: this.#context.names.isAnonymous
            ? undefined
            : sanitizeForDisplay(service.calls.get(called)?.source ?? ""),
          need: tooDeep.has(service) ? "optional" : (service.calls.get(called) as InventoryCall).need,
        }),
      );
      calls.push(...this.#cephCallsOf(service), ...this.#volumeCallsOf(service));
      const keys = {
        role: service.role,
        ...service.define?.({ podsOf, nameOf: (other) => this.nameOf(other), api }),
        application: this.#applicationsOf(service, name),
      };
      return { name, role: service.role, calls, lines: linesOf(name, keys, calls) };
    });
  }

  /**
   * Returns the value of a service's `application` key. An imported entry point gets an application of its
   * own, because the entry point already lists the calls that it is assumed to make. A shared application
   * would add further assumed calls.
   */
  #applicationsOf(service: InventoryService, name: string): string | readonly string[] | undefined {
    const { names, prefix } = this.#context;
    if (isEntryPoint(service))
      return this.#calleesOf(service).some(({ applications }) => applications) ? name : undefined;
    const written = service.applications?.map((application) => {
      return this.#applications.getOrInsertComputed(
        application,
        () => prefix + names.verbatim("application", application),
      );
    });
    return written && scalarOrList(written);
  }

  /** The calls are assumed, because no export ties a volume to one Ceph cluster. */
  #cephCallsOf({ members, needsAny }: InventoryService): WrittenCall[] {
    const isClient = (id: number): boolean => this.#cephClients.has(id);
    if (members.length === 0 || !members[needsAny ? "every" : "some"](isClient)) return [];
    return this.#context.externalCeph.names.map((name) => ({ name, source: "volume", need: "assumed" }));
  }

  /** Returns the calls to served storage that the key `storage` of the workloads does not name. */
  #volumeCallsOf({ members, needsAny }: InventoryService): WrittenCall[] {
    const { served } = this.#context;
    const used = members.map((id) => served.backingOf(this.#volumes.get(id))?.others ?? []);
    return [...new Set(used.flat())]
      .filter((storage) => !needsAny || used.every((own) => own.includes(storage)))
      .map((storage) => ({ name: served.serviceOf(storage), source: "volume", need: "required" }));
  }

  #calleesOf({ calls }: InventoryService): InventoryService[] {
    return [...calls.keys()].filter((called) => this.#names.has(called));
  }

  /**
   * Returns the services whose calls must be made optional to keep chains of required calls within
   * `DEPTH_MAX`.
   */
  #tooDeep(): Set<InventoryService> {
    const all = [...this.#names.keys()];
    const positions = new Map(all.map((service, i) => [service, i]));
    const edges = all.map((service) =>
      this.#calleesOf(service).map((called) => positions.get(called) as number),
    );
    const depths = all.map(() => 0);
    const cut = stronglyConnectedComponents(edges).flatMap((members) => {
      const below = members
        .flatMap((member) => edges[member])
        .reduce((most, called) => Math.max(most, depths[called]), 0);
      const isCut = below >= DEPTH_MAX && !isEntryPoint(all[members[0]]);
      for (const member of members) depths[member] = isCut ? 1 : below + Math.min(2, members.length);
      return isCut ? members.map((member) => all[member]) : [];
    });
    addNote(this.#context, "long-call-chains", cut, { details: { limit: DEPTH_MAX } });
    return new Set(cut);
  }
}

function linesOf(name: string, keys: RawMap, calls: WrittenService["calls"]): string[] {
  if (calls.length === 0) return yamlEntryLines(1, name, keys, "assumed");
  return [
    ...yamlEntryLines(1, name, undefined, "assumed"),
    ...Object.entries(keys).flatMap(([key, value]) =>
      value === undefined ? [] : yamlEntryLines(2, key, value),
    ),
    ...yamlEntryLines(2, "calls"),
    ...calls.flatMap((call) => yamlEntryLines(3, call.name, call.need, call.source)),
  ];
}
