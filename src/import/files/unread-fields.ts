/** Finds the fields of a JSON value that its schemas do not declare, and that parsing therefore drops. */
import { z } from "zod";
import { isMap } from "../../scenario/paths.ts";

type Schema = z.core.$ZodType;

/**
 * Records the paths of the non-empty fields of `value`. A path goes into `paths.read` if one of `schemas`
 * declares the field, and otherwise into `paths.unread`. The fields nested in an unread field are not
 * recorded. Paths look like `spec.taints`, without list indexes.
 */
export function recordReadAndUnreadFields(
  value: unknown,
  schemas: readonly Schema[],
  paths: { readonly read: Set<string>; readonly unread: Set<string> },
  prefix = "",
): void {
  if (typeof value !== "object" || value === null) return;
  const views = schemas.flatMap((schema) => viewsOf(schema, value));
  if (views.length === 0) return;
  // Use the value as the schema sees it, because preprocessing may have changed it, for example by renaming
  // keys.
  const seen = views[0].value;
  const definitions = views.map(({ definition }) => definition);
  if (Array.isArray(seen)) {
    const elements = definitions.flatMap((each) => (each.type === "array" ? [each.element] : []));
    if (elements.length < definitions.length) return;
    for (const element of seen) recordReadAndUnreadFields(element, elements, paths, prefix);
  } else if (isMap(seen) && definitions.every(({ type }) => type === "object" || type === "record"))
    for (const [key, inner] of Object.entries(seen)) {
      if (isEmpty(inner)) continue;
      const declared = definitions.flatMap((definition) => fieldOf(definition, key) ?? []);
      paths[declared.length === 0 ? "unread" : "read"].add(prefix + key);
      recordReadAndUnreadFields(inner, declared, paths, `${prefix}${key}.`);
    }
}

type Definition = z.core.$ZodTypes["_zod"]["def"];

/**
 * Unwraps optional, piped and union schemas. Returns each underlying Zod definition with the value that it
 * validates, after any preprocessing.
 */
function viewsOf(schema: Schema, value: unknown): { definition: Definition; value: unknown }[] {
  const definition = (schema as z.core.$ZodTypes)._zod.def;
  if ("innerType" in definition) return viewsOf(definition.innerType, value);
  switch (definition.type) {
    case "pipe":
      return definition.in._zod.def.type === "transform"
        ? viewsOf(definition.out, z.safeParse(definition.in, value).data)
        : viewsOf(definition.in, value);
    case "union": {
      const option = definition.options.find((candidate) => z.safeParse(candidate, value).success);
      return option === undefined ? [] : viewsOf(option, value);
    }
    case "intersection":
      return [...viewsOf(definition.left, value), ...viewsOf(definition.right, value)];
    case "lazy":
      return viewsOf(definition.getter(), value);
    default:
      return [{ definition, value }];
  }
}

function fieldOf(definition: Definition, key: string): Schema | undefined {
  if (definition.type === "record") return definition.valueType;
  if (definition.type !== "object") return undefined;
  return Object.hasOwn(definition.shape, key) ? definition.shape[key] : definition.catchall;
}

function isEmpty(value: unknown): boolean {
  return typeof value === "object" ? value === null || Object.keys(value).length === 0 : (value ?? "") === "";
}
