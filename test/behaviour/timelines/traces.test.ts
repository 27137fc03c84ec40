/** A record of outages, played as it was. */
import { writeFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { Simulation } from "../../../src/engine/simulation.ts";
import { rowsOf } from "../../support/simulate.ts";
import { useTemporaryFolder } from "../../support/temporary-folder.ts";
import { range } from "../../unit/text/logs/prometheus.ts";
import { modelOf, type Part } from "./story.ts";

const inFolder = useTemporaryFolder();
const HOUR = 3600;

function played(csv: string, bounds: Part = {}) {
  writeFileSync(inFolder("outages.csv"), csv);
  const scenario = {
    horizon: "10d",
    domains: { rack: {} },
    clusters: { prod: { platform: "plain", hosts: { host: { count: 4, in: "rack" } } } },
    services: { all: { needs: "prod" } },
    script: { file: "outages.csv", ...bounds },
  };
  const model = modelOf(scenario, inFolder("s.yaml"));
  const simulation = new Simulation(model, { checked: true, migrations: true });
  simulation.run("seed", 0);
  const { outages, incidents } = rowsOf(simulation);
  return {
    outages: [...outages.start_s].map((start, i) => [start / HOUR, outages.duration_s[i] / HOUR]),
    incidents: [...incidents.start_s].map((start, i) => [
      start / HOUR,
      incidents.hosts_lost[i],
      model.causes[incidents.cause[i]],
    ]),
  };
}

describe("a recorded trace", () => {
  it("happens again: times from the first outage, outages at one instant as one incident", () => {
    const csv = [
      "what,from,until",
      "prod/host-02,2026-03-02T00:00:00Z,2026-03-02T03:00:00Z",
      "prod/host-01,2026-03-01T00:00:00Z,2026-03-01T02:00:00Z",
      "prod/host-03,2026-03-02T00:00:00Z,2026-03-02T01:00:00Z",
      "rack,2026-03-11T00:00:00Z,2026-03-11T00:30:00Z",
      "",
    ].join("\n");
    const { outages, incidents } = played(csv);
    expect(outages).toEqual([
      [0, 2],
      [24, 3],
    ]);
    expect(incidents).toEqual([
      [0, 1, "trace outages"],
      [24, 2, "trace outages"],
      [240, 4, "trace outages"],
    ]);
  });

  it("can have names of its own, and the same one twice", () => {
    const csv = ["host,down,up", "esx1.example,0h,2h", "rack,5h,6h", "old-name,24h,25h"].join("\n");
    const names = { "esx1.example": "prod/host-01", "old-name": "prod/host-01" };
    expect(played(csv, { names, until: "11d" }).outages).toEqual([
      [0, 2],
      [5, 1],
      [24, 1],
    ]);
    expect(() => played(csv, { names: { ...names, esx2: "prod/host-02" } })).toThrow(
      /script\.names\.esx2: this name does not occur in "outages.csv"/,
    );
  });

  it("is counted from when the record begins, with outages before and after it left out", () => {
    const rows = [
      "1,10h,20h",
      "2,34h,40h",
      "2,36h,38h",
      "1,50h,52h",
      "1,51h,55h",
      "1,273h,275h",
      "2,274h,300h",
    ];
    const csv = ["what,from,to", ...rows.map((row) => `prod/host-0${row}`)].join("\n");
    const { outages } = played(csv, { from: "33h", until: "274h" });
    // Overlapping outages of one host are one, which lasts until the later end.
    expect(outages).toEqual([
      [1, 6],
      [17, 5],
    ]);
  });
});

describe("a log as it was exported", () => {
  const tickets = `Number,Created At,Resolved At,Host Name
INC1,03/01/2026 00:00,03/01/2026 02:00,HOST01.corp.example.com
INC2,03/02/2026 00:00,03/02/2026 01:00,
INC3,03/10/2026 00:00,,host-02
`;
  const period = { from: "2026-03-01", until: "2026-03-11", zone: "CET", dates: "us" };

  it("is played in its zone, with its names, and what is open until its end", () => {
    expect(played(tickets, period).outages).toEqual([
      [0, 2],
      [216, 24],
    ]);
  });

  it("may be a range of Prometheus", () => {
    const series = range(
      { "host-01:9100": `110${"1".repeat(7)}`, "host-02:9100": "1".repeat(10) },
      24 * HOUR,
    );
    expect(played(series).outages).toEqual([[48, 24]]);
  });

  it("with thousands of names that are not there says which, in three lines; or they are skipped", () => {
    const strangers = Array.from(
      { length: 3000 },
      (_, i) => `x,3/3/26,3/4/26,\u001b[2Jprinter-${i}${"!".repeat(500)}`,
    );
    const log = `${tickets}${strangers.join("\n")}`;
    const message = errorOf(log, period);
    expect(message).toMatch(
      /3000 names in the log do not match a single host or domain: "\\u001b\[2Jprinter-0!+…", .* and 2997 more.*skipped\n/,
    );
    expect(message.split("\n")).toHaveLength(3);
    expect(played(log, { ...period, others: "skipped" }).outages).toHaveLength(2);
  });

  it.each([
    ["no log", "secret:x:0:0\nsecret,secret,secret\n", /outages.csv:1:1 no start time column was found/],
    [
      "other columns",
      "secret,token\nsecret,secret\n",
      /outages.csv:1:1 no start time column was found.*start: NAME/,
    ],
    ["no parts", "start,end,secret\n1h,2h,secret\n", /no column has a usual name for the failed component/],
    ["no time", "host,start,end\nsecret,secret,secret\n", /outages.csv:2:8 this value is not a valid time/],
    ["no JSON", '{"secret": secret}', /not valid JSON/],
    ["other JSON", '{"secret": "secret"}', /neither a list of incidents/],
  ])("that is wrong is never quoted: %s", (_, text, what) => {
    expect(errorOf(text)).toMatch(what);
    expect(errorOf(text)).not.toMatch(/secret/);
  });

  it("says at `names` what is wrong with them", () => {
    expect(errorOf(tickets, { ...period, names: { host01: "prod" } })).toMatch(
      /names.host01: "prod" refers to several components/,
    );
    expect(errorOf(tickets, { ...period, names: { host01: "rak" } })).toMatch(
      /names.host01: .*did you mean "rack"/,
    );
  });
});

function errorOf(log: string, more: Part = {}): string {
  try {
    played(log, more);
  } catch (error) {
    return (error as Error).message;
  }
  return "";
}
