/**
 * Warns about failure modes that would hardly ever occur in the simulation. The domain that triggers the
 * failure may recover first, maintenance may reset the component's age, or the simulated time may be too
 * short.
 */
import { StateArrays } from "../kernel/arrays.ts";
import { type Distribution, fixed, isExponential, isNever, mean, sample } from "../kernel/distributions.ts";
import { RandomStreams } from "../kernel/streams.ts";
import type { Model } from "../model/model.ts";
import type { Scenario } from "../scenario/index.ts";
import type { KeyPath } from "../scenario/paths.ts";
import type { FailureModeSpec } from "../scenario/schema/failures.ts";
import type { ScenarioFinding } from "./warning.ts";

export function suppressedFailureModeWarnings(scenario: Scenario, model: Model): ScenarioFinding[] {
  const isWarmedUp = model.start.warmUp > 0;
  return failuresIn(scenario).flatMap(([path, failure]) => [
    ...triggerEndsFirst(failure, model),
    ...(maintenanceResetsWear(path, failure, model) ??
      (model.start.state === "new" ? wearBeyondHorizon(path, failure, scenario) : [])),
    ...(isWarmedUp ? [] : testBeyondHorizon(path, failure, scenario)),
  ]);
}

type WithFailureModes = { readonly failures?: Readonly<Record<string, FailureModeSpec>> };

function failuresIn({ domains, clusters, services }: Scenario): [KeyPath, FailureModeSpec][] {
  const below = (path: KeyPath, owners: Readonly<Record<string, WithFailureModes>> = {}) =>
    Object.entries(owners).map(([name, owner]): [KeyPath, WithFailureModes] => [[...path, name], owner]);
  const owners = [
    ...below(["domains"], domains),
    ...Object.entries(clusters).flatMap(([name, { hosts, instances }]) => [
      ...below(["clusters", name, "hosts"], hosts),
      ...below(["clusters", name, "instances"], instances),
    ]),
    ...below(["services"], services),
  ];
  return owners.flatMap(([path, { failures = {} }]) =>
    Object.entries(failures).map(([name, failure]): [KeyPath, FailureModeSpec] => [
      [...path, "failures", name],
      failure,
    ]),
  );
}

/**
 * Warns if a delayed failure is almost always canceled because the domain that triggers it recovers first.
 */
function triggerEndsFirst({ trigger }: FailureModeSpec, model: Model): ScenarioFinding[] {
  if (trigger?.after === undefined) return [];
  const { when, after } = trigger;
  const causes = model.commonCauses
    .filter(({ spread }) => JSON.stringify(spread) === JSON.stringify(after))
    .map((cause) => cause.trigger);
  const domains = causes.flatMap((cause) => (cause?.owner === "domain" ? cause.subjects : []));
  if (domains.length === 0 || domains.some((domain) => canOutlast(model, domain, after))) return [];
  return [{ code: "trigger-ends-first", parts: [when.name], path: when.path }];
}

/**
 * Warns if a wear-out failure usually occurs only after the simulated time has ended. If components start
 * new, the simulated failure rate is far below the long-run rate.
 */
function wearBeyondHorizon(
  path: KeyPath,
  { lifetime, isAgeing }: FailureModeSpec,
  { horizon, warmUp = 0 }: Scenario,
): ScenarioFinding[] {
  if (lifetime === undefined || isAgeing || warmUp > 0 || isExponential(lifetime)) return [];
  const inTheLongRun = horizon / mean(lifetime);
  if (
    inTheLongRun === 0 ||
    inTheLongRun > 1 ||
    chanceOfExceeding(fixed(horizon), lifetime) > inTheLongRun / 2
  )
    return [];
  const { part, failure } = namesIn(path);
  const figures = { failure, lifetime_s: mean(lifetime), horizon_s: horizon };
  return [{ code: "wear-beyond-horizon", parts: [part], figures, path: [...path, "lifetime"] }];
}

/**
 * Warns if regular maintenance resets the age of hosts long before they wear out. The simulated hosts then
 * never get old enough to fail from wear. That is probably unintended, because patching a real host does not
 * renew its hardware. Returns undefined if the warning does not apply.
 */
function maintenanceResetsWear(
  path: KeyPath,
  { lifetime, isAgeing, renewed }: FailureModeSpec,
  { changes, hosts, clusters }: Model,
): ScenarioFinding[] | undefined {
  if (path[2] !== "hosts" || lifetime === undefined || isAgeing || renewed !== undefined) return undefined;
  if (isExponential(lifetime) || isNever(lifetime)) return undefined;
  const change = changes.find(({ stages }) =>
    stages.some(
      ({ kind, subjects }) =>
        kind === "host" && subjects.some((host) => clusters[hosts[host].cluster].name === path[1]),
    ),
  );
  if (change === undefined || mean(lifetime) < 6 * change.every) return undefined;
  const { part, failure } = namesIn(path);
  const figures = { failure, lifetime_s: mean(lifetime), interval_s: change.every };
  return [
    { code: "maintenance-resets-wear", parts: [part, change.name], figures, path: [...path, "lifetime"] },
  ];
}

/**
 * Warns if the interval between tests for hidden faults exceeds the simulated time. Without a default
 * warm-up, a replication starts without hidden faults, and so underestimates how common they are.
 */
function testBeyondHorizon(
  path: KeyPath,
  { tested = 0 }: FailureModeSpec,
  { horizon }: Scenario,
): ScenarioFinding[] {
  if (tested <= horizon) return [];
  const { part, failure } = namesIn(path);
  const figures = { failure, interval_s: tested, horizon_s: horizon };
  return [{ code: "test-beyond-horizon", parts: [part], figures, path: [...path, "tested"] }];
}

/**
 * Returns the component name (`part`) and the failure mode name from a scenario key path that ends in
 * `COMPONENT.failures.MODE`.
 */
function namesIn(path: KeyPath): { part: string; failure: string } {
  return { part: String(path.at(-3)), failure: String(path.at(-1)) };
}

const DRAWS = 1000;
/** An event with at most this probability is treated as never happening. */
const NEGLIGIBLE_CHANCE = 0.01;

/**
 * Returns true if an outage of `domain` can last longer than `delay`. That is assumed if the domain's repair
 * waits for staff, if the domain depends on other domains, or if the scenario has scripted outages.
 */
function canOutlast({ domains, processes, traces }: Model, domain: number, delay: Distribution): boolean {
  if (domains[domain].requirements.length > 0 || traces.length > 0) return true;
  const failureModes = processes.filter(({ owner, subject }) => owner === "domain" && subject === domain);
  return failureModes.some(
    ({ crew, repair }) => crew >= 0 || chanceOfExceeding(repair, delay) > NEGLIGIBLE_CHANCE,
  );
}

/** Estimates by sampling the probability that a draw from `a` exceeds a draw from `b`. */
function chanceOfExceeding(a: Distribution, b: Distribution): number {
  const streams = new RandomStreams(new StateArrays(), ["one", "other"]);
  streams.reseed("", 0);
  let above = 0;
  for (let i = 0; i < DRAWS; i++) if (sample(a, streams, 0) > sample(b, streams, 1)) above++;
  return above / DRAWS;
}
