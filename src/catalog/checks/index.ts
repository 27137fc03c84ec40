/** Collects the tables of checks. docs/reference/checks.md is generated from them. */
import type { PlatformCheckTable } from "./definition.ts";
import { KUBERNETES_CHECKS } from "./kubernetes.ts";
import { HARVESTER_CHECKS, KUBEVIRT_CHECKS } from "./kubevirt.ts";
import { NUTANIX_CHECKS } from "./nutanix.ts";
import { OPENSTACK_CHECKS } from "./openstack.ts";
import { PROXMOX_CHECKS } from "./proxmox.ts";
import { VSPHERE_CHECKS } from "./vsphere.ts";

const TABLES = {
  vsphere: VSPHERE_CHECKS,
  openstack: OPENSTACK_CHECKS,
  proxmox: PROXMOX_CHECKS,
  kubevirt: KUBEVIRT_CHECKS,
  openshift: KUBEVIRT_CHECKS,
  harvester: HARVESTER_CHECKS,
  nutanix: NUTANIX_CHECKS,
  kubernetes: KUBERNETES_CHECKS,
  "bare-metal": KUBERNETES_CHECKS,
};

/** The table of checks for each platform that an import can detect. */
export const PLATFORM_CHECK_TABLES: Readonly<Record<string, PlatformCheckTable>> = TABLES;

type NamesIn<Table> = Table extends { checks: infer Checks } ? keyof Checks : never;

/** The name of a check on any platform. Equivalent checks have the same name on all platforms. */
export type PlatformCheckName = NamesIn<(typeof TABLES)[keyof typeof TABLES]>;
