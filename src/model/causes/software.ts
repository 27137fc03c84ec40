/** Describes the software that a service depends on, so that models can be checked for differences in it. */

import type { Model } from "../model.ts";
import { ComponentNumbering } from "../parts.ts";
import type { ComponentRef } from "../services.ts";
import { nearestArraysOf } from "../structure/disk-arrays.ts";
import { serviceOrQuorumRequirements } from "../structure/terms.ts";
import { isSoftwareStage, nonInfrastructureCauses } from "./infrastructure.ts";

/** The software failures, rollouts and operator errors that can reach one service. */
export interface SoftwareExposure {
  /**
   * Descriptions of the faults that each suffice to take the service down, with one entry per affected
   * component.
   */
  readonly critical: readonly string[];
  /**
   * The software faults of the service's redundant components. The loss of one such component does not take
   * the service down.
   */
  readonly redundant: readonly SoftwareFault[];
  /**
   * Returns whether `fault` occurs anywhere in the model, even in a component that the service does not
   * depend on.
   */
  readonly isInModel: (fault: SoftwareFault) => boolean;
}

interface SoftwareFault {
  /** The name of the root cause or of the rollout. */
  readonly name: string;
  /** The fault's settings as text, without any names, so that faults can be compared by their behavior. */
  readonly description: string;
}

/** Returns a function that finds the software exposure of the service with a given index. */
export function softwareExposureFinder(model: Model): (service: number) => SoftwareExposure {
  const parts = new ComponentNumbering(model);
  const faults = faultsByPart(model, parts);
  const keyOf = ({ name, description }: SoftwareFault): string => `${name}|${description}`;
  const keys = new Set([...faults.values()].flat().map(keyOf));
  return (index) => {
    const critical: string[] = [];
    const redundant = new Map<string, SoftwareFault>();
    for (const [part, isCritical] of criticalityByDependency(model, parts, { kind: "service", index })) {
      for (const fault of faults.get(part) ?? []) {
        if (isCritical) critical.push(fault.description);
        else redundant.set(keyOf(fault), fault);
      }
    }
    return {
      critical: critical.sort(),
      redundant: [...redundant.values()],
      isInModel: (fault) => keys.has(keyOf(fault)),
    };
  };
}

/**
 * Returns whether a service is exposed to the same software faults in two models. Resizing a redundant group
 * does not count as a difference. Neither does moving the service onto a redundant group that both models
 * have, as a platform may do with its management plane.
 */
export function hasSameSoftwareExposure(a: SoftwareExposure, b: SoftwareExposure): boolean {
  const isWithin = (one: SoftwareExposure, other: SoftwareExposure): boolean =>
    one.redundant.every(
      (fault) =>
        other.isInModel(fault) ||
        other.redundant.some(({ description }) => description === fault.description),
    );
  return a.critical.join() === b.critical.join() && isWithin(a, b) && isWithin(b, a);
}

/** The fields that identify a component or a cause, rather than describe its behavior. */
const IDENTIFIERS = new Set(["name", "subject", "subjects", "cause", "processes", "work"]);

/** Describes each software fault and rollout, keyed by the number of the affected component. */
function faultsByPart(model: Model, parts: ComponentNumbering): Map<number, SoftwareFault[]> {
  const { processes, commonCauses, badChanges, operatorErrors, changes, crews } = model;
  const causes = new Set(nonInfrastructureCauses(model));
  const faults = new Map<number, SoftwareFault[]>();
  const add = (part: number, name: string, description: string) =>
    faults.set(part, [...(faults.get(part) ?? []), { name, description }]);
  const describe = (source: object): string =>
    JSON.stringify(source, (key, value) => {
      if (IDENTIFIERS.has(key)) return undefined;
      if (key === "crew") return crews[value];
      return key === "change" ? changes[value] : value;
    });
  for (const process of processes) {
    if (causes.has(process.cause))
      add(parts.ownerOf(process), model.causes[process.cause], describe(process));
  }
  for (const source of [...commonCauses, ...badChanges, ...operatorErrors]) {
    if (!causes.has(source.cause)) continue;
    const fault = describe(source);
    for (const part of new Set(source.processes.map((process) => parts.ownerOf(processes[process])))) {
      if (!faults.get(part)?.some(({ description }) => description === fault))
        add(part, model.causes[source.cause], fault);
    }
  }
  for (const change of changes) {
    const rollout = describe(change);
    for (const { kind, subjects } of change.stages.filter(isSoftwareStage)) {
      for (const index of subjects) add(parts.of({ kind, index }), change.name, rollout);
    }
  }
  return faults;
}

/**
 * Returns a map whose keys are the component numbers of `root` and everything that it depends on. A value is
 * true if the loss of that component alone takes `root` down.
 */
export function criticalityByDependency(
  model: Model,
  parts: ComponentNumbering,
  root: ComponentRef,
): Map<number, boolean> {
  const found = new Map<number, boolean>();
  const clusters = new Set<number>();
  const visitAll = (members: readonly ComponentRef[], isCritical: boolean) => {
    for (const member of members) visit(member, isCritical);
  };
  const visit = (part: ComponentRef, isCritical: boolean): void => {
    const known = found.get(parts.of(part));
    if (known === true || known === isCritical) return;
    found.set(parts.of(part), isCritical);
    const { kind, index } = part;
    if (kind === "service" || kind === "quorum") {
      for (const term of serviceOrQuorumRequirements(model, part))
        visitAll(term.parts, isCritical && term.need >= term.parts.length);
    } else if (kind === "instance") {
      const { cluster } = model.groups[model.instances[index].group];
      if (clusters.has(cluster)) return;
      clusters.add(cluster);
      for (const host of model.clusters[cluster].hosts) visit({ kind: "host", index: host }, false);
      for (const array of nearestArraysOf(model, cluster)) visit({ kind: "domain", index: array }, false);
    } else {
      const nestedIn = kind === "host" ? model.hosts[index].nestedIn : undefined;
      if (nestedIn !== undefined) visit({ kind: "instance", index: nestedIn }, isCritical);
      for (const { need, domains } of (kind === "host" ? model.hosts : model.domains)[index].requirements) {
        for (const domain of domains)
          visit({ kind: "domain", index: domain }, isCritical && need >= domains.length);
      }
    }
  };
  visit(root, true);
  return found;
}
