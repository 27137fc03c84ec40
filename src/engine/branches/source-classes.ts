/** Sources of incidents whose chances are known. Those alike are a class: they are expected to do alike. */
import { mean } from "../../kernel/distributions.ts";
import { hasHazard } from "../../kernel/hazard.ts";
import type { Model } from "../../model/model.ts";

export interface SourceClass {
  readonly name: string;
  readonly members: readonly number[];
  /** Failures of each member to be expected in a second, and of all. */
  readonly rates: readonly number[];
  readonly rate: number;
  /** Of what has a chance at certain moments only: how much likelier it is to fail there than not. */
  readonly odds?: number;
}

type Source = Pick<SourceClass, "name" | "rate" | "odds">;

export function sourceClasses(model: Model): SourceClass[] {
  const found = new Map<string, { members: number[]; rates: number[]; odds?: number }>();
  sourcesOf(model).forEach(({ name, rate, odds }, source) => {
    if (!(rate > 0)) return;
    const alike = found.get(name) ?? { members: [], rates: [], ...(odds !== undefined && { odds }) };
    alike.members.push(source);
    alike.rates.push(rate);
    found.set(name, alike);
  });
  return [...found].map(([name, { rates, ...others }]) => ({
    name,
    ...others,
    rates,
    rate: rates.reduce((sum, rate) => sum + rate, 0),
  }));
}

/** What differs in its number only is alike. */
const withoutNumbers = (name: string) => name.replace(/\d+/g, "#");

/** Less than this part of a cluster's hosts are few: two of them would hardly ever be made to fail together. */
const FEW = 1 / 6;

/** By host, what those alike are called: all of its cluster, but for a few that vote, or that a service needs. */
function kindsOfHosts({ clusters, hosts, quorums, services }: Model): string[] {
  const kinds = hosts.map(({ cluster }) => withoutNumbers(clusters[cluster].name));
  const needed = services.flatMap(({ terms }) => terms.map(({ parts }) => parts));
  const few = [...quorums.map(({ members }) => members), ...needed].flatMap((parts) =>
    parts.filter(
      ({ kind, index }) =>
        kind === "host" && parts.length < FEW * clusters[hosts[index].cluster].hosts.length,
    ),
  );
  for (const host of new Set(few.map(({ index }) => index))) kinds[host] += " (few)";
  return kinds;
}

/** All sources, as they are numbered (../../model/source-numbers.ts). */
function sourcesOf(model: Model): Source[] {
  const { processes, commonCauses, causes, clusters, hosts } = model;
  const kinds = kindsOfHosts(model);
  const clocked = processes.map(({ name, owner, subject, cause, lifetime, warning }) => ({
    name: owner === "host" ? `${kinds[subject]} ${causes[cause]}` : withoutNumbers(name),
    // A failure that is announced begins before it happens.
    rate: warning === undefined ? rateOf(lifetime) : 0,
  }));
  return [
    ...clocked,
    ...commonCauses.map(({ name, interval }) => ({ name: withoutNumbers(name), rate: rateOf(interval) })),
    ...processes.map(({ diskLoss, lifetime }, i) =>
      atMoments(`${clocked[i].name}, disks lost`, diskLoss, rateOf(lifetime)),
    ),
    ...clusters.map(({ name, maintenance: { badPatch, every } }) =>
      atMoments(`${name} bad patch`, badPatch?.probability ?? 0, 1 / every),
    ),
    ...clusters.flatMap(({ name, maintenance: { mistakes, every } }, cluster) =>
      mistakes.flatMap(({ probability }, i) =>
        hosts.map((host) =>
          atMoments(`${name} mistake ${i}`, probability, host.cluster === cluster ? 1 / every : 0),
        ),
      ),
    ),
  ];
}

/** 0 where the hazard is not known. */
function rateOf(lifetime: Model["processes"][number]["lifetime"]): number {
  return hasHazard(lifetime) ? 1 / mean(lifetime) : 0;
}

/** What comes with a probability at moments that come so often, per second. What always comes is no chance. */
function atMoments(name: string, probability: number, moments: number): Source {
  const rate = probability < 1 ? probability * moments : 0;
  return { name: `${name} (${probability})`, rate, odds: probability / (1 - probability) };
}
