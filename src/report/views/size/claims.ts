/**
 * Sentences on which VMs each design hosts, which failures it survives, and which inputs make the sizing
 * doubtful.
 */
import { threeDigitNumberText } from "../../../analysis/size/amounts.ts";
import type { FailureTestOutcome, SizedDesign, Sizing } from "../../../analysis/size/sizing.ts";
import { sumBy } from "../../../statistics/sum.ts";
import { formatCountWithNoun, formatExactPercent } from "../../../text/format/format.ts";
import { groupByKey } from "../../../text/format/grouped.ts";
import { joined } from "../../../text/format/joined.ts";
import { formatAbridgedNameList } from "../../../text/format/name-list.ts";
import { placementRefusalPhrase } from "../../../text/format/refusal.ts";
import { formatTerabytes } from "../../../warnings/wording/overload-catalog.ts";
import { type Blocks, text, warningToneLine } from "../../document/document.ts";

const NAMES_MAX = 3;

const OUTCOMES: Readonly<Record<NonNullable<FailureTestOutcome["cause"]>, string>> = {
  quorum: "the control plane loses its quorum",
  storage: "VMs lose their storage",
  placement: "some VMs find no host that they can use",
  "local disks": "VMs on local disks stay down",
  "no HA": "VMs without HA do not restart by themselves",
  "single host": "the VMs have no other host",
};

/**
 * Warns about each capacity check that today's estate fails even with all hosts up. Such a result suggests
 * that the proposed designs are too large.
 */
export function currentEstateCapacityWarnings({ today_fails: failed = [] }: Sizing): Blocks {
  return text(
    ...groupByKey(failed, ({ check }) => check).map(([check, same]) =>
      warningToneLine(
        `Today's estate fails the ${check} check in ${formatAbridgedNameList(
          same.map(({ cluster }) => cluster),
          NAMES_MAX,
          " and ",
        )} even without a failure, so the designs may be too large. ${same.length > 1 ? same[0].reason.replace(/^\w/, (letter) => `In ${same[0].cluster}, ${letter.toLowerCase()}`) : same[0].reason} ${same[0].suspect}`,
      ),
    ),
  );
}

/**
 * Turns the clauses about each design into sentences, merging identical clauses. A sentence names its
 * platforms unless it holds for all designs.
 */
function merged(
  designs: readonly SizedDesign[],
  clausesOf: (design: SizedDesign) => (string | false)[],
): string[] {
  const all = designs.flatMap((design) =>
    [...new Set(clausesOf(design))].flatMap((clause) => (clause ? { clause, design } : [])),
  );
  return groupByKey(all, ({ clause }) => clause).map(([clause, same]) =>
    same.length === designs.length
      ? clause[0].toUpperCase() + clause.slice(1)
      : `On ${joined(same.map(({ design }) => design.platform))}, ${clause}`,
  );
}

function outcomeText(cause: keyof typeof OUTCOMES, [{ refusal }]: readonly FailureTestOutcome[]): string {
  if (refusal === undefined || refusal === "out of service") return OUTCOMES[cause];
  return `${OUTCOMES[cause]} (the remaining hosts ${placementRefusalPhrase(refusal, true)})`;
}

function survivalClauses({ clusters }: SizedDesign, survives: boolean): string[] {
  const outcomes = clusters.flatMap(({ name, tried = [] }) =>
    groupByKey(
      tried.filter((each) => each.survives === survives),
      ({ cause }) => cause,
    ).map(([cause, same]) => ({
      name,
      outcome: cause === null ? undefined : outcomeText(cause, same),
      lost: same.map(({ failure }) => (/^\d/.test(failure) ? failure : `a ${failure}`)).join(" or "),
    })),
  );
  return groupByKey(outcomes, ({ outcome, lost }) => outcome + lost).map(([, same]) => {
    const [{ outcome, lost }] = same;
    const names = formatAbridgedNameList(
      same.map(({ name }) => name),
      NAMES_MAX,
      " and ",
    );
    const loss = `loss of ${lost}`;
    return outcome === undefined
      ? `all VMs of ${names} survived a simulated ${loss}.`
      : `${outcome} after the ${loss} in ${names}.`;
  });
}

function limitClauses({ clusters }: SizedDesign): (string | false)[] {
  const fixed = sumBy(clusters, ({ fixed_vms }) => fixed_vms);
  const joined = clusters.flatMap(({ joined_by_patching = [] }) => joined_by_patching);
  return [
    joined.length > 0 &&
      `patching breaks the anti-affinity rule of ${formatAbridgedNameList(joined, NAMES_MAX, " and ")}, or stalls if the platform enforces it. One more host keeps the VMs apart.`,
    fixed > 0 && `patching stops ${formatCountWithNoun(fixed, "VM")} that cannot migrate.`,
    ...clusters.map(
      ({ name, limit }) =>
        limit?.check === "patching" &&
        limit.vm === undefined &&
        `patching drives the count of ${name}. ${limit.reason}`,
    ),
    ...clusters.map(
      ({ name, limit }) =>
        limit?.vm !== undefined && `a large VM drives the count of ${name}. ${limit.reason}`,
    ),
    ...clusters.map(
      ({ name, required_setting: setting }) => Boolean(setting) && `the cluster ${name} needs ${setting}.`,
    ),
  ];
}

function carriedClauses(
  { accounts = [], left_behind: left = [] }: SizedDesign,
  growth: number,
): (string | false)[] {
  const carried = accounts.filter(({ fate }) => fate === "carried");
  const [all, data] = [
    accounts.find(({ fate }) => fate === "today"),
    sumBy(carried, ({ data_bytes }) => data_bytes),
  ];
  return [
    all !== undefined &&
      `the design carries ${threeDigitNumberText(sumBy(carried, ({ vms }) => vms))} of ${formatCountWithNoun(all.vms, "VM")}${data > 0 ? ` and ${formatTerabytes(data)} of data` : ""}${growth > 0 ? `, plus ${formatExactPercent(growth)} growth` : ""}.`,
    left.length > 0 && `these appliances stay behind: ${formatAbridgedNameList(left, 6)}.`,
  ];
}

/**
 * States which failures the designs survive, what determines their host counts, which VMs they carry over,
 * and which inputs are unknown.
 */
export function sizingClaimLines({
  designs,
  growth,
  headroom = 0,
  unknown_inputs: unknown = [],
}: Sizing): Blocks {
  if (designs.length === 0) return undefined;
  const termsOf = ({ clusters }: SizedDesign): (string | false)[] => {
    const limits = clusters.flatMap(({ vcpu_limit }) => vcpu_limit ?? []);
    const range = [...new Set([Math.min(...limits), Math.max(...limits)].map(threeDigitNumberText))].join(
      " to ",
    );
    return [
      limits.length > 0 &&
        `the limit after a failure is ${range} vCPUs per thread, with ${headroom > 0 ? `${formatExactPercent(headroom)} of` : "no"} headroom.`,
    ];
  };
  return text(
    ...merged(designs, (design) => [...survivalClauses(design, false), ...limitClauses(design)]).map(
      (sentence) => warningToneLine(sentence),
    ),
    ...merged(designs, (design) => survivalClauses(design, true)),
    ...merged(designs, (design) => carriedClauses(design, growth)),
    ...merged(designs, ({ clusters }) => [
      clusters.some(({ data_bytes }) => data_bytes?.array) &&
        "data on arrays stays there, unpriced. --storage own moves it to the hosts.",
    ]),
    ...merged(designs, termsOf),
    ...unknown.map((sentence) => warningToneLine(sentence)),
  );
}
