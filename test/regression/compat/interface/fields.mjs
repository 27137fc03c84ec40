/** The shape of a JSON value, shared by record.mjs and the tests. */

/** The sorted entries `path: type` of a value, such as `services[].name: string`. Null has no entry. */
export function fieldsOf(value) {
  const found = new Set();
  const visit = (inner, path) => {
    if (inner === null || inner === undefined) return;
    if (Array.isArray(inner)) {
      found.add(`${path}: array`);
      for (const item of inner) visit(item, `${path}[]`);
    } else if (typeof inner === "object")
      for (const [key, item] of Object.entries(inner)) visit(item, path === "" ? key : `${path}.${key}`);
    else found.add(`${path}: ${typeof inner}`);
  };
  visit(value, "");
  return [...found].sort();
}

/** A replacer for JSON.stringify that keeps NaN and infinity, as strings. */
export function keepNonFinite(_, value) {
  return typeof value === "number" && !Number.isFinite(value) ? String(value) : value;
}
