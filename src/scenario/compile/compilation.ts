/** What the steps of compiling a scenario share: the parts of the model as they grow, what names stand for, the problems found so far. */
import { fixed } from "../../kernel/distributions.ts";
import type { Cluster } from "../../model/clusters.ts";
import type { CommonCause } from "../../model/common-causes.ts";
import type { Domain, Requirement } from "../../model/domains.ts";
import type { FailureProcess, Owner } from "../../model/failures.ts";
import type { Host } from "../../model/hosts.ts";
import type { Instance, InstanceGroup } from "../../model/instances.ts";
import type { Quorum } from "../../model/quorums.ts";
import type { Rule } from "../../model/rules.ts";
import type { Service } from "../../model/services.ts";
import type { Store } from "../../model/stores.ts";
import { type Path, pathText } from "../paths.ts";
import type { Domain as GivenDomain } from "../schema/domains.ts";
import type { Failure } from "../schema/failures.ts";
import { type Finding, REMEDIES_MAX } from "../schema/given.ts";
import type { Name } from "../schema/reference.ts";
import type { Scenario } from "../schema/scenario.ts";
import { around } from "./domains.ts";
import type { Limits } from "./limits.ts";
import { Names } from "./names.ts";
import { nestGroups } from "./nesting.ts";
import { type Candidates, remedyForName, withWords } from "./unknown-names.ts";

/** More failures of one part than this within the horizon is taken for a wrong unit. */
const MOST_FAILURES = 1e6;

/** What was drawn never: only something else sets it off. */
export const NEVER = fixed(Number.POSITIVE_INFINITY);

/** The processes of all things of one description, which may have something in common. */
export interface ProcessGroup {
  readonly path: Path;
  readonly given: Failure;
  /** What its failures are called: "crash", and as a cause "host crash". */
  readonly failure: string;
  readonly cause: string;
  readonly processes: number[];
}

export class Compilation {
  readonly scenario: Scenario;
  readonly limits: Limits;
  readonly findings: Finding[] = [];
  readonly names = new Names(this);
  readonly nestGroups: ReturnType<typeof nestGroups>;
  readonly domains: (Domain & { readonly requirements: Requirement[] })[] = [];
  /** What was written of each domain. */
  readonly givenDomains: GivenDomain[] = [];
  /** By domain: of an array, the networks without which nobody reaches it. */
  readonly reachedOver = new Map<number, readonly Requirement[]>();
  /** Domains that a host has of its own, such as power supplies, by its key. */
  readonly ownDomains = new Map<string, readonly number[]>();
  /** Of some domains those in a place, as far as that was asked; there once all domains are where they stay. */
  within: WeakMap<readonly number[], Map<number, readonly number[]>> | undefined;
  readonly hosts: Host[] = [];
  readonly groups: InstanceGroup[] = [];
  readonly instances: Instance[] = [];
  readonly clusters: Cluster[] = [];
  readonly rules: Rule[] = [];
  readonly stores: Store[] = [];
  readonly quorums: Quorum[] = [];
  readonly services: Service[] = [];
  readonly processes: FailureProcess[] = [];
  readonly commonCauses: CommonCause[] = [];
  /** By the text of their path. */
  readonly processGroups = new Map<string, ProcessGroup>();
  readonly causes: string[] = [];
  #domainsOfHost: readonly ReadonlySet<number>[] | undefined;
  readonly #meant = new Map<string, Set<string>>();
  readonly #nearest = new Map<string, Set<string>>();
  readonly #reported = new Set<string>();
  readonly #processNames = new Set<string>();
  readonly #commonCauseNames = new Set<string>();
  readonly #causes = new Map<string, number>();
  readonly #people: readonly string[];

  constructor(scenario: Scenario, limits: Limits) {
    this.limits = limits;
    this.scenario = scenario;
    this.nestGroups = nestGroups(scenario);
    this.#people = Object.keys(scenario.people ?? {});
  }

  /** Every domain each host is in, directly or through others; all hosts must be there. */
  get domainsOfHost(): readonly ReadonlySet<number>[] {
    const directly = ({ requirements }: Host) => requirements.flatMap(({ domains }) => domains);
    this.#domainsOfHost ??= this.hosts.map((host) => new Set(around(this, directly(host))));
    return this.#domainsOfHost;
  }

  /** The same problem of each of many hosts is one problem. */
  report(path: Path, message: string, atKey = false): void {
    const key = `${pathText(path)}: ${message}`;
    if (this.#reported.has(key)) return;
    this.#reported.add(key);
    this.findings.push({ path, message, atKey });
  }

  /** Keeps what the name at a path stands for; `isNearest`: for one of those who say it, in whose place it is. */
  keepMeaning(path: Path, names: () => readonly string[], isNearest = false): void {
    const all = isNearest ? this.#nearest : this.#meant;
    const key = pathText(path);
    const known = all.get(key) ?? new Set();
    // Three are enough to see that each has its own.
    if (known.size < (isNearest ? 3 : 1)) all.set(key, known.add(namesText(names())));
  }

  /** What names in the scenario stand for, by the text of their paths. */
  meanings(): Map<string, string> {
    const all = [...this.#meant, ...this.#nearest].map(([path, [first, ...others]]): [string, string] => [
      path,
      others.length === 0
        ? first
        : `the nearest match for each component: ${[first, ...others].join("; ")}; ...`,
    ]);
    return new Map(all);
  }

  /** Reports a name that is not there, with a suggestion from the names that are valid at `path`. `written` is the whole value. */
  reportUnknown(
    path: Path,
    kind: string,
    name: string,
    known: readonly string[] | (() => Candidates),
    written = name,
  ): void {
    const message = `there is no ${kind} ${JSON.stringify(name)}`;
    // Each of thousands of hosts can ask for the same name.
    const key = `${pathText(path)}: ${message}`;
    if (this.#reported.has(key)) return;
    if (this.findings.length >= REMEDIES_MAX) {
      this.report(path, message);
      return;
    }
    this.#reported.add(key);
    const candidates = typeof known === "function" ? known() : withWords(known);
    this.report(path, `${message}; ${remedyForName(name, written, path, candidates)}`);
  }

  /** Index of a cause, added when new. */
  cause(name: string): number {
    const index = this.#causes.get(name) ?? this.causes.push(name) - 1;
    this.#causes.set(name, index);
    return index;
  }

  nameOf(owner: Owner, subject: number): string {
    return this[`${owner}s`][subject].name;
  }

  /** Adds a failure process, whose name must be its own; returns its index. Only something else sets it off unless it has a lifetime. */
  addProcess(
    path: Path,
    process: Pick<FailureProcess, "name" | "owner" | "subject" | "cause"> & Partial<FailureProcess>,
  ): number {
    this.limits.take("ways to fail", 1, path);
    if (this.#processNames.has(process.name))
      this.report(path, `two failure modes are named ${JSON.stringify(process.name)}; rename one`, true);
    this.#processNames.add(process.name);
    return this.processes.push({ lifetime: NEVER, repair: NEVER, crew: -1, diskLoss: 0, ...process }) - 1;
  }

  /** Adds a common cause, whose name must be its own. */
  addCommonCause(path: Path, commonCause: CommonCause): void {
    if (this.#commonCauseNames.has(commonCause.name))
      this.report(
        path,
        `two common-cause failures are named ${JSON.stringify(commonCause.name)}; rename one`,
        true,
      );
    this.#commonCauseNames.add(commonCause.name);
    this.limits.take("ties", commonCause.processes.length, path);
    this.commonCauses.push(commonCause);
  }

  /** A mean time between failures must be above zero and plausible for the horizon. */
  checkLifetime(path: Path, meanLifetime: number): void {
    if (meanLifetime === 0) this.report(path, "the time between failures must be greater than zero");
    else this.checkFailures(path, this.scenario.horizon / meanLifetime);
  }

  checkFailures(path: Path, failures: number): void {
    if (failures <= MOST_FAILURES) this.limits.take("failures in a history", failures, path);
    else
      this.report(
        path,
        `this would fail ${failures.toPrecision(2)} times within the horizon; check the unit`,
      );
  }

  /** Whether it is said how soon some people, by index, are there. */
  hasResponse(crew: number): boolean {
    return this.scenario.people?.[this.#people[crew]]?.response !== undefined;
  }

  /** Index of the people who repair, -1: nobody is needed. All but domains is repaired by the first people unless somebody is named. */
  crewOf(owner: Owner | "change", by: Name | undefined): number {
    if (by === undefined) return owner !== "domain" && this.#people.length > 0 ? 0 : -1;
    if (by.name === "nobody") return -1;
    const index = this.#people.indexOf(by.name);
    if (index < 0) this.reportUnknown(by.path, "team", by.name, ["nobody", ...this.#people]);
    return index;
  }
}

function namesText(names: readonly string[]): string {
  return names.length <= 4 ? names.join(", ") : `${names[0]}, ..., ${names.at(-1)} (${names.length})`;
}
