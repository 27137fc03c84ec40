/**
 * What a platform is: facts and choices. Facts are values in the words of the scenario language with their source: what a
 * cluster has unless a scenario says otherwise, and how the engine's policies differ from doing nothing. A
 * choice is a way to recover, to balance or to keep volumes, with facts of its own and the few settings that go with it.
 */

import type { AdmissionPolicy } from "../../model/policies/admission.ts";
import type { MaintenancePolicy } from "../../model/policies/maintenance.ts";
import type { MigrationPolicy } from "../../model/policies/migration.ts";
import type { PlacementPolicy } from "../../model/policies/placement.ts";
import type { ProactivePolicy } from "../../model/policies/proactive.ts";
import type { RebalancingPolicy } from "../../model/policies/rebalancing.ts";
import type { RecoveryPolicy } from "../../model/policies/recovery.ts";
import type { ReplicatedStore } from "../../model/stores.ts";
import type { Fact, Facts, FactValue } from "../fact.ts";

/** What the engine goes by in a cluster, and in a store that is replicated on its hosts. */
export interface EnginePolicies {
  readonly recovery: RecoveryPolicy;
  readonly admission: AdmissionPolicy;
  readonly placement: PlacementPolicy;
  readonly migration: MigrationPolicy;
  readonly rebalancing: RebalancingPolicy;
  readonly maintenance: MaintenancePolicy;
  readonly proactive: ProactivePolicy;
  readonly store: Omit<ReplicatedStore, "name" | "kind" | "cluster" | "placeOfHost" | "places" | "witnessAt">;
}

type Some<T> = { readonly [P in keyof EnginePolicies]?: { readonly [K in keyof EnginePolicies[P]]?: T } };

/** Some of the engine's policies, each with its source. */
export type Policies = Some<Fact>;

/** Something a person can set, by the name the product has for it. */
export interface Option {
  readonly meaning: string;
  /** What the product ships, which also tells what can be written: a duration, a number, true or false. */
  readonly otherwise: Fact;
  /** All words it can be. */
  readonly words?: readonly string[];
  /** What follows for the engine. The value is SI, or the word; so are the platform's options, by name. */
  readonly sets: (value: never, tuned: Readonly<Record<string, number>>) => Some<FactValue>;
}

export type Options = Readonly<Record<string, Option>>;

/** With the policies that follow from it. */
export interface Choice extends Policies {
  /** What happens, in a sentence. */
  readonly does: string;
  readonly settings?: Options;
}

/** By the name a scenario writes; the first is the default. */
export type Choices = Readonly<Record<string, Choice>>;

/** A store that is replicated on the hosts of a cluster, with the policies that follow from it. */
export interface Store extends Policies {
  readonly does: string;
  /** Of the data, unless a scenario says how many. */
  readonly copies: Fact;
  /** How many pieces without data, which vote, a volume of so many copies has; not given where copies alone count. */
  readonly witnesses?: (copies: number) => number;
  /** How many pieces of a volume must be reachable. */
  readonly need: (copies: number, witnesses: number) => number;
}

/** More than half of all pieces. */
export function majority(copies: number, witnesses: number): number {
  return Math.floor((copies + witnesses) / 2) + 1;
}

/** What a platform cannot do without. It is there unless a cluster names its own `management`. */
export interface Management {
  /** Clusters of this platform have one together. */
  readonly isShared?: true;
  /** Some hosts of the cluster carry it, the set `CLUSTER/controllers`: "apart" from instances if it can spare them, or "among" them. */
  readonly controllers?: "apart" | "among";
  /** Groups of instances that belong to it. */
  readonly instances?: Facts;
  /** Of these the service needs one, and what for. */
  readonly needs?: Fact;
  /** Voters by name, which are on the controllers or else on all hosts, and what for. */
  readonly quorum?: Readonly<Record<string, string>>;
}

export interface Platform {
  /** What a scenario writes. */
  readonly name: string;
  readonly title: string;
  /** What there is unless a scenario says otherwise: facts under the keys of a cluster, of hosts and of instances. */
  readonly cluster: Facts;
  readonly hosts: Facts;
  readonly instances: Facts;
  readonly policies: Policies;
  /** What differs on a network for migrations slower than 10 Gb/s. */
  readonly onSlowNetwork?: Policies;
  readonly recovery: Choices;
  readonly rebalancing: Choices;
  readonly storage: Readonly<Record<string, Store>>;
  /** What administrators tune besides, by the product's own names. */
  readonly options: Options;
  readonly management?: Management;
}

/** A setting of a choice, or of a platform. */
export function option<T extends number | string | boolean>(
  otherwise: Fact,
  meaning: string,
  sets: (value: T, tuned: Readonly<Record<string, number>>) => Some<FactValue>,
  words?: readonly string[],
): Option {
  return { meaning, otherwise, sets, ...(words && { words }) };
}
