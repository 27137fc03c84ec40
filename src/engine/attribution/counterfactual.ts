/**
 * Counterfactual evaluation: decides whether a service that is down would be up now if certain components had
 * never failed. Anything that only those components' incidents keep down is treated as up, and everything
 * else stays as it is. Importance measures and minimal cut sets are derived from this test.
 */
import { NONE } from "../../kernel/none.ts";
import { allComponentNames, type ComponentNumbering } from "../../model/parts.ts";
import { GROUP, MEMBERS, NODE } from "./blocker-stack.ts";
import type { BlockerLists } from "./blockers.ts";
import { type DownMemberTracker, MULTI_CAUSE } from "./members.ts";
import type { AttributionSources, SoleCauseFinder } from "./sole-causes.ts";
import type { ServiceRequirementCache } from "./terms.ts";

export class CounterfactualEvaluator {
  private readonly parts: ComponentNumbering;
  private readonly terms: ServiceRequirementCache;
  private readonly blockers: BlockerLists;
  private readonly soleCauses: SoleCauseFinder;
  private readonly partOf: (incident: number) => number;
  /**
   * For each component, the sequence number of the last query (a call of `evaluate`) in which the component
   * was found to be up. If that number equals `query`, the component need not be evaluated again.
   */
  private readonly upIn: Float64Array;
  /**
   * Marks the components that the current walk of the dependency graph has visited. Each visit stores `pass`,
   * the walk's serial number, so the array never needs clearing. `isUp` does not explore a marked component
   * again, which keeps dependency cycles from recursing forever.
   */
  private readonly evaluatedIn: Float64Array;
  private query = 0;
  private pass = 0;
  /**
   * For each component, the number of the last evaluation pass that assumed the component to be down in order
   * to break a dependency cycle. If that pass then finds the component up, the pass must be repeated.
   */
  private readonly takenAsDown: Float64Array;
  /**
   * True if the current evaluation pass must be repeated. To break a dependency cycle, the pass assumed that
   * a component was down, but later found it to be up.
   */
  private wasWrong = false;
  /**
   * Holds 1 for each component whose failures are excluded, that is, treated as if they had never happened.
   */
  private readonly excluded: Uint8Array;
  private readonly excludedParts: number[] = [];

  /**
   * Prepares to evaluate what would be up if a failure had not happened. `partOf` maps an incident (a failure
   * and its consequences) to the component that failed first.
   */
  constructor(
    { model, parts, terms, blockers, soleCauses }: AttributionSources,
    partOf: (incident: number) => number,
  ) {
    this.parts = parts;
    this.terms = terms;
    this.blockers = blockers;
    this.soleCauses = soleCauses;
    this.partOf = partOf;
    this.evaluatedIn = new Float64Array(blockers.nodeCount);
    this.upIn = new Float64Array(blockers.nodeCount);
    this.takenAsDown = new Float64Array(blockers.nodeCount);
    this.excluded = new Uint8Array(allComponentNames(model).length);
  }

  /** Returns whether `service` would be up now if the component `part` had never failed. */
  isUpWithout(part: number, service: number): boolean {
    this.exclude(part);
    const isUp = this.evaluate(service);
    this.undoLastExclusion();
    return isUp;
  }

  /**
   * Reduces the first `count` components in `parts` to those whose failures are needed to keep `service`
   * down. Components are tested in order, and one is dropped if the service would still be down without its
   * failures. The component given as `last` is never dropped. Moves the kept components to the front of
   * `parts`, in order, and returns their number.
   */
  keepNeeded(parts: Int32Array, count: number, last: number, service: number): number {
    let kept = 0;
    for (let i = 0; i < count; i++) {
      const part = parts[i];
      this.exclude(part);
      if (part !== last && !this.evaluate(service)) continue;
      this.undoLastExclusion();
      parts[kept++] = part;
    }
    while (this.excludedParts.length > 0) this.undoLastExclusion();
    return kept;
  }

  private exclude(part: number): void {
    this.excluded[part] = 1;
    this.excludedParts.push(part);
  }

  private undoLastExclusion(): void {
    this.excluded[this.excludedParts.pop() as number] = 0;
  }

  /**
   * Returns whether `service` would be up if the components marked in `excluded` had never failed. The
   * service's dependencies can form a cycle. For example, the management plane may run on instances that
   * cannot restart without it. When the walk of the dependencies returns to a component that is still being
   * evaluated, that component is assumed to be down. If the assumption proves wrong, the walk is repeated.
   */
  private evaluate(service: number): boolean {
    this.query++;
    do {
      this.pass++;
      this.wasWrong = false;
      this.evaluatedIn[this.parts.firstService + service] = this.pass;
      if (this.wouldBeUp(this.parts.firstService + service)) return true;
    } while (this.wasWrong);
    return false;
  }

  private isUp(part: number): boolean {
    if (this.upIn[part] === this.query) return true;
    if (this.evaluatedIn[part] === this.pass) {
      this.takenAsDown[part] = this.pass;
      return false;
    }
    this.evaluatedIn[part] = this.pass;
    if (!this.wouldBeUp(part)) return false;
    this.upIn[part] = this.query;
    this.wasWrong ||= this.takenAsDown[part] === this.pass;
    return true;
  }

  private wouldBeUp(node: number): boolean {
    const cause = node < this.parts.firstInstance ? this.soleCauses.of(node) : MULTI_CAUSE;
    if (cause !== MULTI_CAUSE) return this.isExcluded(cause);
    const { end } = this.blockers.stack;
    const list = this.blockers.list(node);
    let at = list + 1;
    while (at < end[list] && this.isGone(at)) at = end[at];
    return at === end[list];
  }

  private isGone(at: number): boolean {
    const { kind, subject, detail, end } = this.blockers.stack;
    if (kind[at] === NODE) return this.isUp(subject[at]);
    if (kind[at] === MEMBERS) return this.areBack(this.terms.members[subject[at]], detail[at]);
    if (kind[at] !== GROUP) return this.isExcluded(subject[at]);
    if (subject[at] !== NONE) {
      const chosen = this.isExcluded(subject[at]) ? at + 1 : end[at + 1];
      return chosen < end[at] && this.isGone(chosen);
    }
    let lacking = detail[at];
    let spare = this.blockers.stack.spare[at];
    for (let inner = at + 1; lacking > 0 && spare >= 0; inner = end[inner])
      if (this.isGone(inner)) lacking--;
      else spare--;
    return lacking <= 0;
  }

  /**
   * Supposes that the components marked in `this.excluded` had never failed. Returns whether at least `count`
   * of the `members` that are now down would then be up.
   */
  private areBack(members: DownMemberTracker, count: number): boolean {
    if (count <= 0) return true;
    let lacking = count;
    const { excludedParts } = this;
    for (let i = 0; i < excludedParts.length; i++)
      lacking -= members.bySoleCause.get(excludedParts[i])?.count ?? 0;
    const { multiCause } = members;
    for (let i = 0; i < multiCause.length && lacking > 0; i++) {
      if (this.isUp(members.parts[multiCause[i].position])) lacking -= multiCause[i].count;
    }
    return lacking <= 0;
  }

  private isExcluded(incident: number): boolean {
    return incident !== NONE && this.excluded[this.partOf(incident)] === 1;
  }
}
