/**
 * Mutates scenarios with knowledge of their schema, so that many mutants pass validation and reach the
 * compiler and the engine.
 */
import { stringify } from "yaml";
import { scenarioJsonSchema } from "../../src/scenario/index.ts";
import type { Random } from "../random.ts";
import { damaged } from "./bytes.ts";
import { extremeOf } from "./odd-values.ts";
import { change, isTree, placesIn, put, type Tree } from "./tree.ts";

interface Schema {
  readonly type?: string | readonly string[];
  readonly $ref?: string;
  readonly anyOf?: readonly Schema[];
  readonly allOf?: readonly { readonly then: Schema }[];
  readonly enum?: readonly unknown[];
  readonly examples?: readonly unknown[];
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly additionalProperties?: Schema | boolean;
  readonly required?: readonly string[];
  readonly items?: Schema;
}

const LANGUAGE = scenarioJsonSchema() as unknown as Schema & { $defs: { time: Schema } };

/**
 * Returns the text of `sample` with a few mutations, some of which copy values from the scenarios in
 * `others`.
 */
export function mutatedScenario(sample: Tree, others: readonly Tree[], random: Random): Buffer | string {
  const tree = structuredClone(sample);
  // Usually drop the scenario's variants, because each variant takes as long to process as a whole scenario.
  if (random.chance(0.9)) delete tree.variants;
  if (random.chance(0.12)) return damaged(stringify(tree), random);
  random.repeat(
    () =>
      void random.weighted([
        [5, () => change(tree, random)],
        [4, () => addSetting(tree, random)],
        [1, () => borrow(tree, random.pick(others), random)],
      ])(),
  );
  return stringify(tree, { lineWidth: 0, aliasDuplicateObjects: false });
}

/**
 * Copies a random entry of the scenario `other` into the scenario `tree`, at the same depth and in the same
 * top-level section.
 */
function borrow(tree: Tree, other: Tree, random: Random): void {
  const { parent, key, path } = random.pick(placesIn(other));
  const matching = placesIn(tree).filter(
    (place) => place.path.length === path.length && place.path[0] === path[0],
  );
  if (matching.length > 0) put(random.pick(matching).parent, key, structuredClone(parent[key]));
}

/**
 * Adds a random key that the schema allows at a random place in `tree`, including keys that no sample
 * scenario uses.
 */
function addSetting(tree: Tree, random: Random): void {
  const places = placesIn(tree);
  if (places.length === 0) return;
  const { parent, path } = random.pick(places);
  const schemas = path.slice(0, -1).reduce(schemasUnder, formsOf(LANGUAGE));
  const settings = schemas.flatMap(({ properties = {} }) => Object.entries(properties));
  const names = places.filter((place) => isNamed(place.path)).map(({ key }) => key);
  const [key, schema] = random.pick(settings) ?? [];
  if (schema !== undefined) put(parent, key, valueFor(schema, [...names, "host"], random));
}

function isNamed(path: readonly string[]): boolean {
  return path.length === 2 || (path.length === 4 && ["hosts", "instances"].includes(path[2]));
}

function formsOf(schema: Schema): Schema[] {
  if (schema.$ref?.endsWith("/time")) return formsOf(LANGUAGE.$defs.time);
  return schema.anyOf?.flatMap(formsOf) ?? [schema, ...(schema.allOf ?? []).map(({ then }) => then)];
}

function schemasUnder(schemas: readonly Schema[], key: string): Schema[] {
  return schemas.flatMap(({ properties = {}, items, additionalProperties }) => {
    const under = Object.hasOwn(properties, key) ? properties[key] : (items ?? additionalProperties);
    return isTree(under) ? formsOf(under as Schema) : [];
  });
}

function valueFor(schema: Schema, names: readonly string[], random: Random): unknown {
  const form = random.pick(formsOf(schema));
  const { properties, additionalProperties: each, required = [], items } = form;
  const [type] = [form.type].flat();
  const inside = (inner: Schema) => valueFor(inner, names, random);
  if (form.enum !== undefined) return random.pick(form.enum);
  if (properties !== undefined) {
    const available = Object.keys(properties);
    const keys = available.filter((key) => required.includes(key) || random.chance(2 / available.length));
    return Object.fromEntries(keys.map((key) => [key, inside(properties[key])]));
  }
  if (isTree(each)) return { [random.pick(names)]: inside(each as Schema) };
  if (items !== undefined) return [inside(items), inside(items)].slice(random.below(2));
  if (type === "boolean") return random.chance(0.5);
  if (type === "integer" || type === "number") return extremeOf(1, random);
  const example = String(random.pick(form.examples ?? names)).replace(/worker|feed/, () =>
    random.pick(names),
  );
  return /^\d/.test(example) && random.chance(0.6) ? extremeOf(example, random) : example;
}
