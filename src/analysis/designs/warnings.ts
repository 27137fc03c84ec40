/** Gives the designs that a search reports the warnings that a run gives about its replications. */
import { isWidenedForUnseenFailures } from "../../metrics/definitions/service/account-margins.ts";
import { unavailabilitiesOfRun } from "../../metrics/definitions/service/unavailability.ts";
import {
  describeWorstUnseenFailure,
  unseenFailureWarnings,
} from "../../metrics/estimates/unseen-warnings.ts";
import { smallSampleWarnings } from "../../metrics/estimates/warnings.ts";
import { mechanismWarnings } from "../../runner/evaluation/warnings.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import { formatAbridgedNameList } from "../../text/format/name-list.ts";
import type { WarningFinding } from "../../warnings/catalog.ts";
import { toWarning, type Warning } from "../../warnings/warning.ts";
import type { DesignEvaluation } from "./design-evaluation.ts";

/** The maximum number of designs that a warning names. */
const NAMES_MAX = 3;

/**
 * Returns the warnings about the `evaluations`, which are keyed by the names of their designs. Only the
 * services in `reported` get warnings.
 */
export function warningsOfSearchedDesigns(
  evaluations: ReadonlyMap<string, DesignEvaluation | undefined>,
  reported: readonly string[],
  confidence: number,
): Warning[] {
  const found = [...evaluations].flatMap(([name, evaluation]) =>
    evaluation?.replications
      ? warningsOf(evaluation, reported, confidence).map((warning) => ({ name, warning }))
      : [],
  );
  return groupByKey(found, ({ warning }) => warning.message).map(([message, same]) => {
    const [{ warning }] = same;
    const names = formatAbridgedNameList(
      same.map(({ name }) => name),
      NAMES_MAX,
      " and ",
    );
    const remedy = warning.figures.needed === undefined ? "" : " That option belongs to quorate compare.";
    return { ...warning, message: `In ${names}: ${message}${remedy}` };
  });
}

function warningsOf(
  { accumulator }: DesignEvaluation,
  reported: readonly string[],
  confidence: number,
): Warning[] {
  const { model, services } = accumulator;
  const shown = [...services.keys()].filter((i) => reported.includes(model.services[i].name));
  const shares = unavailabilitiesOfRun(accumulator, confidence);
  const unseen = shown
    .filter((i) => isWidenedForUnseenFailures(shares[i]))
    .map((i) => describeWorstUnseenFailure(model.services[i].name, services[i], model.causes));
  const isHidden = (part: string): boolean =>
    !reported.includes(part) && model.services.some(({ name }) => name === part);
  const mechanisms = mechanismWarnings(accumulator).flatMap((warning) => {
    if (!warning.parts.some(isHidden)) return warning;
    const parts = warning.parts.filter((part) => !isHidden(part));
    return parts.length === 0 ? [] : toWarning({ ...warning, parts } as WarningFinding);
  });
  return [
    ...unseenFailureWarnings(unseen, { method: "chosen" }),
    ...smallSampleWarnings({
      model: { ...model, services: shown.map((i) => model.services[i]) },
      services: shown.map((i) => services[i]),
    }),
    ...mechanisms,
  ];
}
