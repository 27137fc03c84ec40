/** What the loss of each part would interrupt: simulated, not guessed. */

import type { Deed } from "../../analysis/live/acts.ts";
import type { Interruption } from "../../engine/hand.ts";
import { formatDuration } from "../../text/format/format.ts";
import { grouped } from "../../text/format/grouped.ts";
import { nameList } from "../../text/format/name-list.ts";
import type { SitePlan } from "./plan.ts";

/** By part, for those that have been looked at. */
export type Fates = ReadonlyMap<number, readonly Interruption[]>;

/** A part is lost, and what follows is looked at, for so long, s. */
export const LOOK_AHEAD = 3600;

/** What is shorter, as an election is, says nothing about where things stand, s. */
const BLIP = 10;
const NAMES_MAX = 5;

/** What is to be tried of these parts. */
export function lossesOf({ fullNames }: SitePlan, parts: readonly number[]): Deed[] {
  return parts.map((part) => ({ verb: "fail", part: fullNames[part] }));
}

/** From what came of that. */
export function fatesOf(parts: readonly number[], outcomes: readonly Interruption[][]): Fates {
  return new Map(parts.map((part, i) => [part, outcomes[i].filter(({ down }) => down >= BLIP)]));
}

/** What is worse than it was: services that a part did not interrupt then, or only for a while. */
export function worseThan(before: Fates, now: Fates): Fates {
  const wasBetter = (part: number, { service, lasts }: Interruption) =>
    before.get(part)?.every((then) => then.service !== service || (lasts && !then.lasts));
  return new Map([...now].map(([part, all]) => [part, all.filter((one) => wasBetter(part, one))]));
}

/** Returns sentences such as "If rack-1 fails, api is down for up to 2 min." Sustained outages come first. */
export function fateSentences({ model, names }: SitePlan, fates: Fates): { text: string; lasts: boolean }[] {
  const all = [...fates].flatMap(([part, own]) => own.map((one) => ({ ...one, part })));
  return [true, false].flatMap((lasts) => {
    const byService = grouped(
      all.filter((one) => one.lasts === lasts),
      ({ service }) => service,
    );
    return grouped(byService, ([, own]) => String(own.map(({ part }) => part))).map(([, alike]) => {
      const services = nameList(
        alike.map(([service]) => model.services[service].name),
        NAMES_MAX,
      );
      const parts = alike[0][1].map(({ part }) => names[part]);
      const longest = alike.flatMap(([, own]) => own).reduce((most, { down }) => Math.max(most, down), 0);
      const failed = `${parts.length > 1 ? "any one of " : ""}${nameList(parts, NAMES_MAX)}`;
      const subject = `${services} ${alike.length > 1 ? "are" : "is"}`;
      const text = lasts
        ? `Single point of failure: if ${failed} fails, ${subject} still down 1 h later.`
        : `If ${failed} fails, ${subject} down for up to ${formatDuration(longest)}.`;
      return { text, lasts };
    });
  });
}
