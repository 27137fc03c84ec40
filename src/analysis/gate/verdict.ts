/** Determines the reasons why a change fails the gate of `quorate compare --against`. */

import type { Result } from "../../metrics/estimates/result.ts";
import type { Model } from "../../model/model.ts";
import type { RegressionGateRequest } from "../../runner/checkpoints/request.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import { formatAbridgedNameList } from "../../text/format/name-list.ts";
import { gainedSinglePoints } from "../../warnings/single-points/gained-single-points.ts";
import { describeDowntimeRegressions, isDowntimeDifference } from "../compare/expected-changes.ts";
import type { Difference } from "../study/differences/difference.ts";
import type { ServiceMatch } from "./matching.ts";

/**
 * The data from which the gate is decided. `models` and `runs` list the earlier version and then the current
 * one, or only the current one for a new scenario.
 */
export interface GateEvidence {
  readonly models: readonly Model[];
  readonly runs: readonly Result[];
  readonly match: ServiceMatch;
  readonly expected: readonly Difference[];
}

const listed = (names: readonly string[]): string => formatAbridgedNameList(names, 3, " and ");

/**
 * Returns a clause for each reason why the change fails the gate. `failOn` is the mildest SLO verdict that
 * counts as a failure.
 */
export function gateFailures(
  evidence: GateEvidence,
  request: RegressionGateRequest,
  failOn: string,
): string[] {
  const { models, match, expected } = evidence;
  if (models.length === 1) return newlyMissed(evidence, failOn);
  const { removed, added, formerNames } = match;
  const isUnmatched = removed.length > 0 && added.length > 0 && !request.accepts_unmatched;
  const unmatched = `${listed(removed)} disappeared and ${listed(added)} appeared, so they were not compared; map them with --renamed OLD=NEW, or pass --accept-unmatched`;
  return [
    ...(isUnmatched ? [unmatched] : []),
    ...newlyMissed(evidence, failOn),
    ...groupByKey(gainedSinglePoints(models[0], models[1], formerNames), ({ point }) => point).map(
      ([point, all]) =>
        `${point} is now a single point of failure for ${listed(all.map(({ service }) => service))}`,
    ),
    ...describeDowntimeRegressions(expected, request.tolerate_s),
    ...(request.accepts_data_loss ? [] : dataRegressions(evidence)),
  ];
}

/**
 * Returns the services whose downtime is estimated to rise by more than `tolerate` seconds a year, although
 * the confidence interval does not confirm it.
 */
export function servicesWithUnconfirmedRise(expected: readonly Difference[], tolerate: number): string[] {
  const downtimes = expected.filter(isDowntimeDifference);
  return groupByKey(downtimes, ({ service }) => service).flatMap(([service, rows]) =>
    rows.every(({ estimate, lower }) => estimate > tolerate && lower <= tolerate) ? service : [],
  );
}

function dataRegressions({ models: [before, now], match, expected }: GateEvidence): string[] {
  // More frequent data loss is not a regression if less data is lost in total, as when a standby is added to
  // a service that had only backups.
  const worse = expected.flatMap(({ service, metric, estimate, verdict }) => {
    if (metric !== "data_lost_per_year" || estimate <= 0) return [];
    const chance = expected.find((row) => row.service === service && row.metric === "chance_of_data_loss");
    return verdict === "worse" || chance?.verdict === "worse" ? service : [];
  });
  const hadData = new Set(before.data?.map(({ service }) => before.services[service].name));
  const dropped = now.services.flatMap(({ name, hasData }) =>
    !hasData && hadData.has(match.formerNames.get(name) ?? name) ? name : [],
  );
  return [
    worse.length > 0 && `the expected data loss of ${listed(worse)} rose`,
    dropped.length > 0 && `the data loss of ${listed(dropped)} is no longer simulated`,
  ].flatMap((clause) => (clause ? `${clause}; if that is intended, pass --accept-data-loss` : []));
}

function newlyMissed({ runs, match, expected }: GateEvidence, failOn: string): string[] {
  const [now, before] = runs.toReversed();
  return now.services.flatMap(({ name, thresholds }) => {
    const formerName = match.formerNames.get(name) ?? name;
    const earlier = before?.services.find((service) => service.name === formerName)?.thresholds ?? [];
    const changes = expected.filter(({ service, verdict }) => service === name && verdict !== "alike");
    const isNoise = changes.length > 0 && changes.every(({ verdict }) => verdict === "undecided");
    return thresholds.flatMap(({ words, verdict, measure }) => {
      const same = earlier.find((slo) => slo.words === words);
      // If the target of an SLO was edited, compare it with the SLO that it replaces: an earlier SLO with the
      // same measure that no longer exists.
      const was =
        same ??
        earlier.find(
          (slo) => slo.measure === measure && thresholds.every((kept) => kept.words !== slo.words),
        );
      if (
        (verdict !== "missed" && verdict !== failOn) ||
        was?.verdict === "missed" ||
        was?.verdict === verdict
      )
        return [];
      // Sampling error alone can change the verdict of an SLO near its target to or from "undecided". Such a
      // change does not fail the gate if the differences between the two runs for this service are all
      // "undecided" too. Differences with the verdict "alike" are ignored.
      if (isNoise && same !== undefined && [same.verdict, verdict].includes("undecided")) return [];
      return `${name} ${verdict === "missed" ? "now misses" : "is no longer shown to meet"} its SLO (${words})`;
    });
  });
}
