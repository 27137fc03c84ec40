/**
 * Tests how downtime and outages are recorded, by calling the observer at known times. Tests with real causes
 * are in test/behaviour/timelines.
 */
import { describe, expect, it } from "vitest";
import { AvailabilityObserver } from "../../../../src/engine/observers/availability.ts";
import { RuleViolationObserver } from "../../../../src/engine/observers/rule-violations.ts";
import { TinySimulation, tinyModel } from "../mechanisms/tiny-model.ts";
import { attributionOf } from "./observer-setup.ts";
import { rowsOf } from "./rows.ts";

const SERVICES = ["api", "web"].map((name) => ({ name, terms: [], objective: Number.NaN }));

function setUp(warmUp: number, horizon: number) {
  const model = { ...tinyModel({ hosts: [{}], groups: [] }), services: SERVICES, warmUp, horizon };
  const { context, engine } = new TinySimulation(model);
  const { incidents, blame } = attributionOf(context);
  const availability = new AvailabilityObserver(
    context,
    incidents,
    blame,
    new RuleViolationObserver(context, incidents),
  );
  engine.seal();
  incidents.begin();
  const at = (time: number, incident = -1) => {
    engine.queue.advanceTo(time);
    engine.queue.incident = incident;
  };
  const turn = (service: number, up: boolean) =>
    availability.partChanged(context.parts.firstService + service, up);
  const end = () => {
    at(horizon);
    availability.cutOff();
    availability.end();
    return { outages: rowsOf(availability.outages), totals: rowsOf(availability.totals) };
  };
  return { turn, incidents, at, end };
}

describe("the availability observer", () => {
  it("sums the outages of each service and records the longest", () => {
    const { turn, at, end } = setUp(0, 100);
    at(10);
    turn(0, false);
    at(15);
    turn(1, false);
    turn(0, true);
    at(40);
    turn(0, false);
    at(47);
    turn(0, true);
    turn(1, true);
    const { outages, totals } = end();
    expect(totals).toMatchObject([
      { service: 0, observed_s: 100, downtime_s: 12, outages: 2, longest_outage_s: 7 },
      { service: 1, observed_s: 100, downtime_s: 32, outages: 1, longest_outage_s: 32 },
    ]);
    expect(outages.map(({ service, start_s, duration_s }) => [service, start_s, duration_s])).toEqual([
      [0, 10, 5],
      [0, 40, 7],
      [1, 15, 32],
    ]);
  });

  it("attributes an outage to the incident that was current at its start, not at its end", () => {
    const { turn, incidents, at, end } = setUp(0, 100);
    at(10, 0);
    incidents.incidentOpened(7, 4);
    turn(0, false);
    at(20, 1);
    incidents.incidentOpened(8, 5);
    turn(1, false);
    at(30, 1);
    turn(0, true);
    at(40, 0);
    turn(1, true);
    expect(end().outages).toMatchObject([
      { service: 0, incident: 0, cause: 7, part: 4 },
      { service: 1, incident: 1, cause: 8, part: 5 },
    ]);
  });

  it("records no cause for an outage without an incident", () => {
    const { turn, at, end } = setUp(0, 100);
    at(10);
    turn(0, false);
    expect(end().outages).toMatchObject([{ incident: -1, cause: -1, part: -1, censored: 1, duration_s: 90 }]);
  });

  it("leaves an incident open if the horizon cuts off its outage", () => {
    const { turn, incidents, at, end } = setUp(0, 100);
    at(10, 0);
    incidents.incidentOpened(7, 4);
    turn(0, false);
    end();
    expect(rowsOf(incidents.rows)).toMatchObject([{ services_lost: 1, recovery_s: Number.NaN }]);
  });

  it("counts from the end of the warm-up to the horizon", () => {
    const { turn, at, end } = setUp(50, 100);
    at(10);
    turn(0, false);
    turn(1, false);
    at(50);
    turn(0, true);
    at(60);
    turn(1, true);
    at(90);
    turn(1, false);
    const { outages, totals } = end();
    expect(
      outages.map(({ service, start_s, duration_s, censored }) => [service, start_s, duration_s, censored]),
    ).toEqual([
      [1, 50, 10, 0],
      [1, 90, 10, 1],
    ]);
    expect(totals.map(({ observed_s, downtime_s }) => [observed_s, downtime_s])).toEqual([
      [50, 0],
      [50, 20],
    ]);
  });

  it("ignores an outage of zero length, and the recovery of a service that is already up", () => {
    const { turn, at, end } = setUp(0, 100);
    at(10);
    turn(1, true);
    turn(0, false);
    turn(0, true);
    expect(end().outages).toEqual([]);
  });
});
