/** Tests that the playground, `replay` and `backtest` begin their replications as `run` does. */

import { expect, test } from "vitest";
import { PlaybackRecorder } from "../../../src/analysis/interactive/recorder.ts";
import { selectForReplay, TEXT_INCIDENT_LIMITS } from "../../../src/analysis/replay/selection.ts";
import { IncidentNarrator } from "../../../src/report/narrative/incident-narrative.ts";
import { NO_COLORS } from "../../../src/report/terminal/standard.ts";
import { replayText } from "../../../src/report/views/replay.ts";
import { simulateReplayOverview } from "../../../src/runner/replay/replay.ts";
import { DAY, YEAR } from "../../../src/text/units.ts";
import { SEED, simulate } from "../../support/simulate.ts";
import { A_YEAR, csvOf, modelOf, runBacktest } from "../../unit/analysis/backtest/logs.ts";

const site = (
  failure,
) => `clusters: {prod: {platform: plain, hosts: {host: {count: 1, failures: {from: none, f: {${failure}}}}}}}
services: {app: {needs: host}}`;
const HALF_DOWN = modelOf(site("mtbf: 60d, repair: 60d"));
const simulated = simulate(HALF_DOWN, 10);
const BEGINS_DOWN = {
  seed: SEED,
  replication: simulated.outages.replication[simulated.outages.start_s.indexOf(0)],
};

test("the playground shows the outages of a replication that begins with one", () => {
  const recorder = new PlaybackRecorder(HALF_DOWN, BEGINS_DOWN);
  const events = [...recorder.opening.events, ...recorder.record(0, Infinity).events];
  const shown = new IncidentNarrator(events).outages.map(({ from, to }) => Math.min(to, YEAR) - from);
  const rows = [...simulated.outages.duration_s].filter(
    (_, row) => simulated.outages.replication[row] === BEGINS_DOWN.replication,
  );
  expect(shown).toEqual(rows.map((seconds) => expect.closeTo(seconds, 3)));
});

test("a replay says which incident began in the warm-up", () => {
  const overview = simulateReplayOverview(HALF_DOWN, BEGINS_DOWN);
  const selection = selectForReplay(HALF_DOWN, BEGINS_DOWN, overview, { all: true }, TEXT_INCIDENT_LIMITS);
  const shown = replayText(HALF_DOWN, selection, { notes: [] }, { colors: NO_COLORS, width: 80 });
  expect(shown.match(/^Incident #/gm).length).toBeGreaterThan(1);
  expect(shown.match(/^Warm-up: /gm)).toHaveLength(1);
});

test("a backtest expects the wear of the long run, unless the scenario begins new", () => {
  const wear = site("lifetime: 2y, repair: 1h");
  const log = csvOf([["host-01", 10 * DAY, 10 * DAY + 3600]]);
  const expected = (text) => runBacktest(modelOf(text), log, A_YEAR).figure("hosts", "count").expected.mean;
  expect(expected(wear)).toBeCloseTo(0.5, 1);
  expect(expected(`initialState: new\n${wear}`)).toBe(0);
});
