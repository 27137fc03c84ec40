/** What is only there for speed changes nothing: random scenarios with each short cut, and the long way. */
import fc from "fast-check";
import { afterEach, expect, test, vi } from "vitest";
import { Demand } from "../../src/engine/mechanisms/demand/demand.ts";
import { WaitingList } from "../../src/engine/mechanisms/recovery/waiting-list.ts";
import { Culprits } from "../../src/engine/observers/culprits.ts";
import { TANGLED } from "../../src/engine/observers/members.ts";
import { compile, loadScenario } from "../../src/scenario/index.ts";
import { cases } from "../cases.ts";
import { rowsOf, simulate } from "../simulate.ts";
import { withFailures } from "../stored-answers/history-digest.ts";
import { type Site, simulationOf, withAllCauses } from "./scenarios.ts";

afterEach(() => {
  vi.restoreAllMocks();
});

function explained(site: Site) {
  const simulation = simulationOf(site);
  if (simulation === undefined) return undefined;
  simulation.run("test", 0);
  const { outages, chains, parts } = rowsOf(simulation);
  return { outages, chains, parts };
}

test("outages are explained by counts of culprits as by the whole fault tree at every moment", () => {
  let outages = 0;
  fc.assert(
    fc.property(withAllCauses, (site) => {
      vi.restoreAllMocks();
      const quick = explained(site);
      vi.spyOn(Culprits.prototype, "of").mockReturnValue(TANGLED);
      expect(quick).toEqual(explained(site));
      outages += quick?.outages.outage.length ?? 0;
    }),
    { seed: 20261225, numRuns: cases(8) },
  );
  expect(outages).toBeGreaterThan(50);
});

test("a cluster that rests through quiet hours has the history of one that is looked at in each", () => {
  const model = withFailures(compile(loadScenario("scenarios/opencenter-vsphere.yaml")), 10);
  const quick = simulate(model, cases(1));
  vi.spyOn(Demand.prototype, "rest").mockReturnValue();
  const slow = simulate(model, cases(1));
  expect(quick.activity.events[0]).toBeLessThan(0.7 * slow.activity.events[0]);
  expect(quick.migrations).toEqual(slow.migrations);
  expect({ ...quick.activity, events: 0 }).toEqual({ ...slow.activity, events: 0 });
});

test("guests are reset as they would be if all that wait were tried each time", () => {
  const model = {
    ...withFailures(compile(loadScenario("scenarios/opencenter-vsphere.yaml")), 300),
    horizon: 5e6,
  };
  const quick = simulate(model, cases(1));
  const { visit } = WaitingList.prototype;
  const spy = vi.spyOn(WaitingList.prototype, "visit").mockImplementation(function (
    this: WaitingList,
    cluster,
    leaves,
  ) {
    visit.call(this, cluster, leaves);
  });
  expect(quick).toEqual(simulate(model, cases(1)));
  expect(spy.mock.calls.filter(([, , isDone]) => isDone !== undefined).length).toBeGreaterThan(20);
});
