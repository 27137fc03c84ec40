/**
 * The commands, flags and JSON fields of both releases still exist, and those of 0.1.0 have the right values.
 */

import { describe, expect, it } from "vitest";
import { compile, parseScenario } from "../../../../src/scenario/index.ts";
import { quorate } from "../../../end-to-end/quorate.ts";
import { fieldsOf } from "./fields.mjs";
import { fixture, RELEASES, recordOf, useFixtures } from "./release.ts";

/** A field that 0.2.0 turned into a string. It cannot have the types of both releases, so it is exempt. */
const SUPERSEDED = "quantities[].families[].scenario.exponential.mean: string";

describe.each(RELEASES)("a script written for %s", (release) => {
  const inFolder = useFixtures(release);
  const { flags, calls } = recordOf(release);

  it.each(Object.keys(flags))("still finds every flag of %s", async (command) => {
    const { stdout: help } = await quorate([command, "--help"], inFolder());
    expect(help).toContain(`Usage: quorate ${command} `);
    const hidden = flags[command].filter((flag: string) => !help.includes(`  ${flag} `));
    const aliases = { replay: ["--entity <name>"], fit: ["--component <column>"] };
    // A deprecated flag is hidden from the help, but its value is still parsed.
    const shard = flags[command].filter((flag: string) => flag === "--part <3/16>");
    if (shard.length > 0)
      expect((await quorate([command, "a.yaml", "--part", "3/2"], inFolder())).stderr).toContain(
        "K/N with K",
      );
    expect(hidden).toEqual((release === "0.1.0" && aliases[command]) || shard);
  });

  it.each(Object.keys(calls))("still gets the exit code and JSON fields of %s", async (line) => {
    const { code, stdout } = await quorate(line.split(" "), inFolder());
    const json = JSON.parse(stdout);
    const now = new Set([SUPERSEDED, ...fieldsOf(json)]);
    expect(calls[line].fields.filter((field: string) => !now.has(field))).toEqual([]);
    expect({ code, folder: json.folder }).toEqual({ code: calls[line].code, folder: calls[line].folder });
  });
});

const cwd = fixture("0.1.0");

async function json(line: string) {
  return JSON.parse((await quorate([...line.split(" "), "--json"], cwd)).stdout);
}

describe("the deprecated command and flags of 0.1.0", () => {
  it("are hidden from the help and from completion", async () => {
    for (const [words, hidden, shown] of [
      [["--help"], /\bdraw\b/, "play"],
      [["complete", "--", ""], /\bdraw\b/, "play"],
      [["complete", "--", "replay", "--"], /--entity/, "--part"],
      [["complete", "--", "fit", "--"], /--component/, "--part"],
    ] as const) {
      const { stdout } = await quorate(words, cwd);
      expect(stdout).toContain(shown);
      expect(stdout).not.toMatch(hidden);
    }
  });

  it("include replay --entity, which filters like --part", async () => {
    const replay = (flags: string) => json(`replay site.yaml -k 0 -q${flags}`);
    const filtered = await replay(" --entity site/host-02");
    expect(filtered).toEqual(await replay(" --part site/host-02"));
    expect(filtered).not.toEqual(await replay(""));
  });

  it('include fit --component, which gives the named column the role "component"', async () => {
    const { columns } = await json("fit outages.csv --component host --simulations 39");
    expect(columns).toContainEqual({ role: "component", name: "host", found_by_name: false });
  });
});

describe("the JSON fields of 0.1.0", () => {
  it("give the fitted lognormal distribution in both notations", async () => {
    const { quantities } = await json("fit outages.csv --simulations 39");
    const { lognormal, ...current } = quantities[1].families.find(
      ({ family }) => family === "lognormal",
    ).scenario;
    expect(Object.keys(current)).toEqual(["median", "p95"]);
    expect(lognormal).toEqual(current);
    // Scripts written for either release paste the printed object into a scenario in that release's language.
    const repair = { ...current, lognormal };
    const failures = { crash: { mtbf: "1y", repair } };
    const repairIn = (scenario: object) =>
      compile(parseScenario(JSON.stringify(scenario), "site.yaml")).processes.at(-1)?.repair;
    const currentScenario = (hostFailures: object) => ({
      clusters: { site: { platform: "plain", hosts: { host: { count: 1, failures: hostFailures } } } },
    });
    const expected = repairIn(currentScenario({ crash: { mtbf: "1y", repair: current } }));
    expect(expected).toBeDefined();
    expect(repairIn(currentScenario(failures))).toEqual(expected);
    const hosts = { count: 1, failures };
    const services = { app: { requires: [{ hosts: "site" }] } };
    expect(repairIn({ name: "old", clusters: { site: { platform: "plain", hosts } }, services })).toEqual(
      expected,
    );
  });

  it("give field data in the notation of 0.1.0", async () => {
    const { levels } = await json("field-data google-cluster-year");
    expect(levels["power-feed"].outage.repair.value).toBe("6h");
    expect(levels.rack.outage.repair.value).toEqual({ uniform: { min: "1h", max: "6h" } });
    expect(levels.host.machine.repair).toMatchObject({
      value: { lognormal: { median: "63m", p95: "22.4h" } },
      assumption: true,
    });
    expect((await json("field-data disk-drive-stats")).levels.host.disk.diskLoss.value).toBe("100%");
    expect((await json("field-data")).fieldData[0].levels).toEqual(Object.keys(levels));
  });

  it("give the defaults of vSphere with their conditions", async () => {
    const { settings } = await json("platforms vsphere");
    const defaultsOf = (path: string) =>
      settings.find((setting) => setting.path === path).defaults.map(({ text, when }) => [text, when]);
    expect(defaultsOf("recovery.deadAfter")).toEqual([
      ["15s", "storage.*.replicas is given"],
      ["18s", undefined],
    ]);
    expect(defaultsOf("migration.perNetwork")).toEqual([
      ["4", "hosts.network or hosts.groups.*.network is slower than 10Gbps"],
      ["8", undefined],
    ]);
    expect(defaultsOf("recovery.preparation")).toEqual([["uniform min 10s, max 15s", undefined]]);
  });

  it("give every setting of every platform a default, and the methods that a file of 0.1.0 can name", async () => {
    const { platforms } = await json("platforms");
    expect(platforms.find(({ name }) => name === "openstack").methods).toEqual([
      "none",
      "operator",
      "masakari",
    ]);
    // Release 0.1.0 did not have the platform `kubernetes`, so none of its settings apply there.
    expect(await json("platforms kubernetes")).toMatchObject({ methods: [], settings: [], general: [] });
    for (const { name, methods } of platforms.filter(({ name }) => name !== "kubernetes")) {
      const { settings, general } = await json(`platforms ${name}`);
      expect([...settings, ...general].filter(({ defaults }) => defaults.length === 0)).toEqual([]);
      expect(methods).toContain(settings.find(({ path }) => path === "recovery.method").defaults[0].value);
    }
  });
});
