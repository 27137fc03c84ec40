import { expect, test } from "vitest";
import { addWorkingTime, nextTimeWithinHours } from "../../../src/model/hours.ts";
import { ConfigNode, ReadContext } from "../../../src/scenario/schema/config-node.ts";
import { weeklyHoursType } from "../../../src/scenario/schema/hours.ts";
import { HOUR } from "../../../src/text/units.ts";

const read = (written: unknown, reading = new ReadContext()) =>
  new ConfigNode(reading, ["hours"], written).read(weeklyHoursType);

test.each([
  ["Mon..Tue 08:00..18:30", "8,18.5 32,42.5"],
  ["monday - tuesday 8:00-18:30", "8,18.5 32,42.5"],
  ["Sun 22:00..04:00", "0,4 166,168"],
  ["Sat..Mon", "0,24 120,168"],
  ["00:00..24:00", "0,168"],
  [["Mon 10:00..12:00", "Mon 09:00..11:00"], "9,12"],
])("parses %s as the hours %s of the week", (written, expected) => {
  expect(
    read(written)
      .map((span) => span.map((time) => time / HOUR))
      .join(" "),
  ).toBe(expected);
});

test.each(["", "weekdays", "Mon 25:00..26:00", "Mon 08:00..08:00", "9..17", 8, "Mon 08:61..09:00"])(
  "rejects %j as working hours",
  (written) => {
    const reading = new ReadContext();
    read(written, reading);
    expect(reading.diagnostics).toHaveLength(1);
  },
);

test("nextOpen and afterHours match counting hour by hour", () => {
  const nights = read("Thu..Sun 22:00..04:00");
  const isOpen = (hour: number) => (hour + 2) % 24 < 6 && Math.floor((hour + 146) / 24) % 7 >= 3;
  const open = [...Array(1500).keys()].filter(isOpen);
  for (let hour = 0; hour < 340; hour++) {
    const later = open.filter((openHour) => openHour >= hour);
    const found = [
      nextTimeWithinHours(nights, hour * HOUR),
      ...[0, 5, 24, 61].map((n) => addWorkingTime(nights, hour * HOUR, n * HOUR)),
    ];
    expect(found).toEqual([0, 0, 5, 24, 61].map((n) => later[n] * HOUR));
  }
});
