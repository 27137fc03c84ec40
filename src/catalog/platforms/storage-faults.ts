/** The defaults that replicated datastores share for gray failures and for the loss of all replicas. */
import { RANGE_OF_GUESSED_RATE, RANGE_OF_GUESSED_TIME } from "../plausible-ranges.ts";
import { assumed } from "../sourced-default.ts";

/** How a datastore and its operators react to a host that is flapping or very slow. */
export const GRAY_FAILURE_POLICY = {
  flappingWithin: assumed(
    "10m",
    "the period in which Ceph counts an OSD's failures (osd_max_markdown_period)",
  ),
  flappingPause: assumed("5m", "as in Ceph, which waits longer for an OSD that keeps returning"),
  writeLoad: assumed("5%", "for example, 500 Mb/s of replica writes on a link of 10 Gb/s"),
  removal: assumed("5m..20m", "an operator finds the host and stops its storage service"),
};

/**
 * The defaults for salvaging a volume by hand after all its replicas were unreachable: the chance that this
 * is needed, and its duration.
 */
export const VOLUME_SALVAGE_DEFAULTS = {
  salvageChance: assumed(
    "1%",
    "a few volumes stay faulted or inaccessible; no published figure found",
    RANGE_OF_GUESSED_RATE,
  ),
  salvage: assumed(
    "10m..1h",
    "an operator selects a replica and reattaches the volume",
    RANGE_OF_GUESSED_TIME,
  ),
};

/**
 * The defaults for salvaging a striped datastore by hand after all replicas of some of its data were
 * unreachable: the chance that this is needed, and its duration.
 */
export const DATASTORE_SALVAGE_DEFAULTS = {
  salvageChance: assumed(
    "5%",
    "some data stays inactive after a cold start; no published figure found",
    RANGE_OF_GUESSED_RATE,
  ),
  salvage: assumed(
    "30m..4h",
    "an operator restarts storage services and repairs the inactive data",
    RANGE_OF_GUESSED_TIME,
  ),
};
