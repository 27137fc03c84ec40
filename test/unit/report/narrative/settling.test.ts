/** Tests when the recovery from an incident counts as over, which is where playback stops. */
import { expect, test } from "vitest";
import { mergedEventLines } from "../../../../src/report/narrative/event-text.ts";
import { IncidentNarrator } from "../../../../src/report/narrative/incident-narrative.ts";

const HOUR = 3600;
const eventsOf = (rows) =>
  rows.map(([hours, event, part, incident = 1]) => ({
    time: hours * HOUR,
    event,
    part,
    incident,
    cause: `cause ${incident}`,
  }));
const RESTART = [
  [0, "process failed", "host"],
  [0, "service down", "api"],
  [1, "instance running", "vm"],
  [1, "service up", "api"],
];

test.each([
  ["the last restart", [], 1],
  ["a repair after a week", [[168, "process repaired", "host"]], 168],
  ["the restart, despite an event after a week", [[168, "instance waiting", "vm"]], 1],
  [
    "the restart, despite a shortage at a later peak",
    [
      [14, "service short of cpu", "api"],
      [15, "service no longer degraded", "api"],
    ],
    1,
  ],
  [
    "the restart, despite starvation at a later peak",
    [
      [14, "instance starved of cpu", "vm"],
      [14, "service down", "api"],
      [15, "service up", "api"],
    ],
    1,
  ],
  [
    "the rebalancing that ends the shortage from the restart",
    [
      [1, "service short of cpu", "api"],
      [5, "service no longer degraded", "api", 2],
    ],
    5,
  ],
])("an incident settles with %s", (_, later, hours) => {
  expect(new IncidentNarrator(eventsOf([...RESTART, ...later])).segments[0].settled).toBe(hours * HOUR);
});

test.each([
  [["a", "b", "a", "b"], /^2 instances .* 4 times in all within/],
  [["a", "a"], /^a .* 2 times within/],
])("the retries of %j count as times, and not as instances", (names, text) => {
  const retries = eventsOf(names.map((name, i) => [i / HOUR, "power-on failed", name]));
  expect(mergedEventLines(retries, 0).map((line) => line.text)).toEqual([expect.stringMatching(text)]);
});
