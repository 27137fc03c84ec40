/** The new text: a thing on a line if it fits, with the comments that were written beside it. */
import {
  Document,
  isCollection,
  isMap,
  isPair,
  isScalar,
  type Pair,
  parseDocument,
  visit,
  type YAMLMap,
} from "yaml";

const WIDTH = 110;

/** Where what was under these keys is now. */
const MOVED: Readonly<Record<string, string>> = {
  crews: "people",
  quorums: "services",
  commonCauses: "domains",
  rules: "instances",
  maintenance: "changes",
};

/** Lays out a scenario, with the comments of the text that it was made from. */
export function layOut(scenario: object, from: string, note: string): string {
  const document = new Document(scenario, { aliasDuplicateObjects: false });
  const old = parseDocument(from);
  document.comment = old.comment ?? old.contents?.comment ?? null;
  const heads = [old.commentBefore, old.contents?.commentBefore, note === "" ? undefined : note];
  const head = heads.filter(Boolean).join("\n");
  if (isMap(old.contents)) old.contents.commentBefore = undefined;
  visit(old, {
    Pair(_, pair, ancestors) {
      const { key } = pair;
      if (!isScalar(key)) return;
      const path = [...ancestors.filter(isPair), pair].map((one) =>
        String((one.key as { value: unknown }).value),
      );
      const { value } = pair;
      const beside = isScalar(value) ? [value.commentBefore, value.comment] : [];
      for (const comment of [key.commentBefore, ...beside])
        if (comment) put(document.contents as YAMLMap, path, comment);
      if (isCollection(value) && value.comment) put(document.contents as YAMLMap, path, value.comment);
      // What stands before the first thing of a map is said of that.
      if (!isCollection(value) || !value.commentBefore) return;
      const [first] = value.items;
      const inside = isPair(first) && isScalar(first.key) ? [String(first.key.value)] : [];
      put(document.contents as YAMLMap, [...path, ...inside], value.commentBefore);
    },
  });
  if (isMap(document.contents)) for (const pair of document.contents.items) shorten(pair as Pair, 0);
  const text = document.toString({ lineWidth: 0, flowCollectionPadding: false });
  const comment =
    head === ""
      ? ""
      : `${head
          .split("\n")
          .map((line) => `#${line}`)
          .join("\n")}\n`;
  return `${comment}${text}`;
}

/** Beside what it was written beside, or the nearest thing around that is still there. */
function put(root: YAMLMap, path: readonly string[], comment: string): void {
  let place: YAMLMap | undefined = root;
  let found: Pair | undefined;
  for (const key of path) {
    const next: Pair | undefined = place?.items.find((pair) =>
      [key, MOVED[key]].includes(String((pair.key as { value: unknown }).value)),
    );
    if (next === undefined) break;
    found = next;
    place = isMap(next.value) ? next.value : undefined;
  }
  const target = (found ?? root.items[0])?.key;
  if (isScalar(target)) target.commentBefore = [target.commentBefore, comment].filter(Boolean).join("\n");
}

/** Small things on one line, as long as no comment stands inside. */
function shorten(pair: Pair, depth: number): void {
  const { value } = pair;
  if (!isCollection(value)) return;
  const isThing = depth >= 1 && !["clusters"].includes(String(pair.key));
  const line =
    JSON.stringify(value.toJSON()).replaceAll('"', "").length + String(pair.key).length + 2 * depth;
  // The spaces after commas and colons.
  const spaces = (JSON.stringify(value.toJSON()).match(/[,:]/g) ?? []).length;
  if ((isThing || value.items.length === 0) && line + spaces <= WIDTH && !hasComment(value))
    value.flow = true;
  else {
    for (const item of value.items) {
      if (isPair(item)) shorten(item as Pair, depth + 1);
      else if (isCollection(item) && !hasComment(item)) item.flow = true;
    }
  }
}

function hasComment(value: unknown): boolean {
  let found = false;
  visit(value as YAMLMap, {
    Scalar(_, { commentBefore }) {
      if (commentBefore) found = true;
    },
  });
  return found;
}
