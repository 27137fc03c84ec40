/** The output of `quorate backtest --json`. Times are in seconds; unknown or infinite values are null. */
import {
  BACKTEST_FALSE_ALARM_RATE,
  type BacktestResult,
  EXPECTED_RANGE_COVERAGE,
  type TestedSubject,
} from "../../analysis/backtest/backtest.ts";
import type { BacktestStatistic } from "../../scenario/logs/statistics.ts";
import { mtbfRangeYaml } from "../views/backtest.ts";

const KEYS: Readonly<Record<BacktestStatistic, string>> = {
  count: "failures",
  median: "median_duration_s",
  total: "down_s",
  together: "several_together",
  most: "most_at_once",
};

export function backtestJson(scenario: string, log: string, seed: string, backtest: BacktestResult) {
  const { period, histories, subjects, chance, isAlarm, shortest, withPlanned, notes } = backtest;
  return {
    version: 1,
    scenario,
    log,
    from: new Date(period.from * 1000).toISOString(),
    until: new Date(period.until * 1000).toISOString(),
    seed,
    histories,
    shortest_s: shortest,
    planned: withPlanned,
    alarm: isAlarm,
    chance,
    false_alarms: BACKTEST_FALSE_ALARM_RATE,
    expected_share: EXPECTED_RANGE_COVERAGE,
    subjects: subjects.map((subject) => subjectJson(subject, histories)),
    notes,
  };
}

function subjectJson(subject: TestedSubject, histories: number) {
  const { name, kind, parts, figures, mtbf, began } = subject;
  const entries = figures.map(({ measure, had, expected, chance, chanceOfAny, isAlarm, factor }) => [
    KEYS[measure],
    { had, expected, chance, chance_of_any: chanceOfAny, alarm: isAlarm, factor: factor ?? null },
  ]);
  return {
    name,
    kind,
    parts: parts.length,
    figures: Object.fromEntries(entries),
    mtbf_s: mtbf,
    mtbf: mtbfRangeYaml(subject) ?? null,
    began_with: {
      log: began.inLog,
      model: began.inModel.map(({ cause, count }) => ({ cause, count: count / histories })),
    },
  };
}
