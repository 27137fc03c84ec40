/** Names the frequent causes of real outages that a model omits. */
import type { Result } from "../../metrics/estimates/result.ts";
import { COMMON_OUTAGE_CAUSES, type CommonOutageCause } from "../../model/causes/omitted-causes.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import { joined } from "../../text/format/joined.ts";
import { formatAbridgedNameList } from "../../text/format/name-list.ts";
import type { TextLine } from "../document/document.ts";

/**
 * The two words that name each cause, as in "site outages". A list writes a shared noun once, as in "site and
 * uplink outages".
 */
const CAUSE_WORDS: Readonly<Record<CommonOutageCause, readonly [kind: string, noun: string]>> = {
  software: ["faults in its own", "software"],
  changes: ["failed", "changes"],
  site: ["site", "outages"],
  uplink: ["uplink", "outages"],
  storage: ["array", "outages"],
};

const NAMES_MAX = 3;

/**
 * Returns a line that names the frequent outage causes that the model of `service` omits, across the `runs`
 * that include the service.
 */
export function omittedCausesLine(runs: readonly Result[], service: string | undefined): TextLine | false {
  const having = runs.filter(({ services }) => services.some(({ name }) => name === service));
  return omittedCausesByDesignLine(
    service ?? "",
    having,
    ({ run }) => run.omitted_causes?.find((each) => each.service === service)?.causes ?? [],
    (some) =>
      `in ${formatAbridgedNameList(
        some.map(({ run }) => run.scenario.name),
        NAMES_MAX,
        " and ",
      )}`,
  );
}

/**
 * Returns a line that names the outage causes that the model of `service` omits. Causes that all `designs`
 * omit come first. Causes that only some designs omit follow, because omitting them makes those designs look
 * better. `scopeOf` describes a subset of the designs, as in "with platform=openstack".
 */
export function omittedCausesByDesignLine<Design>(
  service: string,
  designs: readonly Design[],
  causesOf: (design: Design) => readonly string[],
  scopeOf: (some: readonly Design[]) => string,
): TextLine | false {
  const omitted = COMMON_OUTAGE_CAUSES.map((cause) => ({
    cause,
    lacking: designs.filter((design) => causesOf(design).includes(cause)),
  })).filter(({ lacking }) => lacking.length > 0);
  const phrases = groupByKey(omitted, ({ lacking }) =>
    lacking.length === designs.length ? "" : scopeOf(lacking),
  )
    .sort(([a], [b]) => Number(a !== "") - Number(b !== ""))
    .map(([scope, same]) => `${causeList(same.map(({ cause }) => cause))}${scope && ` only ${scope}`}`);
  return phrases.length > 0 && { text: `The model of ${service} omits ${phrases.join(". It omits ")}.` };
}

/** Returns a list such as "failed changes, and site and uplink outages". */
function causeList(causes: readonly CommonOutageCause[]): string {
  const items = groupByKey(causes, (cause) => CAUSE_WORDS[cause][1]).map(
    ([noun, same]) => `${joined(same.map((cause) => CAUSE_WORDS[cause][0]))} ${noun}`,
  );
  const hasInnerList = items.length > 1 && items.length < causes.length;
  return hasInnerList ? `${items.slice(0, -1).join(", ")}, and ${items.at(-1)}` : joined(items);
}
