/**
 * Lists the default failure rates that a scenario uses, because results can depend on them although the user
 * never chose them.
 */
import type { Origin } from "../schema/config-node.ts";
import type { Resolved } from "./load.ts";

export interface DefaultRate {
  /** The name of the failure's cause in results, such as "host crash" or "rack outage". */
  readonly cause: string;
  /** The rate as text, such as "every 10y" or "5% a year". */
  readonly rate: string;
}

const RATE =
  /^(?:domains\.(?<domain>.+)|clusters\..+\.hosts\..+)\.failures\.(?<failure>.+)\.(?<key>mtbf|afr|chance)$/;

/**
 * The values of `Origin` that mean that the user chose a setting. A value from a field data set counts as
 * chosen, because the scenario has to name that data set.
 */
const CHOSEN: readonly Origin[] = ["set by you", "field data"];

/** Returns the default failure rates of hosts and domains. Returns none if only scripted failures occur. */
export function defaultRates({ values, scenario }: Pick<Resolved, "values" | "scenario">): DefaultRate[] {
  if (scenario.only === "script") return [];
  const rates = values.flatMap(({ path, value, origin }): [string, DefaultRate][] => {
    const { domain = "host", failure, key } = RATE.exec(path)?.groups ?? {};
    if (failure === undefined || CHOSEN.includes(origin)) return [];
    // Leave two uses of `chance` out of the list of default failure rates. A host's chance of failing to boot
    // only prolongs an existing outage. `chance: 100%` is not an estimate: it just says that one event always
    // leads to another.
    if (key === "chance" && (domain === "host" || value === "100%")) return [];
    const cause = `${domain} ${failure}`;
    // Round to three digits, because a multiplier produces values such as 3.33333y.
    const short = value.replace(/[\d.]+/, (number) => String(Number(Number(number).toPrecision(3))));
    return [
      [
        cause,
        {
          cause,
          rate: key === "mtbf" ? `every ${short}` : `${short} ${key === "afr" ? "a year" : "of starts"}`,
        },
      ],
    ];
  });
  return [...new Map(rates).values()];
}
