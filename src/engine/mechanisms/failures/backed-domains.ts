/** Keeps an array or a witness down while the hosts, VMs or pods that provide it are down. */
import type { Mechanism, MechanismContext } from "../context.ts";
import type { IsUp } from "../is-up.ts";
import type { DomainFailurePropagator } from "./dependencies.ts";

export class BackedDomains implements Mechanism {
  readonly hasUnfinishedWork = false;
  private readonly context: MechanismContext;
  private readonly dependencies: DomainFailurePropagator;
  private readonly isUp: IsUp;
  /** Maps each host or instance, by its component index, to the domains that it backs. */
  private readonly domainsOf = new Map<number, Set<number>>();
  /** For each domain, 1 while it lacks its servers. */
  private readonly isUnserved: Uint8Array;

  constructor(context: MechanismContext, dependencies: DomainFailurePropagator, isUp: IsUp) {
    this.context = context;
    this.dependencies = dependencies;
    this.isUp = isUp;
    const { model, parts, engine } = context;
    for (const [domain, { backedBy = [] }] of model.domains.entries())
      for (const server of backedBy.flatMap((term) => term.parts)) {
        const part = parts.of(server);
        this.domainsOf.set(part, (this.domainsOf.get(part) ?? new Set<number>()).add(domain));
      }
    this.isUnserved = engine.arrays.uint8(this.domainsOf.size === 0 ? 0 : model.domains.length);
  }

  /** Takes down the domains whose servers could not be placed. */
  start(): void {
    for (const part of this.domainsOf.keys()) this.partChanged(part, false);
  }

  partChanged(part: number, up: boolean): void {
    if (this.domainsOf.size === 0) return;
    for (const domain of this.domainsOf.get(part) ?? []) {
      if (this.isUnserved[domain] !== Number(up) || this.isServed(domain) !== up) continue;
      this.isUnserved[domain] = Number(!up);
      // The start of the server includes that of its service, so the domain needs no further time.
      if (up) this.dependencies.domainRepaired(domain, false);
      else this.dependencies.domainFault(domain);
    }
  }

  private isServed(domain: number): boolean {
    const { model, parts } = this.context;
    const { backedBy = [] } = model.domains[domain];
    return backedBy.every(
      ({ need, parts: servers }) => servers.filter((server) => this.isUp(parts.of(server))).length >= need,
    );
  }
}
