/**
 * Common-cause models by name: of processes that have failures in common, each keeps those it has alone, and events of
 * their own bring the others.
 */
import { exponential, isExponential, mean } from "../../kernel/distributions.ts";
import type { Path } from "../paths.ts";
import type { SharedFailures } from "../schema/hits.ts";
import { type Compilation, NEVER, type ProcessGroup } from "./compilation.ts";
import { allAround, checkPlaced, isCalled, sharedKinds } from "./domains.ts";
import { positionsBy } from "./positions-by.ts";

type SharedGroup = ProcessGroup & { readonly hits: SharedFailures };

/** Members that fail together. */
interface Group {
  readonly processes: readonly number[];
  /** "prod crash common cause in rack-1" */
  readonly called: (kind: string) => string;
}

/** Adds the common causes of failures that are shared; failure processes must be complete. */
export function addSharedFailures(compilation: Compilation): void {
  for (const described of compilation.processGroups.values()) {
    const { hits } = described.given;
    if (hits === undefined) continue;
    const shared = { ...described, hits };
    const path = [...shared.path, "hits"];
    for (const group of groupsOf(compilation, shared, path)) {
      if (shared.hits.shocks !== undefined) addShocks(compilation, shared, group, path);
      else splitFailures(compilation, shared, group, path);
    }
  }
}

/**
 * Shares of a member's failures that come alone, with one other, with two others, ...; they add up to 1. With Q_k the rate
 * of the failures of k given members and no other of m, the k-th of them is C(m-1, k-1) Q_k / Q_t. Beta factor: 1 - beta alone
 * and beta with all. Alpha factors, non-staggered testing: k alpha_k / alpha_t, alpha_t = sum k alpha_k. Multiple Greek
 * letters: rho_1 ... rho_k (1 - rho_(k+1)), rho_1 = 1, rho_2 = beta, rho_3 = gamma, ... (Mosleh, Rasmuson and Marshall,
 * "Guidelines on modeling common-cause failures in probabilistic risk assessment", NUREG/CR-5485, 1998.)
 */
function sharesByNumber({ beta, alpha, mgl = [] }: SharedFailures, members: number): number[] {
  if (alpha !== undefined) {
    const total = alpha.reduce((sum, factor, i) => sum + (i + 1) * factor, 0);
    return alpha.map((factor, i) => ((i + 1) * factor) / total);
  }
  // What takes one more takes all.
  const letters = beta === undefined ? mgl : [beta, ...Array(members).fill(1)].slice(0, members - 1);
  let product = 1;
  return [...letters, 0].map((next) => {
    const share = product * (1 - next);
    product *= next;
    return share;
  });
}

function splitFailures(compilation: Compilation, shared: SharedGroup, group: Group, path: Path): void {
  const { hits, cause } = shared;
  const members = group.processes.length;
  const { lifetime, aged, noticed, repair } = compilation.processes[group.processes[0]];
  if (!isExponential(lifetime) || aged !== undefined) {
    compilation.report(
      path,
      'beta, alpha and mgl require a constant failure rate; specify "mtbf", "afr" or "fit"',
      true,
    );
    return;
  }
  const shares = sharesByNumber(hits, members);
  if (shares.length > members) {
    const key = hits.alpha === undefined ? "mgl" : "alpha";
    compilation.report(
      [...path, key],
      `these factors describe ${shares.length} members, but the group has only ${members}`,
    );
    return;
  }
  const rates = ratesByNumber(shares, members, mean(lifetime), mean(repair));
  for (const process of group.processes) {
    const alone = { lifetime: exponential(1 / rates[0]) };
    compilation.processes[process] = { ...compilation.processes[process], ...alone };
  }
  const weights = rates.map((rate, i) => (i === 0 || rate === 0 ? 0 : choose(members, i + 1) * rate));
  const events = weights.reduce((sum, weight) => sum + weight, 0);
  if (events === 0) return;
  const commonCause = compilation.cause(`${cause}, common cause`);
  compilation.addCommonCause(path, {
    name: group.called("common cause"),
    cause: commonCause,
    interval: exponential(1 / events),
    processes: group.processes.map((process) => addCommon(compilation, process, commonCause, path)),
    probability: 1,
    asOne: { weights, repair, ...(noticed && { noticed }) },
  });
}

/**
 * Rate of the failures of k given members and no other, by k, 1/s. What is split is the probability that a member is down,
 * Q_t = repair / (up + repair), as in the sources: each set of members is down as one, by its part of Q_t.
 */
function ratesByNumber(shares: readonly number[], members: number, up: number, repair: number): number[] {
  const known = Number.isFinite(repair) ? repair : 0;
  return shares.map((share, i) => {
    // Of a thousand members there are more sets than a number can tell.
    if (share === 0) return 0;
    const part = share / choose(members - 1, i) / (up + known);
    return part / (1 - part * known);
  });
}

function choose(n: number, k: number): number {
  let ways = 1;
  for (let i = 1; i <= k; i++) ways = (ways * (n - k + i)) / i;
  return ways;
}

/** What a member suffers by the common cause, beside its own failures: repaired with all others that it hits. */
function addCommon(compilation: Compilation, process: number, cause: number, path: Path): number {
  const { name, owner, subject, effect, slow, diskLoss, noticed, tested, resetBy, crew } =
    compilation.processes[process];
  return compilation.addProcess(path, {
    name: `${name}, common cause`,
    owner,
    subject,
    cause,
    ...(effect && { effect }),
    ...(slow && { slow }),
    diskLoss,
    ...(noticed && { noticed: NEVER }),
    ...(tested && { tested }),
    ...(resetBy && { resetBy }),
    ...(compilation.hasResponse(crew) && { crew }),
  });
}

/** Binomial failure rate (Atwood, "The binomial failure rate common cause model", Technometrics 28, 1986). */
function addShocks(compilation: Compilation, shared: SharedGroup, group: Group, path: Path): void {
  const { shocks } = shared.hits;
  if (shocks === undefined) return;
  const { mtbf, chance, lethal } = shocks;
  const add = (kind: string, at: Path, meanInterval: number, hit: number) => {
    compilation.checkLifetime(at, meanInterval);
    compilation.addCommonCause(path, {
      name: group.called(kind),
      cause: compilation.cause(`${shared.cause}, ${kind}`),
      interval: exponential(meanInterval),
      processes: group.processes,
      probability: hit,
    });
  };
  add("shock", [...path, "shocks", "mtbf"], mtbf, chance);
  if (lethal !== undefined) add("lethal shock", [...path, "shocks", "lethal"], lethal, 1);
}

/** Whose failure is at a path: "rack", "prod", or "prod/esx" where the cluster has several groups of hosts. */
export function ownersOf({ scenario }: Compilation, path: Path): string {
  const [top, name, things, group] = path.map(String);
  const isOneOfSeveral =
    top === "clusters" && (things === "instances" || Object.keys(scenario.clusters[name].hosts).length > 1);
  return isOneOfSeveral ? `${name}/${group}` : name;
}

/** All that share the failures, or those in each domain of a name or kind. */
function groupsOf(
  compilation: Compilation,
  { processes, hits: { among, beta }, path: described, failure }: SharedGroup,
  path: Path,
): Group[] {
  const all = `${ownersOf(compilation, described)} ${failure}`;
  if (among === "all") return [{ processes, called: (kind) => `${all} ${kind}` }];
  if (["instance", "service"].includes(compilation.processes[processes[0]].owner)) {
    const remedy =
      beta === undefined ? 'remove "among"' : `write {${Number((100 * beta).toPrecision(12))}%: all}`;
    compilation.report(path, `instances and services have no fixed location to group them by; ${remedy}`);
    return [];
  }
  const { domains, domainsOfHost } = compilation;
  const isMeant = isCalled(compilation, among);
  const around = processes.map((process) => {
    const { owner, subject } = compilation.processes[process];
    return [...(owner === "host" ? domainsOfHost[subject] : allAround(domains, subject))];
  });
  const placesOf = around.map((all) => all.filter(isMeant));
  const at = [...path, "among"];
  const first = placesOf.map(([place]) => place);
  const torn = placesOf.filter((places) => places.length > 1).length;
  checkPlaced(compilation, first, among, at, "members", () => sharedKinds(compilation, around, true));
  if (torn > 0) compilation.report(at, `${torn} of ${placesOf.length} members are in more than one ${among}`);
  if (placesOf.some((places) => places.length !== 1)) return [];
  return [...positionsBy(placesOf, ([place]) => place)].map(([place, members]) => ({
    processes: members.map((i) => processes[i]),
    called: (kind) => `${all} ${kind} in ${domains[place].name}`,
  }));
}
