/**
 * A cut link cuts a cluster from its remote management plane, and a caller from the service that it calls.
 */

import { expect, test } from "vitest";
import { Drill, fail, HOUR } from "../../support/drill.ts";

function shop(script, { wan = "{between: [hq, shop]}", core = "hq", more = "" } = {}) {
  return new Drill(
    `
horizon: 2d
domains:
  hq: {kind: site}
  annex: {kind: site}
  shop: {kind: site}
  wan: ${wan}
  ${more}
clusters:
  core:
    platform: plain
    hosts: {node: {count: 2, in: ${core}}}
    instances: {api: {count: 2, apart: host}}
  edge:
    platform: openstack
    management: plane
    recovery: masakari
    hosts: {controllers: none, host: {count: 3, in: shop}}
    instances: {pos: {in: {host-01: 1}}}
services:
  plane: {needs: 1 of api}
  till: {needs: pos}
  checkout: {needs: pos, calls: {plane: required}}
  kiosk: {needs: pos, calls: {plane: optional}}`,
    script,
  );
}

const cut = (link) => fail(link, HOUR, 10 * HOUR);
const hostFailure = fail("edge/host-01", 2 * HOUR, 20 * HOUR);
const SPANNING = { core: "{hq: 1, annex: 1}", more: "backup: {between: [annex, shop]}" };

test("a restart waits until the link to the management plane is repaired", () => {
  const [waited] = shop([cut("wan"), hostFailure]).durations("till");
  expect(waited).toBeGreaterThan(9 * HOUR);
  expect(waited).toBeLessThan(9.25 * HOUR);
  expect(shop([hostFailure]).durations("till")[0]).toBeLessThan(0.25 * HOUR);
});

test("a cut stops a required call for as long as it lasts, and nothing else", () => {
  const drill = shop([cut("wan")]);
  expect(drill.durations("checkout")).toEqual([10 * HOUR]);
  for (const service of ["till", "kiosk", "plane"]) expect(drill.durations(service)).toEqual([]);
});

test("a call survives while one of two parallel links is up", () => {
  const more = "lte: {between: [hq, shop]}";
  expect(shop([cut("wan")], { more }).durations("checkout")).toEqual([]);
  expect(shop([cut("wan"), fail("lte", 4 * HOUR, HOUR)], { more }).durations("checkout")).toEqual([HOUR]);
});

test("a service in two sites is cut off only when no link reaches either", () => {
  expect(shop([cut("wan")], SPANNING).durations("checkout")).toEqual([]);
  expect(shop([cut("wan"), fail("backup", 4 * HOUR, HOUR)], SPANNING).durations("checkout")).toEqual([HOUR]);
});

test("a link to a site that is down does not reach a service in two sites", () => {
  expect(shop([cut("wan"), fail("annex", 4 * HOUR, HOUR)], SPANNING).durations("checkout")).toEqual([HOUR]);
});

test("a service is not cut off from a site to which no link is declared", () => {
  expect(shop([cut("wan")], { core: "{hq: 1, annex: 1}" }).durations("checkout")).toEqual([]);
});
