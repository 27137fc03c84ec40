import { describe, expect, test } from "vitest";
import { impliedDateOrder, parseLoggedTimestamp } from "../../../../src/scenario/logs/times.ts";
import { timeZoneNamed, zonedTimeToEpoch } from "../../../../src/scenario/logs/zones.ts";

const at = (iso: string) => Date.parse(iso) / 1000;

test.each([
  "2026-03-01T14:15:00Z",
  "2026-03-01T15:15:00.000+01:00",
  "2026-03-01T09:15:00.000-0500",
  "2026-03-01 14:15",
  "2026/3/1 14:15:00",
  "2026-03-01 15:15 CET",
  "2026-03-01 16:15 CEST",
  "2026-03-01 15:15:00 +0100 CET",
  "2026-03-01T15:15+01:00[Europe/Berlin]",
  "2026-03-01 15:15 Europe/Berlin",
  "2026-03-01 19:45 (GMT+5:30)",
  "03/01/2026 14:15",
  "3/1/26 2:15 PM",
  "3/1/2026, 9:15:00\u202fAM EST",
  "03-01-2026 06:15 a.m. PST",
  "01/Mar/26 2:15 PM",
  "1-Mar-2026 14:15",
  "Mar 1, 2026 at 2:15pm",
  "Sunday, March 1st, 2026 14:15 UTC",
  "Sun, 01 Mar 2026 14:15:00 GMT",
  "Sun Mar  1 15:15:00 CET 2026",
  "1772374500",
  "1772374500000",
  "1772374500000000000",
])("%s is parsed as 2026-03-01 14:15 UTC", (text) => {
  expect(parseLoggedTimestamp(text, "us")?.seconds).toBe(at("2026-03-01T14:15Z"));
});

test("12 AM and 12 PM, day-first dates, dates without a time, and elapsed times are parsed", () => {
  expect(parseLoggedTimestamp("3/1/26 12:05 AM", "us")?.seconds).toBe(at("2026-03-01T00:05Z"));
  expect(parseLoggedTimestamp("3/1/26 12:05 PM", "european")?.seconds).toBe(at("2026-01-03T12:05Z"));
  expect(parseLoggedTimestamp("20260301", "us")).toMatchObject({ seconds: at("2026-03-01"), kind: "day" });
  expect(parseLoggedTimestamp("36h", "us")).toMatchObject({ seconds: 36 * 3600, kind: "passed" });
});

test.each([
  "",
  "2026-02-30",
  "3/1/26 14:15 PM",
  "2026-03-01 25:00",
  "2026-03-01 14:15 XYZ",
  "14:15",
  "1 Foo 2026",
  "1.7E+12",
  "9999-01-01",
  "-1h",
  "day",
])("%j is not a valid time", (text) => {
  expect(parseLoggedTimestamp(text, "us")).toBeUndefined();
});

test.each([
  ["03/25/2026 10:00", "us"],
  ["25/03/26", "european"],
  ["01.03.2026", "european"],
  ["03/01/2026", "either"],
  ["03/03/2026", undefined],
  ["2026-03-01", undefined],
  ["01/Mar/26", undefined],
])("the date order of %s is %s", (text, order) => {
  expect(impliedDateOrder(text)).toBe(order);
});

describe("the time zone of a log", () => {
  const inZone = (name: string, wall: string, notBefore?: number) =>
    zonedTimeToEpoch(
      { seconds: at(`${wall}Z`), hasZone: false },
      timeZoneNamed(name) ?? (() => Number.NaN),
      notBefore,
    );

  test.each([
    ["CET", "2026-01-10T12:00", "2026-01-10T11:00Z"],
    ["cet", "2026-07-10T12:00", "2026-07-10T10:00Z"],
    ["EST", "2026-07-10T12:00", "2026-07-10T16:00Z"],
    ["BST", "2026-07-10T12:00", "2026-07-10T11:00Z"],
    ["GMT", "2026-07-10T12:00", "2026-07-10T12:00Z"],
    ["Asia/Kathmandu", "2026-07-10T12:00", "2026-07-10T06:15Z"],
    ["-03:00", "2026-07-10T12:00", "2026-07-10T15:00Z"],
    ["Europe/Berlin", "2026-03-29T01:59", "2026-03-29T00:59Z"],
    ["Europe/Berlin", "2026-03-29T03:00", "2026-03-29T01:00Z"],
    ["Europe/Berlin", "2026-10-25T02:30", "2026-10-25T00:30Z"],
    ["Europe/Berlin", "2026-10-25T03:00", "2026-10-25T02:00Z"],
  ])("converts the local time %s %s to UTC", (name, wall, moment) => {
    expect(inZone(name, wall)).toBe(at(moment));
  });

  test("puts an end after its start in the hour that repeats when daylight saving time ends", () => {
    expect(inZone("CET", "2026-10-25T02:10", at("2026-10-25T00:50Z"))).toBe(at("2026-10-25T01:10Z"));
  });

  test.each(["", "Berlin", "Europe/Atlantis", "XST"])("is unknown if it is named %j", (name) => {
    expect(timeZoneNamed(name)).toBeUndefined();
  });
});
