import { describe, expect, test } from "vitest";
import { canonicalHostNames, hostNameMatcher } from "../../../src/text/host-names.ts";

const hostsAmong = (...names: string[]) => new Set(canonicalHostNames(names).values()).size;

describe("canonicalHostNames", () => {
  test("maps names that differ only in case, domain suffix or a final dot to the most complete name", () => {
    const names = ["esx07", "ESX07", "esx07.corp.example.com", "esx07.corp", "Esx07.corp.example.com."];
    const spellings = canonicalHostNames([...names, "esx08"]);
    expect(names.map((name) => spellings.get(name))).toEqual(names.map(() => "esx07.corp.example.com"));
    expect(spellings.get("esx08")).toBe("esx08");
  });

  test("keeps hosts in different DNS domains apart, and merges an ambiguous short name with neither", () => {
    expect(hostsAmong("esx07.site-a.example.com", "esx07.site-b.example.com")).toBe(2);
    expect(hostsAmong("esx07.site-a.example.com", "esx07.site-b.example.com", "ESX07.site-b")).toBe(2);
    expect(hostsAmong("esx07.site-a.example.com", "esx07.site-b.example.com", "esx07", "ESX07")).toBe(3);
  });

  test("does not shorten IP addresses or names that are not DNS names", () => {
    expect(hostsAmong("10.0.0.1", "10.0.0", "10")).toBe(3);
    expect(hostsAmong("St. Louis", "St")).toBe(2);
    expect(hostsAmong("esx7", "esx70")).toBe(2);
  });

  test("handles a name with 50,000 labels", () => {
    expect(hostsAmong("a.".repeat(50_000), "a")).toBe(1);
  });
});

describe("hostNameMatcher", () => {
  const find = hostNameMatcher([
    "esx01",
    "esx07.site-a.example.com",
    "esx07.site-b.example.com",
    "10.0.0.1",
    "db",
    "DB",
  ]);

  test.each([
    ["ESX01.corp.example.com", ["esx01"]],
    ["esx07.Site-B", ["esx07.site-b.example.com"]],
    ["esx07", ["esx07.site-a.example.com", "esx07.site-b.example.com"]],
    ["esx07.site-c.example.com", []],
    ["10.0.0.1", ["10.0.0.1"]],
    ["10.0.0.2", []],
    ["10", []],
    ["DB", ["DB"]],
    ["Db", ["db", "DB"]],
    ["", []],
  ])("resolves %j to %j", (name, expected) => {
    expect(find(name)).toEqual(expected);
  });
});
