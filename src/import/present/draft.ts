/** A site under construction: a compiled estate whose components are given their present state. */
import type { InputDoubt, PresentHost, PresentInstance, SiteTarget } from "../../analysis/whatif/site.ts";
import type { Host } from "../../model/hosts.ts";
import type { Instance, InstanceGroup } from "../../model/instances.ts";
import type { Model } from "../../model/model.ts";
import type { Rule } from "../../model/rules.ts";
import { grouped } from "../../text/format/grouped.ts";

export class SiteDraft {
  readonly model: Model & { hosts: Host[]; groups: InstanceGroup[]; instances: Instance[]; rules: Rule[] };
  readonly hosts: PresentHost[];
  readonly instances: (PresentInstance | undefined)[];
  readonly targets: SiteTarget[] = [];
  readonly services = new Map<number, string>();
  readonly doubts: InputDoubt[] = [];
  /** Maps a key such as "VM erp-1", by which a note names an object, to the components concerned. */
  readonly scopes = new Map<string, Omit<InputDoubt, "text">>();
  readonly #hostByName: ReadonlyMap<string, number>;
  readonly #members: ReadonlyMap<string, number[]>;

  constructor(model: Model) {
    const { hosts, groups, instances, rules } = model;
    this.model = {
      ...model,
      hosts: [...hosts],
      groups: [...groups],
      instances: [...instances],
      rules: [...rules],
    };
    this.hosts = hosts.map(({ name }) => ({ name }));
    this.instances = instances.map(() => undefined);
    this.#hostByName = new Map(hosts.map(({ name }, host) => [name, host]));
    this.#members = new Map(
      grouped([...instances.keys()], (instance) => groups[instances[instance].group].name),
    );
  }

  hostNamed(cluster: string, name: string): number {
    const host = this.#hostByName.get(`${cluster}/${name}`);
    if (host === undefined) throw new Error(`the estate has no host ${cluster}/${name}`);
    return host;
  }

  membersOf(cluster: string, group: string): readonly number[] {
    return this.#members.get(`${cluster}/${group}`) ?? [];
  }

  /** Starts `instance` on `host`, or leaves it without one. */
  place(instance: number, host: number | undefined): void {
    this.model.instances[instance] = {
      ...this.model.instances[instance],
      beginsOn: host === undefined ? [] : [host],
    };
  }

  addScope(key: string, { hosts = [], instances = [] }: Omit<InputDoubt, "text">): void {
    const known = this.scopes.get(key);
    this.scopes.set(key, {
      hosts: hosts.concat(known?.hosts ?? []),
      instances: instances.concat(known?.instances ?? []),
    });
  }

  addService(written: string | undefined, name: string): void {
    const service = this.model.services.findIndex((each) => each.name === written);
    if (service >= 0) this.services.set(service, name);
  }
}
