import { NONE } from "../../../kernel/none.ts";
import type { MechanismContext } from "../context.ts";
import type { QuorumMembers } from "./members.ts";

/**
 * The maximum number of rounds in one leader election. A round is repeated if two members time out within
 * `voteWindow` seconds of each other and split the vote. The last round elects a leader regardless. In
 * practice, the limit matters only if `voteWindow` is not much shorter than the election timeout.
 */
const ROUNDS_MAX = 100;
/** The interval at which Galera checks for silent members, in seconds (evs.inactive_check_period). */
const INACTIVE_CHECK = 0.5;

/** Draws the duration and the winner of the leader elections of quorum groups. */
export class QuorumElections {
  /** For each group, the member that will win the current election. */
  readonly winner: Int32Array;
  readonly stream: Int32Array;
  /** The shortest follower timeout in the first round of the latest call of `draw`, in seconds. */
  private firstTimeout = 0;
  private readonly context: MechanismContext;
  private readonly members: QuorumMembers;
  private readonly canVote: (member: number) => boolean;

  constructor(context: MechanismContext, members: QuorumMembers, canVote: (member: number) => boolean) {
    this.context = context;
    this.members = members;
    this.canVote = canVote;
    const { engine, model } = context;
    this.stream = Int32Array.from(model.quorums, ({ name }) => engine.stream(`${name}|election`));
    this.winner = engine.arrays.int32(model.quorums.length).fill(NONE);
  }

  /**
   * Simulates the rounds of an election among all voting members except `excluded`, and records its winner.
   * The first round's timeouts are uniform between `least` and `least + range` seconds. Returns the time
   * until a member wins, in seconds, or Infinity if none can vote.
   */
  draw(group: number, least: number, range: number, excluded: number): number {
    const { electionTimeout, voteWindow, isLeaderless } = this.context.model.quorums[group];
    if (isLeaderless && excluded !== NONE) {
      this.winner[group] = this.chooseLeader(group, excluded);
      this.firstTimeout =
        this.winner[group] === NONE ? Infinity : electionTimeout + INACTIVE_CHECK * this.uniform(group);
      return this.firstTimeout;
    }
    let elapsed = 0;
    for (let round = 0; round < ROUNDS_MAX; round++) {
      const [from, span] = round === 0 ? [least, range] : [electionTimeout, electionTimeout];
      let first = Number.POSITIVE_INFINITY;
      let second = Number.POSITIVE_INFINITY;
      for (const member of this.members.of[group]) {
        if (member === excluded || !this.canVote(member)) continue;
        const timeout = from + span * this.uniform(group);
        if (timeout < first) {
          second = first;
          first = timeout;
          this.winner[group] = member;
        } else if (timeout < second) second = timeout;
      }
      if (round === 0) this.firstTimeout = first;
      elapsed += first;
      if (second - first >= voteWindow) break;
    }
    return elapsed;
  }

  /**
   * Draws how many seconds a leader can be silent before a follower starts an election. This is the shortest
   * follower timeout from the latest call of `draw` (`firstTimeout`), minus a random time since the last
   * heartbeat.
   */
  drawTolerance(group: number): number {
    return this.firstTimeout - this.context.model.quorums[group].heartbeat * this.uniform(group);
  }

  /**
   * Returns a voting member other than `excluded` to lead `group` without an election, or -1 if there is
   * none. The choice is random, but a witness domain is chosen only if no other member can vote. If the draw
   * picks an instance, the first eligible member of its instance group is returned, because these instances
   * are interchangeable.
   */
  chooseLeader(group: number, excluded: number): number {
    const { state, parts } = this.context;
    let chosen = NONE;
    let best = -1;
    for (const member of this.members.of[group]) {
      if (member === excluded || !this.canVote(member)) continue;
      if (!state.ranks.isRandom) return member;
      const score = this.uniform(group) + (this.members.memberPart[member] < parts.firstDomain ? 1 : 0);
      if (score <= best) continue;
      best = score;
      chosen = member;
    }
    for (let member = this.members.firstMember[group]; member < chosen; member++) {
      if (member !== excluded && this.canVote(member) && this.members.areOfOneInstanceGroup(member, chosen))
        return member;
    }
    return chosen;
  }

  uniform(group: number): number {
    return this.context.engine.streams.uniform(this.stream[group]);
  }
}
