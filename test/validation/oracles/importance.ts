/** Computes the importance measures of a small system of independent units by enumerating all its states. */

export interface System {
  /** Long-run unavailability of each unit. */
  readonly unavailability: readonly number[];
  /** Returns whether the system works, given which units are `up`. */
  readonly works: (up: readonly boolean[]) => boolean;
}

export interface ExactImportance {
  readonly birnbaum: number;
  readonly fussellVesely: number;
  readonly riskAchievement: number;
  readonly riskReduction: number;
  /** Unavailability that a perfect unit would save. */
  readonly saved: number;
}

/**
 * Returns the importance measures of `unit` by their textbook definitions (M. van der Borst and H.
 * Schoonakker, 2001).
 */
export function importanceOf(system: System, unit: number): ExactImportance {
  const baseline = systemUnavailability(system);
  const perfect = systemUnavailability(withUnavailability(system, unit, 0));
  const failed = systemUnavailability(withUnavailability(system, unit, 1));
  return {
    birnbaum: failed - perfect,
    fussellVesely: chanceOfCutWith(system, unit) / baseline,
    riskAchievement: failed / baseline,
    riskReduction: baseline / perfect,
    saved: baseline - perfect,
  };
}

export function systemUnavailability(system: System): number {
  return sumOverStates(system, (up) => !system.works(up));
}

/** Returns the probability that all units of some minimal cut set that contains `unit` have failed. */
function chanceOfCutWith(system: System, unit: number): number {
  const cuts = minimalCuts(system).filter((cut) => cut.includes(unit));
  return sumOverStates(system, (up) => cuts.some((cut) => cut.every((member) => !up[member])));
}

/**
 * Returns the minimal cut sets: the sets of units whose failure takes the system down, and that have no
 * proper subset that does.
 */
export function minimalCuts({ unavailability, works }: System): number[][] {
  const units = [...unavailability.keys()];
  const cuts = subsets(units).filter((set) => !works(units.map((unit) => !set.includes(unit))));
  return cuts.filter(
    (set) => !cuts.some((other) => other.length < set.length && other.every((unit) => set.includes(unit))),
  );
}

function sumOverStates({ unavailability }: System, counts: (up: readonly boolean[]) => boolean): number {
  const units = [...unavailability.keys()];
  let sum = 0;
  for (const down of subsets(units)) {
    const up = units.map((unit) => !down.includes(unit));
    if (!counts(up)) continue;
    sum += units.reduce((p, unit) => p * (up[unit] ? 1 - unavailability[unit] : unavailability[unit]), 1);
  }
  return sum;
}

function withUnavailability(system: System, unit: number, value: number): System {
  return { ...system, unavailability: system.unavailability.map((u, i) => (i === unit ? value : u)) };
}

function subsets(units: readonly number[]): number[][] {
  return units.reduce<number[][]>((sets, unit) => sets.flatMap((set) => [set, [...set, unit]]), [[]]);
}
