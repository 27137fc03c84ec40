/**
 * Determines whether a host's baseboard management controller (BMC) has power, and can therefore confirm that
 * the host is off. A BMC survives a crash of its host, but not the loss of the host's location or power
 * supply. A nested host is fenced through the host that runs its VM.
 */
import { NONE } from "../../../kernel/none.ts";
import type { RequirementWithDependent } from "../../../model/structure/dependents.ts";
import type { MechanismContext } from "../context.ts";
import type { DomainFailurePropagator } from "../failures/dependencies.ts";

/**
 * The kinds of failure domain, besides locations, whose loss cuts the power. Others, such as cooling or a bad
 * hardware batch, can stop a host but leave its standby power on.
 */
const POWER_KINDS: readonly string[] = ["feed", "power-supply", "battery", "generator"];

export class BmcPower {
  private readonly context: MechanismContext;
  private readonly dependencies: DomainFailurePropagator;
  /**
   * For each host, the failure-domain requirements that supply its power. The array is empty if no cluster
   * fences hosts through their BMC.
   */
  private readonly supplies: readonly (readonly RequirementWithDependent[])[];

  constructor(context: MechanismContext, dependencies: DomainFailurePropagator) {
    this.context = context;
    this.dependencies = dependencies;
    const { hosts, domains, clusters } = context.model;
    const isPower = (domain: number): boolean =>
      domains[domain].isPlace === true || POWER_KINDS.includes(domains[domain].level);
    const isUsed = clusters.some(({ recovery }) => recovery.fencingNeedsPower);
    this.supplies = (isUsed ? hosts : []).map(({ requirements }, subject) =>
      requirements
        .map(
          (requirement, position): RequirementWithDependent => ({
            owner: "host",
            subject,
            position,
            requirement,
          }),
        )
        .filter(({ requirement }) => requirement.effect === "down" && requirement.domains.some(isPower)),
    );
  }

  hasPower(host: number): boolean {
    for (const supply of this.supplies[host]) if (this.dependencies.isInEffect(supply)) return false;
    const { model, state } = this.context;
    const { nestedIn } = model.hosts[host];
    const outer = nestedIn === undefined ? NONE : state.hostOf[nestedIn];
    return outer === NONE || this.hasPower(outer);
  }
}
