import { expect, test } from "vitest";
import { wrapText } from "../../../src/text/wrap.ts";

test("breaks at spaces", () => {
  expect(wrapText("one two three", 7)).toEqual(["one two", "three"]);
  expect(wrapText("one", 7)).toEqual(["one"]);
  expect(wrapText("", 7)).toEqual([""]);
});

test("breaks a word that is too long after a hyphen, or anywhere", () => {
  expect(wrapText("same-workload-vsphere", 16)).toEqual(["same-workload-", "vsphere"]);
  expect(wrapText("a same-workload-vsphere", 16)).toEqual(["a", "same-workload-", "vsphere"]);
  expect(wrapText("abcdefghij", 4)).toEqual(["abcd", "efgh", "ij"]);
});
