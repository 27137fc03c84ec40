/** Tests replaying a recorded outage log as a script. */
import { writeFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { Simulation } from "../../../src/engine/simulation.ts";
import { ciTest } from "../../support/cases.ts";
import { rowsOf } from "../../support/simulate.ts";
import { useTemporaryFolder } from "../../support/temporary-folder.ts";
import { range } from "../../unit/scenario/logs/prometheus.ts";
import { type Fragment, modelOf } from "./scenario-builders.ts";

const inFolder = useTemporaryFolder();
const HOUR = 3600;

function replay(csv: string, bounds: Fragment = {}) {
  writeFileSync(inFolder("outages.csv"), csv);
  const scenario = {
    horizon: "10d",
    domains: { rack: {} },
    clusters: { prod: { platform: "plain", hosts: { host: { count: 4, in: "rack" } } } },
    services: { all: { needs: "prod" } },
    script: { file: "outages.csv", ...bounds },
  };
  const model = modelOf(scenario, inFolder("s.yaml"));
  const simulation = new Simulation(model, { checked: true, migrations: true, hostOrder: "listed" });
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
  it("is replayed relative to its first outage, with simultaneous outages as one incident", () => {
    const csv = [
      "what,from,until",
      "prod/host-02,2026-03-02T00:00:00Z,2026-03-02T03:00:00Z",
      "prod/host-01,2026-03-01T00:00:00Z,2026-03-01T02:00:00Z",
      "prod/host-03,2026-03-02T00:00:00Z,2026-03-02T01:00:00Z",
      "rack,2026-03-11T00:00:00Z,2026-03-11T00:30:00Z",
      "",
    ].join("\n");
    const { outages, incidents } = replay(csv);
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

  it("maps logged names to components, also several to one, and rejects a name that is not in the log", () => {
    const csv = ["host,down,up", "esx1.example,0h,2h", "rack,5h,6h", "old-name,24h,25h"].join("\n");
    const names = { "esx1.example": "prod/host-01", "old-name": "prod/host-01" };
    expect(replay(csv, { names, until: "11d" }).outages).toEqual([
      [0, 2],
      [5, 1],
      [24, 1],
    ]);
    expect(() => replay(csv, { names: { ...names, esx2: "prod/host-02" } })).toThrow(
      /script\.names\.esx2: this name does not occur in "outages.csv"/,
    );
  });

  it("is replayed relative to `from`, without the outages that start outside the period", () => {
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
    const { outages } = replay(csv, { from: "33h", until: "274h" });
    // Overlapping outages of one host merge into one, which lasts until the later end.
    expect(outages).toEqual([
      [1, 6],
      [17, 5],
    ]);
  });
});

describe("an exported log", () => {
  const tickets = `Number,Created At,Resolved At,Host Name
INC1,03/01/2026 00:00,03/01/2026 02:00,HOST01.corp.example.com
INC2,03/02/2026 00:00,03/02/2026 01:00,
INC3,03/10/2026 00:00,,host-02
`;
  const period = { from: "2026-03-01", until: "2026-03-11", zone: "CET", dates: "us" };

  it("is replayed with its time zone and host names, and open outages last until its end", () => {
    expect(replay(tickets, period).outages).toEqual([
      [0, 2],
      [216, 24],
    ]);
  });

  it("can be the result of a Prometheus range query", () => {
    const series = range(
      { "host-01:9100": `110${"1".repeat(7)}`, "host-02:9100": "1".repeat(10) },
      24 * HOUR,
    );
    expect(replay(series).outages).toEqual([[48, 24]]);
  });

  ciTest(
    "with thousands of unknown names gives a three-line error, unless they are set to be skipped",
    () => {
      const unknownRows = Array.from(
        { length: 3000 },
        (_, i) => `x,3/3/26,3/4/26,\u001b[2Jprinter-${i}${"!".repeat(500)}`,
      );
      const log = `${tickets}${unknownRows.join("\n")}`;
      const message = errorOf(log, period);
      expect(message).toMatch(
        /3000 names in the log do not match a single host or domain: "\\u001b\[2Jprinter-0!+…", .* and 2997 more.*skipped\n/,
      );
      expect(message.split("\n")).toHaveLength(3);
      expect(replay(log, { ...period, others: "skipped" }).outages).toHaveLength(2);
    },
  );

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
  ])("is rejected without quoting its content if it has %s", (_, text, expected) => {
    expect(errorOf(text)).toMatch(expected);
    expect(errorOf(text)).not.toMatch(/secret/);
  });

  it("with an ambiguous or unknown mapping is rejected with an error at `names`", () => {
    expect(errorOf(tickets, { ...period, names: { host01: "prod" } })).toMatch(
      /names.host01: "prod" refers to several components/,
    );
    expect(errorOf(tickets, { ...period, names: { host01: "rak" } })).toMatch(
      /names.host01: .*did you mean "rack"/,
    );
  });
});

function errorOf(log: string, more: Fragment = {}): string {
  try {
    replay(log, more);
  } catch (error) {
    return (error as Error).message;
  }
  return "";
}
