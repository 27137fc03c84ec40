import { describe, expect, test } from "vitest";
import { readDurations } from "../../../../src/analysis/fit/durations.ts";
import { parseOutageLogDuration } from "../../../../src/scenario/logs/lengths.ts";
import { componentNamesInOutageLog } from "../../../../src/scenario/logs/outages.ts";
import { parseOutageLog } from "../../../../src/scenario/logs/read.ts";
import type { OutageLogTableOptions } from "../../../../src/scenario/logs/table.ts";
import { parseCsv } from "../../../../src/text/csv.ts";

type Options = Partial<OutageLogTableOptions>;

const MAY = Date.UTC(2024, 4, 1) / 1000;
const read = (text: string, options: Options = {}) =>
  parseOutageLog(text, { namedBy: "command", ...options });
const notes = (text: string, options: Options = {}) => read(text, options).notes.join("\n");

/** Returns each outage as its component, its start in minutes since May 1, 2024, and its minutes. */
const outages = (text: string, options: Options = {}) =>
  read(text, options).entries.map(({ part, start, end }) => [part, (start - MAY) / 60, (end - start) / 60]);

const at = (clock: string) => `2024-05-01 ${clock}`;
const ticket = (fields: object) => ({ start: at("02:00"), end: at("03:05"), ...fields });
const json = (...records: object[]) => JSON.stringify(records.map(ticket));

describe("an outage of 65 minutes from 02:00", () => {
  test.each<[string, string, Options?]>([
    ["Host,Start,Duration (min)", `${at("02:00")},65`],
    ["Host,Start,durationSeconds", `${at("02:00")},3900`],
    ["Host,Start,Length", `${at("02:00")},1h 5m`],
    ["Host,Start,Duration", `${at("02:00")},65`, { unit: "min" }],
    ["Host,Start,Duration (hh:mm)", `${at("02:00")},1:05`],
    ["Host,Start,Recovery time", `${at("02:00")},65 min`],
    ["Host,Start,Dauer", `${at("02:00")},65min`, { duration: "Dauer" }],
    ["Host,Noticed,Minutes", `${at("02:00")},65`],
    ["Host,Date,Minutes down", `${at("02:00")},65`],
    ["Host,Resolved,Downtime", `${at("03:05")},01:05:00`],
    ["Host,Fixed on,MTTR", `${at("03:05")},PT1H5M`, { end: "Fixed on" }],
    ["Host,Down Time,Up Time", `${at("02:00")},${at("03:05")}`],
    ["Host,Time,Recovery time,Status,Duration", `${at("02:00")},${at("03:05")},RESOLVED,1h 5m`],
    ["Host,Start Date,Start Time,End Date,End Time", "2024-05-01,02:00,2024-05-01,3:05 AM"],
    ["Host,Date,Start,End", "1 May 2024,02:00,03:05"],
    ["Host,Date,Time,Duration", "2024-05-01,02:00,01:05:00"],
    ["Host,start,end,Downtime", `${at("02:00")},${at("09:00")},65m`, { duration: "Downtime" }],
  ])("is read from the columns %s", (header, row, options) => {
    expect(outages(`Outages\n${header}\nkvm1,${row}`, options)).toEqual([["kvm1", 120, 65]]);
  });
});

test.each([
  ["1 hour, 5 mins", 3900],
  ["2 days 01:05:00", 176_700],
  ["1.01:00:00", 90_000],
  ["1M 2d 3h", 32 * 86_400 + 10_800],
  ["1970-01-02 00:10:00", 87_000],
  ["1,5 h", 5400],
  ["1,500 min", "ambiguous comma"],
  ["40M", "invalid"],
  ["01:05", "no unit"],
  ["-5m", "invalid"],
])("the duration %s is parsed as %s", (text, seconds) => {
  expect(parseOutageLogDuration(text, undefined)).toBe(seconds);
});

test("an end that has only a time of day may be on the next day", () => {
  expect(outages("host,date,start,end\na,2024-05-01,23:30,00:15")).toEqual([["a", 1410, 45]]);
});

test.each([
  [`host,start,duration\na,${at("02:00")},65`, /^2:20 "65" is a duration without a unit.*--unit/],
  [`host,start,duration\na,${at("02:00")},01:05`, /h:mm or m:ss/],
  [`host,failed_at,hours\na,${at("02:00")},900`, /outages or lifetimes.*--duration.*--column/],
  [`host,seen,told,duration\na,${at("02:00")},${at("02:10")},5m`, /several columns have dates.*--start/],
  ["host;start;minutes\na;1h;2,5\na;9h;1.200", /^3:6 "1.200" has an ambiguous point/],
  ["host;start;minutes\na;1h;25\na;9h;1.200", /^3:6 "1.200" has an ambiguous point/],
  ["host,Datum,duration\na,3 März 2024,5m", /^2:3 .* is not a valid time/],
  ['// saved\n[{"start": "1h"}]', /text before the JSON/],
  ["host,start,end\na,02:00,03:00", /put the date and the time in one column/],
  ["host,start,end\na,1h,\na,9h,", /no outage in the log has an end time.*--end/],
  ["host,start,end,status\na,1h,,Done", /no outage in the log has an end time.*--end/],
  ["host,time,event\na,1.5,down\na,2.5,up", /specify their unit/],
  ["host,start,end\n@{link=x; value=y},1h,2h", /^2:1 "@\{link.*"host" is an object or list/],
])("the log %j is refused with its cause", (text, message) => {
  expect(() => read(text)).toThrow(message);
});

test.each(["host,installed,hours", "host,date,ttf_h"])(
  "the table %s is left to the reader of durations",
  (header) => {
    expect(() => read(`${header}\na,2024-05-01,900`)).toThrow(expect.objectContaining({ isNoLog: true }));
  },
);

test.each([
  ["MTTR (h)", "repair"],
  ["Down Time (min)", "repair"],
  ["outage_minutes", "repair"],
  ["Time to resolve (h)", "repair"],
  ["hours,incident", "repair"],
  ["Hours between outages", "lifetime"],
])("a table with the header %s holds values of %s", (header, key) => {
  expect(readDurations(`${header}\n3`, {}, undefined).observed[0].key).toBe(key);
});

test("a table with the header hours is refused, because it may hold either kind of duration", () => {
  expect(() => readDurations("hours\n3", {}, undefined)).toThrow(/--duration "hours".*--column "hours"/);
});

describe("the names of components", () => {
  test.each([
    ["kvm1, kvm2", ["kvm1", "kvm2"], /lists of components: "kvm1, kvm2"/],
    ["Rack 1, Rack 2", ["Rack 1", "Rack 2"], /lists of components/],
    ["Lyon, FR", ["Lyon, FR"], /one component each: "Lyon, FR"/],
    ["Lyon, FR; Graz, AT", ["Lyon, FR", "Graz, AT"], /lists of components/],
    ["['Lyon, FR', 'b']", ["Lyon, FR", "b"], /^$/],
    ["{'display_value': 'kvm1', 'link': 'https://x/1', 'active': True}", ["kvm1"], /^$/],
  ])("in the CSV cell %s are %j", (cell, names, note) => {
    const text = `host,start,end\n"${cell}",1h,2h`;
    expect(componentNamesInOutageLog(read(text))).toEqual(names);
    expect(notes(text)).toMatch(note);
  });

  test("are never split in JSON", () => {
    expect(
      componentNamesInOutageLog(read(json({ host: "a1, a2" }, { host: ["b; c", { name: "d|e" }] }))),
    ).toEqual(["a1, a2", "b; c", "d|e"]);
  });

  test("are distinguished by ID or group", () => {
    const service = (id: string) => ({ service: { id, summary: "Login" } });
    expect(componentNamesInOutageLog(read(json(service("P1"), service("P2"), service("P1"))))).toEqual([
      "Login (P1)",
      "Login (P2)",
    ]);
    const csv = "component,group,start,end\nAsia,DNS,1h,2h\nAsia,CDN,3h,4h\nAPI,CDN,5h,6h";
    expect(componentNamesInOutageLog(read(csv))).toEqual(["DNS/Asia", "CDN/Asia", "API"]);
    const incident = (id: string) => ({
      started_at: at("02:00"),
      resolved_at: at("03:00"),
      components: [{ id, name: "Asia" }],
      incident_updates: [
        { affected_components: [{ code: id, name: `${id} - Asia`, new_status: "major_outage" }] },
      ],
    });
    expect(
      componentNamesInOutageLog(read(JSON.stringify({ incidents: ["DNS", "CDN"].map(incident) }))),
    ).toEqual(["DNS - Asia", "CDN - Asia"]);
  });

  test("are the IDs of ServiceNow references that have no display value", () => {
    const value = "ab".repeat(16);
    const text = json({ cmdb_ci: { link: `https://x/${value}`, value } });
    expect(componentNamesInOutageLog(read(text))).toEqual([value]);
    expect(notes(text)).toMatch(/sysparm_display_value=true/);
  });
});

describe("a ticket", () => {
  test.each([
    ["state", "8", 1],
    ["state", "7", 2],
    ["Status", "Closed - CANCELLED", 1],
    ["Resolution", "Won’t Do", 1],
    ["Resolution", "false_positive", 1],
    ["Resolution", "Removed a duplicate route", 2],
    ["close_code", "Not Solved (Not Reproducible)", 1],
    ["close_code", "Solved (Work Around)", 2],
    ["duplicate_of", "INC7", 1],
  ])("whose %s is %s leaves %i outages", (column, value, count) => {
    expect(outages(`cmdb_ci,start,end,${column}\na,1h,2h,\nb,3h,4h,${value}`)).toHaveLength(count);
    expect(outages(json({ cmdb_ci: "a" }, { cmdb_ci: "b", [column]: value }))).toHaveLength(count);
  });

  test("with an unknown numeric status counts, and the status is named", () => {
    expect(notes("host,start,end,status\na,1h,2h,8")).toMatch(/do not exclude a ticket: "8"/);
  });

  test("is read from the fields of a Jira search", () => {
    const issue = (name: string) => ({
      key: "X-1",
      fields: {
        created: at("02:00"),
        resolutiondate: at("03:05"),
        resolution: { name },
        components: [{ name }],
      },
    });
    expect(outages(JSON.stringify({ issues: ["Done", "Duplicate"].map(issue) }))).toEqual([
      ["Done", 120, 65],
    ]);
  });
});

describe("paging", () => {
  const page = (fields: object) => JSON.stringify({ data: [ticket({ host: "a" })], ...fields });

  test.each([
    { more: true },
    { startAt: 0, total: 9 },
    { isLast: false },
    { offset: 25, more: false },
    { nextPageToken: "x" },
    { paging: { next: "https://x" } },
    { "@odata.nextLink": "https://x" },
    { meta: { pagination: { total_pages: 3 } } },
  ])("is noted for %j", (fields) => {
    expect(notes(page(fields))).toMatch(/other pages are missing/);
  });

  test("is not noted for a complete response or for all pages in one file", () => {
    expect(notes(page({ more: false, total: 1, offset: 0, next: null }))).toBe("");
    const pages = [page({ more: true, offset: 0 }), page({ more: false, offset: 1 })];
    for (const text of [pages.join("\n"), `[${pages}]`]) {
      expect(outages(text)).toHaveLength(2);
      expect(notes(text)).toBe("");
    }
  });
});

test.each([
  "host,start,end\n,20/05/2024,\na,01/05/2024,02/05/2024",
  "host,start,end,updated\na,01/05/2024,02/05/2024,20/05/2024",
])("a date that is not otherwise read settles the date order in %j", (text) => {
  expect(outages(text)).toEqual([["a", 0, 1440]]);
});

describe("separate events", () => {
  test.each([
    ["down", "up"],
    ["PROBLEM", "OK"],
    ["firing", "resolved"],
    ["fault_start", "fault_end"],
  ])("%s and %s are paired in any order, in CSV and JSON Lines", (down, up) => {
    const rows = [
      ["a", at("03:05"), up],
      ["b", at("02:30"), down],
      ["a", at("02:00"), down],
      ["a", at("01:00"), up],
    ];
    const lines = rows.map(([host, timestamp, state]) => JSON.stringify({ host, timestamp, state }));
    for (const text of [`host,timestamp,state\n${rows.join("\n")}`, lines.join("\r\n")]) {
      expect(outages(text)).toEqual([
        ["a", 120, 65],
        ["b", 150, Infinity],
      ]);
      expect(notes(text)).toMatch(/1 end event with no outage in progress/);
    }
  });

  const spans = (text: string) =>
    read(text, { unit: "h" }).entries.map(({ start, end }) => [start / 3600, end / 3600]);

  test("of overlapping faults keep a component down until the last one ends", () => {
    expect(spans("node,time,event\na,1,start\na,2,start\na,3,end\na,5,end")).toEqual([
      [1, 5],
      [2, 3],
    ]);
    expect(spans("node,time,event,alertname\na,1,firing,x\na,2,firing,y\na,3,ok,x\na,5,ok,y")).toEqual([
      [1, 3],
      [2, 5],
    ]);
  });

  test("that repeat a state are one outage", () => {
    expect(spans("node,time,event\na,1,down\na,2,down\na,3,up\na,5,up")).toEqual([[1, 3]]);
  });
});

test("columns that are not read are named, including JSON fields that appear late", () => {
  expect(notes("host,start,end,impact,empty,Issue key\na,1h,2h,low,,X-1")).toBe(
    'Columns not read: "impact".',
  );
  const records = Array.from({ length: 150 }, (_, i) => (i < 149 ? { host: "a" } : { host: "a", late: 1 }));
  expect(notes(json(...records))).toBe('Columns not read: "late".');
  expect(readDurations("ttf_h,model\n1,x", {}, "h").notes).toEqual(['Columns not read: "model".']);
});

test("a row of totals is skipped and counted", () => {
  const { observed, notes } = readDurations("disk,ttf_h\na,1\nb,2\nTotal,3", {}, "h");
  expect(observed[0].ended).toEqual([3600, 7200]);
  expect(notes).toContain("Skipped 1 row with a total or an average.");
});

test("a record with a list of its own is not taken for a page", () => {
  const record = { host: "a", from_x: "1h", to_x: "2h", alerts: [{ id: 1 }] };
  expect(read(JSON.stringify([record]), { start: "from_x", end: "to_x" }).entries).toHaveLength(1);
});

describe("the row limit", () => {
  test("counts neither quoted line breaks nor empty lines", () => {
    const parse = (text: string) => parseCsv(text, () => true, { rows: 2, message: "too long" });
    expect(parse('h\n"a\nb\nc"\n\nd\n')).toMatchObject({ rows: { length: 2 } });
    expect(parse("h\na\nb\nc")).toEqual({ offset: 6, message: "too long" });
  });

  test.each([
    ["CSV", () => `start,end\n${"1h,2h\n".repeat(1_000_001)}`],
    ["JSON", () => `{"result":[${'{"start":1},'.repeat(1_000_000)}{}]}`],
    ["JSON Lines", () => '{"start":1}\n'.repeat(1_000_001)],
  ])("applies to %s", (_, text) => {
    expect(() => read(text())).toThrow(/more than 1,000,000 rows/);
  });
});

test.each([
  ["caf\u00e9", "cafe\u0301"],
  ["web", "\uff57\uff45\uff42"],
  ["web.example.com", "web.example.com."],
])("an outage of %s ends with an event of %s", (first, second) => {
  const log = `Host,Event,Time\n${first},Down,${at("02:00")}\n${second},Up,${at("03:00")}\n`;
  expect(outages(log)).toEqual([[first, 120, 60]]);
});

describe('"started" and "stopped"', () => {
  /** Each event is a word and its hour. */
  const log = (events) =>
    `Host,Event,Time\n${events.replace(/([\w ]+) (\d\d)(, )?/g, (_, word, hour) => `web,${word},${at(`${hour}:00`)}\n`)}`;

  test.each([
    "Stopped 02, Started 03, Stopped 20, Started 21",
    "Started 00, Stopped 02, Started 03, Stopped 20, Started 21",
    "Started 02, Stopped 03, Started 20, Stopped 21",
    "Started 02, Resolved 03, Started 20, Resolved 21",
    "Failed 02, Started 03, Failed 20, Started 21",
    "Failed 02, Started 03, Stopped 20, Started 21",
    "running 00, stopped 02, running 03, stopped 20, running 21",
    "Crashed 02, Started 03, Killed 20, Started 21",
    "Stopped 02, Online 03, Stopped 20, Online 21",
    "Host stopped 02, Host started 03, Host stopped 20, Host started 21",
    "VM stopped 02, VM started 03, VM stopped 20, VM started 21",
    "Started 00, Up 01, Down 02, Up 03, Started 10, Up 11, Down 20, Up 21",
  ])("give two outages of an hour in: %s", (events) => {
    expect(outages(log(events))).toEqual([
      ["web", 120, 60],
      ["web", 1200, 60],
    ]);
  });

  test("describe an outage if the cell says so, however long it is", () => {
    expect(
      outages(log("Outage started 01, Outage stopped 10, Outage started 11, Outage stopped 20"))[0],
    ).toEqual(["web", 60, 540]);
  });

  test.each([
    "Stopped 02, Started 05, Stopped 10, Started 13",
    "Started 01, Stopped 10, Started 11, Stopped 20",
    "Stopped 01, Started 10, Stopped 11, Started 20",
  ])("are refused in: %s", (events) => {
    expect(() => read(log(events))).toThrow('replace them with "up" and "down"');
  });

  test.each(["Started 02, Succeeded 03", "Started 02, Succeeded 03, Started 20, Failed 21"])(
    "are not read as outages if they describe operations, as in: %s",
    (events) => {
      expect(() => read(log(events))).toThrow('if each row is an event, add a column with "down" and "up"');
    },
  );

  test("are named in a note", () => {
    expect(notes(log("Stopped 02, Started 03"))).toContain(
      'Outages begin with "stopped", and end with "started".',
    );
  });
});

describe("a log of states", () => {
  const log = (...states) =>
    ["time,host,state", ...states.map((state, i) => `${at(`0${i}:00`)},a,"${state}"`)].join("\n");

  test.each([
    ["Not responding", "Connected"],
    ["NOT_RESPONDING", "CONNECTED"],
    ["not responding", "running"],
    ["HostConnectionLostEvent", "HostConnectedEvent"],
    ["DasHostFailedEvent", "HostConnectedEvent"],
    ["fdmUnreachable", "connected"],
    ["Unknown", "Ready"],
    ["NodeStatusUnknown", "KubeletReady"],
    ["NotReady,SchedulingDisabled", "Ready,SchedulingDisabled"],
    ["forced_down", "up"],
    ["SHUTOFF", "ACTIVE"],
    ["ERROR", "ACTIVE"],
    ["UNKNOWN", "ACTIVE"],
    ["unknown", "online"],
    ["fence", "online"],
    ["gone", "online"],
  ])("has an outage from %s to %s", (lost, back) => {
    expect(outages(log(back, lost, back, lost, back))).toEqual([
      ["a", 60, 60],
      ["a", 180, 60],
    ]);
  });

  test.each([
    ["unknown", "open", "closed"],
    ["active", "firing", "resolved"],
    ["error", "down", "up"],
  ])("skips and quotes %s among %s and %s", (other, start, end) => {
    const text = log(other, start, other, end, "napping");
    expect(outages(text)).toEqual([["a", 60, 120]]);
    for (const namedBy of ["command", "scenario"])
      expect(notes(text, { namedBy })).toContain(`The skipped events are "${other}", "napping".`);
  });
});
