/**
 * Names the workloads of one Kubernetes cluster, and creates tags through which a scenario can refer to
 * several workloads at once.
 */

import { normalizeName } from "../../scenario/compile/names.ts";
import { sharedWorkloadTagName } from "../../scenario/load/imported-names.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import type { InventoryWorkload } from "../applications.ts";
import { type EstateNameAllocator, impliedGroupNameOf } from "./names.ts";
import type { NodeGroup } from "./nodes.ts";

export class WorkloadNameAllocator {
  readonly #names: EstateNameAllocator;
  readonly #taken: Set<string>;
  readonly #ofWorkload = new Map<number, string>();
  readonly #ofList = new Map<readonly number[], string | undefined>();
  readonly #ofSet = new Map<string, string>();
  readonly #tags = new Map<number, string[]>();

  constructor(names: EstateNameAllocator, groups: readonly NodeGroup[]) {
    this.#names = names;
    const nodes = groups.flatMap((group) => [...group.nodes.values()]);
    const stems = nodes.flatMap((name) => impliedGroupNameOf(name) ?? []);
    this.#taken = new Set(
      ["none", "constructor", ...groups.map(({ name }) => name), ...nodes, ...stems].map(normalizeName),
    );
  }

  /**
   * Names each of `workloads`. A workload keeps its own name, unless another workload or a node has that
   * name, or `isAvoided` returns true for the name. Such a name gets the namespace as a prefix and, if
   * necessary, the kind as a suffix.
   */
  assign(workloads: readonly InventoryWorkload[], isAvoided: (name: string) => boolean = () => false): void {
    const [names, taken, chosen] = [this.#names, this.#taken, this.#ofWorkload];
    if (names.isAnonymous) {
      for (const { id } of workloads) chosen.set(id, names.sanitize("workload", ""));
      return;
    }
    for (const level of [0, 1, 2]) {
      const spelled = ({ name, namespace, kind }: InventoryWorkload): string =>
        names.verbatim(
          "workload",
          [name, `${namespace}-${name}`, `${namespace}-${name}-${kind.toLowerCase()}`][level],
        );
      const open = workloads.filter(({ id }) => !chosen.has(id));
      for (const [key, same] of groupByKey(open, (workload) => normalizeName(spelled(workload))))
        if (level === 2 || (same.length === 1 && !taken.has(key) && !isAvoided(key)))
          for (const workload of same) chosen.set(workload.id, this.#take(spelled(workload)));
    }
    // Rename a workload such as `redis-1` to `redis_1` if a workload `redis` exists, because a scenario would
    // read `redis-1` as the first replica of `redis`.
    const all = new Set(chosen.values());
    for (const [id, name] of chosen) {
      const stem = impliedGroupNameOf(name) ?? "";
      taken.add(stem);
      if (all.has(stem)) chosen.set(id, name.replace(/-(\d+)$/, "_$1"));
    }
  }

  has(id: number): boolean {
    return this.#ofWorkload.has(id);
  }

  /**
   * Returns the name by which a scenario refers to the pods of the workloads `ids`: the workload's name if
   * there is one workload, or a shared tag if there are several.
   */
  of(ids: readonly number[]): string | undefined {
    if (ids.length === 1) return this.#ofWorkload.get(ids[0]);
    if (!this.#ofList.has(ids)) {
      const kept = ids.filter((id) => this.has(id));
      this.#ofList.set(ids, kept.length > 1 ? this.#tag(kept) : this.#ofWorkload.get(kept[0]));
    }
    return this.#ofList.get(ids);
  }

  /** Returns the tags that calls to the method `of` have added to the workload `id` so far. */
  tagsOf(id: number): readonly string[] {
    return this.#tags.get(id) ?? [];
  }

  /**
   * Returns the tag for the workloads `ids`. A new tag is named after the leading words that their names
   * share or, if they share none, after the first workload.
   */
  #tag(ids: readonly number[]): string {
    const known = this.#ofSet.get(String(ids));
    if (known !== undefined) return known;
    const [first, ...others] = ids.map((id) => String(this.#ofWorkload.get(id)).split("-"));
    const shared = first.findIndex((word, i) => others.some((words) => words[i] !== word));
    const tag = this.#take(
      sharedWorkloadTagName(
        (shared > 0 && !this.#names.isAnonymous ? first.slice(0, shared) : first).join("-"),
      ),
    );
    this.#ofSet.set(String(ids), tag);
    for (const id of ids) this.#tags.set(id, [...this.tagsOf(id), tag]);
    return tag;
  }

  #take(wanted: string): string {
    let name = wanted;
    for (let n = 2; this.#taken.has(normalizeName(name)); n++) name = `${wanted}_${n}`;
    this.#taken.add(normalizeName(name));
    return name;
  }
}
