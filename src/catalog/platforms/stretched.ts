/** The defaults of mirrored arrays, and the voting rules of datastores that are stretched over two sites. */
import { assumed, sourced } from "../sourced-default.ts";
import type { StretchedDatastoreVotingRules } from "./platform.ts";
import { BACKUP_RESTORE_TIME } from "./server.ts";

/** The text that describes `StretchedDatastoreVotingRules.ownerAfter` to the user. */
export const STRETCH_OWNER_DELAY_DESCRIPTION =
  "time until a site that continues alone owns the data (not a scenario key)";

export const VSAN_STRETCHED_VOTING_RULES: StretchedDatastoreVotingRules = {
  ownerAfter: assumed(
    "30s..5m",
    "since 7.0 U3, the surviving site gets the majority (vSAN 7.0 GUID-1BDC7194); tests report under a minute for a small cluster and up to five",
  ),
  ownerHasMajority: true,
};

const STRETCH_MODE = "ceph doc/rados/operations/stretch-mode.rst";

export const CEPH_STRETCHED_VOTING_RULES: StretchedDatastoreVotingRules = {
  ownerAfter: sourced("0s", `${STRETCH_MODE}: degraded stretch mode lowers min_size to 1`),
  ownerHasMajority: false,
  copies: sourced(4, `${STRETCH_MODE}: two copies in each site`),
};

/** The defaults for a pair of storage arrays that mirror each other. */
export const MIRRORED_ARRAY_DEFAULTS = {
  pause: sourced(
    "15s",
    "NetApp ontap-apps-dbs, SnapMirror active sync failure scenarios: I/O pauses for about 15 s",
  ),
  resync: assumed("10m..1h", "only changed data is copied"),
  takeover: assumed(
    "15m..1h",
    "an administrator confirms that the other array is off, and promotes this one",
  ),
  restore: BACKUP_RESTORE_TIME,
};
