/**
 * The compiled cluster model: what a scenario becomes before it is simulated. Plain, immutable data (numbers, strings,
 * typed arrays; no functions), handed to each worker once. Units are SI: seconds, bytes, bytes/s, cores; shares of one
 * are fractions 0..1. Everything is referred to by its index; names are for people and for random streams.
 */

import type { Change, Flaw, Mistake } from "./changes.ts";
import type { Cluster } from "./clusters.ts";
import type { CommonCause } from "./common-causes.ts";
import type { Cost } from "./cost.ts";
import type { Domain } from "./domains.ts";
import type { Crew, FailureProcess } from "./failures.ts";
import type { Host } from "./hosts.ts";
import type { Instance, InstanceGroup } from "./instances.ts";
import type { Quorum } from "./quorums.ts";
import type { Rule } from "./rules.ts";
import type { ScriptedEvent } from "./script.ts";
import type { Service } from "./services.ts";
import type { Store } from "./stores.ts";
import type { Trace } from "./traces.ts";
import type { Unknowns } from "./unknowns.ts";

export interface Model {
  readonly name: string;
  readonly title: string;
  /** Length of a replication and the part at its start left out of the statistics, s. */
  readonly horizon: number;
  readonly warmUp: number;
  readonly causes: readonly string[];
  readonly domains: readonly Domain[];
  readonly hosts: readonly Host[];
  readonly processes: readonly FailureProcess[];
  readonly commonCauses: readonly CommonCause[];
  readonly changes: readonly Change[];
  readonly flaws: readonly Flaw[];
  readonly mistakes: readonly Mistake[];
  readonly script: readonly ScriptedEvent[];
  readonly traces: readonly Trace[];
  readonly crews: readonly Crew[];
  readonly clusters: readonly Cluster[];
  readonly groups: readonly InstanceGroup[];
  readonly instances: readonly Instance[];
  readonly rules: readonly Rule[];
  readonly stores: readonly Store[];
  readonly quorums: readonly Quorum[];
  readonly services: readonly Service[];
  readonly cost?: Cost;
  readonly unknowns?: Unknowns;
  /** Present only if the scenario file is written in the language of 0.1.0. */
  readonly legacy?: LegacyRunSettings;
}

/** How a scenario file of 0.1.0 asks to be run. Current scenario files leave this to the command line. */
export interface LegacyRunSettings {
  /** The file's `replications`, or the default of 0.1.0, which is 200. */
  readonly replications: number;
  /** The `precision` of each service that states one, by service name, as a fraction of the downtime. */
  readonly precision: Readonly<Record<string, number>>;
}
