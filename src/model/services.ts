/** Services, the components that they need in order to be up, and their availability objectives. */

/** A reference to a component that a service or quorum can need: its kind, and its index among that kind. */
export interface Part {
  readonly kind: "host" | "instance" | "domain" | "quorum" | "service";
  readonly index: number;
}

/** A k-of-n requirement of a service: at least `need` of the components in `parts` must be available. */
export interface Term {
  readonly need: number;
  readonly parts: readonly Part[];
}

/**
 * A yearly SLO: at least the fraction `years` of all years must reach `availability`, have no outage longer
 * than `longest` seconds, or both.
 */
export interface YearObjective {
  readonly availability?: number;
  readonly longest?: number;
  readonly years: number;
}

/** The service level objectives (SLOs) of a service. */
export interface ServiceObjectives {
  /** The target for long-run availability, from 0 to 1, or NaN if the service has none. */
  readonly objective: number;
  readonly yearly?: readonly YearObjective[];
}

export interface Service extends ServiceObjectives {
  readonly name: string;
  /** The k-of-n requirements that must all hold for the service to be up. */
  readonly terms: readonly Term[];
  /** Set if the service can fail by itself, even while all the components that it depends on are up. */
  readonly failsItself?: true;
  /** Set for a standby service, whose downtime goes unnoticed until the service is needed. */
  readonly isStandby?: true;
  /**
   * The name that the scenario gives to the set of identical services that this service belongs to, such as
   * hosted control planes that are defined once with the scenario key `count`.
   */
  readonly oneOf?: string;
}
