/**
 * Decides which team of responders does each kind of manual work. All clusters share the scenario's first
 * team if it has a response time. Otherwise, clusters with the same response time share a team. A cluster or
 * instance group with a measured recovery time has its own team for starting instances.
 */
import { type Distribution, fixed, isNever } from "../../../kernel/distributions.ts";
import { NONE } from "../../../kernel/none.ts";
import type { Crew } from "../../../model/failures.ts";
import type { Model } from "../../../model/model.ts";

/** The team size in a scenario without `people`. It is an assumption: one person is on call. */
const ASSUMED_TEAM_SIZE = 1;

/** A team of responders who are alerted, and arrive, together. */
export interface ResponderTeam extends Pick<Crew, "name" | "size" | "hours" | "onCall" | "response"> {
  /** The index of the crew whose monitoring service alerts this team, or `NONE` if there are no crews. */
  readonly crew: number;
  /**
   * Whether `response` is a measured time until the first restart, and so already includes the work of
   * starting the instance.
   */
  readonly isMeasured: boolean;
}

export interface TeamAssignments {
  /** All teams. The repair crews come first, in the order of `model.crews`. */
  readonly teams: readonly ResponderTeam[];
  /** For each cluster, the team that does manual tasks other than starting instances. */
  readonly ofCluster: Int32Array;
  /** For each instance group, the team that starts and resets its instances. */
  readonly ofGroup: Int32Array;
}

export function assignTeams({ crews, clusters, groups }: Model): TeamAssignments {
  const teams: ResponderTeam[] = crews.map((team, crew) => ({ ...team, crew, isMeasured: false }));
  const add = (name: string, response: Distribution, isMeasured: boolean): number => {
    const size = crews[0]?.size ?? ASSUMED_TEAM_SIZE;
    return teams.push({ name, size, response, crew: crews.length > 0 ? 0 : NONE, isMeasured }) - 1;
  };
  const byResponse = new Map<string, number>();
  const shared = (name: string, response: Distribution): number => {
    if (crews[0]?.response !== undefined) return 0;
    const key = JSON.stringify(response);
    const team = byResponse.get(key) ?? add(name, response, false);
    byResponse.set(key, team);
    return team;
  };
  const starters = clusters.map(({ name, recovery, isResponseMeasured }) =>
    isResponseMeasured ? add(name, recovery.operator, true) : shared(name, recovery.operator),
  );
  const ofCluster = Int32Array.from(clusters, ({ name, recovery, isResponseMeasured, assumedResponse }) =>
    isResponseMeasured || isNever(recovery.operator)
      ? shared(`${name}|tasks`, assumedResponse ?? fixed(0))
      : shared(name, recovery.operator),
  );
  const ofGroup = Int32Array.from(groups, ({ name, cluster, recovery }) =>
    recovery?.operator === undefined ? starters[cluster] : add(name, recovery.operator, true),
  );
  return { teams, ofCluster, ofGroup };
}
