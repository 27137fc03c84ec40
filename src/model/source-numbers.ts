/**
 * One numbering for all that begins by chance. Failure processes and common causes have clocks of their own. The others have a
 * chance at certain moments only: that disks are lost with the failure of a process, that a round of patches is bad, by cluster, and
 * that a mistake is made, by mistake (of all clusters, one after the other) and host.
 */
import type { Model } from "./model.ts";

export class SourceNumbers {
  readonly firstCommonCause: number;
  readonly firstDiskLoss: number;
  readonly firstBadPatch: number;
  readonly firstMistake: number;
  readonly count: number;

  constructor({ processes, commonCauses, clusters, hosts }: Model) {
    const mistakes = clusters.reduce((sum, { maintenance }) => sum + maintenance.mistakes.length, 0);
    this.firstCommonCause = processes.length;
    this.firstDiskLoss = this.firstCommonCause + commonCauses.length;
    this.firstBadPatch = this.firstDiskLoss + processes.length;
    this.firstMistake = this.firstBadPatch + clusters.length;
    this.count = this.firstMistake + mistakes * hosts.length;
  }
}

/** By number: a name by which a source is found in another model that has it too. */
export function sourceNames({ processes, commonCauses, clusters, hosts }: Model): string[] {
  return [
    ...processes.map(({ name }) => `process ${name}`),
    ...commonCauses.map(({ name }) => `common cause ${name}`),
    ...processes.map(({ name }) => `disks with ${name}`),
    ...clusters.map(({ name }) => `patch of ${name}`),
    ...clusters.flatMap(({ name, maintenance }) =>
      maintenance.mistakes.flatMap((_, i) => hosts.map((host) => `mistake ${i} in ${name} at ${host.name}`)),
    ),
  ];
}
