import { expect, test } from "vitest";
import { readDurations } from "../../../../src/analysis/fit/durations.ts";
import { incompleteLists } from "../../../../src/import/files/pages.ts";
import { outagesByComponent } from "../../../../src/scenario/logs/outages.ts";
import { parseOutageLog } from "../../../../src/scenario/logs/read.ts";

const read = (text: string) =>
  parseOutageLog(text.replace(/@(\d)/g, "2026-01-10T0$1:00:00Z"), { namedBy: "command" });
const hoursIn = (text: string) =>
  [...outagesByComponent(read(text), String).byPart.values()]
    .flat()
    .map(({ start, end }) => (end - start) / 3600);

test.each([
  "severity,host,start,end\nAverage,a,@1,@2\nHigh,b,@1,@3\nAverage,,,",
  "host,start,end\nsum,@1,@2\nmedian,@1,@3\nTotal,2,2",
  "severity,host,start,duration\nAverage,a,@1,1h\nAverage,b,@1,2h\nTotal,2,,3h",
  "severity,host,time,event\nAverage,a,@1,down\nAverage,a,@2,up\nHigh,b,@1,down\nAverage,b,@3,up\nTotal,4,4,4",
])("a row with a component and times is not a summary: %j", (text) => {
  expect(hoursIn(text)).toEqual([1, 2]);
  expect(read(text).notes).toContain("Skipped 1 row with a total or an average.");
});

test("a duration beside a component is not a summary", () => {
  const { observed } = readDurations("severity,host,ttf_h\nAverage,a,1\nHigh,b,3\nAverage,,2", {}, "h");
  expect(observed[0].ended).toEqual([3600, 10_800]);
});

test.each([
  ["a,@1,@2\na,@4,@5\na,@2,@4\na,@7,@8", [4, 1]],
  ["a,@1,@2\nb,@2,@4", [1, 2]],
  ["a,@1,@2\na,@2,", [Infinity]],
  // The forgotten ticket gets the median duration of 2 h.
  ["a,@1,@3\na,@3,\na,@7,@9", [4, 2]],
])("tickets of one component that touch are one outage: %j", (rows, hours) => {
  expect(hoursIn(`host,start,end\n${rows}`)).toEqual(hours);
});

test("an unexpected word in JSON is reported at its position", () => {
  expect(() => read('[\n{"host":"a",\n "end":None}]')).toThrow(/^3:8 the file is not valid JSON/);
});

test.each([
  [{ continue: "abc" }, true],
  [{ metadata: { remainingItemCount: 3 } }, true],
  [{ items_links: [{ rel: "next", href: "?marker=1" }] }, true],
  [{ isLast: false }, true],
  [{ offset: 50 }, true],
  [{ meta: { total_pages: 2 } }, true],
  [{ hasMore: "false", next: null, total: 1 }, false],
])("logs and inventories agree on whether %j lacks pages", (fields, isPartial) => {
  const items = [{ host: "a", start: "@1", end: "@2" }];
  const envelope = { ...fields, items };
  expect(/other pages/.test(read(JSON.stringify(envelope)).notes.join())).toBe(isPartial);
  expect(incompleteLists([{ file: "a.json", items, envelope, key: "items" }], []).length > 0).toBe(isPartial);
});
