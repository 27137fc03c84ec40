import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { compile, parseScenario } from "../../../src/scenario/index.ts";

const site = (storage, service = "") => `
domains: {site: 2, array: {count: 2, in: site}}
clusters: {c: {platform: vsphere, storage: {${storage}}, hosts: {esx: {count: 4, in: site}}, instances: {vm: 1}}}
services: {app: {needs: vm, ${service}}}`;

function modelOf(text, overrides = {}, files = {}) {
  const { clusters, services, stores } = compile(parseScenario(text, "site.yaml", overrides, files));
  return { clusters, services, stores };
}

describe.each([
  ["coldStandby", "standby", "services.app", true, false, (keys) => site("vsan: {}", keys)],
  ["restore", "rebuild", "clusters.c.storage.vsan", "3h", "9h", (keys) => site(`vsan: {${keys}}`)],
  ["restore", "rebuild", "clusters.c.storage.mirrored", "3h", "9h", (keys) => site(`mirrored: {${keys}}`)],
  ["rebuildDelay", "awaits", "clusters.c.storage.vsan", "3h", "9h", (keys) => site(`vsan: {${keys}}`)],
])("%s and the deprecated %s in %s", (key, old, path, value, other, textOf) => {
  const expected = () => modelOf(textOf(`${old}: ${value}`));

  test("give the same model", () => {
    expect(modelOf(textOf(`${key}: ${value}`))).toEqual(expected());
    expect(modelOf(textOf(`${key}: ${other}`))).not.toEqual(expected());
  });

  test("override each other", () => {
    expect(modelOf(textOf(`${key}: ${other}`), { [`${path}.${old}`]: value })).toEqual(expected());
    expect(modelOf(textOf(`${old}: ${other}`), { [`${path}.${key}`]: value })).toEqual(expected());
  });

  test.each([
    [key, old],
    [old, key],
  ])("%s overrides an included %s", (upper, lower) => {
    const text = `include: estate.yaml${textOf(`${upper}: ${value}`)}`;
    expect(modelOf(text, {}, { "estate.yaml": textOf(`${lower}: ${other}`) })).toEqual(expected());
  });

  test("cannot both be set", () => {
    expect(() => modelOf(textOf(`${key}: ${value}, ${old}: ${other}`))).toThrow(`spelling of "${key}"`);
  });

  test("are both in the schema", () => {
    const found = [];
    JSON.parse(readFileSync("scenarios/schema.json", "utf8"), (_, map) => {
      if (map?.[key] && map[old]) found.push([map[key].deprecated, map[old].deprecated]);
      return map;
    });
    expect(found).toContainEqual([undefined, true]);
  });
});
