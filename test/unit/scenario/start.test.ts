/** Tests how the replications of a scenario begin. */
import { expect, test } from "vitest";
import { compile, parseScenario } from "../../../src/scenario/index.ts";
import { overridesOfOlderStart } from "../../../src/storage/provenance.ts";
import { caveatsAndGaps } from "../../../src/warnings/caveats.ts";

const SCRIPT = "script: [{at: 1h, fail: host, for: 1h}]";

function siteWith(settings, failures = "{from: none, crash: {mtbf: 1y, repair: 5m}}") {
  return parseScenario(
    `clusters: {prod: {platform: plain, hosts: {host: {count: 1, failures: ${failures}}}}}
services: {app: {needs: host}}
${settings}`,
    "site.yaml",
  );
}

const codesOf = (site) => caveatsAndGaps(site, compile(site)).map(({ code }) => code);

test.each([
  ["", undefined, "settled", []],
  [SCRIPT, undefined, "settled", []],
  ["initialState: new", undefined, "new", ["first-year"]],
  ["initialState: new\nhorizon: 5y\nwarmUp: 2y", undefined, "new", []],
  [`${SCRIPT}\nonly: script\ninitialState: settled`, undefined, "new", []],
  ["only: script", undefined, "new", []],
  [SCRIPT, "none", "new", []],
  [`${SCRIPT}\ninitialState: settled`, "none", "settled", []],
])("with %j and the failures %s, replications begin %s", (settings, failures, state, codes) => {
  const site = siteWith(settings, failures);
  expect(compile(site).start.state).toBe(state);
  expect(codesOf(site)).toEqual(codes);
});

test("results up to 0.9.0 are read as new", () => {
  expect(overridesOfOlderStart({ quorate: "0.1.0" })).toEqual({ initialState: "new" });
  expect(overridesOfOlderStart({ quorate: "0.9.0", engine: 137 })).toEqual({ initialState: "new" });
  expect(overridesOfOlderStart({ quorate: "0.10.0", engine: 138 })).toEqual({});
});
