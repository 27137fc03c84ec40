/** The schema of `hazards`: events, such as a flood, that start a failure mode on many components. */
import type { Distribution } from "../../kernel/distributions.ts";
import { checkExactlyOne, FAILURE_MODE_KEYS, lifetimeOf } from "./failures.ts";
import { map } from "./maps.ts";
import { percentage } from "./quantities.ts";
import { nameAtPathListType, nameAtPathType } from "./reference.ts";
import { durationDistribution } from "./time.ts";
import { optional, required, type SchemaType, type SchemaValueOf, word } from "./type.ts";

const { mtbf, afr, fit, lifetime } = FAILURE_MODE_KEYS;

const keys = map({
  per: optional(
    nameAtPathType,
    "creates an independent hazard in each location, which fails only what is there",
  ),
  mtbf: { ...mtbf, meaning: "mean time between events" },
  afr: { ...afr, meaning: "probability of an event within a year" },
  fit: { ...fit, meaning: "events per billion hours" },
  lifetime: { ...lifetime, meaning: "distribution of the time between events" },
  when: optional(
    nameAtPathType,
    "trigger instead of a rate: the failure of any of these hosts or domains, or the work on each target of a change",
  ),
  fail: required(nameAtPathListType, "hosts or domains that are exposed"),
  in: optional(nameAtPathType, "limits the exposed hosts to those in a domain"),
  mode: required(
    nameAtPathType,
    "their failure mode that an event starts, with its effect, team and repair time",
  ),
  chance: optional(percentage, "probability that an event fails each of them; by default 100%"),
  after: optional(durationDistribution, "delay from the event to each failure"),
  hits: optional(word("another"), "`another` means that a change breaks the wrong component"),
});

export interface HazardSpec extends SchemaValueOf<typeof keys> {
  /** The time between events, unless the hazard has a trigger. */
  readonly interval?: Distribution;
}

export const hazardType: SchemaType<HazardSpec> = {
  ...keys,
  read: (node) => {
    const values = keys.read(node);
    if (node.hasNoErrors) checkExactlyOne(node, values, ["mtbf", "afr", "fit", "lifetime", "when"], values);
    const { lifetime: interval, isAgeing } = lifetimeOf(node, values);
    if (isAgeing) node.report("a hazard has no age; specify one rate", ["afr"]);
    return { ...values, interval };
  },
};
