/** Where the disks of a cluster's VMs are. */
import { noteOn, type Vm } from "../inventory.ts";
import { defaultsOf } from "../platform-defaults.ts";
import type { Frame, Setting } from "./frame.ts";
import { commonest } from "./names.ts";

export interface Storage {
  /** That of most VMs, which the cluster says. */
  readonly usual: string;
  readonly of: (vm: Vm) => string;
  readonly settings: readonly Setting[];
}

/** Whether it is a store on the hosts, such as vSAN. */
export function isStore(storage: string): boolean {
  return !["shared", "local", "empty"].includes(storage);
}

/** A store needs three hosts, Longhorn two. */
export function storageOf(frame: Frame): Storage {
  const { vms, hosts, platform } = frame.cluster;
  const ofPlatform = defaultsOf(platform).storage.name;
  const told = commonest(vms.flatMap(({ settings }) => settings.storage ?? [])) ?? ofPlatform;
  const instead = hosts.length === 1 ? "local" : "shared";
  const possible = (storage = told) =>
    isStore(storage) && hosts.length < (storage === "longhorn" ? 2 : 3) ? instead : storage;
  const changed = vms.filter(({ settings: { storage = told } }) => possible(storage) !== storage);
  noteOn(
    frame,
    "rounded",
    [changed, "VM"],
    (some) =>
      `The disks of ${some} are modeled as ${instead} storage because the cluster has too few hosts for distributed storage.`,
  );
  const usual = possible();
  const written = usual === "vsan" && hasFaultDomains(frame) ? { vsan: { apart: "rack" } } : usual;
  return {
    usual,
    of: (vm) => possible(vm.settings.storage),
    settings: usual === ofPlatform ? [] : [["storage", written]],
  };
}

/** Those of vSAN are racks here. */
function hasFaultDomains({ cluster: { hosts }, domains }: Frame): boolean {
  const all = [
    hosts.map(({ faultDomain }) => faultDomain),
    hosts.map((host) => domains.placeOf(host, "rack")),
  ];
  return all.every((places) => new Set(places).size >= 3 && !places.includes(undefined));
}
