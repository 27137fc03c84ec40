/** The platforms that a cluster can use. To add one, create its file and list it here. */
import { bareMetal } from "./bare-metal.ts";
import { harvester } from "./harvester.ts";
import { kind } from "./kind.ts";
import { kubermatic } from "./kubermatic.ts";
import { kubevirt } from "./kubevirt.ts";
import { nutanix } from "./nutanix.ts";
import { openshift } from "./openshift.ts";
import { openstack } from "./openstack.ts";
import { plain } from "./plain.ts";
import type { Platform } from "./platform.ts";
import { proxmox } from "./proxmox.ts";
import { vsphere } from "./vsphere.ts";

export type { Choice, Choices, Options, Platform } from "./platform.ts";

export const PLATFORMS: readonly Platform[] = [
  vsphere,
  openstack,
  kubevirt,
  harvester,
  kubermatic,
  openshift,
  bareMetal,
  proxmox,
  nutanix,
  kind,
  plain,
];

export const PLATFORM_NAMES = PLATFORMS.map(({ name }) => name);
