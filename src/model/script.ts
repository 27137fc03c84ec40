/** What is made to happen at given times. */
import type { Dependent } from "./dependents.ts";
import type { Part } from "./services.ts";

/** What is made to happen at a given time, as one incident. */
export interface ScriptedEvent {
  /** s */
  readonly at: number;
  /** Index into `Model.causes`, and what the incident is booked to. */
  readonly cause: number;
  readonly part: Part | { readonly kind: "cluster"; readonly index: number };
  /** Failure processes that fail, of nothing else but this event: their repair time is how long. */
  readonly processes: readonly number[];
  /** Instances whose guests crash. */
  readonly instances: readonly number[];
  /** Hosts that maintenance begins with. */
  readonly maintenance: readonly number[];
  readonly impairment?: Impairment;
}

/** Domains that stay up, and have an effect on the hosts that cannot do without them. */
export interface Impairment {
  readonly domains: readonly number[];
  /** s */
  readonly duration: number;
  /** The requirements through which the effect can pass. */
  readonly paths: readonly ImpairmentPath[];
}

export interface ImpairmentPath extends Dependent {
  /** Of a host: the process that is failed while the requirement is impaired. It has no repair of its own. */
  readonly process?: number;
}
