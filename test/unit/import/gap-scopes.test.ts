import { expect, test } from "vitest";
import { createNote } from "../../../src/import/notes/add.ts";
import { GapScopeResolver } from "../../../src/import/write/gap-scopes.ts";

const KUBERNETES = { name: "k8s", workloads: [{ label: "shop/web" }], groupNames: ["web"] };
const scopeOf = (...names) =>
  new GapScopeResolver([], [KUBERNETES]).of([{ ...createNote("stop-times"), names }]);

test("a gap concerns the groups of its workloads", () => {
  expect(scopeOf("shop/web")).toEqual({ groups: ["k8s/web"], isSubject: true });
});

test("a gap concerns everything if the estate lacks one of its objects", () => {
  expect(scopeOf("shop/web", "shop/excluded")).toEqual({});
});
