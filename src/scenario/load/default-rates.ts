/**
 * Lists the default failure rates that a scenario uses, because results can depend on them although the user
 * never chose them.
 */
import { groupByKey } from "../../text/format/grouped.ts";
import { parseKeyPath } from "../paths.ts";
import type { ExplainedValue } from "../schema/config-node.ts";
import type { ResolvedScenario } from "./load.ts";

export interface DefaultFailureRate {
  /** The name of the failure's cause in results, such as "host crash" or "rack outage". */
  readonly cause: string;
  /** The rate as text, such as "every 10y" or "5% a year". */
  readonly rate: string;
  /** The paths of the settings that have this rate. */
  readonly paths: readonly string[];
}

/**
 * Returns the default and assumed failure rates of components and changes. A rate from field data is left
 * out, because the user chose it by naming its data set. Returns an empty list if only scripted failures
 * occur.
 */
export function defaultFailureRates({
  assumed,
  scenario,
}: Pick<ResolvedScenario, "assumed" | "scenario">): DefaultFailureRate[] {
  if (scenario.only === "script") return [];
  const rates = assumed.flatMap((value) => {
    const isUnused = isSoftwareSetting(value.path) && scenario.only === "infrastructure";
    return value.origin === "field data" || isUnused ? [] : (rateOf(value) ?? []);
  });
  return groupByKey(rates, ({ cause, rate }) => `${cause} ${rate}`).map(([, group]) => ({
    ...group[0],
    paths: group.flatMap(({ paths }) => paths),
  }));
}

/** Returns whether the setting at `path` belongs to a service, a change or an instance group. */
export function isSoftwareSetting(path: string): boolean {
  const [top, , section] = parseKeyPath(path);
  return top === "clusters" ? section === "instances" : top !== "domains";
}

function rateOf({ path, value }: ExplainedValue): DefaultFailureRate | undefined {
  const keys = parseKeyPath(path);
  const [owner, section, failure, key] = keys.slice(-4);
  if (section !== "failures") return undefined;
  const cause = `${keys[0] === "clusters" && keys[2] === "hosts" ? "host" : owner} ${failure}`;
  // Round to three digits, because a multiplier produces values such as 3.33333y.
  const short = value.replace(/[\d.]+/, (number) => String(Number(Number(number).toPrecision(3))));
  if (key === "mtbf") return { cause, rate: `every ${short}`, paths: [path] };
  if (key === "afr") return { cause, rate: `${short} a year`, paths: [path] };
  // The chance that a host, instance or service fails to start is left out, because it only prolongs an
  // outage.
  if (key !== "chance" || keys[0] === "clusters" || keys[0] === "services") return undefined;
  return { cause, rate: `${short} of ${keys[0] === "changes" ? "rollouts" : "starts"}`, paths: [path] };
}
