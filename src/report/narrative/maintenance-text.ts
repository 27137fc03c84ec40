/** Formats the timeline events of blocked drains and waiting rollouts as text. */
import type { MaintenanceObstacleName } from "../../engine/mechanisms/changes/obstacles.ts";
import type { ReplayedEvent } from "../../runner/replay/replay.ts";

const OBSTACLE_TEXTS: Readonly<Record<MaintenanceObstacleName, (blocker?: string) => string>> = {
  "not migratable": (instance) => `${instance} cannot be live-migrated`,
  "no target": (instance) => `no other host can take ${instance}`,
  "migration failed": (instance) => `${instance} failed to migrate`,
  "no management": () => "the management plane is down",
  "replicas needed": (host) => `the datastore cannot spare ${host}`,
  "component down": (part = "a component") => `${part} is out of service`,
  "capacity needed": (host) => `admission control cannot spare ${host}`,
  "budget exhausted": (replica) => `its disruption budget protects ${replica}`,
  "no agent": (instance) => `the agent that would migrate ${instance} is down`,
  "pod terminating": (replica) => `the pod of ${replica} is still terminating`,
  "pod unschedulable": (replica) => `no node can take the new pod of ${replica}`,
  "pod unready": (replica) => `a pod of ${replica} is not ready`,
};

/** Returns why a drain is blocked or a rollout waits, such as `prod/db-1 cannot be live-migrated`. */
export function maintenanceObstacleText({ detail, at }: ReplayedEvent): string {
  return OBSTACLE_TEXTS[detail as MaintenanceObstacleName](at);
}
