/** The default for how long a guest survives a storage stall. */
import { assumed } from "../sourced-default.ts";

/**
 * The distribution of how long a storage stall must last before a guest needs a reset. All platforms share
 * it, because no published measurement shows how the share of harmed guests differs between hypervisors. The
 * shortest value is the disk timeout of Windows. Guests that write nothing, or that wait indefinitely, never
 * need a reset.
 */
export const GUEST_DISK_TIMEOUT = assumed(
  { "15%": "1m..10m", "30%": "10m..1h", "25%": "1h..6h", "10%": "6h..2d", rest: "never" },
  "a mix of guests: Windows times out after 60 s (Broadcom 440433), Linux with VMware Tools after up to six attempts of 180 s (open-vm-tools 99-vmware-scsi-udev.rules, linux drivers/scsi/scsi_lib.c); Linux on virtio waits, but its applications and the host's storage paths time out; idle guests are unharmed",
);
