/** What is not as it should be at a moment, and who is doing what about it. */

import { BY_HAND } from "../../model/levers.ts";
import { CONDITIONS, type Condition, isInService, type Moment } from "../../model/moment.ts";
import { grouped } from "../../text/format/grouped.ts";
import { nameList } from "../../text/format/name-list.ts";
import { counted } from "../topology/names.ts";
import type { SitePlan } from "../topology/plan.ts";
import type { Span } from "./story.ts";

/** What matters most comes first. */
const DOINGS: Readonly<Record<Exclude<Condition, "up" | "absent">, string>> = {
  down: "Down",
  "cut-off": "Unreachable",
  stalled: "No storage access",
  lost: "Down, recovery not started",
  "needs-people": "Waiting for an operator",
  stranded: "Waiting for a host",
  queued: "Queued for restart",
  starting: "Starting",
  booting: "Booting",
  isolated: "No management connection",
  slow: "Running slowly",
  off: "Powered off",
  maintenance: "In maintenance",
  emptying: "Draining",
  migrating: "Migrating",
};

const NAMES_MAX = 3;

export interface Trouble {
  readonly what: string;
  readonly who: string;
}

/** Their names; empty if all are up. */
export function servicesDown({ model, parts }: SitePlan, moment: Moment): string {
  const down = model.services.filter((_, service) => !isInService(moment, parts.firstService + service));
  return nameList(
    down.map(({ name }) => name),
    NAMES_MAX,
  );
}

/** Of domains, hosts and instances; nothing if all is well. */
export function troublesAt({ parts, names }: SitePlan, { conditions }: Moment): Trouble[] {
  const troubled: number[] = [];
  for (let part = 0; part < parts.firstQuorum; part++)
    if (CONDITIONS[conditions[part]] !== "up") troubled.push(part);
  const byCondition = new Map<string, readonly number[]>(
    grouped(troubled, (part) => CONDITIONS[conditions[part]]),
  );
  const nounOf = (part: number) =>
    part < parts.firstInstance ? "host" : part < parts.firstDomain ? "instance" : "failure domain";
  return Object.entries(DOINGS).flatMap(([condition, what]) => {
    const kinds = grouped(byCondition.get(condition) ?? [], nounOf).sort(([a], [b]) => (a < b ? -1 : 1));
    const who = kinds.map(([noun, own]) =>
      own.length > NAMES_MAX
        ? counted(own.length, noun)
        : nameList(
            own.map((part) => names[part]),
            NAMES_MAX,
          ),
    );
    return who.length === 0 ? [] : [{ what, who: who.join(", ") }];
  });
}

/** Why: of failures that have not ended, by their causes, with the people whose work they are. */
export function repairsOf({ model }: SitePlan, faults: readonly Span[]): Trouble[] {
  return grouped(faults, ({ cause }) => cause).map(([cause, own]) => {
    const index = model.causes.indexOf(cause);
    const crew = model.crews[model.processes.find((process) => process.cause === index)?.crew ?? -1];
    const names = nameList(
      own.map(({ part }) => part),
      NAMES_MAX,
    );
    if (cause === BY_HAND) return { what: "Injected failure", who: names };
    return {
      what: crew === undefined ? "To be repaired" : `To be repaired by ${crew.name}`,
      who: `${names} (${cause})`,
    };
  });
}
