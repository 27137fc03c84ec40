/**
 * Marks the findings that the user accepts with `--tolerate` or `--ignore`, and suggests values of these
 * options that would accept the rest.
 */
import { domainServersOf } from "../../model/domains.ts";
import { directlyNeededComponents } from "../../model/structure/terms.ts";
import { MINUTE } from "../../text/units.ts";
import { matchesWildcard } from "../../text/wildcard.ts";
import { isUnsafeFinding, type WhatIfAcceptance, type WhatIfFinding } from "./answer.ts";
import type { QuestionOutcome } from "./combine.ts";
import { workloadNameOf } from "./harms.ts";
import type { LiveSite, SiteGap, SiteInstance } from "./site.ts";

/** A suggestion for `--ignore` lists at most this many workloads. Beyond that, it lists namespaces. */
const SUGGESTED_NAMES_MAX = 3;
/**
 * The maximum number of patterns in a suggestion for `--ignore`. A user is unlikely to want to ignore more.
 */
const SUGGESTED_PATTERNS_MAX = 6;

/**
 * Returns the spellings that an `--ignore` pattern is matched against. For `namespace/name`, they include the
 * name alone and the namespace alone.
 */
function spellingsOf(name: string): string[] {
  const [, namespace, local] = /^([^/]+)\/(.+)$/.exec(name) ?? [];
  return namespace === undefined ? [name] : [name, local, namespace, `namespace/${namespace}`];
}

function namesOf(instance: SiteInstance): string[] {
  const { name, workload, partOf } = instance;
  if (workload === undefined) return spellingsOf(name);
  const own = [name, ...spellingsOf(workloadNameOf(instance)), `${workload.kind}/${workload.name}`];
  return partOf === undefined ? own : [...own, ...spellingsOf(partOf)];
}

/**
 * Returns whether `--tolerate` or `--ignore` could accept a finding. Neither option accepts a blocked drain
 * or the lost quorum of a control plane.
 */
function isAcceptable({ kind, checks }: WhatIfFinding): boolean {
  return kind !== "blocked" && !checks?.includes("quorum");
}

/** The harms that the user accepts with `--tolerate` and `--ignore`. */
export class HarmAcceptancePolicy {
  /** A warning for each `--ignore` pattern that matches nothing. */
  readonly warnings: readonly string[];
  readonly #site: LiveSite;
  readonly #tolerate: number | undefined;
  /** The names of the ignored pods, workloads, VMs and services. */
  readonly #ignored = new Set<string>();
  /** The ignored instances that no other service needs. */
  readonly #dispensable = new Set<number>();

  constructor(site: LiveSite, { tolerate, ignore = [] }: WhatIfAcceptance) {
    this.#site = site;
    this.#tolerate = tolerate;
    const unmatched = new Set(ignore).difference(site.waived ?? new Set());
    const isMatched = (names: readonly string[]): boolean => {
      const patterns = ignore.filter((pattern) =>
        names.some((name) => matchesWildcard(pattern.toLowerCase(), name)),
      );
      for (const pattern of patterns) unmatched.delete(pattern);
      return patterns.length > 0;
    };
    if (ignore.length > 0) this.#findIgnored(isMatched);
    this.warnings = [...unmatched].map(
      (pattern) => `No namespace, workload or VM matches ${JSON.stringify(pattern)}.`,
    );
  }

  #findIgnored(isMatched: (names: readonly string[]) => boolean): void {
    const { model, instances, services } = this.#site;
    for (const [index, instance] of instances.entries()) {
      if (instance === undefined || !isMatched(namesOf(instance))) continue;
      this.#dispensable.add(index);
      this.#ignored.add(instance.name);
      // Ignore the whole workload only if a pattern matches the workload or its namespace, and not just this
      // pod's name.
      if (isMatched(namesOf(instance).slice(1))) this.#ignored.add(workloadNameOf(instance));
    }
    // Other instances keep their data on these servers.
    const needed = new Map(
      domainServersOf(model.domains).map((part) => [`${part.kind} ${part.index}`, part]),
    );
    for (const [index, name] of services) {
      const pods = directlyNeededComponents(model, { kind: "service", index }).filter(
        ({ kind, index: pod }) => kind === "instance" && instances[pod]?.workload,
      );
      const hasOnlyIgnoredPods = pods.length > 0 && pods.every((pod) => this.#dispensable.has(pod.index));
      if (isMatched(spellingsOf(name)) || hasOnlyIgnoredPods) this.#ignored.add(name);
      else needed.set(`service ${index}`, { kind: "service", index });
    }
    // Iterating over a Map also visits the entries that are added meanwhile, so this follows indirect
    // dependencies too.
    for (const part of needed.values()) {
      const { startNeeds = [] } =
        (part.kind === "instance" && model.groups[model.instances[part.index].group].workload) || {};
      for (const inner of [
        ...directlyNeededComponents(model, part),
        ...startNeeds.filter(({ kind }) => kind === "service"),
      ])
        needed.set(`${inner.kind} ${inner.index}`, inner);
    }
    for (const { kind, index } of needed.values()) if (kind === "instance") this.#dispensable.delete(index);
  }

  /**
   * Returns `outcome` with its accepted findings marked. A gap in the exports becomes an accepted finding if
   * every harm that it could hide is accepted anyway.
   */
  apply(outcome: QuestionOutcome): QuestionOutcome {
    const finishes = outcome.drains.every(({ undecided }) => !undecided);
    const isHarmless = ({ harm, instances = [], hosts }: SiteGap): boolean =>
      harm
        ? this.#accepts(harm)
        : finishes &&
          hosts === undefined &&
          instances.length > 0 &&
          instances.every((each) => this.#dispensable.has(each));
    const possible = outcome.gaps
      .filter(isHarmless)
      .map(({ text, harm, instances = [], check }): WhatIfFinding => {
        const subject = this.#site.instances[instances[0]]?.name ?? "";
        return { kind: "noted", subject, checks: check && [check], ...harm, text, accepted: true };
      });
    return {
      ...outcome,
      findings: [
        ...outcome.findings.map((finding) =>
          isUnsafeFinding(finding) && this.#accepts(finding)
            ? { ...finding, accepted: true as const }
            : finding,
        ),
        ...possible,
      ],
      gaps: [...outcome.gaps.filter((gap) => !isHarmless(gap)), ...this.#unseenCallsInto(outcome)],
    };
  }

  /** Returns the gaps of the services that may call one whose outage only `--ignore` accepts. */
  #unseenCallsInto({ findings, gaps }: QuestionOutcome): SiteGap[] {
    const namespaceOf = (service: string): string => service.split("/")[0];
    const hidden = [...findings, ...gaps.flatMap(({ harm }) => harm ?? [])].filter(
      (each) => each.kind === "interrupted" && this.#accepts(each) && !this.#isBrief(each),
    );
    const namespaces = new Set(hidden.map(({ subject }) => namespaceOf(subject)));
    return this.#site.unseenCalls.filter(
      ({ caller }) => namespaces.has(namespaceOf(caller)) && !this.#ignored.has(caller),
    );
  }

  isSafe(outcome: QuestionOutcome): boolean {
    const { findings, gaps } = this.apply(outcome);
    return gaps.length === 0 && !findings.some(isUnsafeFinding);
  }

  #accepts(finding: WhatIfFinding): boolean {
    const { subject, workload = subject } = finding;
    if (!isAcceptable(finding)) return false;
    return this.#isBrief(finding) || this.#ignored.has(subject) || this.#ignored.has(workload);
  }

  #isBrief({ kind, down_max_s }: WhatIfFinding): boolean {
    return kind === "interrupted" && (down_max_s ?? Infinity) <= (this.#tolerate ?? -1);
  }
}

/**
 * Returns the `tolerate` and `ignore` values to add to the `given` options so that all `outcomes` become
 * safe, or undefined if none are found. An unknown calls for more data, so it gets no suggestion.
 */
export function acceptanceOptionsToMakeSafe(
  site: LiveSite,
  outcomes: readonly QuestionOutcome[],
  given: WhatIfAcceptance,
): WhatIfAcceptance | undefined {
  const current = new HarmAcceptancePolicy(site, given);
  if (outcomes.some((outcome) => current.apply(outcome).gaps.length > 0)) return undefined;
  const harms = harmsLeftBy(current, outcomes);
  if (!harms.every(isAcceptable)) return undefined;
  const lasting = harms.filter(({ down_max_s }) => typeof down_max_s !== "number");
  const ignore = patternsFor(lasting.map(({ subject, workload = subject }) => workload));
  if (ignore.length > SUGGESTED_PATTERNS_MAX) return undefined;
  const ignored = new HarmAcceptancePolicy(site, { ...given, ignore: [...(given.ignore ?? []), ...ignore] });
  const longest = harmsLeftBy(ignored, outcomes).reduce(
    (most, { down_max_s }) => Math.max(most, down_max_s ?? 0),
    0,
  );
  const added = {
    ...(longest > 0 && { tolerate: roundedUp(longest) }),
    ...(ignore.length > 0 && { ignore }),
  };
  const all = new HarmAcceptancePolicy(site, {
    ...given,
    ...added,
    ignore: [...(given.ignore ?? []), ...ignore],
  });
  return outcomes.every((outcome) => all.isSafe(outcome)) ? added : undefined;
}

/** Returns the harms that `acceptance` does not cover. */
function harmsLeftBy(
  acceptance: HarmAcceptancePolicy,
  outcomes: readonly QuestionOutcome[],
): WhatIfFinding[] {
  return outcomes.flatMap((outcome) => acceptance.apply(outcome).findings.filter(isUnsafeFinding));
}

function patternsFor(subjects: readonly string[]): string[] {
  const names = [...new Set(subjects)];
  return names.length <= SUGGESTED_NAMES_MAX ? names : [...new Set(names.map((name) => name.split("/")[0]))];
}

/** Rounds `seconds` up to a multiple of 30 s, or to a whole minute if it exceeds two minutes. */
function roundedUp(seconds: number): number {
  const unit = seconds <= 2 * MINUTE ? 30 : MINUTE;
  return Math.ceil(seconds / unit) * unit;
}
