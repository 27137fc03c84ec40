/**
 * Validates a piece of scenario syntax, such as `spread: rack` or `{median: 1h, p95: 8h}`, with the real
 * loader and compiler. A fragment is valid if they accept it at some place in a small scenario.
 */
import { readFileSync } from "node:fs";
import { parse, YAMLError } from "yaml";
import { MACHINE_PLATFORM_NAMES } from "../../../src/catalog/platforms/index.ts";
import {
  compile,
  type Problem,
  parseScenario,
  ScenarioError,
  scenarioJsonSchema,
} from "../../../src/scenario/index.ts";
import { isMap, type RawMap } from "../../../src/scenario/paths.ts";

const BASE: RawMap = parse(`
people: {engineers: {}}
domains: {room: {count: 2}, rack: {count: 4}, switch: {count: 2}, array: {}, small-site: {}, witness: {}}
clusters:
  prod:
    platform: vsphere
    hosts: {esx: {count: 8, in: rack}}
    instances: {control-plane: {count: 3}, worker: {count: 3}}
changes: {patches: {to: prod, every: 30d}}
services: {kubernetes-api: {quorum: {etcd: control-plane}}, capacity: {needs: worker, backup: {every: 1d}}}
`);

/** The files that snippets may name. */
const FILES = {
  "fleet.yaml": readFileSync("scenarios/fleet.yaml", "utf8"),
  "estate.yaml": JSON.stringify(BASE),
  "outages.csv": "host,start,end\nesx-03,2025-03-01,2025-03-02\nesx-03,2026-04-01,2026-04-02\n",
};

const CLUSTER = "clusters.prod";
const HOSTS = `${CLUSTER}.hosts.esx`;
const KUBERNETES = "clusters.kubernetes";
const FAILURE = `${HOSTS}.failures.fault`;

/** A path in the base scenario, and the keys that a fragment may leave out there. */
type Place = readonly [path: string, context?: RawMap];

const PLACES: readonly Place[] = [
  [""],
  [HOSTS],
  [`${CLUSTER}.instances.worker`],
  [`${CLUSTER}.instances.worker.spread`, { over: "rack" }],
  ["domains.switch"],
  ["domains.battery", { lasts: "10m" }],
  ["domains.link"],
  ["domains.array"],
  ["services.capacity"],
  ["services.database", { primary: "worker" }],
  ["services.database.replication"],
  ["services.database.failover", { needs: "kubernetes-api" }],
  ["services.capacity.needs"],
  ["services.capacity.objective"],
  ["changes.patches"],
  ["people.engineers"],
  ["people.engineers", { alarms: "none" }],
  ["script", { file: "outages.csv" }],
  [`${HOSTS}.failures`],
  [FAILURE],
  [FAILURE, { mtbf: "1y" }],
  [FAILURE, { repair: "1h" }],
  [FAILURE, { mtbf: "1y", repair: "1h" }],
  [FAILURE, { lifetime: "1y", repair: "1h" }],
  [FAILURE, { chance: "1%", when: "switch", repair: "1h" }],
  ...["mtbf", "repair", "effect", "hits"].map((key): Place => [`${FAILURE}.${key}`]),
  [`${CLUSTER}.instances.worker.failures.panic`, { mtbf: "1y", repair: "1h" }],
  [`${FAILURE}.hits`, { beta: "10%" }],
  [`${CLUSTER}.recovery`],
  [`${CLUSTER}.recovery.ha`],
  [`${CLUSTER}.storage`],
  [`${CLUSTER}.storage.vsan`],
  [`${CLUSTER}.storage.vsan`, { apart: "room", witness: "small-site" }],
  [`${CLUSTER}.storage.ceph`, { apart: "rack" }],
  ...MACHINE_PLATFORM_NAMES.map((platform): Place => [CLUSTER, { platform }]),
  ...[KUBERNETES, `${KUBERNETES}.hosts.node`, `${KUBERNETES}.instances.web`].map((path): Place => [path]),
  ["domains"],
  [`${CLUSTER}.hosts`],
  [`${CLUSTER}.instances`],
  ["services"],
];

const SCHEMA: RawMap = scenarioJsonSchema();

/** Every key and every enumerated value of the scenario language. */
export const SCENARIO_WORDS: ReadonlySet<unknown> = new Set([...wordsOf(SCHEMA), "coldStart"]);

function wordsOf(schema: unknown): unknown[] {
  if (typeof schema !== "object" || schema === null) return [];
  const { properties = {}, enum: values = [], examples = [] } = schema as RawMap;
  const words = [Object.keys(properties as RawMap), values, examples].flat();
  return [...words, ...Object.values(schema).flatMap(wordsOf)];
}

/** Whether inline code has the form of a YAML mapping, or of a list that contains one. */
export function isSnippet(code: string): boolean {
  return /^(\{|\[.*: |[\w.%/-]+: )/.test(code);
}

/** Returns an empty list for a valid snippet, and otherwise the errors from each place that has its keys. */
export function snippetErrors(snippet: string): string[] {
  let fragment: unknown;
  try {
    fragment = parse(snippet);
  } catch (error) {
    if (error instanceof YAMLError) return [error.message];
    throw error;
  }
  const errors = new Set<string>();
  const accepts = (scenario: unknown): boolean => {
    const problems = problemsOf(scenario);
    for (const { path, message } of problems) errors.add(`${path}: ${message}`);
    return problems.length === 0;
  };
  // A whole scenario stands alone, and a scripted event is an item of a list.
  if (isMap(fragment) && "clusters" in fragment && accepts(fragment)) return [];
  if (isMap(fragment) && "at" in fragment && accepts({ ...BASE, script: [fragment] })) return [];
  if (PLACES.some((place) => fits(fragment, place) && accepts(scenarioWith(fragment, place)))) return [];
  if (errors.size > 0) return [...errors];
  return [`no place in a scenario has all of the keys ${Object.keys(fragment ?? {}).join(", ")}`];
}

/** Returns a schema and all of its alternatives. */
function formsOf(schema: unknown): RawMap[] {
  if (!isMap(schema)) return [];
  const definition = (SCHEMA.$defs as RawMap)[String(schema.$ref).replace("#/$defs/", "")];
  return [
    schema,
    ...[definition, schema.anyOf, schema.allOf, schema.then, schema.else].flat().flatMap(formsOf),
  ];
}

function schemasAt(path: string): RawMap[] {
  const below = (schemas: RawMap[], key: string): RawMap[] =>
    schemas.flatMap(({ properties = {}, additionalProperties }) =>
      formsOf((properties as RawMap)[key] ?? additionalProperties),
    );
  return path.split(".").filter(Boolean).reduce(below, [SCHEMA]);
}

/** The keys that the JSON Schema lists at each place. */
const KEYS = new Map<string, readonly string[]>(
  PLACES.map(([path]) => [path, schemasAt(path).flatMap(({ properties }) => Object.keys(properties ?? {}))]),
);

/** Matches the scenario paths whose keys are names that the user chooses. */
const NAMED = /(^|\.)(domains|hosts|instances|services|failures)$/;
/**
 * The user-chosen names that a snippet may give a single value, as in `rack: 2`. If every name were allowed,
 * `replicas: 3` would pass as a domain.
 */
const SHORTHAND_NAMES = ["room", "rack", "switch", "esx", "worker", "crash", "hardware"];
/** Matches the scenario paths whose keys can be amounts, as in `{90%: down, 10%: destroyed}`. */
const WITH_AMOUNTS = /\.(needs|repair|effect|hits)$/;

/** Whether the keys of the fragment can occur at a place. Loading it at every place would be too slow. */
function fits(fragment: unknown, [path]: Place): boolean {
  if (Array.isArray(fragment)) return /\.(needs|objective)$/.test(path);
  if (!isMap(fragment)) return false;
  return Object.entries(fragment).every(([key, value]) => {
    if (KEYS.get(path)?.includes(key)) return true;
    if (WITH_AMOUNTS.test(path)) return /\d|^rest$/.test(key);
    if (!NAMED.test(path)) return false;
    return SHORTHAND_NAMES.includes(key) || (isMap(value) && !SCENARIO_WORDS.has(key) && !/[A-Z]/.test(key));
  });
}

function scenarioWith(fragment: unknown, [path, context = {}]: Place): unknown {
  const nested = (keys: string, value: unknown): unknown =>
    keys === "" ? value : keys.split(".").reduceRight((inner, key) => ({ [key]: inner }), value);
  // A value such as `{median: 1h, p95: 8h}` needs a complete failure mode around it.
  const failure = path.startsWith(`${FAILURE}.`) ? nested(FAILURE, { mtbf: "1y", repair: "1h" }) : {};
  const pods = {
    platform: "kubernetes",
    hosts: { node: { instances: "prod/worker" } },
    instances: { web: { count: 3 } },
  };
  const hasPods = path.startsWith(KUBERNETES) || fragment?.clusters?.kubernetes !== undefined;
  const kubernetes = hasPods ? nested(KUBERNETES, pods) : {};
  const database = path.startsWith("services.database.") ? nested("services.database.primary", "worker") : {};
  const sites = path === "domains.link" ? { domains: { site: { count: 2 }, witness: {} } } : {};
  const isMirror = isMap(fragment) && fragment.storage === "mirrored";
  const arrays = isMirror ? nested("domains.array.count", 2) : {};
  const ceph = path.endsWith(".ceph") ? nested(`${CLUSTER}.platform`, "proxmox") : {};
  return [
    failure,
    kubernetes,
    database,
    sites,
    arrays,
    ceph,
    nested(path, context),
    nested(path, fragment),
  ].reduce(merged, BASE);
}

function merged(below: unknown, above: unknown): unknown {
  if (!isMap(below) || !isMap(above)) return above;
  const entries = Object.entries(above).map(([key, value]) => [key, merged(below[key], value)]);
  return { ...below, ...Object.fromEntries(entries) };
}

/** Returns what `quorate validate` reports for a scenario and its variants, except for undefined names. */
function problemsOf(scenario: unknown): Problem[] {
  const variants = Object.keys((scenario as RawMap).variants ?? {});
  return [undefined, ...variants].flatMap((variant) => {
    try {
      compile(parseScenario(JSON.stringify(scenario), "snippet.yaml", {}, FILES, variant));
      return [];
    } catch (error) {
      if (error instanceof ScenarioError) return error.problems.filter((problem) => !isUserName(problem));
      throw error;
    }
  });
}

/** Whether the problem is a component that the user would define, as opposed to a mistyped keyword. */
function isUserName({ message }: Problem): boolean {
  const [, kind, name] = /^there is no ([a-z, ]+) "([\w/.-]+)"/.exec(message) ?? [];
  if (kind === undefined || kind === "platform" || kind === "field data set") return false;
  // Arrays are the only storage that users name.
  if (kind === "storage") return name.includes("array");
  const [, suggestion] = /did you mean "(.*?)"/.exec(message) ?? [];
  return !SCENARIO_WORDS.has(suggestion);
}
