/** Compares the simulation, `whatif` and `import` with recordings of Nova, Masakari and Watcher. */
import { readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { whatif } from "../../../src/api/whatif.ts";
import { Listener } from "../../../src/engine/mechanisms/dispatcher.ts";
import { Simulation } from "../../../src/engine/simulation.ts";
import { importEstate } from "../../../src/import/import.ts";
import { compile, parseScenario } from "../../../src/scenario/index.ts";
import { useImport } from "../../unit/import/imported.ts";

const read = (file) => readFileSync(new URL(file, import.meta.url));
const RECORDINGS = Object.entries(parse(String(read("recordings.yaml"))));
const EXPORTS = JSON.parse(String(gunzipSync(read("exports.json.gz"))));
const having = (key) => RECORDINGS.filter(([, recording]) => key in recording);
const { write } = useImport();
const filesOf = (name) => write(EXPORTS[name.split("/")[0]]);
const shortName = ({ name }) => name.split("/")[1];
const END = 12 * 3600;
/** The compute services report every 10 s. */
const DETECTION_TOLERANCE = 12;

function scenarioOf({ hosts, servers, cluster, response, domains, script }) {
  const groups = Object.entries(hosts).map(([name, [cpu, gib, more]], i) => [
    `group-${"abcde"[i]}`,
    { cpu, memory: `${gib}GiB`, in: { none: [name] }, ...more },
  ]);
  const cloud = {
    ...{ platform: "openstack", overcommit: { cpu: 4, memory: 1 }, overload: "none", ...cluster },
    hosts: { controllers: { count: 3, cpu: 1, memory: "1GiB" }, ...Object.fromEntries(groups) },
    instances: servers,
  };
  const services = { any: { needs: Object.keys(servers)[0] } };
  return { people: { ops: { response } }, domains, clusters: { cloud }, services, script };
}

/** Returns the host of each instance at the time `until`, and what happened on the way. */
function simulate(scenario, until = END) {
  const text = JSON.stringify({ ...scenario, only: "script", horizon: `${END}s` });
  const model = compile(parseScenario(text, "recording.yaml"));
  const seen = { detected: undefined, outbound: 0 };
  let migrating = 0;
  class Recorder extends Listener {
    hostDeclaredDead() {
      seen.detected ??= engine.queue.now - model.script[0].at;
    }
    migrationStarted() {
      seen.outbound = Math.max(seen.outbound, ++migrating);
    }
    migrationEnded() {
      migrating--;
    }
  }
  const simulation = new Simulation(model, {
    checked: true,
    extension: () => ({ listeners: [new Recorder()] }),
  });
  const { state, engine } = simulation.context;
  simulation.begin("1", 0);
  simulation.advance(until);
  const places = model.instances.map((instance, i) => ({
    server: instance.realName ?? shortName(instance).replace(/-\d+$/, ""),
    host: state.available[i] === 1 ? shortName(model.hosts[state.hostOf[i]]) : undefined,
  }));
  const serversOn = (host) => places.flatMap((place) => (place.host === host ? place.server : [])).sort();
  return { ...seen, down: serversOn(undefined), serversOn };
}

function agrees(recording) {
  const { recorded, hosts, script, until } = recording;
  const { down, detected, outbound, serversOn } = simulate(scenarioOf(recording), until);
  if (recorded.down) return String(down) === String(recorded.down);
  if (recorded.detected) return Math.abs(detected - recorded.detected) <= DETECTION_TOLERANCE;
  if (recorded.outbound) return outbound === recorded.outbound;
  const isNamed = (host) => JSON.stringify(script ?? []).includes(host);
  const layoutOf = (on) =>
    Object.entries(hosts)
      .map(([host, size]) => `${isNamed(host) ? host : ""} ${size} ${on(host)}`)
      .sort();
  return String(layoutOf(serversOn)) === String(layoutOf((host) => recorded.hosts[host]));
}

test.each(having("hosts"))("the simulation of %s agrees, unless it is a stated limit", (_, recording) => {
  expect(agrees(recording)).toBe(recording.differs === undefined);
});

test.each(having("whatif"))("whatif names the servers that %s left behind", async (name, recording) => {
  const { whatif: question, undecidable, recorded } = recording;
  const { verdict, findings, unknowns } = await whatif(filesOf(name), question);
  const stuck = findings.filter(({ kind }) => kind === "blocked" || kind === "stranded");
  if (undecidable) {
    expect(stuck).toEqual([]);
    expect(unknowns.join()).toContain(recorded.stuck[0] ?? "unless");
  } else expect(stuck.map(({ subject }) => subject).sort()).toEqual(recorded.stuck);
  const ofDrain = undecidable ? "unknown" : stuck.length > 0 ? "unsafe" : "safe";
  expect(verdict).toBe(question.drain ? ofDrain : "unsafe");
});

test.each(having("import"))("the import of %s loses the recorded servers", async (name, recording) => {
  const { text } = await importEstate(filesOf(name));
  const script = [{ at: "1h", fail: recording.import }];
  const { down } = simulate({ ...parse(text), people: { ops: { response: "10m" } }, script });
  expect(down).toEqual(recording.recorded.down);
});

test("the validation page has the score of the recordings", () => {
  const agreeing = RECORDINGS.length - having("differs").length;
  expect(String(read("../../../docs/methods/validation.md"))).toContain(
    `${agreeing} of ${RECORDINGS.length} agree`,
  );
});
