/** Services, and what they need to be up. */

/** Something a service or quorum can need: its kind and its index among its kind. */
export interface Part {
  readonly kind: "host" | "instance" | "domain" | "quorum" | "service";
  readonly index: number;
}

/** At least `need` of `parts` must be available. */
export interface Term {
  readonly need: number;
  readonly parts: readonly Part[];
}

/** A yearly SLO: the share `years` of all years must meet `availability`, `longest` (seconds) or both. */
export interface YearObjective {
  readonly availability?: number;
  readonly longest?: number;
  readonly years: number;
}

export interface Promised {
  /** Wanted availability in the long run, 0..1; NaN when none is stated. */
  readonly objective: number;
  readonly yearly?: readonly YearObjective[];
}

export interface Service extends Promised {
  readonly name: string;
  /** All of them must hold. */
  readonly terms: readonly Term[];
  /** It has failure processes of its own. */
  readonly failsItself?: true;
  /** Nobody sees that it is down until it is needed. */
  readonly isStandby?: true;
  /** What it is one of many alike of: hosted control planes written once. */
  readonly oneOf?: string;
}
