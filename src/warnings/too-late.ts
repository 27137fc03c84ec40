/** Failures that hardly ever come, as they come too late: for what sets them off, or for the time that is simulated. */
import { isDeepStrictEqual } from "node:util";
import { StateArrays } from "../kernel/arrays.ts";
import { type Distribution, fixed, isExponential, isNever, mean, sample } from "../kernel/distributions.ts";
import { Streams } from "../kernel/streams.ts";
import type { Model } from "../model/model.ts";
import type { Scenario } from "../scenario/index.ts";
import type { Path } from "../scenario/paths.ts";
import type { Failure } from "../scenario/schema/failures.ts";
import type { ScenarioFinding } from "./scenario-finding.ts";

export function lateFailures(scenario: Scenario, model: Model): ScenarioFinding[] {
  return failuresIn(scenario).flatMap(([path, failure]) => [
    ...afterTheirCause(failure, model),
    ...(renewedBefore(path, failure, model) ?? afterTheHorizon(path, failure, scenario)),
    ...seldomTested(path, failure, scenario),
  ]);
}

type Owner = { readonly failures?: Readonly<Record<string, Failure>> };

function failuresIn({ domains, clusters, services }: Scenario): [Path, Failure][] {
  const below = (path: Path, things: Readonly<Record<string, Owner>> = {}) =>
    Object.entries(things).map(([name, thing]): [Path, Owner] => [[...path, name], thing]);
  const owners = [
    ...below(["domains"], domains),
    ...Object.entries(clusters).flatMap(([name, { hosts, instances }]) => [
      ...below(["clusters", name, "hosts"], hosts),
      ...below(["clusters", name, "instances"], instances),
    ]),
    ...below(["services"], services),
  ];
  return owners.flatMap(([path, { failures = {} }]) =>
    Object.entries(failures).map(([name, failure]): [Path, Failure] => [
      [...path, "failures", name],
      failure,
    ]),
  );
}

/** What a domain sets off is spared once that is back. */
function afterTheirCause({ trigger }: Failure, model: Model): ScenarioFinding[] {
  if (trigger?.after === undefined) return [];
  const { when, after } = trigger;
  const causes = model.commonCauses
    .filter(({ spread }) => isDeepStrictEqual(spread, after))
    .map((cause) => cause.trigger);
  const domains = causes.flatMap((cause) => (cause?.owner === "domain" ? cause.subjects : []));
  if (domains.length === 0 || domains.some((domain) => lasts(model, domain, after))) return [];
  return [{ code: "trigger-ends-first", parts: [when.name], path: when.path }];
}

/** Everything is new at the beginning, and what wears out has not by the end: far fewer fail than in the long run. */
function afterTheHorizon(
  path: Path,
  { lifetime, isAgeing }: Failure,
  { horizon, warmUp }: Scenario,
): ScenarioFinding[] {
  if (lifetime === undefined || isAgeing || warmUp > 0 || isExponential(lifetime)) return [];
  const inTheLongRun = horizon / mean(lifetime);
  if (inTheLongRun === 0 || inTheLongRun > 1 || shareAbove(fixed(horizon), lifetime) > inTheLongRun / 2)
    return [];
  const { part, failure } = namesIn(path);
  const figures = { failure, lifetime_s: mean(lifetime), horizon_s: horizon };
  return [{ code: "wear-beyond-horizon", parts: [part], figures, path: [...path, "lifetime"] }];
}

/** Whoever gives hosts a lifetime of years means wear, or what was fitted to a log; patches cure neither. */
function renewedBefore(
  path: Path,
  { lifetime, isAgeing, renewed }: Failure,
  { changes, hosts, clusters }: Model,
): ScenarioFinding[] | undefined {
  if (path[2] !== "hosts" || lifetime === undefined || isAgeing || renewed !== undefined) return undefined;
  if (isExponential(lifetime) || isNever(lifetime)) return undefined;
  const change = changes.find(({ stages }) =>
    stages.some(
      ({ kind, subjects }) => kind === "host" && clusters[hosts[subjects[0]].cluster].name === path[1],
    ),
  );
  if (change === undefined || mean(lifetime) < 6 * change.every) return undefined;
  const { part, failure } = namesIn(path);
  const figures = { failure, lifetime_s: mean(lifetime), interval_s: change.every };
  return [
    { code: "maintenance-resets-wear", parts: [part, change.name], figures, path: [...path, "lifetime"] },
  ];
}

/** All is sound at the beginning. */
function seldomTested(path: Path, { tested = 0 }: Failure, { horizon }: Scenario): ScenarioFinding[] {
  if (tested <= horizon) return [];
  const { part, failure } = namesIn(path);
  const figures = { failure, interval_s: tested, horizon_s: horizon };
  return [{ code: "test-beyond-horizon", parts: [part], figures, path: [...path, "tested"] }];
}

/** The path of a failure ends in `PART.failures.FAILURE`. */
function namesIn(path: Path): { part: string; failure: string } {
  return { part: String(path.at(-3)), failure: String(path.at(-1)) };
}

const DRAWS = 1000;
/** Less often than that is as good as never. */
const HARDLY = 0.01;

/** Whether a domain is at times down for longer than a delay; so is all that waits for people or for other domains. */
function lasts({ domains, processes, traces }: Model, domain: number, delay: Distribution): boolean {
  if (domains[domain].requirements.length > 0 || traces.length > 0) return true;
  const own = processes.filter(({ owner, subject }) => owner === "domain" && subject === domain);
  return own.some(({ crew, repair }) => crew >= 0 || shareAbove(repair, delay) > HARDLY);
}

/** How often one time is longer than another. */
function shareAbove(one: Distribution, other: Distribution): number {
  const streams = new Streams(new StateArrays(), ["one", "other"]);
  streams.reseed("", 0);
  let above = 0;
  for (let i = 0; i < DRAWS; i++) if (sample(one, streams, 0) > sample(other, streams, 1)) above++;
  return above / DRAWS;
}
