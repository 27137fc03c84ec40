/** What a backtest counts together: the hosts of a cluster, the domains of a kind, a service, a group of instances. */

import type { Model } from "../../model/model.ts";
import { Parts } from "../../model/parts.ts";
import { grouped } from "../../text/format/grouped.ts";
import { partFinder } from "../../text/logs/part-names.ts";
import { quoted } from "../../text/logs/problems.ts";
import { suggestion } from "../../text/nearest.ts";
import { UsageError } from "../../usage-error.ts";

export interface Subject {
  readonly name: string;
  readonly kind: "host" | "domain" | "service" | "instance";
  /** Numbered by `Parts`. */
  readonly parts: readonly number[];
}

export function subjectsOf(model: Model): Subject[] {
  const { hosts, domains, services, instances, clusters, groups } = model;
  const parts = new Parts(model);
  const of = (kind: Subject["kind"], names: readonly string[]): Subject[] =>
    grouped([...names.keys()], (index) => names[index]).map(([name, indices]) => ({
      name,
      kind,
      parts: indices.map((index) => parts.of({ kind, index })),
    }));
  const isOne = clusters.length === 1;
  return [
    ...of(
      "host",
      hosts.map(({ cluster }) => (isOne ? "hosts" : `${clusters[cluster].name} hosts`)),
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

/** What finds the part that a name in a log means: a host before a domain, a service, an instance. */
export function partsByName(model: Model): (name: string) => number | undefined {
  const parts = new Parts(model);
  const finders = (["host", "domain", "service", "instance"] as const).map((kind) => {
    const find = partFinder(model[`${kind}s`].map(({ name }) => name));
    return (name: string) => {
      const index = find(name);
      return index === undefined ? undefined : parts.of({ kind, index });
    };
  });
  return (name) => finders.map((find) => find(name)).find((part) => part !== undefined);
}

/** Those that a person names; `hosts` are all hosts, and a cluster is its own. UsageError for a name that is none. */
export function subjectsCalled(subjects: readonly Subject[], names: readonly string[]): Subject[] {
  const isCalled = ({ name: own, kind }: Subject, name: string) =>
    [own, own.slice(own.indexOf("/") + 1), `${kind}s`].includes(name) || own === `${name} hosts`;
  const wrong = names.find((name) => !subjects.some((subject) => isCalled(subject, name)));
  if (wrong !== undefined) {
    const known = subjects.map(({ name }) => name);
    throw new UsageError(
      `--of: the scenario has nothing named ${quoted(wrong)}; ${suggestion(wrong, known)}`,
    );
  }
  return subjects.filter((subject) => names.some((name) => isCalled(subject, name)));
}
