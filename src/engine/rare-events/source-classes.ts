/** Sources of incidents whose chances are known. Those alike are a class: they are expected to do alike. */
import { isNever, mean } from "../../kernel/distributions.ts";
import { hasHazard } from "../../kernel/hazard.ts";
import type { Change } from "../../model/changes.ts";
import { isOnDemand } from "../../model/common-causes.ts";
import type { Model } from "../../model/model.ts";

export interface SourceClass {
  readonly name: string;
  readonly members: readonly number[];
  /** Failures of each member to be expected in a second, and of all. */
  readonly rates: readonly number[];
  readonly rate: number;
  /** Of what has a chance at certain moments only: how much likelier it is to fail there than not. */
  readonly odds?: number;
  /** For how long one that comes by itself keeps branches from leaving, about, s. */
  readonly lasts: number;
}

type Source = Pick<SourceClass, "name" | "rate" | "odds" | "lasts">;

export function sourceClasses(model: Model): SourceClass[] {
  const found = new Map<string, { members: number[]; rates: number[]; odds?: number; lasts: number }>();
  sourcesOf(model).forEach(({ name, rate, odds, lasts }, source) => {
    if (!(rate > 0)) return;
    const alike = found.get(name) ?? { members: [], rates: [], lasts, ...(odds !== undefined && { odds }) };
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

/**
 * While a failure that came by itself lasts, a history counts nothing; on average that is right. But so many histories may all be
 * without one, and agree on too much: by this share at most. It matters for what lasts for months, such as a hidden fault.
 */
export function unseenShare(classes: readonly SourceClass[], horizon: number, histories: number): number {
  // Of more than three that are expected one is seen, 19 times in 20.
  const unseen = classes.filter(({ rate }) => rate * horizon * histories < 3);
  const shares = unseen.map(({ rate, lasts, odds = Infinity }) =>
    Math.min(odds, rate * Math.min(lasts, horizon)),
  );
  return Math.min(
    shares.reduce((sum, share) => sum + share, 0),
    3 / histories,
    1,
  );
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
  const { processes, commonCauses, causes, changes, flaws, mistakes } = model;
  const kinds = kindsOfHosts(model);
  const clocked = processes.map(
    ({ name, owner, subject, cause, lifetime, warning, aged, tested = 0, repair }) => ({
      name: owner === "host" ? `${kinds[subject]} ${causes[cause]}` : withoutNumbers(name),
      // A failure that is announced begins before it happens, as does one that follows ageing.
      rate: warning === undefined && aged === undefined ? rateOf(lifetime) : 0,
      lasts: tested / 2 + (isNever(repair) ? 0 : mean(repair)),
    }),
  );
  // Only its order of magnitude matters. Without chance there are no demands but those of a script.
  const demands = clocked.some(({ rate }) => rate > 0) ? 1 / model.horizon : 0;
  return [
    ...clocked,
    ...commonCauses.map(({ name, interval, processes: [first] }) => ({
      name: withoutNumbers(name),
      rate: rateOf(interval),
      lasts: clocked[first].lasts,
    })),
    ...processes.map(({ diskLoss, lifetime }, i) =>
      atMoments(`${clocked[i].name}, disks lost`, diskLoss, rateOf(lifetime)),
    ),
    ...flaws.map(({ name, probability, change }) =>
      atMoments(name, probability, roundsOf(changes[change], probability)),
    ),
    ...mistakes.map(({ processes: [hit], probability, change }) =>
      atMoments(`${clocked[hit].name}, mistake`, probability, roundsOf(changes[change], probability)),
    ),
    ...commonCauses.map((cause) =>
      atMoments(withoutNumbers(cause.name), cause.probability, isOnDemand(cause) ? demands : 0),
    ),
  ];
}

/**
 * Years are put together from branches as if their failures came at random times. Of a round that goes wrong with probability p that
 * gives 1 - exp(-p): so what is likelier than this comes by itself.
 */
const LIKELIEST = 0.1;

/** Per second, in which something can be made to go wrong. */
function roundsOf({ every }: Change, probability: number): number {
  return probability > LIKELIEST ? 0 : 1 / every;
}

/** 0 where the hazard is not known. */
function rateOf(lifetime: Model["processes"][number]["lifetime"]): number {
  return hasHazard(lifetime) ? 1 / mean(lifetime) : 0;
}

/** What comes with a probability at moments that come so often, per second. What always comes is no chance. */
function atMoments(name: string, probability: number, moments: number): Source {
  const rate = probability < 1 ? probability * moments : 0;
  return {
    name: `${name} (${Number(probability.toPrecision(12))})`,
    rate,
    odds: probability / (1 - probability),
    lasts: 1 / moments,
  };
}
