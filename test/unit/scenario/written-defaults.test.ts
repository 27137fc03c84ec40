/** Tests that writing out a default that `explain` lists changes no result. */
import { readdirSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { Fingerprinter } from "../../../src/runner/fingerprint.ts";
import { compile, parseScenario } from "../../../src/scenario/index.ts";
import { valuesWithUnsettableFlags } from "../../../src/scenario/load/fixed-values.ts";
import { simulate, totals } from "../../support/simulate.ts";

const SITES = {
  pods: `clusters: {prod: {platform: kubevirt, management: none, recovery: reschedule, hosts: {node: 3}, instances: {web: 1}}}
services: {s: {needs: web}}`,
  ceph: `clusters: {prod: {platform: proxmox, storage: ceph, hosts: {pve: 100}, instances: {vm: 1}}}
services: {s: {needs: vm}}`,
  team: `people: {staff: {count: 1, response: 5m}}
clusters: {prod: {platform: openshift, recovery: self-remediation, hosts: {node: 60}, instances: {vm: 1}}}
services: {s: {needs: vm}}`,
  rooms: `domains: {room: 2}
clusters: {prod: {platform: vsphere, hosts: {esx: {count: 4, in: room}}, instances: {db: {count: 2, apart: room}}}}
services: {db: {primary: db}}`,
};

const BUNDLED = readdirSync("scenarios")
  .filter((file) => file.endsWith(".yaml"))
  .map((file) => [`scenarios/${file}`, readFileSync(`scenarios/${file}`, "utf8")]);

/** The fields that only say which values are assumed do not count. */
function fingerprintOf(model) {
  return new Fingerprinter().of(Object.entries(model).filter(([key]) => !/^(assum|unknowns)/.test(key)));
}

/** A default can also change the order of services, so their downtimes are compared by name. */
function downtimesOf(model) {
  const result = simulate({ ...model, start: { state: "new", warmUp: 0 } }, 10);
  return Object.fromEntries(model.services.map(({ name }, i) => [name, totals(result, "downtime_s", i)]));
}

function expectSame(file, text, rows, model) {
  const overrides = Object.fromEntries(rows.map(({ path, value }) => [path, parse(value)]));
  const written = compile(parseScenario(text, file, overrides));
  if (fingerprintOf(written) === fingerprintOf(model)) return;
  const namesOf = ({ services, quorums }) => [...services, ...quorums].map(({ name }) => name).join();
  expect(namesOf(written), rows[0].path).not.toBe(namesOf(model));
  expect(downtimesOf(written)).toEqual(downtimesOf(model));
}

function defaultsOf(resolved) {
  const rows = valuesWithUnsettableFlags(resolved);
  return (resolved.copies?.collapsedRows(rows, resolved.overridable.written) ?? rows).filter(
    ({ origin, fixed }) => origin !== "set by you" && !fixed,
  );
}

test.each([...Object.entries(SITES), ...BUNDLED])(
  "%s is the same with all its defaults written out",
  (file, text) => {
    const resolved = parseScenario(text, file);
    expectSame(file, text, defaultsOf(resolved), compile(resolved));
  },
);

test.each(Object.entries(SITES))("%s is the same with each default written out alone", (file, text) => {
  const resolved = parseScenario(text, file);
  const model = compile(resolved);
  // The name of an assumed component needs the component too.
  const rows = defaultsOf(resolved).filter(({ value }) => !value.includes("-assumed-"));
  expect(rows.length).toBeGreaterThan(20);
  for (const row of rows) expectSame(file, text, [row], model);
});
