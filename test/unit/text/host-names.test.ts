import { describe, expect, test } from "vitest";
import { hostFinder, hostSpellings } from "../../../src/text/host-names.ts";

const hostsAmong = (...names: string[]) => new Set(hostSpellings(names).values()).size;

describe("spellings of hosts", () => {
  test("case, domain and a final dot make no other host; the fullest name stands for all", () => {
    const names = ["esx07", "ESX07", "esx07.corp.example.com", "esx07.corp", "Esx07.corp.example.com."];
    const spellings = hostSpellings([...names, "esx08"]);
    expect(names.map((name) => spellings.get(name))).toEqual(names.map(() => "esx07.corp.example.com"));
    expect(spellings.get("esx08")).toBe("esx08");
  });

  test("two domains are two hosts, and a name that may be either is neither", () => {
    expect(hostsAmong("esx07.site-a.example.com", "esx07.site-b.example.com")).toBe(2);
    expect(hostsAmong("esx07.site-a.example.com", "esx07.site-b.example.com", "ESX07.site-b")).toBe(2);
    expect(hostsAmong("esx07.site-a.example.com", "esx07.site-b.example.com", "esx07", "ESX07")).toBe(3);
  });

  test("addresses, and names that are none of DNS, are not cut", () => {
    expect(hostsAmong("10.0.0.1", "10.0.0", "10")).toBe(3);
    expect(hostsAmong("St. Louis", "St")).toBe(2);
    expect(hostsAmong("esx7", "esx70")).toBe(2);
  });

  test("a name of very many labels is no trouble", () => {
    expect(hostsAmong("a.".repeat(50_000), "a")).toBe(1);
  });
});

describe("names among known ones", () => {
  const find = hostFinder([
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
  ])("%j means %j", (name, meant) => {
    expect(find(name)).toEqual(meant);
  });
});
