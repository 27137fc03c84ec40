/** Parses and evaluates label and node selectors as the Kubernetes scheduler does. */
import { z } from "zod";
import { LENIENT_KUBERNETES_LABELS, optionalList } from "./kubernetes.ts";

type Labels = Readonly<Record<string, string>>;

const REQUIREMENT = z.object({
  key: z.string(),
  operator: z.enum(["In", "NotIn", "Exists", "DoesNotExist", "Gt", "Lt"]),
  values: optionalList(z.union([z.string(), z.number(), z.boolean()]).transform(String)),
});

export const LABEL_SELECTOR = z.object({
  matchLabels: LENIENT_KUBERNETES_LABELS,
  matchExpressions: optionalList(REQUIREMENT),
});

export const NODE_SELECTOR_TERM = z.object({
  matchExpressions: optionalList(REQUIREMENT),
  matchFields: optionalList(REQUIREMENT),
});

export type LabelRequirement = z.infer<typeof REQUIREMENT>;

export const HOSTNAME_LABEL = "kubernetes.io/hostname";

/** Converts labels that must match exactly to requirements. */
export function exactLabelRequirements(labels: Labels): LabelRequirement[] {
  return Object.entries(labels).map(([key, value]) => ({ key, operator: "In", values: [value] }));
}

export function labelRequirementsOf(selector: z.infer<typeof LABEL_SELECTOR>): LabelRequirement[] {
  return [...exactLabelRequirements(selector.matchLabels), ...selector.matchExpressions];
}

/** Returns true if `labels` meet all `requirements` (`Requirement.Matches` in apimachinery). */
export function meetsLabelRequirements(requirements: readonly LabelRequirement[], labels: Labels): boolean {
  const integer = (text = "") => (/^[+-]?\d+$/.test(text) ? Number(text) : Number.NaN);
  return requirements.every(({ key, operator, values }) => {
    const value = Object.hasOwn(labels, key) ? labels[key] : undefined;
    if (operator === "Gt") return integer(value) > integer(values[0]);
    if (operator === "Lt") return integer(value) < integer(values[0]);
    if (operator === "Exists" || operator === "DoesNotExist")
      return (value !== undefined) === (operator === "Exists");
    return (value !== undefined && values.includes(value)) === (operator === "In");
  });
}

/**
 * Returns true if a node matches at least one of `terms`. An empty term matches no node, and the only field
 * that a term can select is `metadata.name` (nodeaffinity.go in component-helpers).
 */
export function matchesAnyNodeSelectorTerm(
  terms: readonly z.infer<typeof NODE_SELECTOR_TERM>[],
  name: string,
  labels: Labels,
): boolean {
  return terms.some(
    ({ matchExpressions, matchFields }) =>
      matchExpressions.length + matchFields.length > 0 &&
      meetsLabelRequirements(matchExpressions, labels) &&
      meetsLabelRequirements(matchFields, { "metadata.name": name }),
  );
}
