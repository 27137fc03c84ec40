/**
 * The schema of service level objectives (SLOs): a long-run availability, or targets that a percentage of
 * years must meet.
 */
import type { YearObjective } from "../../model/services.ts";
import { isMap } from "../paths.ts";
import { InvalidValueError } from "./config-node.ts";
import { map } from "./maps.ts";
import { quantity } from "./quantities.ts";
import { either, list, optional, type Type } from "./type.ts";

const share = quantity("percentage", { isPositive: true, most: 1, isChosen: true });

const objectiveMap = map({
  availability: optional(share, "availability target for each year; without `years`, for the long run"),
  longest: optional(
    quantity("duration", { isPositive: true, isChosen: true }),
    "maximum duration of a single outage in a year",
  ),
  years: optional(share, "percentage of years that must meet `availability` and `longest`"),
});

/**
 * The schema type of one SLO written as a map. A map without the key `years`, such as `{availability:
 * 99.9%}`, is parsed into a single number: the long-run availability target.
 */
const singleObjective: Type<number | YearObjective> = {
  ...objectiveMap,
  read: (node) => {
    const { availability, longest, years } = objectiveMap.read(node);
    if (!node.hasNoErrors) return Number.NaN;
    if (availability === undefined && longest === undefined)
      throw new InvalidValueError(
        'the SLO has no target; specify "availability" or "longest": {availability: 99.9%, longest: 1h, years: 95%}',
      );
    if (years === 1)
      throw new InvalidValueError(
        "a simulation cannot show that every year meets the SLO; specify less than 100%, such as years: 99%",
      );
    if (years !== undefined) return { availability, longest, years };
    if (availability !== undefined && longest === undefined) return availability;
    throw new InvalidValueError(
      '"longest" requires the percentage of years that must meet it; specify, for example, years: 95%',
    );
  },
};

const objectiveList = list(either(singleObjective, share, isMap));

export const objectives: Type<readonly (number | YearObjective)[]> = {
  ...objectiveList,
  words: "an SLO: 99.95%, {availability: 99.9%, longest: 1h, years: 95%}, or a list of these",
  settings: objectiveMap.settings,
  read: (node) => {
    const parsed = objectiveList.read(node);
    if (node.hasNoErrors && parsed.filter((objective) => typeof objective === "number").length > 1)
      throw new InvalidValueError(
        'a service can have only one long-run availability SLO; add "years" to the others',
      );
    return parsed;
  },
};
