/**
 * Determines, from the services' k-of-n requirements alone, whether one service being up implies that another
 * is up.
 */
import type { ComponentRef, Service, ServiceRequirement } from "../services.ts";

const nameOf = ({ kind, index }: ComponentRef) => `${kind} ${index}`;

interface TermSet {
  readonly need: number;
  /** The distinct components that the k-of-n requirement lists, each as a string of its kind and index. */
  readonly parts: ReadonlySet<string>;
}

/**
 * Returns a test of whether one service being up guarantees that another is up. The test takes two service
 * indexes: `less` for the less demanding service and `more` for the more demanding one. It returns true if
 * `less` is certain to be up whenever `more` is. It returns false if `less` lists no requirements (`terms`),
 * or if the indexes are equal.
 */
export function serviceUpImplicationTest(
  services: readonly Partial<Service>[],
): (less: number, more: number) => boolean {
  const termSets = services.map(({ terms = [] }) => terms.map(termSetOf));
  return (less, more) => {
    if (less === more || termSets[less].length === 0) return false;
    const itself = termSetOf({ need: 1, parts: [{ kind: "service", index: less }] });
    const isNeeded = termSets[more].some((other) => isImpliedBy(itself, other));
    // A service with data is excluded, because it is also down during a failover or a restore, even while its
    // requirements are met.
    if (isNeeded || services[less].failsItself || services[less].hasData) return isNeeded;
    return termSets[less].every((term) => termSets[more].some((other) => isImpliedBy(term, other)));
  };
}

/**
 * Converts a k-of-n requirement's list of components to a set, so that requirements can be compared. A set
 * cannot represent a component that is listed twice and so counts twice. In that case `need` (k) is set to
 * NaN, which makes every comparison false.
 */
function termSetOf({ need, parts }: ServiceRequirement): TermSet {
  const names = new Set(parts.map(nameOf));
  return { need: names.size === parts.length ? need : Number.NaN, parts: names };
}

/**
 * Returns whether the k-of-n requirement `term` is met whenever the requirement `other` is. In the worst
 * case, all components that `other` lists and `term` does not are up. So `other.need` minus their number must
 * be at least `term.need`.
 */
function isImpliedBy(term: TermSet, other: TermSet): boolean {
  let spare = other.need - term.need;
  if (!(spare >= 0)) return false;
  for (const part of other.parts) if (!term.parts.has(part) && --spare < 0) return false;
  return true;
}
