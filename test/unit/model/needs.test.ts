/** The k-of-n requirements that links, witnesses, mirrored arrays and the locks of failovers take part in. */
import { expect, test } from "vitest";
import { allComponentNames, ComponentNumbering } from "../../../src/model/parts.ts";
import { requirementsServedByComponent } from "../../../src/model/structure/needs.ts";
import { compile, parseScenario } from "../../../src/scenario/index.ts";

const model = compile(
  parseScenario(
    `domains: {site: 2, witness-site: {}, array: {count: 2, in: site}, line: {between: site, count: 2}}
clusters:
  c:
    platform: vsphere
    management: none
    storage: {mirrored: {witness: witness-site}}
    hosts: {h: {count: 4, in: site}}
    instances: {pg: {count: 2}}
services: {lock: {needs: h-01}, db: {primary: pg, failover: {needs: lock}}}`,
    "s.yaml",
  ),
);
const parts = new ComponentNumbering(model);
const names = allComponentNames(model);

test.each([
  ["array-1", "2 of array-1, array-2, witness-site"],
  ["witness-site", "2 of array-1, array-2, witness-site"],
  ["line-2", "1 of line-1, line-2"],
  ["lock", "1 of lock"],
])("%s helps to satisfy %s", (name, expected) => {
  const needs = requirementsServedByComponent(model, parts)[names.indexOf(name)];
  expect(
    needs.map(({ need, parts: all }) => `${need} of ${all.map((part) => names[part]).join(", ")}`),
  ).toEqual([expected]);
});
