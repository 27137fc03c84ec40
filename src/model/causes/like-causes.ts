/** Groups the root causes of like domains that a scenario lists one by one. */
import type { Model } from "../model.ts";
import { causeNames } from "../parts.ts";

/**
 * Returns a name for each root cause. One failure mode of several single domains of one kind gets one name,
 * such as "mains outage" for `mains-a` and `mains-b`. Any other cause keeps its own.
 */
export function likeCauseNames(model: Model): string[] {
  const names = causeNames(model);
  const singles = [...Map.groupBy(model.processes, ({ cause }) => cause)].flatMap(
    ([cause, [first, ...others]]) => {
      if (others.length > 0 || first.owner !== "domain") return [];
      const { name, level } = model.domains[first.subject];
      if (!names[cause].startsWith(`${name} `)) return [];
      return {
        cause,
        level,
        stem: name.replace(/[-_.][^-_.]+$|\d+$/, ""),
        mode: names[cause].slice(name.length),
      };
    },
  );
  for (const [, like] of Map.groupBy(singles, ({ level, mode }) => level + mode)) {
    const [{ level, stem, mode }] = like;
    const name = like.every((each) => each.stem === stem) ? stem : level;
    if (like.length > 1) for (const { cause } of like) names[cause] = name + mode;
  }
  return names;
}
