/**
 * Determines, from the services' k-of-n requirements alone, whether one service being up implies that another
 * is up.
 */
import { entryIn } from "../../kernel/entry-in.ts";
import type { ComponentRef, Service, ServiceRequirement } from "../services.ts";

const nameOf = ({ kind, index }: ComponentRef) => `${kind} ${index}`;

interface TermSet {
  readonly need: number;
  /** The distinct components that the k-of-n requirement lists, each as a string of its kind and index. */
  readonly parts: ReadonlySet<string>;
}

/** Two services, of which `less` is certain to be up whenever `more` is. */
export interface ServiceImplication {
  readonly less: number;
  readonly more: number;
}

/** Returns the implications between different services. One without requirements is never `less`. */
export function serviceImplications(
  services: readonly Partial<Pick<Service, "terms" | "failsItself" | "hasData">>[],
): ServiceImplication[] {
  const termSets = services.map(({ terms = [] }) => terms.map(termSetOf));
  const listers = listersByPart(termSets);
  return termSets.flatMap((terms, less) => {
    if (terms.length === 0) return [];
    const itself = termSetOf({ need: 1, parts: [{ kind: "service", index: less }] });
    // If `less` can fail by itself or has data, it can be down while its requirements are met, for example
    // during a failover or a restore. It is then certain to be up only if `more` needs it directly.
    const followsTerms = !services[less].failsItself && !services[less].hasData;
    // A requirement can only imply another that lists one of its components.
    const { parts } = terms.find(({ need }) => need > 0) ?? terms[0];
    const candidates = new Set([...itself.parts, ...parts].flatMap((part) => listers.get(part) ?? []));
    candidates.delete(less);
    return [...candidates].flatMap((more) => {
      const isImplied = (term: TermSet): boolean => termSets[more].some((other) => isImpliedBy(term, other));
      return isImplied(itself) || (followsTerms && terms.every(isImplied)) ? { less, more } : [];
    });
  });
}

/** Returns the services that list each component in a requirement. */
function listersByPart(termSets: readonly (readonly TermSet[])[]): Map<string, number[]> {
  const listers = new Map<string, number[]>();
  for (const [service, terms] of termSets.entries()) {
    for (const part of terms.flatMap(({ parts }) => [...parts])) {
      entryIn(listers, part, () => []).push(service);
    }
  }
  return listers;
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
