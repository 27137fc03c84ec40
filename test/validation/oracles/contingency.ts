/**
 * Determines which services a set of failures takes down in a site where nothing is restarted, by counting
 * from the site's description alone. Also generates random sites and their scenario files.
 */

/** Returns a generator of uniform numbers in [0, 1): mulberry32, seeded with an FNV hash of `seed`. */
export function numbersFrom(seed: string): () => number {
  let state = 2_166_136_261;
  for (const character of seed) state = Math.imul(state ^ character.charCodeAt(0), 16_777_619);
  return () => {
    state = (state + 0x6d2b79f5) | 0;
    let t = Math.imul(state ^ (state >>> 15), 1 | state);
    t = (t + Math.imul(t ^ (t >>> 7), 61 | t)) ^ t;
    return ((t ^ (t >>> 14)) >>> 0) / 4_294_967_296;
  };
}

type Effect = "down" | "cut-off" | "isolated" | "partitioned" | "hanging";

/** A requirement that at least `atLeast` of the domains in `of` are up. */
interface Need {
  readonly of: readonly string[];
  readonly atLeast: number;
}

interface SiteDomain {
  readonly name: string;
  readonly effect: Effect;
  readonly needs: readonly Need[];
}

interface SiteHost {
  readonly name: string;
  readonly needs: readonly Need[];
}

/** An instance, which stays on its host whatever fails. */
interface SiteInstance {
  readonly name: string;
  readonly group: string;
  readonly host: string;
  readonly isShared: boolean;
}

type SiteTerm =
  | { readonly kind: "quorum" | "service" | "domain"; readonly name: string }
  /** A term that counts the instances of a group, or all hosts. */
  | { readonly kind: "instances" | "hosts"; readonly name: string; readonly atLeast: number };

export interface Site {
  readonly domains: readonly SiteDomain[];
  readonly hosts: readonly SiteHost[];
  readonly instances: readonly SiteInstance[];
  /** The quorums. Their members are groups of instances, or all hosts. */
  readonly quorums: readonly { readonly name: string; readonly members: readonly string[] | "hosts" }[];
  readonly services: readonly { readonly name: string; readonly terms: readonly SiteTerm[] }[];
}

/** Returns the services that are down while the domains and hosts in `failed` have failed. */
export function servicesDown(site: Site, failed: ReadonlySet<string>): Set<string> {
  const effectOf = new Map(site.domains.map(({ name, effect }) => [name, effect]));
  const down = new Set<string>();
  // One pass is enough, because a domain depends only on domains that are listed before it.
  for (const { name, needs } of site.domains) {
    if (failed.has(name) || needs.some((need) => isUnmet(need, down))) down.add(name);
  }
  const suffers = (host: SiteHost, effect: Effect) =>
    (effect === "down" && failed.has(host.name)) ||
    host.needs.some((need) => effectOf.get(need.of[0]) === effect && isUnmet(need, down));
  const isUnreachable = (host: SiteHost) =>
    suffers(host, "down") || suffers(host, "cut-off") || suffers(host, "partitioned");
  const parts = new Set<string>(site.hosts.filter((host) => !isUnreachable(host)).map(({ name }) => name));
  for (const { name, host, isShared } of site.instances) {
    const instanceHost = site.hosts.find((candidate) => candidate.name === host);
    if (instanceHost === undefined) throw new Error(`no host ${host}`);
    if (!isUnreachable(instanceHost) && !(isShared && suffers(instanceHost, "hanging"))) parts.add(name);
  }
  for (const { name, members } of site.quorums) {
    const memberNames =
      members === "hosts"
        ? site.hosts.map((host) => host.name)
        : site.instances.filter(({ group }) => members.includes(group)).map((instance) => instance.name);
    if (2 * memberNames.filter((member) => parts.has(member)).length > memberNames.length) parts.add(name);
  }
  const servicesDown = new Set<string>();
  for (const { name, terms } of site.services) {
    const holds = terms.every((term) => {
      if (term.kind === "instances") {
        const group = site.instances.filter((instance) => instance.group === term.name);
        return group.filter((instance) => parts.has(instance.name)).length >= term.atLeast;
      }
      if (term.kind === "hosts")
        return site.hosts.filter((host) => parts.has(host.name)).length >= term.atLeast;
      if (term.kind === "domain") return !down.has(term.name);
      return term.kind === "quorum" ? parts.has(term.name) : !servicesDown.has(term.name);
    });
    if (!holds) servicesDown.add(name);
  }
  return servicesDown;
}

function isUnmet({ of, atLeast }: Need, down: ReadonlySet<string>): boolean {
  return of.filter((domain) => !down.has(domain)).length < atLeast;
}

/**
 * Generates a random site from `seed`, with up to 4 domains, 2 to 5 hosts and up to 5 groups of up to 5
 * instances. Domain names contain quotes, to test escaping.
 */
export function randomSite(seed: string): Site {
  const next = numbersFrom(seed);
  const below = (count: number) => Math.floor(next() * count);
  const pick = <T>(things: readonly T[]): T => things[below(things.length)];
  const effects: readonly Effect[] = [
    "down",
    "down",
    "down",
    "cut-off",
    "isolated",
    "partitioned",
    "hanging",
  ];
  const domains: SiteDomain[] = [];
  const needsAmong = (candidates: readonly SiteDomain[], maxCount: number): Need[] =>
    Array.from({ length: candidates.length === 0 ? 0 : below(maxCount + 1) }, () => {
      const { effect } = pick(candidates);
      const sameEffect = candidates.filter((domain) => domain.effect === effect && next() < 0.7);
      const of =
        sameEffect.length === 0 ? candidates.filter((domain) => domain.effect === effect) : sameEffect;
      return { of: of.map(({ name }) => name), atLeast: 1 + below(of.length) };
    });
  const count = below(5);
  for (let i = 0; i < count; i++) {
    const powers = domains.filter(({ effect }) => effect === "down");
    domains.push({ name: `it's "${i}"`, effect: pick(effects), needs: needsAmong(powers, 1) });
  }
  const hosts = Array.from({ length: 2 + below(4) }, (_, i) => ({
    name: `prod/h${i}-01`,
    needs: needsAmong(domains, 2),
  }));
  const groups = Array.from({ length: 1 + below(5) }, (_, i) => `i${i}`);
  const instances = groups.flatMap((group) => {
    const isShared = next() < 0.5;
    return Array.from({ length: 1 + below(5) }, (_, i) => ({
      name: `prod/${group}-${i + 1}`,
      group,
      host: pick(hosts).name,
      isShared,
    }));
  });
  const someGroups = () => {
    const chosen = groups.filter(() => next() < 0.5);
    return chosen.length === 0 ? groups : chosen;
  };
  const quorums = Array.from({ length: 1 + below(2) }, (_, i) => ({
    name: `q${i}`,
    members: next() < 0.3 ? ("hosts" as const) : someGroups(),
  }));
  const services: { name: string; terms: SiteTerm[] }[] = [];
  const serviceCount = 1 + below(3);
  for (let i = 0; i < serviceCount; i++) {
    const terms = Array.from({ length: 1 + below(2) }, (): SiteTerm => {
      const kind = below(5);
      if (kind === 0) return { kind: "quorum", name: pick(quorums).name };
      if (kind === 1 && services.length > 0) return { kind: "service", name: pick(services).name };
      if (kind === 2 && domains.length > 0) return { kind: "domain", name: pick(domains).name };
      if (kind === 3) return { kind: "hosts", name: "prod", atLeast: 1 + below(hosts.length) };
      const name = pick(groups);
      const size = instances.filter(({ group }) => group === name).length;
      return { kind: "instances", name, atLeast: 1 + below(size) };
    });
    services.push({ name: `s${i}`, terms });
  }
  return { domains, hosts, instances, quorums, services };
}

/** Returns the site as scenario text, in which each host and each instance is a group of one. */
export function scenarioOf({ domains, hosts, instances, quorums, services }: Site): string {
  const short = (name: string) => name.slice(name.indexOf("/") + 1);
  const groupOf = (host: string) => short(host).replace("-01", "");
  const needed = (needs: readonly Need[]) =>
    needs.length === 0 ? undefined : needs.map(({ of, atLeast }) => `${atLeast} of ${of.join(" + ")}`);
  const instancesOf = (groups: readonly string[]) =>
    instances.flatMap(({ group, name }) => (groups.includes(group) ? [short(name)] : []));
  const entries = <T extends { name: string }, V>(
    things: readonly T[],
    value: (thing: T) => V,
    named = (name: string) => name,
  ) => Object.fromEntries(things.map((thing) => [named(thing.name), value(thing)]));
  const quorumMembers = entries(quorums, ({ members }) =>
    members === "hosts" ? "prod" : instancesOf(members),
  );
  // A quorum's members are declared by the first service that needs it.
  const firstUse = entries(quorums, ({ name }) =>
    services.find(({ terms }) => terms.some((term) => term.kind === "quorum" && term.name === name)),
  );
  const termText = (term: SiteTerm) => {
    if (!("atLeast" in term)) return term.name;
    const of = term.kind === "hosts" ? [term.name] : instancesOf([term.name]);
    return `${term.atLeast} of ${of.join(" + ")}`;
  };
  return JSON.stringify({
    domains: entries(domains, ({ effect, needs }) => ({
      kind: "feed",
      needs: needed(needs),
      failures: { outage: { effect } },
    })),
    clusters: {
      prod: {
        platform: "plain",
        hosts: entries(hosts, ({ needs }) => ({ cpu: 64, memory: "1TiB", needs: needed(needs) }), groupOf),
        instances: entries(
          instances,
          ({ host, isShared }) => ({ in: groupOf(host), storage: isShared ? "shared" : "local" }),
          short,
        ),
      },
    },
    services: entries(services, (service) => ({
      quorum: entries(
        quorums.filter(({ name }) => firstUse[name] === service),
        ({ name }) => quorumMembers[name],
      ),
      needs: service.terms.map(termText),
    })),
  });
}
