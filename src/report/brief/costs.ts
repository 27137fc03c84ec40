/** What designs cost in all, and at which price the dearer one pays off. */
import type { Difference } from "../../experiment/compare/comparison.ts";
import type { Result } from "../../experiment/result/result.ts";
import type { Estimate } from "../../format/format.ts";
import { inBrackets, money, rough, roughly, type Scale } from "../../format/rough.ts";
import { formatSpan } from "../../format/span.ts";
import { HOUR, YEAR } from "../../text/units.ts";
import { type Sentence, type Table, tableOf } from "./brief.ts";
import { againstFirst, betterIn, mapped, savedCell } from "./saved.ts";

export function costTable(runs: readonly Result[], differences: readonly Difference[]): Table[] {
  const first = runs.find(({ run }) => run.cost !== undefined)?.run.cost;
  if (first === undefined) return [];
  const scale = money(first.currency);
  const inAll = differences.filter(({ metric }) => metric === "cost_in_all");
  const rows = runs.map((result) => ({
    ...designOf(result),
    downtime: result.cost.cost_downtime_period,
    more: againstFirst(inAll, result.run.scenario.name),
  }));
  return tableOf("What each design costs, and saves against the first", rows, [
    [`cost of ${formatSpan(first.period_s)}`, ({ name }) => name],
    ["paid", ({ paid }) => rough(paid, scale, 3)],
    [
      "with downtime",
      ({ paid, downtime }) =>
        downtime &&
        roughly(
          mapped(downtime, (cost) => paid + cost),
          scale,
        ),
    ],
    ["saved", ({ more }) => more && savedCell(more, scale)],
  ]);
}

function designOf({ run }: Result) {
  return { name: run.scenario.name, paid: run.cost?.total ?? 0 };
}

/** Of each design and the first, where one is dearer. Where downtime has no price, it is that of `service` which would have to pay. */
export function payOffSentences(
  runs: readonly Result[],
  differences: readonly Difference[],
  service: string,
): Sentence[] {
  const cost = runs.find(({ run }) => run.cost !== undefined)?.run.cost;
  if (cost === undefined) return [];
  const scale = money(cost.currency);
  const [first, ...others] = runs.map(designOf);
  return others.flatMap((other) => {
    const pair = differences.filter(({ variant, than }) => variant === other.name && than === first.name);
    const inAll = pair.find(({ metric }) => metric === "cost_in_all");
    const more = inAll ?? pair.find((one) => one.service === service && one.metric === "downtime_per_year");
    const sign = Math.sign(other.paid - first.paid);
    if (sign === 0 || more === undefined) return [];
    const extra = Math.abs(other.paid - first.paid);
    const costs =
      sign > 0
        ? `${other.name} costs ${rough(extra, scale, 3)} more`
        : `${first.name} costs ${rough(extra, scale, 3)} more than ${other.name}`;
    if (inAll === undefined) {
      const hours = mapped(more, (value) => (-sign * value * cost.period_s) / YEAR / HOUR);
      return { text: `${costs}${fromWhichPrice(extra, hours, service, scale)}.` };
    }
    const chance = betterIn({
      ...inAll,
      chance_better: sign > 0 ? inAll.chance_better : 1 - inAll.chance_better,
    });
    return {
      text: `${costs}${upToWhichPrice(
        extra,
        mapped(inAll, (value) => extra - sign * value),
        chance,
        scale,
      )}.`,
    };
  });
}

/** `worth` is the cost of the downtime that it saves. */
function upToWhichPrice(extra: number, worth: Estimate, chance: string | undefined, scale: Scale): string {
  if (worth.estimate <= 0) return " and is not shown to save any cost of downtime";
  const price = ` and pays off up to ${inBrackets(roughly(worth, scale))}`;
  if (worth.lower > extra) return `${price}: worth it`;
  if (worth.upper < extra) return `${price}: not worth it`;
  return chance === undefined
    ? `${price}: too close to tell`
    : `${price}: worth it in ${chance} cases of what may be true`;
}

/** `hours` of downtime are saved for it. */
function fromWhichPrice(extra: number, hours: Estimate, service: string, scale: Scale): string {
  if (!(hours.lower > 0)) return ` and is not shown to keep ${service} up any longer`;
  return ` and pays off if an hour without ${service} costs ${inBrackets(
    roughly(
      mapped(hours, (saved) => extra / saved),
      scale,
    ),
  )} or more`;
}
