/**
 * What to write instead of a key that is not known where it stands. Whatever is proposed was read first: a message never
 * names what is refused next.
 */
import { parse } from "yaml";
import { isFact } from "../../catalog/fact.ts";
import { listed, nearest } from "../../text/nearest.ts";
import { isMap, pathText, type RawMap, valueAt } from "../paths.ts";
import type { Given } from "./given.ts";
import { KINDS, kindOfName } from "./kinds.ts";
import { flowText, type JsonSchema, type Settings, shortText, type Type } from "./type.ts";

/** Words that people try, by the key that is right; several words in one as `camelCase`. */
export const TRIED: Readonly<Record<string, readonly string[]>> = {
  cpu: ["vcpu", "vcpus", "cpus"],
  memory: ["ram", "mem"],
  network: ["vmotion", "nic", "bandwidth"],
  copies: ["replicas", "size", "rf", "replicationFactor"],
  count: ["replicas", "number", "size", "amount"],
  hosts: ["nodes", "servers", "machines"],
  instances: ["vms", "guests", "pods"],
  in: ["affinity", "location", "place", "domain", "on"],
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
  downtime: ["cost", "downtimeCost", "costPerHour"],
  people: ["staff", "team", "technicians", "engineers", "operators", "onCall"],
  response: ["arrival", "reaction"],
  onCall: ["night", "nights", "oncall", "afterHours"],
  hours: ["window", "windows", "schedule", "workingHours", "days"],
  pause: ["bake", "soak", "wait"],
  noticed: ["detected", "detection", "mttd"],
  tested: ["test", "tests", "proofTest", "testInterval", "hidden"],
  script: ["events", "faults", "outages", "replay", "record"],
  variants: ["compare", "scenarios"],
};

/** Words that stand for more than a key, by the line that is right. */
export const LINES: Readonly<Record<string, readonly string[]>> = {
  "in: {a07: [esx01, esx02], a08: esx03..esx08}": ["names"],
  "failures: {part: {afr: 2%, repair: 1d}}": ["disks"],
  "failures: {bug: {chance: 1%, after: 5m..1h, noticed: 1h, repair: 1h}}": ["bad"],
  "lifetime: {weibull: {shape: 3, mean: 5y}}": ["weibull", "wear", "ages"],
  "hosts: {controller: 3}": ["controlPlane", "controllers", "masters"],
  "instances: {control-plane: 3, worker: 5}": ["kubernetes", "k8s"],
  "changes: {patches: {to: prod, every: 30d}}": ["patches", "patching", "updates", "upgrades"],
};

/** The schema reference of the types that take a duration or a distribution. */
const TIME = "#/$defs/time";

/** What no single line says. */
const NOTES: Readonly<Record<string, readonly string[]>> = {
  "a per-host component is a domain: add `domains: {psu: {count: 2, per: esx}}`, and set `needs: 1 of psu` on the hosts":
    ["psu", "psus", "powerSupply", "powerSupplies", "parts"],
  "a witness is a domain: add `domains: {small-site: {}}`, and set `quorum: {corosync: [pve, small-site]}` on the service":
    ["witness", "qdevice", "quorumDevice", "qnetd", "arbiter", "arbitrator", "tiebreaker", "tieBreaker"],
  "inject a network partition with a script: `script: [{at: 10d, fail: site-2, effect: partitioned, for: 20m}]`":
    ["between", "connects"],
  "array controllers are domains: add `domains: {controller: 2}`, and set `needs: 1 of controller` on the array":
    ["controllers", "controller"],
  "for identical services, add `services: {tenant: {count: 3}}`, and set `per: tenant` on their instances": [
    "per",
  ],
  "policies are derived from the platform and its options, which `quorate platforms NAME` lists": [
    "policies",
  ],
};

/** What is right for an unknown key; `given` is the map it stands in. */
export function remedyFor(given: Given, key: string, settings: Settings): string {
  const known = Object.keys(settings);
  const right = wordFor(given, key, given.at(key).written, settings);
  if (right !== undefined) {
    const value = fitting(given.at(right), settings[right].type, given.at(key).written);
    return value === undefined ? `the key for this is \`${right}\`` : `write \`${right}: ${value}\``;
  }
  const choice = asChoice(given, key, settings);
  if (choice !== undefined) return choice;
  const line = Object.keys(LINES).find(
    (one) => LINES[one].includes(joined(key)) && isRight(given, settings, one),
  );
  if (line !== undefined) return `write \`${line.replace("to: prod", `to: ${firstCluster(given)}`)}\``;
  const note = Object.keys(NOTES).find((one) => NOTES[one].includes(joined(key)));
  if (note !== undefined) return note;
  return (
    asTypo(given, key, settings) ??
    deeper(given, key, settings) ??
    asPlace(given, key, settings) ??
    listed(known)
  );
}

/** The name of the scenario's first cluster, for examples that refer to one. */
export function firstCluster({ whole: { clusters } }: Given): string {
  return Object.keys(isMap(clusters) ? clusters : {})[0] ?? "prod";
}

/** A key with a similar name, preferably one that is not set yet and takes the value. */
function asTypo(given: Given, key: string, settings: Settings): string | undefined {
  const similar = Object.keys(settings).filter((word) => nearest(key, [word]) !== undefined);
  const unset = similar.filter((word) => given.at(word).written === undefined);
  const valid = unset.filter((word) => given.at(word).accepts(settings[word].type, given.at(key).written));
  const word = nearest(key, valid) ?? nearest(key, similar);
  if (word === undefined) return undefined;
  const question = `did you mean ${JSON.stringify(word)}?`;
  if (valid.includes(word)) return question;
  return `${question} ${unset.includes(word) ? `It takes ${settings[word].type.words}` : "It is already set here"}`;
}

function isRight(given: Given, settings: Settings, line: string): boolean {
  const [[word, value]] = Object.entries(parse(line) as RawMap);
  return settings[word] !== undefined && given.at(word).accepts(settings[word].type, value);
}

function joined(key: string): string {
  return key.replaceAll(/[\s_-]+(\w)/g, (_, letter: string) => letter.toUpperCase());
}

/** Of several words that of which the value can be: a rate is `mtbf: 2 per year`, or `afr: 8%`. */
function wordFor(given: Given, key: string, written: unknown, settings: Settings): string | undefined {
  const words = Object.keys(settings).filter((word) => TRIED[word]?.includes(joined(key)));
  return words.find((word) => given.accepts(settings[word].type, written)) ?? words[0];
}

/** What can be chosen, or set inside what is chosen: `masakari: true`, `witness: office` beside `storage: vsan`. */
function asChoice(given: Given, key: string, settings: Settings): string | undefined {
  const { written } = given.at(key);
  for (const [word, { type }] of Object.entries(settings)) {
    if (type.settings !== undefined || type.each !== undefined) continue;
    const at = given.at(word);
    const [chosen = String(at.value), inside = {}] = Object.entries(isMap(at.value) ? at.value : {})[0] ?? [];
    const possible = (one: string): RawMap[] => [
      { [one]: written },
      { [one]: {} },
      { [chosen]: { ...(inside as RawMap), [one]: written } },
    ];
    // Where any word will do, this one is no choice.
    const right = possible(key).find(
      (one, i) => at.accepts(type, one) && !at.accepts(type, possible("?")[i]),
    );
    if (right !== undefined) return `write \`${word}: ${flowText(right).replace(/^{(.*): {}}$/, "$1")}\``;
  }
  return undefined;
}

/** Where a key belongs that is written too far out: `mtbf` of a domain is that of its failure. */
function deeper(given: Given, key: string, settings: Settings): string | undefined {
  const { written } = given.at(key);
  for (const [outer, { type, isRequired }] of Object.entries(settings)) {
    const { settings: inner = {}, besides = {} } = type.each ?? type;
    const word = Object.hasOwn(inner, key) ? key : wordFor(given, key, written, inner);
    if (word === undefined) continue;
    const around = given.at(outer);
    const names = Object.keys(isMap(around.written) ? around.written : (around.facts ?? {}));
    const [name = "NAME"] = names.filter((one) => one !== "from");
    const thing = type.each === undefined ? around : around.at(name);
    const line = (value: unknown, besides = {}) => {
      const inside = { [word]: value, ...besides };
      return `${outer}: ${flowText(type.each === undefined ? inside : { [name]: inside })}`;
    };
    if (isRequired) {
      // What can be said of a cluster hangs on what is said of it already.
      const rest = isMap(thing.written) ? thing.written : Object.values(parse(exampleOf(type) ?? "{}"))[0];
      const own = [written, translated(given, inner[word].type, written)].find((one) =>
        around.accepts(type, { [name]: { ...(rest as RawMap), [word]: one } }),
      );
      return own === undefined
        ? `this key belongs at ${pathText([...thing.path, word])}`
        : `write \`${line(own)}\``;
    }
    const value = fitting(thing.at(word), inner[word].type, written);
    const whole = line(value, thing.isAbsent ? besides : {});
    if (value !== undefined && isRight(given, settings, whole)) return `write \`${whole}\``;
  }
  return undefined;
}

/** Racks and zones are domains: where things are is said by their name. */
function asPlace(given: Given, key: string, settings: Settings): string | undefined {
  const kind = kindOfName(key);
  if (kind === undefined) return undefined;
  const { written } = given.at(key);
  // A battery's battery is how long it lasts.
  const isItself = settings.lasts !== undefined && kindOfName(String(given.path.at(-1))) === kind;
  if (isItself && given.accepts(settings.lasts.type, written)) return `write \`lasts: ${written}\``;
  const isPlace = KINDS[kind].isPlace === true;
  // A number of racks on a domain is what it holds, not where it is.
  if (isPlace && settings.in !== undefined && (given.path[0] !== "domains" || isName(written))) {
    const { domains } = given.whole;
    const declared = Object.entries(isMap(domains) ? domains : {});
    const isDeclared = declared.some(([name, own]) => (valueAt(own, ["kind"]) ?? kindOfName(name)) === kind);
    const isOne = isName(written) && (isDeclared || kindOfName(written) === kind);
    const line = isOne ? `in: ${written}` : `${settings.spread === undefined ? "in" : "spread"}: ${kind}`;
    if (isDeclared) return `write \`${line}\``;
    const domain = isOne ? `${written}: {}` : `${kind}: {}`;
    return `no ${kind} is defined; add \`domains: {${domain}}\`, and place hosts or domains there with \`in\``;
  }
  const names = isMap(written) ? Object.keys(written) : [written].flat().filter(isName);
  const isNamed = names.length > 0 && (!isMap(written) || names.every((name) => kindOfName(name) === kind));
  const all = names.map((name) => `${name}: ${kindOfName(name) === kind ? "{}" : `{kind: ${kind}}`}`);
  const number = isMap(written) ? written.count : written;
  const count = Number.isInteger(number) && Number(number) > 0 ? number : "{}";
  const domains = isNamed ? all.join(", ") : `${kind}: ${count}`;
  return `write \`domains: {${domains}}\`${settings.domains === undefined ? " at the top level" : ""}`;
}

const isName = (written: unknown): written is string =>
  typeof written === "string" && /^[a-z][\w-]*$/i.test(written);

/** Characters of a suggested value; a longer one would be cut off when the message is printed. */
const LINE_MAX = 250;

/** What was written if it can stand there, perhaps with other words in it; else an example of what can. */
function fitting(given: Given, type: Type<unknown>, written: unknown): string | undefined {
  // A name that is only an example is that of nothing here.
  const example = /^a (name|location)\b/.test(type.words) ? undefined : exampleOf(type);
  const possible = [written, translated(given, type, written), example && parse(example)];
  const right = possible.find((one) => one !== undefined && given.accepts(type, one));
  const text = right === undefined ? undefined : flowText(right);
  return text !== undefined && text.length <= LINE_MAX ? text : undefined;
}

/** Under the name of what is there by default, or of an example: `5` is `{esx: 5}`. */
function underName({ facts, path, whole }: Given, { words }: Type<unknown>, written: unknown): RawMap {
  const [, typical = "NAME"] = /such as \{([\w-]+)/.exec(words) ?? [];
  // Instances cannot have the name of hosts of their cluster.
  const isTaken =
    path[2] === "instances" && valueAt(whole, [...path.slice(0, 2), "hosts", typical]) !== undefined;
  const example = isTaken ? `${typical}-vm` : typical;
  const known = isFact(facts) ? [] : Object.keys(facts ?? {});
  return { [known.length === 1 ? known[0] : example]: written };
}

/** With the right words for those that people try: `{every: 2y, for: 1h}` is `{mtbf: 2y, repair: 1h}`. */
export function translated(given: Given, type: Type<unknown>, written: unknown): unknown {
  const { settings, each } = type;
  if (!isMap(written)) return each === undefined ? written : underName(given, type, written);
  if (each !== undefined && settings === undefined) {
    const one = translated(given, each, written);
    return isMap(one) && Object.keys(one).every((key) => each.settings?.[key])
      ? underName(given, type, one)
      : undefined;
  }
  return Object.fromEntries(
    Object.entries(written).map(([key, value]) => [
      settings?.[key] === undefined ? (wordFor(given, key, value, settings ?? {}) ?? key) : key,
      value,
    ]),
  );
}

/** Something that can be written of a type, as text; undefined if nothing is typical. */
export function exampleOf({ words, schema }: Type<unknown>): string | undefined {
  const typical = /such as ([[{].*[\]}])/.exec(words)?.[1] ?? exampleIn(schema);
  return typical === undefined ? undefined : shortText(typical);
}

function exampleIn({ $ref, examples, enum: words, anyOf, type, minimum = 1 }: JsonSchema): unknown {
  if ($ref === TIME) return "4h";
  if (Array.isArray(anyOf)) return exampleIn(anyOf[0]);
  if (type === "boolean") return true;
  if ([type].flat().includes("number") || type === "integer") return Math.max(1, Number(minimum));
  const [first] = (examples ?? words ?? []) as readonly unknown[];
  return first;
}

/** A single value where a map is meant: with the keys that take it. */
export function inMap(given: Given, type: Type<unknown>): string | undefined {
  const { settings = {}, besides = {} } = type;
  const takes = (written: unknown) => (key: string) => given.accepts(type, { ...besides, [key]: written });
  // What takes any text says nothing.
  const keys = Object.keys(settings)
    .filter(takes(given.written))
    .filter((key) => !takes("?")(key));
  // `overcommit: 2` is meant for CPU and memory; two times of one thing are different matters.
  const alike = keys.filter(
    (key, i) =>
      i === 0 || (settings[key].type === settings[keys[0]].type && settings[key].type.schema.$ref !== TIME),
  );
  const values = Object.fromEntries(alike.map((key) => [key, given.written]));
  return keys.length === 0 ? undefined : `expected a map; write ${flowText({ ...values, ...besides })}`;
}
