/**
 * Determines, from the services' k-of-n requirements alone, whether one service being up implies that another
 * is up.
 */
import type { Part, Service, Term } from "./services.ts";

const nameOf = ({ kind, index }: Part) => `${kind} ${index}`;

interface TermSet {
  readonly need: number;
  /** The distinct components that the k-of-n requirement lists, each as a string of its kind and index. */
  readonly parts: ReadonlySet<string>;
}

/**
 * Returns a predicate on two service indices that tells whether service `less` is certain to be up whenever
 * service `more` is. The predicate is false if the requirements of `less` are unknown, or if both indices are
 * the same.
 */
export function implicationTestOf(
  services: readonly Partial<Service>[],
): (less: number, more: number) => boolean {
  const termSets = services.map(({ terms = [] }) => terms.map(termSetOf));
  return (less, more) => {
    if (less === more || termSets[less].length === 0) return false;
    const itself = termSetOf({ need: 1, parts: [{ kind: "service", index: less }] });
    const isNeeded = termSets[more].some((other) => isImpliedBy(itself, other));
    if (isNeeded || services[less].failsItself) return isNeeded;
    return termSets[less].every((term) => termSets[more].some((other) => isImpliedBy(term, other)));
  };
}

/**
 * Converts a k-of-n requirement to a set for comparison. A requirement that lists a component twice gets a
 * `need` of NaN, so that no implication is inferred from it.
 */
function termSetOf({ need, parts }: Term): TermSet {
  const names = new Set(parts.map(nameOf));
  return { need: names.size === parts.length ? need : Number.NaN, parts: names };
}

/**
 * Returns whether the k-of-n requirement `term` holds whenever `other` does. In the worst case, every
 * component that only `other` lists is up, so the rest of `other.need` must still cover `term.need`.
 */
function isImpliedBy(term: TermSet, other: TermSet): boolean {
  let spare = other.need - term.need;
  if (!(spare >= 0)) return false;
  for (const part of other.parts) if (!term.parts.has(part) && --spare < 0) return false;
  return true;
}
