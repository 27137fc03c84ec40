/** What is promised of a service: its availability in the long run, and what so many years in a hundred keep to. */
import type { YearObjective } from "../../model/services.ts";
import { isMap } from "../paths.ts";
import { Wrong } from "./given.ts";
import { quantity } from "./quantities.ts";
import { either, list, map, optional, type Type } from "./type.ts";

const share = quantity("percentage", { isPositive: true, most: 1, isChosen: true });

const written = map({
  availability: optional(share, "of each of these years; without `years` in the long run"),
  longest: optional(
    quantity("duration", { isPositive: true, isChosen: true }),
    "no outage of these years lasts longer",
  ),
  years: optional(share, "share of the years that keep to both"),
});

/** A number is the availability in the long run. */
const one: Type<number | YearObjective> = {
  ...written,
  read: (given) => {
    const { availability, longest, years } = written.read(given);
    if (!given.isRight) return Number.NaN;
    if (availability === undefined && longest === undefined)
      throw new Wrong("say what is promised: {availability: 99.9%, longest: 1h, years: 95%}");
    if (years === 1) throw new Wrong("no simulation can show it of all years: years: 99%");
    if (years !== undefined) return { availability, longest, years };
    if (availability !== undefined && longest === undefined) return availability;
    throw new Wrong("some day any outage comes; say in how many years none may: years: 95%");
  },
};

const several = list(either(one, share, isMap));

export const objectives: Type<readonly (number | YearObjective)[]> = {
  ...several,
  words: "an availability: 99.95%; or {availability: 99.9%, longest: 1h, years: 95%}; several in a list",
  settings: written.settings,
  read: (given) => {
    const all = several.read(given);
    if (given.isRight && all.filter((objective) => typeof objective === "number").length > 1)
      throw new Wrong("one availability in the long run is enough; others need `years`");
    return all;
  },
};
