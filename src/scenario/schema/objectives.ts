/** What is promised of a service: its availability in the long run, and what so many years in a hundred keep to. */
import type { YearObjective } from "../../model/services.ts";
import { isMap } from "../paths.ts";
import { Wrong } from "./given.ts";
import { quantity } from "./quantities.ts";
import { either, list, map, optional, type Type } from "./type.ts";

const share = quantity("percentage", { isPositive: true, most: 1, isChosen: true });

const written = map({
  availability: optional(share, "availability target for each year; without `years`, for the long run"),
  longest: optional(
    quantity("duration", { isPositive: true, isChosen: true }),
    "maximum duration of a single outage in a year",
  ),
  years: optional(share, "percentage of years that must meet `availability` and `longest`"),
});

/** A number is the availability in the long run. */
const one: Type<number | YearObjective> = {
  ...written,
  read: (given) => {
    const { availability, longest, years } = written.read(given);
    if (!given.isRight) return Number.NaN;
    if (availability === undefined && longest === undefined)
      throw new Wrong(
        'the SLO has no target; specify "availability" or "longest": {availability: 99.9%, longest: 1h, years: 95%}',
      );
    if (years === 1)
      throw new Wrong(
        "a simulation cannot show that every year meets the SLO; specify less than 100%, such as years: 99%",
      );
    if (years !== undefined) return { availability, longest, years };
    if (availability !== undefined && longest === undefined) return availability;
    throw new Wrong(
      '"longest" requires the percentage of years that must meet it; specify, for example, years: 95%',
    );
  },
};

const several = list(either(one, share, isMap));

export const objectives: Type<readonly (number | YearObjective)[]> = {
  ...several,
  words: "an SLO: 99.95%, {availability: 99.9%, longest: 1h, years: 95%}, or a list of these",
  settings: written.settings,
  read: (given) => {
    const all = several.read(given);
    if (given.isRight && all.filter((objective) => typeof objective === "number").length > 1)
      throw new Wrong('a service can have only one long-run availability SLO; add "years" to the others');
    return all;
  },
};
