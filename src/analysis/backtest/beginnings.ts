/** What the failures of a subject began with, in the log and in the model. */
import { grouped } from "../../text/format/grouped.ts";
import { failuresAmong, TOGETHER } from "../../text/logs/figures.ts";
import { HOUR } from "../../text/units.ts";
import type { Observation } from "./observation.ts";

export interface Beginning {
  readonly cause: string;
  readonly count: number;
}

/** The most frequent first. */
export function tally(causes: readonly string[]): Beginning[] {
  const counts = grouped(causes, (cause) => cause.toLowerCase());
  return counts.map(([, all]) => ({ cause: all[0], count: all.length })).sort((a, b) => b.count - a.count);
}

/** What fails so soon after a change is taken to have begun with it, s. */
const AFTER_CHANGE = HOUR;

/** Who can take down whom. */
const LEVELS = ["domain", "host", "instance", "service"];

/** As the log says; where it does not, a change that it has at that time, or the failure of something further down. */
export function beginningsInLog({ subjects, outages, changes }: Observation, subject: number): Beginning[] {
  const level = (i: number) => LEVELS.indexOf(subjects[i].kind);
  const below = subjects.flatMap(({ name }, i) =>
    (level(i) < level(subject) ? outages[i] : []).map(({ start }) => ({
      name: `failure of ${name}`,
      from: start - TOGETHER,
      until: start + TOGETHER,
    })),
  );
  const others = [...changes.map((one) => ({ ...one, until: one.until + AFTER_CHANGE })), ...below];
  others.sort((a, b) => a.from - b.from);
  let next = 0;
  let longest: (typeof others)[number] | undefined;
  const causes = failuresAmong(outages[subject]).flatMap(([{ start, cause }]) => {
    for (; others[next]?.from <= start; next++)
      if (others[next].until > (longest?.until ?? -Infinity)) longest = others[next];
    return cause || (longest !== undefined && start <= longest.until ? longest.name : []);
  });
  return tally(causes);
}
