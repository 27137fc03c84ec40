/** The behavior of live migration that all platforms with QEMU share. */
import { assumed, sourced } from "../sourced-default.ts";
import type { PolicyDefaults } from "./platform.ts";

export const QEMU_MIGRATION: PolicyDefaults["migration"] = {
  checksWithinRounds: assumed(true, "fitted to recordings of emulated guests on QEMU 7.2"),
  stallLimit: assumed("30s", "as with libvirt's keepalive; no published figure was found"),
};

export const LIBVIRT_MIGRATION: PolicyDefaults["migration"] = {
  ...QEMU_MIGRATION,
  postCopyPause: sourced("50ms", "recorded on QEMU 7.2: 18 to 53 ms"),
  stallLimit: sourced(
    "30s",
    "libvirt, src/qemu/qemu.conf.in: the hosts' connection closes after keepalive_interval 5 s x (keepalive_count 5 + 1)",
  ),
};

/**
 * Formats a migration timeout of `seconds` per GiB in scenario syntax. A value of 0 becomes "never", because
 * it turns the timeout off in Nova and KubeVirt.
 */
export function migrationTimeoutPerGibText(seconds: number): string {
  return seconds === 0 ? "never" : `${seconds}s/GiB`;
}
