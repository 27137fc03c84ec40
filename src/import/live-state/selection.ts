/**
 * Selects the nodes and hosts for `whatif` to drain in turn (a roll), by name, wildcard, location, cluster or
 * label selector.
 */
import type { LiveSite, QuestionTarget } from "../../analysis/whatif/site.ts";
import { KUBECTL_NODE_PREFIX, targetNamed, targetsMatchingName } from "../../analysis/whatif/targets.ts";
import { matchesWildcard } from "../../text/wildcard.ts";
import { UsageError } from "../../usage-error.ts";
import { type LabelRequirement, meetsLabelRequirements } from "../formats/kubernetes-selectors.ts";
import { sortByName } from "../write/names.ts";

const SELECTOR_SIGN = /[=(!]/;
/** Matches one requirement of a label selector, with the comma after it. */
const REQUIREMENT =
  /\s*(!?)\s*([\w./-]+)\s*(?:(==?|!=)\s*([\w.-]*)|\s(in|notin)\s*\(([\w.,\s-]*)\))?\s*(?:,|$)/y;

/**
 * Returns the machines that the `selections` match, in the order of the selections. The matches of a single
 * pattern are sorted by name.
 */
export function selectedMachines(site: LiveSite, selections: readonly string[]): QuestionTarget[] {
  const machines = sortByName(site.targets.filter(isMachine), ({ name }) => name);
  const selected = selections.flatMap((selection) => {
    if (targetsMatchingName(site, selection).length > 0) return named(site, machines, selection);
    const members = ofCluster(site, machines, selection);
    if (members.length > 0) return members;
    if (SELECTOR_SIGN.test(selection)) return labeled(machines, selection);
    return selection
      .split(/[\s,]+/)
      .filter(Boolean)
      .flatMap((word) => named(site, machines, word));
  });
  if (selected.length === 0)
    throw new UsageError(
      "the selection to roll is empty; give names, a wildcard, a location or a label selector",
    );
  return [...new Set(selected)];
}

function isMachine({ domain, datastore }: QuestionTarget): boolean {
  return domain === undefined && datastore === undefined;
}

function named(site: LiveSite, machines: readonly QuestionTarget[], word: string): QuestionTarget[] {
  if (word.includes("*")) {
    const pattern = word.replace(KUBECTL_NODE_PREFIX, "").toLowerCase();
    const among = machines.filter(({ labels }) => labels !== undefined || !KUBECTL_NODE_PREFIX.test(word));
    // An alias counts only if no real name matches, because a node's alias is the name of its VM, which can
    // resemble the names of the hypervisors.
    const byName = among.filter(({ name }) => matchesWildcard(pattern, name));
    const found =
      byName.length > 0
        ? byName
        : among.filter(({ aliases }) => aliases.some((alias) => matchesWildcard(pattern, alias)));
    return orRefused(found, `no node or host matches ${JSON.stringify(word)}`);
  }
  if (targetsMatchingName(site, word).length === 0) {
    const members = ofCluster(site, machines, word);
    if (members.length > 0) return members;
    if (machines.some(({ labels = {} }) => Object.hasOwn(labels, word))) return labeled(machines, word);
  }
  const { name, kind, hosts } = targetNamed(site, word);
  const inside = new Set(hosts);
  return orRefused(
    machines.filter((machine) => inside.has(machine.hosts[0])),
    `the ${kind} ${name} holds no nodes or hosts`,
  );
}

/**
 * Returns the hosts of the cluster `name`, if there is one. Throws a UsageError if several have that name.
 */
function ofCluster(
  { model, clusters }: LiveSite,
  machines: readonly QuestionTarget[],
  name: string,
): QuestionTarget[] {
  const found = [...clusters.keys()].filter(
    (index) => clusters[index].name?.toLowerCase() === name.toLowerCase(),
  );
  if (found.length > 1)
    throw new UsageError(
      `${found.length} clusters are called ${JSON.stringify(name)}; give the hosts by name or with a wildcard`,
    );
  return machines.filter(({ hosts }) => model.hosts[hosts[0]].cluster === found[0]);
}

function labeled(machines: readonly QuestionTarget[], selector: string): QuestionTarget[] {
  const requirements = requirementsIn(selector);
  const found = machines.filter(
    ({ labels }) => labels !== undefined && meetsLabelRequirements(requirements, labels),
  );
  if (found.length > 0) return found;
  throw new UsageError(
    `no node has the labels ${JSON.stringify(selector)}; "kubectl get nodes --show-labels" lists them`,
  );
}

function orRefused(found: QuestionTarget[], problem: string): QuestionTarget[] {
  if (found.length === 0) throw new UsageError(`${problem}; run whatif without a question to list the names`);
  return found;
}

/** Parses a label selector in the syntax of `kubectl get -l`. */
function requirementsIn(selector: string): LabelRequirement[] {
  const requirements: LabelRequirement[] = [];
  for (let at = 0; at < selector.length; at = REQUIREMENT.lastIndex) {
    REQUIREMENT.lastIndex = at;
    const [text, not, key, sign, value, word, list] = REQUIREMENT.exec(selector) ?? [];
    if (text === undefined || (not && (sign ?? word)))
      throw new UsageError(
        `${JSON.stringify(selector)} is no valid label selector; write one such as "pool=web,zone in (a,b)"`,
      );
    if (sign) requirements.push({ key, operator: sign === "!=" ? "NotIn" : "In", values: [value] });
    else if (word)
      requirements.push({
        key,
        operator: word === "in" ? "In" : "NotIn",
        values: list.split(",").map((each) => each.trim()),
      });
    else requirements.push({ key, operator: not ? "DoesNotExist" : "Exists", values: [] });
  }
  return requirements;
}
