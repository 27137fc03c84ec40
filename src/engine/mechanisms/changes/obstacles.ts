/** The names and numeric codes of the reasons why a drain is blocked or a rollout waits. */

export const MAINTENANCE_OBSTACLES = [
  "not migratable",
  "no target",
  "migration failed",
  "no management",
  "replicas needed",
  "component down",
  "capacity needed",
  "budget exhausted",
  "pod terminating",
  "pod unschedulable",
  "pod unready",
  "no agent",
] as const;
export type MaintenanceObstacleName = (typeof MAINTENANCE_OBSTACLES)[number];
/** A reason why a drain is blocked or a rollout waits, as an index into `MAINTENANCE_OBSTACLES`. */
export type MaintenanceObstacle = 0 | 1 | 2 | 3 | 4 | 5 | 6 | 7 | 8 | 9 | 10 | 11;
export const NOT_MIGRATABLE = 0;
/** A drain is blocked because no host can accept an instance that must migrate. */
export const NO_MIGRATION_TARGET = 1;
export const MIGRATION_FAILED = 2;
export const MANAGEMENT_PLANE_DOWN = 3;
/** A drain or rollout is blocked because the datastore cannot spare the replicas or monitor on the host. */
export const CANNOT_SPARE_REPLICAS = 4;
export const COMPONENT_DOWN = 5;
/** A drain or rollout is blocked because admission control cannot spare the host's capacity. */
export const CANNOT_SPARE_CAPACITY = 6;
/** A drain is blocked because a pod disruption budget allows no further eviction. */
export const DISRUPTION_BUDGET_EXHAUSTED = 7;
export const POD_TERMINATING = 8;
export const POD_UNSCHEDULABLE = 9;
export const POD_UNREADY = 10;
/** A drain is blocked because the host's agent, which would migrate its instances, is dead. */
export const HOST_AGENT_DEAD = 11;
