/** What a contingency analysis lets fail, and the model in which it does: nothing else fails there. */

import { fixed } from "../../kernel/distributions.ts";
import type { CommonCause } from "../../model/common-causes.ts";
import type { Model } from "../../model/model.ts";
import type { ScriptedEvent } from "../../model/script.ts";
import { withoutRandomFaults } from "../../model/without-random-faults.ts";

export const CANDIDATE_KINDS = ["hosts", "domains", "instances"] as const;
export type CandidateKind = (typeof CANDIDATE_KINDS)[number];

/** A part that may fail; candidates are numbered as in the list of them. */
export interface Candidate {
  readonly kind: CandidateKind;
  readonly name: string;
  /** Alike by their description: hosts of one cluster, instances of one group, domains of one level. */
  readonly family: string;
}

/** When what fails, s. */
export interface ContingencyTimes {
  /** When the first part fails. */
  readonly at: number;
  /** From one failure to the next; 0: all at once. */
  readonly apart: number;
  /** How long all of them stay failed; instances are only killed. */
  readonly duration: number;
}

const NEVER = Number.POSITIVE_INFINITY;

/**
 * A model whose script has one event for each candidate, in their order, that never happens of itself. Services are
 * observed from the first failure until what failed last has been so for its time, with sets of up to `size` parts.
 */
export function contingencyModel(
  model: Model,
  kinds: readonly CandidateKind[],
  { at, apart, duration }: ContingencyTimes,
  size: number,
): { model: Model; candidates: readonly Candidate[] } {
  const quiet = withoutRandomFaults(model);
  // What is asked is what a loss costs, not how people make up for it.
  const quorums = model.quorums.map((quorum) => ({ ...quorum, patience: fixed(NEVER) }));
  const cause = model.causes.length;
  const processes = [...quiet.processes];
  const candidates: Candidate[] = [];
  const script: ScriptedEvent[] = [];
  const add = (candidate: Candidate, event: Pick<ScriptedEvent, "part" | "processes" | "instances">) => {
    candidates.push(candidate);
    script.push({ at: NEVER, cause, maintenance: [], ...event });
  };
  const process = (owner: "host" | "domain", subject: number, name: string) =>
    processes.push({
      // No other process has such a name.
      name: `contingency|${name}`,
      owner,
      subject,
      cause,
      lifetime: fixed(NEVER),
      repair: fixed(NEVER),
      crew: -1,
      diskLoss: 0,
    }) - 1;
  if (kinds.includes("hosts")) {
    model.hosts.forEach(({ name, cluster }, index) => {
      const family = `hosts of ${model.clusters[cluster].name}`;
      const part = { kind: "host", index } as const;
      const candidate = { kind: "hosts", name, family } as const;
      add(candidate, { part, processes: [process("host", index, name)], instances: [] });
    });
  }
  if (kinds.includes("domains")) {
    const inUse = domainsInUse(model);
    model.domains.forEach(({ name, level }, index) => {
      if (!inUse.has(index)) return;
      const part = { kind: "domain", index } as const;
      const candidate = { kind: "domains", name, family: `domains of level ${level}` } as const;
      add(candidate, { part, processes: [process("domain", index, name)], instances: [] });
    });
  }
  if (kinds.includes("instances")) {
    model.instances.forEach(({ name, group }, index) => {
      const part = { kind: "instance", index } as const;
      const candidate = {
        kind: "instances",
        name,
        family: `instances of ${model.groups[group].name}`,
      } as const;
      add(candidate, { part, processes: [], instances: [index] });
    });
  }
  return {
    model: {
      ...quiet,
      quorums,
      warmUp: at,
      horizon: at + apart * (size - 1) + duration,
      causes: [...model.causes, "contingency"],
      processes,
      changes: model.changes.map((change) => ({ ...change, every: NEVER })),
      commonCauses: quiet.commonCauses.filter((one) => !isChanceOfStandby(model, one)),
      script,
      traces: [],
    },
    candidates,
  };
}

/** That a generator or battery fails as well is a pair of its own. */
function isChanceOfStandby(
  { processes, domains }: Model,
  { processes: [first], probability, spread }: CommonCause,
): boolean {
  const { owner, subject } = processes[first];
  const isStandby = owner === "domain" && ["generator", "battery"].includes(domains[subject].level);
  return isStandby && (probability < 1 || spread !== undefined);
}

/** Domains that hosts, stores, services or voters need, or that such a domain is in. */
function domainsInUse(model: Model): ReadonlySet<number> {
  const inUse = new Set<number>();
  const open: number[] = [
    ...model.hosts.flatMap(({ requirements }) =>
      requirements.flatMap(({ domains, batteries = [] }) => [...domains, ...batteries]),
    ),
    ...model.stores.flatMap((store) => {
      if (store.kind === "external") return [store.domain];
      return store.witnessAt?.kind === "domain" ? [store.witnessAt.index] : [];
    }),
    ...[
      ...model.services.flatMap(({ terms }) => terms.flatMap(({ parts }) => parts)),
      ...model.quorums.flatMap(({ members }) => members),
    ].flatMap(({ kind, index }) => (kind === "domain" ? [index] : [])),
  ];
  for (let domain = open.pop(); domain !== undefined; domain = open.pop()) {
    if (inUse.has(domain)) continue;
    inUse.add(domain);
    for (const { domains, batteries = [] } of model.domains[domain].requirements)
      open.push(...domains, ...batteries);
  }
  return inUse;
}
