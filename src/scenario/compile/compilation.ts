/**
 * The state that all steps of the scenario compiler share: the growing model, the name table and the
 * diagnostics.
 */

import { fixed } from "../../kernel/distributions.ts";
import { entryIn } from "../../kernel/entry-in.ts";
import type { Cluster } from "../../model/clusters.ts";
import type { CommonCause } from "../../model/common-causes.ts";
import type { Datastore } from "../../model/datastores.ts";
import type { Domain, DomainRequirement } from "../../model/domains.ts";
import type { FailureOwnerKind, FailureProcess } from "../../model/failures.ts";
import type { Host } from "../../model/hosts.ts";
import type { Instance, InstanceGroup } from "../../model/instances.ts";
import type { Quorum } from "../../model/quorums.ts";
import type { AffinityGroup, PlacementRule } from "../../model/rules.ts";
import type { ServiceData } from "../../model/service-data.ts";
import type { ComponentRef, Service } from "../../model/services.ts";
import { formatKeyPath, type KeyPath } from "../paths.ts";
import { type Diagnostic, ERRORS_WITH_SUGGESTIONS_MAX } from "../schema/config-node.ts";
import type { DomainSpec } from "../schema/domains.ts";
import type { FailureModeSpec } from "../schema/failures.ts";
import type { NameAtPath } from "../schema/reference.ts";
import type { Scenario } from "../schema/scenario.ts";
import { Copies } from "./copies.ts";
import { withAncestorDomains } from "./domains/domain-graph.ts";
import type { CompilerDoubt } from "./doubts.ts";
import { backingGroupsByName } from "./groups.ts";
import type { ModelSizeLimiter } from "./limits.ts";
import {
  candidatesWithKeywords,
  type NameSuggestionCandidates,
  unknownNameAdvice,
} from "./name-suggestions.ts";
import { ScenarioNameTable } from "./names.ts";

/**
 * The maximum expected number of failures of one component within the horizon. More suggests a wrong unit.
 */
const FAILURES_MAX = 1e6;

/**
 * An infinite duration. A failure process with this time to failure fires only when something else triggers
 * it.
 */
export const NEVER = fixed(Number.POSITIVE_INFINITY);

/**
 * The failure processes created from one failure mode of a scenario, one per component. These processes can
 * share a common cause.
 */
export interface FailureProcessGroup {
  readonly path: KeyPath;
  readonly spec: FailureModeSpec;
  /** The name of the failure mode, such as "crash". The `cause` adds the kind of component: "host crash". */
  readonly failure: string;
  readonly cause: string;
  readonly processes: number[];
}

/** Collects the model under construction and the diagnostics while one scenario is compiled. */
export class Compilation {
  readonly scenario: Scenario;
  readonly limits: ModelSizeLimiter;
  readonly diagnostics: Diagnostic[] = [];
  readonly doubts: CompilerDoubt[] = [];
  readonly names = new ScenarioNameTable(this);
  readonly copies: Copies;
  readonly nestGroups: ReturnType<typeof backingGroupsByName>;
  readonly domains: (Domain & { readonly requirements: DomainRequirement[] })[] = [];
  /** The scenario entry that each domain was created from, by domain index. */
  readonly domainSpecs: DomainSpec[] = [];
  /** The networks that hosts need to reach a storage array, by the domain index of the array. */
  readonly arrayNetworks = new Map<number, readonly DomainRequirement[]>();
  /** The domains that belong to a single host, such as its power supplies, by `hostKey`. */
  readonly perHostDomains = new Map<string, readonly number[]>();
  /**
   * Caches which failure domains of a list lie inside a location, such as the power feeds in one room. It is
   * keyed by the list and then by the location. It is undefined until all domains have their final locations
   * and dependencies.
   */
  domainsWithin: WeakMap<readonly number[], Map<number, readonly number[]>> | undefined;
  /**
   * The indexes of the locations at the ends of inter-site links. The list is complete once all domains have
   * been added.
   */
  readonly sites: number[] = [];
  readonly hosts: Host[] = [];
  /** The hosts that `bindDisksToNearestArrays` has changed, as they were before. */
  readonly hostsWithNearestArrays = new Map<number, Host>();
  readonly groups: InstanceGroup[] = [];
  readonly instances: Instance[] = [];
  readonly clusters: Cluster[] = [];
  readonly rules: PlacementRule[] = [];
  readonly affinityGroups: AffinityGroup[] = [];
  readonly stores: Datastore[] = [];
  readonly quorums: Quorum[] = [];
  readonly services: Service[] = [];
  readonly data: ServiceData[] = [];
  readonly processes: FailureProcess[] = [];
  readonly commonCauses: CommonCause[] = [];
  /**
   * For each failure mode in the scenario, keyed by its dotted path, the failure processes compiled from it.
   * A process simulates that mode on one component.
   */
  readonly processGroups = new Map<string, FailureProcessGroup>();
  readonly causes: string[] = [];
  #domainsOfHost: readonly ReadonlySet<number>[] | undefined;
  readonly #resolutions = new Map<string, Set<string>>();
  readonly #nearestResolutions = new Map<string, Set<string>>();
  readonly #reported = new Set<string>();
  readonly #processNames = new Set<string>();
  readonly #commonCauseNames = new Set<string>();
  readonly #causes = new Map<string, number>();

  constructor(scenario: Scenario, limits: ModelSizeLimiter) {
    this.limits = limits;
    this.scenario = scenario;
    this.nestGroups = backingGroupsByName(scenario);
    this.copies = new Copies(this);
  }

  /**
   * The domains that each host is in or needs, directly or indirectly. The result is cached, so read it only
   * after all hosts have been added.
   */
  get domainsOfHost(): readonly ReadonlySet<number>[] {
    const directly = ({ requirements }: Host) => requirements.flatMap(({ domains }) => domains);
    this.#domainsOfHost ??= this.hosts.map((host) => new Set(withAncestorDomains(this, directly(host))));
    return this.#domainsOfHost;
  }

  /**
   * Adds a diagnostic at `path`. Duplicates are dropped, because every host of a group can raise the same
   * problem.
   */
  report(path: KeyPath, message: string, atKey = false, code?: Diagnostic["code"]): void {
    const key = `${formatKeyPath(path)}: ${message}`;
    if (this.#reported.has(key)) return;
    this.#reported.add(key);
    this.diagnostics.push({ path, message, atKey, ...(code && { code }) });
  }

  /**
   * Records which components a name refers to, so that `quorate explain` can list them. `path` is where the
   * name appears in the scenario.
   *
   * Set `isNearest` if each component resolves the name to its own nearest match. For example, `needs: feed`
   * gives each host the power feed in its own rack. Up to three different results are then kept as examples,
   * instead of one.
   */
  recordResolution(path: KeyPath, names: () => readonly string[], isNearest = false): void {
    const resolutions = isNearest ? this.#nearestResolutions : this.#resolutions;
    const key = formatKeyPath(path);
    const known = resolutions.get(key) ?? new Set();
    // With `needs: feed`, hosts in different racks can get different power feeds. Keep up to three of these
    // results, which is enough for `quorate explain` to show that they differ.
    if (known.size < (isNearest ? 3 : 1)) resolutions.set(key, known.add(namesText(names())));
  }

  /**
   * Returns what the names used in the scenario refer to. Each map key is the dotted path of a setting that
   * contains a name. Its value describes the matching components.
   */
  resolvedNames(): Map<string, string> {
    const entries = [...this.#resolutions, ...this.#nearestResolutions].map(
      ([path, [first, ...others]]): [string, string] => [
        path,
        others.length === 0
          ? first
          : `the nearest match for each component: ${[first, ...others].join("; ")}; ...`,
      ],
    );
    return new Map(entries);
  }

  /** Ends the compilation if any error has been reported. */
  stopIfInvalid(): void {
    if (this.diagnostics.length > 0) throw new CompilationStopped(this.diagnostics);
  }

  /**
   * Reports that `name` is not defined, and suggests one of the `known` names that are valid at `path`. If
   * the name is only part of a value, `written` is the whole value.
   */
  reportUnknown(
    path: KeyPath,
    kind: string,
    name: string,
    known: readonly string[] | (() => NameSuggestionCandidates),
    written = name,
  ): void {
    const message = `there is no ${kind} ${JSON.stringify(name)}`;
    // Skip an error that was already reported, before searching for a "did you mean" suggestion. Thousands of
    // hosts can refer to the same unknown name.
    const key = `${formatKeyPath(path)}: ${message}`;
    if (this.#reported.has(key)) return;
    if (this.diagnostics.length >= ERRORS_WITH_SUGGESTIONS_MAX) {
      this.report(path, message);
      return;
    }
    this.#reported.add(key);
    const candidates = typeof known === "function" ? known() : candidatesWithKeywords(known);
    this.report(path, `${message}; ${unknownNameAdvice(name, written, path, candidates)}`);
  }

  /**
   * Returns the index of `name` in `causes`, the root causes to which incidents are attributed. Adds the name
   * if it is new.
   */
  cause(name: string): number {
    return entryIn(this.#causes, name, () => this.causes.push(name) - 1);
  }

  nameOf(owner: FailureOwnerKind, subject: number): string {
    return this[`${owner}s`][subject].name;
  }

  /**
   * Adds a failure process and returns its index. Its name must be unique. A process without a `lifetime`
   * fails only when something else triggers it.
   */
  addProcess(
    path: KeyPath,
    process: Pick<FailureProcess, "name" | "owner" | "subject" | "cause"> & Partial<FailureProcess>,
  ): number {
    this.limits.take("ways to fail", 1, path);
    if (this.#processNames.has(process.name))
      this.report(path, `two failure modes are named ${JSON.stringify(process.name)}; rename one`, true);
    this.#processNames.add(process.name);
    return this.processes.push({ lifetime: NEVER, repair: NEVER, crew: -1, diskLoss: 0, ...process }) - 1;
  }

  /** Adds a common-cause failure, whose name must be unique. */
  addCommonCause(path: KeyPath, commonCause: CommonCause): void {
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

  /**
   * Reports an error if `meanLifetime`, a mean time between failures in seconds, is zero or implausibly short
   * for the horizon.
   */
  checkLifetime(path: KeyPath, meanLifetime: number): void {
    if (meanLifetime === 0) this.report(path, "the time between failures must be greater than zero");
    else this.checkFailures(path, this.scenario.horizon / meanLifetime);
  }

  checkFailures(path: KeyPath, failures: number): void {
    if (failures <= FAILURES_MAX) this.limits.take("failures in a history", failures, path);
    else
      this.report(
        path,
        `this would fail ${failures.toPrecision(2)} times within the horizon; check the unit`,
      );
  }

  /** Returns whether the team with the index `crew` specifies a response time. */
  hasResponse(crew: number): boolean {
    return this.scenario.people?.[this.copies.teams[crew]?.key]?.response !== undefined;
  }

  /**
   * Returns the index of the team that repairs the component `failed` or else a change, or -1 if no team is
   * needed. `by` is the team that the scenario names. By default, the first team repairs everything except
   * failure domains.
   */
  crewOf(by: NameAtPath | undefined, failed?: ComponentRef): number {
    const { copies } = this;
    if (by === undefined) return failed?.kind !== "domain" && copies.teams.length > 0 ? 0 : -1;
    if (by.name === "nobody") return -1;
    const team = copies.resolve(copies.teams, by, failed ? copies.enclosing(failed) : new Set());
    if (team === undefined)
      this.reportUnknown(by.path, "team", by.name, ["nobody", ...Object.keys(this.scenario.people ?? {})]);
    return team ?? -1;
  }
}

function namesText(names: readonly string[]): string {
  return names.length <= 4 ? names.join(", ") : `${names[0]}, ..., ${names.at(-1)} (${names.length})`;
}

/** Carries the errors after which a compilation cannot continue. */
export class CompilationStopped extends Error {
  readonly diagnostics: readonly Diagnostic[];

  constructor(diagnostics: readonly Diagnostic[]) {
    super("the scenario is invalid");
    this.diagnostics = diagnostics;
  }
}
