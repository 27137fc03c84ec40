/** Finds the frequent causes whose failures are spaced more evenly than a Poisson process. */

import { type Distribution, EXPONENTIAL, isNever } from "../../kernel/distributions.ts";
import { chanceWithin } from "../../kernel/hazard.ts";
import type { Model } from "../../model/model.ts";
import { plannedCauses, scriptedCauses } from "../../model/planned-work.ts";
import { YEAR } from "../../text/units.ts";
import { REGULAR_CHANCE } from "./tuning.ts";

/** Returns the causes with wear-out or a calendar, as indexes into `Model.causes`. */
export function regularCauses(model: Model): number[] {
  const { processes, commonCauses, badChanges, operatorErrors, horizon } = model;
  const isRegular = (lifetime: Distribution): boolean =>
    lifetime.kind !== EXPONENTIAL &&
    !isNever(lifetime) &&
    chanceWithin(lifetime, Math.max(YEAR, horizon)) > REGULAR_CHANCE;
  const sources = [
    // With a hazard by age, the failures of one year are a Poisson process, but the years differ.
    ...processes.filter(
      ({ lifetime, age }) => (age === undefined || horizon >= 2 * YEAR) && isRegular(lifetime),
    ),
    ...commonCauses.filter(({ interval }) => isRegular(interval)),
    ...[...badChanges, ...operatorErrors].filter(({ probability }) => probability > REGULAR_CHANCE),
  ];
  // A failure on demand has the cause, and the calendar, of what triggers it.
  const triggered = [
    ...commonCauses.flatMap(({ trigger, probability }) => (trigger ? probability : [])),
    ...processes.flatMap(({ owner, atStart }) => (atStart && owner !== "service" ? atStart.chance : [])),
  ];
  const triggers = triggered.some((chance) => chance > REGULAR_CHANCE && chance < 1)
    ? [...plannedCauses(model), ...scriptedCauses(model)]
    : [];
  return [...new Set([...sources.map(({ cause }) => cause), ...triggers])];
}
