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
    // If `less` can fail by itself or has data, it can be down while its requirements are met, for example
    // during a failover or a restore. It is then certain to be up only if `more` needs it directly.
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
 * case, the components that only `other` lists are all up, so the condition is:
 * other.need - (number of components only in `other`) >= term.need
 */
function isImpliedBy(term: TermSet, other: TermSet): boolean {
  let spare = other.need - term.need;
  if (!(spare >= 0)) return false;
  for (const part of other.parts) if (!term.parts.has(part) && --spare < 0) return false;
  return true;
}
