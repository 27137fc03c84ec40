/** How often things fail where no line of the scenario says so: what an answer may hang on without anybody having decided it. */
import type { Origin } from "../schema/given.ts";
import type { Resolved } from "./load.ts";

export interface UnsaidRate {
  /** As results call what fails by it: "host crash", "rack outage". */
  readonly cause: string;
  /** "every 10y", "5% a year". */
  readonly rate: string;
}

const RATE =
  /^(?:domains\.(?<domain>.+)|clusters\..+\.hosts\..+)\.failures\.(?<failure>.+)\.(?<key>mtbf|afr|chance)$/;

/** Field data are only in force where a scenario names them. */
const CHOSEN: readonly Origin[] = ["set by you", "field data"];

/** None where only what is scripted happens. */
export function unsaidRates({ values, scenario }: Pick<Resolved, "values" | "scenario">): UnsaidRate[] {
  if (scenario.only === "script") return [];
  const rates = values.flatMap(({ path, value, origin }): [string, UnsaidRate][] => {
    const { domain = "host", failure, key } = RATE.exec(path)?.groups ?? {};
    if (failure === undefined || CHOSEN.includes(origin)) return [];
    // Hosts that stay off only lengthen outages of other causes; what is certain comes after a time.
    if (key === "chance" && (domain === "host" || value === "100%")) return [];
    const cause = `${domain} ${failure}`;
    // Three times as often as every 10y is every 3.33333y.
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
