/**
 * Renders the scenario patch, the platform setting and the side effects of each helpful change, and the table
 * of all changes.
 */
import { stringify } from "yaml";
import type { Advice, AdvisedChange } from "../../../analysis/advise/advice.ts";
import { formatRoughValue } from "../../../text/format/rough.ts";
import {
  type Blocks,
  code,
  numericColumn,
  quietLine,
  type Section,
  section,
  table,
  text,
} from "../../document/document.ts";
import {
  allAdvisedChanges,
  changeOutcomeText,
  formatAdviceEstimate,
  formatSaving,
  moneyScaleOf,
} from "./phrases.ts";
import { changeImpactSentences } from "./summary.ts";

export const COMMAND_PLACEHOLDERS_NOTE =
  "quorate never runs these commands. Replace the placeholders in capitals, such as NAMESPACE or NAME_OF_web-1; quorate import supplies most real names. If Helm, an operator or GitOps manages an object, make the change there.";

export const SAVINGS_OVERLAP_NOTE = "Savings overlap, so never add them up.";

/** Returns the changes that are worth describing in full: the helpful ones, and those that an SLO needs. */
export function changesWorthDescribing(advice: Advice): AdvisedChange[] {
  const { cheapest, fewest } = advice.to_meet_slos ?? {};
  const needed = [...(cheapest?.changes ?? []), ...(fewest?.changes ?? [])];
  return [...advice.plan, ...advice.alternatives, ...advice.rejected.filter(({ id }) => needed.includes(id))];
}

export function changeSection(change: AdvisedChange, advice: Advice): Section | undefined {
  const { title, kind, status, after_steps: steps, setting, patch, side_effects, confirmed } = change;
  const isStep = status === "planned";
  const basis = steps === 0 ? "the scenario as it is" : `the first ${steps > 1 ? `${steps} steps` : "step"}`;
  return section(
    {
      title: isStep ? `${steps + 1}. ${title} (${kind})` : `${title} (${kind}; ${changeOutcomeText(change)})`,
    },
    text(
      ...changeImpactSentences(change, advice),
      change.precondition,
      side_effects,
      quietLine(
        `The saving is measured on top of ${basis}${confirmed ? "" : ", and not confirmed on fresh seeds"}.`,
      ),
    ),
    text("The scenario patch, in the syntax of a variant:"),
    code(patchText(patch)),
    setting.language === "text"
      ? text(...setting.text.split(/\n+/))
      : [text(`The real setting (${LANGUAGES[setting.language]}):`), code(setting.text)],
    text(setting.source !== null && quietLine(`Source: ${setting.source}`)),
  );
}

const LANGUAGES = { powershell: "PowerCLI", sh: "shell", yaml: "Kubernetes YAML" };

/** Formats a patch with one line for each path. */
export function patchText(patch: AdvisedChange["patch"]): string {
  const flow = (value: unknown): string =>
    stringify(value, {
      collectionStyle: "flow",
      lineWidth: 0,
      flowCollectionPadding: false,
      blockQuote: false,
    }).trim();
  return Object.entries(patch)
    .map(([path, value]) => `${flow(path)}: ${flow(value)}`)
    .join("\n");
}

export function allChangesTable(advice: Advice): Blocks {
  const scale = moneyScaleOf(advice);
  return table("All changes that were tried", allAdvisedChanges(advice), [
    ["change", ({ title }) => title],
    [{ title: "kind", isOptional: true }, ({ kind }) => kind],
    [numericColumn("saves per year"), ({ saving_s_per_year }) => formatSaving(saving_s_per_year)],
    [
      { ...numericColumn("worth per year"), isOptional: true },
      ({ value_per_year: value }) =>
        value !== null && Number(value.lower) > 0 && formatAdviceEstimate(value, scale),
    ],
    [
      { ...numericColumn("costs per year"), isOptional: true },
      ({ cost_per_year: cost }) => (cost ? formatRoughValue(cost, scale) : undefined),
    ],
    ["outcome", changeOutcomeText],
  ]);
}
