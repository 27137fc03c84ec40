/** Finds the workloads that attach and detach the volumes of each CSI driver. */
import { z } from "zod";
import { DRIVERS_WITHOUT_ATTACH_STEP, HYPERVISOR_DRIVERS } from "../../../catalog/operations.ts";
import { programOf } from "./main-container.ts";
import type { Manifests } from "./manifests.ts";
import { namespaceOf } from "./objects.ts";
import { METADATA, missingOrNull, type WorkloadManifest } from "./schemas.ts";

const CSI_DRIVER = z.object({
  metadata: METADATA,
  spec: missingOrNull(z.object({ attachRequired: missingOrNull(z.boolean()) })),
});

/** Matches the name and the image of the standard sidecar that calls a driver's attach step. */
const ATTACHER = /(csi|external)-attacher|^attacher$/;
const REGISTRAR = /registrar/;
const PROVISIONER = /(csi|external)-provisioner/;
/** The words in a driver's name that do not tell it from other drivers. */
const COMMON_WORDS = new Set(
  "csi com io org net dev k8s kubernetes driver storage volume plugin block".split(" "),
);

const wordsOf = (text: string): string[] => text.toLowerCase().split(/[^a-z0-9]+/);
const containersOf = (workload: WorkloadManifest) => workload.spec.template.spec.containers;

export class CsiDrivers {
  readonly #attachRequired: ReadonlyMap<string, boolean>;
  /** The settings of each workload with the provisioner. */
  readonly #provisioners: readonly string[];
  readonly #nodePlugins: readonly WorkloadManifest[];
  /** For each workload with the attacher, the drivers that it most likely serves, if any. */
  readonly #driversOf: ReadonlyMap<WorkloadManifest, readonly string[]>;

  /** `workloads` includes those that have no replicas. */
  constructor({ read, volumes, storageClasses }: Manifests, workloads: readonly WorkloadManifest[]) {
    this.#attachRequired = new Map(
      read("CSIDriver", CSI_DRIVER).map(({ metadata, spec }) => [
        metadata.name,
        spec?.attachRequired ?? true,
      ]),
    );
    this.#nodePlugins = workloads.filter(({ kind }) => kind === "DaemonSet");
    const names = new Set([
      ...this.#attachRequired.keys(),
      ...volumes.flatMap(({ spec }) => spec.csi?.driver ?? []),
      ...storageClasses.flatMap(({ provisioner }) => provisioner ?? []),
      ...Object.keys(HYPERVISOR_DRIVERS),
    ]);
    const having = (sidecar: RegExp): WorkloadManifest[] =>
      workloads.filter((workload) =>
        containersOf(workload).some((each) => sidecar.test(each.name) || sidecar.test(programOf(each))),
      );
    const attachers = having(ATTACHER);
    this.#provisioners = having(PROVISIONER).map(settingsOf);
    this.#driversOf = new Map(attachers.map((each) => [each, this.#likeliestDrivers(each, [...names])]));
  }

  /** Without a CSIDriver object, a controller that names the driver and has no attacher shows the answer. */
  hasAttachStep(driver: string): boolean {
    const stated = this.#attachRequired.get(driver);
    if (stated !== undefined) return stated;
    if (DRIVERS_WITHOUT_ATTACH_STEP.test(driver)) return false;
    return (
      Object.hasOwn(HYPERVISOR_DRIVERS, driver) ||
      [...this.#driversOf.values()].some((drivers) => drivers.includes(driver)) ||
      !this.#provisioners.some((settings) => settings.includes(driver))
    );
  }

  /**
   * Returns the workloads that attach the volumes of `driver`. If none names it, those that name no other
   * driver count. An unknown driver can be that of any attacher.
   */
  controllersOf(driver: string | undefined): WorkloadManifest[] {
    if (driver !== undefined && !this.hasAttachStep(driver)) return [];
    const all = [...this.#driversOf];
    if (driver === undefined) return all.length === 1 ? [all[0][0]] : [];
    const own = all.filter(([, drivers]) => drivers.includes(driver));
    const likely = own.length > 0 ? own : all.filter(([, drivers]) => drivers.length === 0);
    return likely.map(([workload]) => workload);
  }

  /** Returns the DaemonSets that register `driver` on their nodes. */
  nodePluginsOf(driver: string): WorkloadManifest[] {
    return this.#nodePlugins.filter(
      (plugin) =>
        containersOf(plugin).some((each) => REGISTRAR.test(`${each.name} ${each.image}`)) &&
        settingsOf(plugin).includes(driver),
    );
  }

  #likeliestDrivers(controller: WorkloadManifest, drivers: readonly string[]): string[] {
    const images = containersOf(controller).map(({ image }) => image);
    const plugins = this.#nodePlugins.filter((plugin) =>
      containersOf(plugin).some(({ image }) => images.includes(image) && !/livenessprobe|rbac/.test(image)),
    );
    const settings = settingsOf(controller);
    const words = new Set(
      [controller.metadata.name, namespaceOf(controller.metadata), ...images].flatMap(wordsOf),
    );
    const ranks = drivers.map((driver) => {
      if (settings.includes(driver)) return 100;
      const shared = new Set(wordsOf(driver).filter((word) => words.has(word) && !COMMON_WORDS.has(word)));
      return shared.size + (plugins.some((plugin) => settingsOf(plugin).includes(driver)) ? 10 : 0);
    });
    const best = Math.max(1, ...ranks);
    const likeliest = drivers.filter((_, i) => ranks[i] === best);
    // The volumes of a driver that was built into Kubernetes are now served by its successor.
    const apis = likeliest.flatMap((driver) => HYPERVISOR_DRIVERS[driver] ?? []);
    return drivers.filter(
      (driver) => likeliest.includes(driver) || apis.includes(HYPERVISOR_DRIVERS[driver]),
    );
  }
}

/** Returns the arguments and variables of all containers, where a driver's name often appears. */
function settingsOf(workload: WorkloadManifest): string {
  return containersOf(workload)
    .flatMap(({ command, args, env }) => [...command, ...args, ...env.map(({ value }) => value)])
    .join(" ");
}
