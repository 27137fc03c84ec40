/**
 * Suggests what to write instead of an unknown key. Suggested values are checked against the schema first, so
 * that following a suggestion does not lead to another error.
 */
import { parse } from "yaml";
import { isSourcedDefault } from "../../catalog/sourced-default.ts";
import { expectedOneOfText, mostSimilarName } from "../../text/nearest.ts";
import { formatKeyPath, isMap, type RawMap, valueAt } from "../paths.ts";
import type { ConfigNode } from "./config-node.ts";
import { DOMAIN_KINDS, domainKindImpliedBy } from "./kinds.ts";
import {
  formatValueForDisplay,
  type JsonSchema,
  type SchemaType,
  type Setting,
  type Settings,
  toFlowYaml,
} from "./type.ts";

/** The wrong keys that users commonly try, in camelCase, listed under the correct key. */
export const KEY_SYNONYMS: Readonly<Record<string, readonly string[]>> = {
  cpu: ["vcpu", "vcpus", "cpus"],
  memory: ["ram", "mem"],
  network: ["vmotion", "nic", "bandwidth"],
  copies: ["replicas", "size", "rf", "replicationFactor"],
  count: ["replicas", "number", "size", "amount"],
  hosts: ["nodes", "servers", "machines"],
  instances: ["vms", "guests", "pods"],
  in: ["affinity", "location", "place", "domain", "on"],
  prefer: ["home", "should", "shouldRun", "preferred", "preference"],
  apart: ["antiAffinity", "onePer", "failureDomain"],
  per: ["tenants", "each"],
  needs: ["depends", "dependsOn", "requires", "power"],
  spare: ["reserve", "hostFailures", "failover", "spareHosts"],
  recovery: ["ha"],
  storage: ["disks", "datastore", "san"],
  atOnce: ["parallel", "batch", "atATime", "maxUnavailable"],
  takes: ["during", "duration", "lasts", "each"],
  for: ["during", "duration", "lasts"],
  repair: ["for", "lasts", "takes", "during", "duration", "repairTime", "rollback"],
  lasts: ["runtime", "holds", "grace"],
  mtbf: ["every", "rate", "frequency", "mttf"],
  afr: ["rate", "share", "probability"],
  after: ["within", "delay"],
  failures: ["fails", "faults"],
  hits: ["together", "commonCause"],
  objective: ["sla", "slo"],
  availability: ["target", "uptime"],
  window: ["period", "timeWindow", "per", "over"],
  rolling: ["isRolling", "sliding"],
  excluding: ["exclude", "excludes", "except", "ignore", "without"],
  downtime: ["cost", "downtimeCost", "costPerHour"],
  people: ["staff", "team", "technicians", "engineers", "operators", "onCall"],
  response: ["arrival", "reaction"],
  onCall: ["night", "nights", "oncall", "afterHours"],
  hours: ["window", "windows", "schedule", "workingHours", "businessHours", "days"],
  pause: ["bake", "soak", "wait"],
  noticed: ["detected", "detection", "mttd"],
  tested: ["test", "tests", "proofTest", "testInterval", "hidden"],
  script: ["events", "faults", "outages", "replay", "record"],
  variants: ["compare", "scenarios"],
};

/**
 * Hints for unknown keys that renaming would not fix. Each entry pairs a line of valid YAML with the mistaken
 * keys that it is shown for. For example, a user who writes `masters` is shown `hosts: {controller: 3}`.
 */
export const UNKNOWN_KEYS_BY_EXAMPLE_LINE: Readonly<Record<string, readonly string[]>> = {
  "in: {a07: [esx01, esx02], a08: esx03..esx08}": ["names"],
  "failures: {part: {afr: 2%, repair: 1d}}": ["disks"],
  "failures: {bug: {chance: 1%, after: 5m..1h, noticed: 1h, repair: 1h}}": ["bad"],
  "lifetime: {weibull: {shape: 3, mean: 5y}}": ["weibull", "wear", "ages"],
  "hosts: {controller: 3}": ["controlPlane", "controllers", "masters"],
  "instances: {control-plane: 3, worker: 5}": ["kubernetes", "k8s"],
  "changes: {patches: {to: prod, every: 30d}}": ["patches", "patching", "updates", "upgrades"],
};

/** The JSON Schema `$ref` shared by the types that take a duration or a distribution of durations. */
const TIME = "#/$defs/time";

/**
 * Hints for unknown scenario keys that need more than a one-line fix. Each entry has the form `hint: [unknown
 * keys]`. For example, a user who writes `psu` is shown the first hint.
 */
const NOTES: Readonly<Record<string, readonly string[]>> = {
  "a per-host component is a domain: add `domains: {psu: {count: 2, per: esx}}`, and set `needs: 1 of psu` on the hosts":
    ["psu", "psus", "powerSupply", "powerSupplies", "parts"],
  "a witness is a domain: add `domains: {small-site: {}}`, and set `quorum: {corosync: [pve, small-site]}` on the service":
    ["witness", "qdevice", "quorumDevice", "qnetd", "arbiter", "arbitrator", "tiebreaker", "tieBreaker"],
  "a link between sites is a domain: add `domains: {link: {between: site}}`": ["between", "connects"],
  "array controllers are domains: add `domains: {controller: 2}`, and set `needs: 1 of controller` on the array":
    ["controllers", "controller"],
};

/**
 * Unknown keys that users write to say where a service's etcd runs. Each of them is answered with the hint
 * `ETCD_NOTE`.
 */
const ETCD_KEYS = ["etcd", "external", "externalEtcd", "stackedEtcd", "etcdTopology", "topology"];
const ETCD_NOTE =
  "write `stacked: false` for external etcd, or `stacked: true`; `quorum: {etcd: GROUP}` names its members";

/** Returns a suggestion for the unknown `key` in the map `node`, whose valid keys are `settings`. */
export function suggestKey(node: ConfigNode, key: string, settings: Settings): string {
  const known = Object.keys(settings);
  const correctKey = keyForSynonym(node, key, node.at(key).written, settings);
  if (correctKey !== undefined) {
    const value = suggestValue(node.at(correctKey), settings[correctKey].type, node.at(key).written);
    return value === undefined
      ? `the key for this is \`${correctKey}\``
      : `write \`${correctKey}: ${value}\``;
  }
  const choice = asChoice(node, key, settings);
  if (choice !== undefined) return choice;
  const line = Object.keys(UNKNOWN_KEYS_BY_EXAMPLE_LINE).find(
    (example) =>
      UNKNOWN_KEYS_BY_EXAMPLE_LINE[example].includes(camelCase(key)) && isValidLine(node, settings, example),
  );
  if (line !== undefined) return `write \`${line.replace("to: prod", `to: ${firstClusterName(node)}`)}\``;
  if (settings.stacked !== undefined && ETCD_KEYS.includes(camelCase(key))) return ETCD_NOTE;
  const note = Object.keys(NOTES).find((explanation) => NOTES[explanation].includes(camelCase(key)));
  if (note !== undefined) return note;
  return (
    asTypo(node, key, settings) ??
    asNestedKey(node, key, settings) ??
    asPlace(node, key, settings) ??
    expectedOneOfText(known)
  );
}

/** Returns the name of the scenario's first cluster, for examples that refer to a cluster. */
function firstClusterName({ root: { clusters } }: ConfigNode): string {
  return Object.keys(isMap(clusters) ? clusters : {})[0] ?? "prod";
}

/**
 * Treats the unknown `key` as a typo and suggests a valid key with a similar spelling, preferring one that is
 * not set yet and accepts the user's value.
 */
function asTypo(node: ConfigNode, key: string, settings: Settings): string | undefined {
  const similar = Object.keys(settings).filter((word) => mostSimilarName(key, [word]) !== undefined);
  const unset = similar.filter((word) => node.at(word).written === undefined);
  const valid = unset.filter((word) => node.at(word).accepts(settings[word].type, node.at(key).written));
  const word = mostSimilarName(key, valid) ?? mostSimilarName(key, similar);
  if (word === undefined) return undefined;
  const question = `did you mean ${JSON.stringify(word)}?`;
  if (valid.includes(word)) return question;
  return `${question} ${unset.includes(word) ? `It takes ${settings[word].type.words}` : "It is already set here"}`;
}

function isValidLine(node: ConfigNode, settings: Settings, line: string): boolean {
  const [[word, value]] = Object.entries(parse(line) as RawMap);
  return settings[word] !== undefined && node.at(word).accepts(settings[word].type, value);
}

/** Returns the settings that the map `node` would accept beside the keys that it has. */
function applicableSettings(node: ConfigNode, settings: Settings): [string, Setting<unknown>][] {
  return Object.entries(settings).filter(
    ([, { onlyWith }]) => onlyWith === undefined || node.at(onlyWith).written !== undefined,
  );
}

function camelCase(key: string): string {
  return key.replaceAll(/[\s_-]+(\w)/g, (_, letter: string) => letter.toUpperCase());
}

/**
 * Returns the correct key for the synonym `key`, preferring one that accepts the value. For example, `rate`
 * can mean `mtbf: 2 per year` or `afr: 8%`.
 */
function keyForSynonym(
  node: ConfigNode,
  key: string,
  written: unknown,
  settings: Settings,
): string | undefined {
  const words = Object.keys(settings).filter((word) => KEY_SYNONYMS[word]?.includes(camelCase(key)));
  return words.find((word) => node.accepts(settings[word].type, written)) ?? words[0];
}

/**
 * Suggests a fix if the unknown `key` is really a value of another key (`masakari: true`), or an option of
 * such a value (`witness: office` next to `storage: vsan`).
 */
function asChoice(node: ConfigNode, key: string, settings: Settings): string | undefined {
  const { written } = node.at(key);
  for (const [word, { type }] of applicableSettings(node, settings)) {
    if (type.settings !== undefined || type.each !== undefined) continue;
    const at = node.at(word);
    const [chosen = String(at.value), inside = {}] = Object.entries(isMap(at.value) ? at.value : {})[0] ?? [];
    const possible = (option: string): RawMap[] => [
      { [option]: written },
      { [option]: {} },
      { [chosen]: { ...(inside as RawMap), [option]: written } },
    ];
    // `possible` lists three ways to move the unknown `key` under the setting `word`. For example:
    // - as its value, keeping what the user wrote: `storage: {vsan: {witness: office}}` for a stray `vsan:
    //   {witness: office}`
    // - as its value alone: `recovery: masakari` for a stray `masakari: true`
    // - inside its current value: `storage: {vsan: {witness: office}}` for a stray `witness: office`
    //
    // Take the first that the schema accepts. Skip any that is also valid with "?" in place of `key`, because
    // any name would match there.
    const accepted = possible(key).find(
      (candidate, i) => at.accepts(type, candidate) && !at.accepts(type, possible("?")[i]),
    );
    if (accepted === undefined) continue;
    const [[choice, options]] = Object.entries(accepted);
    const hasNoOptions = isMap(options) && Object.keys(options).length === 0;
    return `write \`${word}: ${toFlowYaml(hasNoOptions ? choice : accepted)}\``;
  }
  return undefined;
}

/**
 * Suggests a fix if `key` belongs at a deeper level. For example, the `mtbf` of a domain belongs in one of
 * its `failures`.
 */
function asNestedKey(node: ConfigNode, key: string, settings: Settings): string | undefined {
  const { written } = node.at(key);
  for (const [outer, { type, isRequired }] of applicableSettings(node, settings)) {
    const { settings: inner = {}, besides = {} } = type.each ?? type;
    const word = Object.hasOwn(inner, key) ? key : keyForSynonym(node, key, written, inner);
    if (word === undefined) continue;
    const parent = node.at(outer);
    const names = Object.keys(isMap(parent.written) ? parent.written : (parent.defaults ?? {}));
    const [name = "NAME"] = names.filter((entryName) => entryName !== "from");
    const entry = type.each === undefined ? parent : parent.at(name);
    const line = (value: unknown, besides = {}) => {
      const inside = { [word]: value, ...besides };
      return `${outer}: ${toFlowYaml(type.each === undefined ? inside : { [name]: inside })}`;
    };
    if (isRequired) {
      // The valid keys of a cluster depend on its other keys, so validate the suggestion together with the
      // cluster's existing keys.
      const rest = isMap(entry.written)
        ? entry.written
        : Object.values(parse(exampleValueText(type) ?? "{}"))[0];
      const validValue = [written, withCorrectKeys(node, inner[word].type, written)].find((candidate) =>
        parent.accepts(type, { [name]: { ...(rest as RawMap), [word]: candidate } }),
      );
      return validValue === undefined
        ? `this key belongs at ${formatKeyPath([...entry.path, word])}`
        : `write \`${line(validValue)}\``;
    }
    const value = suggestValue(entry.at(word), inner[word].type, written);
    const fullLine = line(value, entry.isAbsent ? besides : {});
    if (value !== undefined && isValidLine(node, settings, fullLine)) return `write \`${fullLine}\``;
  }
  return undefined;
}

/**
 * Suggests a fix if the unknown `key` is a kind of failure domain, such as `rack` or `zone`. Failure domains
 * must be declared under the scenario key `domains` and referred to by name.
 */
function asPlace(node: ConfigNode, key: string, settings: Settings): string | undefined {
  const kind = domainKindImpliedBy(key);
  if (kind === undefined) return undefined;
  const { written } = node.at(key);
  // An unknown key that repeats the domain's own kind, such as `battery: 10m` on a battery, most likely means
  // the ride-through time (`lasts`).
  const isItself = settings.lasts !== undefined && domainKindImpliedBy(String(node.path.at(-1))) === kind;
  if (isItself && node.accepts(settings.lasts.type, written)) return `write \`lasts: ${written}\``;
  const isPlace = DOMAIN_KINDS[kind].isPlace === true;
  // In a failure domain's entry, a count such as `racks: 4` says what the domain contains, not where it is.
  // There, suggest the location key `in` only if the value is a name.
  if (isPlace && settings.in !== undefined && (node.path[0] !== "domains" || isName(written))) {
    const { domains } = node.root;
    const declared = Object.entries(isMap(domains) ? domains : {});
    const isDeclared = declared.some(
      ([name, entry]) => (valueAt(entry, ["kind"]) ?? domainKindImpliedBy(name)) === kind,
    );
    const namesOneDomain = isName(written) && (isDeclared || domainKindImpliedBy(written) === kind);
    const line = namesOneDomain
      ? `in: ${written}`
      : `${settings.spread === undefined ? "in" : "spread"}: ${kind}`;
    if (isDeclared) return `write \`${line}\``;
    const domain = namesOneDomain ? `${written}: {}` : `${kind}: {}`;
    return `no ${kind} is defined; add \`domains: {${domain}}\`, and place hosts or domains there with \`in\``;
  }
  const names = isMap(written) ? Object.keys(written) : [written].flat().filter(isName);
  const isNamed =
    names.length > 0 && (!isMap(written) || names.every((name) => domainKindImpliedBy(name) === kind));
  const declarations = names.map(
    (name) => `${name}: ${domainKindImpliedBy(name) === kind ? "{}" : `{kind: ${kind}}`}`,
  );
  const number = isMap(written) ? written.count : written;
  const count = Number.isInteger(number) && Number(number) > 0 ? number : "{}";
  const domains = isNamed ? declarations.join(", ") : `${kind}: ${count}`;
  return `write \`domains: {${domains}}\`${settings.domains === undefined ? " at the top level" : ""}`;
}

const isName = (written: unknown): written is string =>
  typeof written === "string" && /^[a-z][\w-]*$/i.test(written);

/**
 * The maximum length of a suggested value, in characters. A longer one would be cut off when the message is
 * printed.
 */
const LINE_MAX = 250;

/**
 * Returns a valid value of `type` to suggest: `written` itself, `written` with its keys corrected, or else an
 * example.
 */
function suggestValue(node: ConfigNode, type: SchemaType<unknown>, written: unknown): string | undefined {
  // Do not suggest an example value for a name or location, because the example name would not exist in this
  // scenario.
  const example = type.isName ? undefined : exampleValueText(type);
  const possible = [written, withCorrectKeys(node, type, written), example && parse(example)];
  const accepted = possible.find((candidate) => candidate !== undefined && node.accepts(type, candidate));
  const text = accepted === undefined ? undefined : toFlowYaml(accepted);
  return text !== undefined && text.length <= LINE_MAX ? text : undefined;
}

/**
 * Wraps the user's value `written` in a map with one entry, so that `5` becomes `{esx: 5}`. If the map has
 * exactly one default entry, its name is used. Otherwise the name comes from the schema's example.
 */
function underName(
  { defaults, path, root }: ConfigNode,
  type: SchemaType<unknown>,
  written: unknown,
): RawMap {
  const [typical = "NAME"] = Object.keys(parse(type.example ?? "{}"));
  // An instance group cannot have the name of a host group in the same cluster.
  const isTaken =
    path[2] === "instances" && valueAt(root, [...path.slice(0, 2), "hosts", typical]) !== undefined;
  const example = isTaken ? `${typical}-vm` : typical;
  const known = isSourcedDefault(defaults) ? [] : Object.keys(defaults ?? {});
  return { [known.length === 1 ? known[0] : example]: written };
}

/**
 * Returns `written` with synonyms replaced by the correct keys and a missing entry name added. For example,
 * `{every: 2y, for: 1h}` becomes `{mtbf: 2y, repair: 1h}`.
 */
export function withCorrectKeys(node: ConfigNode, type: SchemaType<unknown>, written: unknown): unknown {
  const { settings, each } = type;
  if (!isMap(written)) return each === undefined ? written : underName(node, type, written);
  if (each !== undefined && settings === undefined) {
    const entry = withCorrectKeys(node, each, written);
    return isMap(entry) && Object.keys(entry).every((key) => each.settings?.[key])
      ? underName(node, type, entry)
      : undefined;
  }
  return Object.fromEntries(
    Object.entries(written).map(([key, value]) => [
      settings?.[key] === undefined ? (keyForSynonym(node, key, value, settings ?? {}) ?? key) : key,
      value,
    ]),
  );
}

/** Returns an example value of a type as text, or undefined if it has no typical value. */
export function exampleValueText({ example, schema }: SchemaType<unknown>): string | undefined {
  const typical = example ?? exampleIn(schema);
  return typical === undefined ? undefined : formatValueForDisplay(typical);
}

function exampleIn({ $ref, examples, enum: words, anyOf, type, minimum = 1 }: JsonSchema): unknown {
  if ($ref === TIME) return "4h";
  if (Array.isArray(anyOf)) return exampleIn(anyOf[0]);
  if (type === "boolean") return true;
  if ([type].flat().includes("number") || type === "integer") return Math.max(1, Number(minimum));
  const [first] = (examples ?? words ?? []) as readonly unknown[];
  return first;
}

/**
 * Returns a suggestion for a user who wrote a single value where a map is expected: a map with the keys that
 * accept that value.
 */
export function suggestMapForSingleValue(node: ConfigNode, type: SchemaType<unknown>): string | undefined {
  const { settings = {}, besides = {} } = type;
  const takes = (written: unknown) => (key: string) => node.accepts(type, { ...besides, [key]: written });
  // Ignore keys that accept any text, because they would match every value and so do not show which key the
  // user meant.
  const keys = Object.keys(settings)
    .filter(takes(node.written))
    .filter((key) => !takes("?")(key));
  // The user wrote a single value where a map is expected. Suggest the first key that accepts the value. Also
  // suggest the other keys of the same type, so that `overcommit: 2` becomes `{cpu: 2, memory: 2}`. Do not do
  // this for durations, because two duration keys mean different things.
  const sameType = keys.filter(
    (key, i) =>
      i === 0 || (settings[key].type === settings[keys[0]].type && settings[key].type.schema.$ref !== TIME),
  );
  const values = Object.fromEntries(sameType.map((key) => [key, node.written]));
  return keys.length === 0 ? undefined : `expected a map; write ${toFlowYaml({ ...values, ...besides })}`;
}
