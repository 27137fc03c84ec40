/**
 * Limits the single points of failure that are reported for pods. A cluster can have hundreds of workloads
 * with the same weakness, so the likeliest cases are described and the others are summarized.
 */
import type { Model } from "../../model/model.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import type { WarningFinding } from "../catalog.ts";
import type {
  CertainSinglePoint,
  PossibleSinglePoints,
  RedundantGroup,
  SinglePointsByCertainty,
} from "./fatal-losses.ts";
import type { HostOrDomainId, SinglePointFinder } from "./single-points.ts";

/**
 * The maximum number of workloads that get their own warnings for each kind of host or domain. The rest share
 * a summary.
 */
const DESCRIBED_MAX = 3;

/** Returns the instance group of the first member of `of`, if all members are pods. */
export function podGroupOf({ instances, groups }: Model, { parts }: RedundantGroup): number | undefined {
  const arePods = parts.every(
    ({ kind, index }) => kind === "instance" && groups[instances[index].group].workload !== undefined,
  );
  return arePods ? instances[parts[0].index].group : undefined;
}

/**
 * Returns the noun that a warning about the pods of `group` uses for `point`, such as "node", "hypervisor" or
 * "rack".
 */
export function failurePointNounForPods(
  model: Model,
  points: SinglePointFinder,
  group: number,
  point: HostOrDomainId,
): string {
  const family = points.familyOf(point);
  if (typeof family === "string") return family;
  if (family === model.groups[group].cluster) return "node";
  return model.hosts[point - model.domains.length].nestedIn === undefined
    ? "hypervisor"
    : points.hostNoun(family);
}

/**
 * Splits the single points of failure in two. `described` holds those that get their own warning. `summaries`
 * holds the summary warnings for the rest, which all concern pods.
 */
export function summarizePodSinglePoints(
  model: Model,
  points: SinglePointFinder,
  { certain, possible }: SinglePointsByCertainty,
): { described: SinglePointsByCertainty; summaries: WarningFinding[] } {
  const ofPods = [
    ...certain.map((loss) => ({ loss, point: loss.point, probability: 1, placements: undefined })),
    ...possible.map((loss) => ({ ...loss, loss, point: loss.points[0] })),
  ].flatMap((each) => {
    const group = points.isArray(each.point) ? undefined : podGroupOf(model, each.loss.of);
    return group === undefined ? [] : [{ ...each, group }];
  });
  const omitted = new Set<CertainSinglePoint | PossibleSinglePoints>();
  const summaries = groupByKey(ofPods, ({ point }) => points.familyOf(point)).flatMap(
    ([, same]): WarningFinding[] => {
      const likeliestFirst = same.toSorted((a, b) => b.probability - a.probability);
      const others = groupByKey(likeliestFirst, ({ loss }) => loss.of)
        .slice(DESCRIBED_MAX)
        .flatMap(([, losses]) => losses);
      if (others.length === 0) return [];
      for (const { loss } of others) omitted.add(loss);
      const [{ group, point, probability, placements }] = others;
      const figures = {
        domain_kind: failurePointNounForPods(model, points, group, point),
        probability,
        placements,
      };
      return [
        { code: "more-single-points", parts: [...new Set(others.map(({ loss }) => loss.of.name))], figures },
      ];
    },
  );
  const isDescribed = (loss: CertainSinglePoint | PossibleSinglePoints): boolean => !omitted.has(loss);
  return {
    described: { certain: certain.filter(isDescribed), possible: possible.filter(isDescribed) },
    summaries,
  };
}
