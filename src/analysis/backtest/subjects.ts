/**
 * Defines the subjects of a backtest, which are groups of components whose outages are counted together: the
 * hosts of a cluster, the domains of one kind, a service, or an instance group.
 */

import type { Model } from "../../model/model.ts";
import { ComponentNumbering } from "../../model/parts.ts";
import { componentIndexFinder } from "../../scenario/logs/part-names.ts";
import { quoteForTerminal } from "../../scenario/logs/problems.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import { spellingSuggestionText } from "../../text/nearest.ts";
import { UsageError } from "../../usage-error.ts";

export interface BacktestSubject {
  readonly name: string;
  readonly kind: "host" | "domain" | "service" | "instance";
  /** The components whose outages are counted together, by their model-wide component numbers. */
  readonly parts: readonly number[];
}

/**
 * Returns all subjects of the model, which are the groups of components whose outages a backtest counts
 * together.
 */
export function backtestSubjectsOf(model: Model): BacktestSubject[] {
  const { hosts, domains, services, instances, clusters, groups } = model;
  const parts = new ComponentNumbering(model);
  const of = (kind: BacktestSubject["kind"], names: readonly string[]): BacktestSubject[] =>
    groupByKey([...names.keys()], (index) => names[index]).map(([name, indices]) => ({
      name,
      kind,
      parts: indices.map((index) => parts.of({ kind, index })),
    }));
  const isSingleCluster = clusters.length === 1;
  return [
    ...of(
      "host",
      hosts.map(({ cluster }) => (isSingleCluster ? "hosts" : `${clusters[cluster].name} hosts`)),
    ),
    ...of(
      "service",
      services.map(({ name, oneOf }) => oneOf ?? name),
    ),
    ...of(
      "domain",
      domains.map(({ level }) => level),
    ),
    ...of(
      "instance",
      instances.map(({ group }) => groups[group].name),
    ),
  ];
}

/**
 * Returns a function that resolves a name in a log to a component number. Hosts take precedence, followed by
 * domains, services and instances.
 */
export function componentLookupFor(model: Model): (name: string) => number | undefined {
  const parts = new ComponentNumbering(model);
  const finders = (["host", "domain", "service", "instance"] as const).map((kind) => {
    const find = componentIndexFinder(model[`${kind}s`].map(({ name }) => name));
    return (name: string) => {
      const index = find(name);
      return index === undefined ? undefined : parts.of({ kind, index });
    };
  });
  return (name) => finders.map((find) => find(name)).find((part) => part !== undefined);
}

/**
 * Returns the subjects (groups of components) that match `names`. The name `hosts` matches all hosts, and a
 * cluster's name matches its hosts. Throws a UsageError for a name that matches nothing.
 */
export function backtestSubjectsNamed(
  subjects: readonly BacktestSubject[],
  names: readonly string[],
): BacktestSubject[] {
  const isCalled = ({ name: fullName, kind }: BacktestSubject, name: string) =>
    [fullName, fullName.slice(fullName.indexOf("/") + 1), `${kind}s`].includes(name) ||
    fullName === `${name} hosts`;
  const unmatched = names.find((name) => !subjects.some((subject) => isCalled(subject, name)));
  if (unmatched !== undefined) {
    const known = subjects.map(({ name }) => name);
    throw new UsageError(
      `--of: the scenario has nothing named ${quoteForTerminal(unmatched)}; ${spellingSuggestionText(unmatched, known)}`,
    );
  }
  return subjects.filter((subject) => names.some((name) => isCalled(subject, name)));
}
