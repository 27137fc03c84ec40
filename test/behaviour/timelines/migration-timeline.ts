/** Timelines that also record the end of each migration, such as "vm-1 migrates to b-01: maintenance". */
import { MIGRATION_OUTCOMES, MIGRATION_REASONS } from "../../../src/engine/mechanisms/migration/outcomes.ts";
import type { Fragment } from "./scenario-builders.ts";
import { TestTimeline } from "./test-timeline.ts";

const COMPLETED = MIGRATION_OUTCOMES[0];

/**
 * Returns a timeline of `scenario`, not yet run, that also records migrations. The entry of a migration that
 * does not complete includes its outcome.
 */
export function timelineWithMigrations(scenario: Fragment): TestTimeline {
  const timeline = new TestTimeline(scenario);
  const { events, engine } = timeline.simulation.context;
  const { migrationEnded } = events;
  const short = (name: string) => name.slice(name.indexOf("/") + 1);
  events.migrationEnded = (instance, source, target, reason, outcome, ...rest) => {
    const instanceName = short(timeline.model.instances[instance].name);
    const targetName = short(timeline.model.hosts[target].name);
    const ended = MIGRATION_OUTCOMES[outcome];
    const suffix = ended === COMPLETED ? "" : ` (${ended})`;
    const what = `${instanceName} migrates to ${targetName}: ${MIGRATION_REASONS[reason]}${suffix}`;
    timeline.happened.push({ time: engine.queue.now, incident: engine.queue.incident, what });
    migrationEnded.call(events, instance, source, target, reason, outcome, ...rest);
  };
  return timeline;
}
