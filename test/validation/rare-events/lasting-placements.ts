/** Two sites whose placements go wrong rarely but for good, with their downtimes in the sixth year. */
import { YEAR } from "../../../src/text/units.ts";

/** A blocked drain lets one VM take the room of the other while that one is down. The disks stay. */
export const swap = ({ db = "apart: room", cluster = "recovery: fence-agent", rooms = 2 } = {}) => `
only: infrastructure
domains:
  room: {count: ${rooms}, failures: {outage: {mtbf: 15y, repair: {mean: 4h, p95: 12h}}}}
  array: {per: room}
clusters:
  prod:
    platform: openshift
    ${cluster}
    storage: array
    hosts: {host: {count: ${4 * rooms}, cpu: 48, memory: 512GiB, in: room}}
    instances: {db: {count: 2, cpu: 16, memory: 128GiB, ${db}}}
changes: {patching: {to: prod, every: 90d}}
services: {database: {needs: 1 of db, objective: 99.999%}}
`;

/** After the loss of its rack, a VM restarts beside the other. Later losses move both together. */
export const gathering = ({
  web = "spread: rack",
  cluster = "rebalancing: none",
  recovery = "{ha: {takes: 2h}}",
} = {}) => `
domains: {rack: {count: 2, failures: {from: none, power: {mtbf: 300y, repair: 30h}}}}
clusters:
  prod:
    platform: vsphere
    management: none
    spare: 0
    storage: shared
    recovery: ${recovery}
    ${cluster}
    hosts: {esx: {count: 4, cpu: 32, memory: 256GiB, in: rack, failures: none}}
    instances: {web: {count: 2, ${web}, start: 0s, failures: none}}
services: {shop: {needs: 1 of web, objective: 99.9999%}}
`;

/** A swapped pair is down while either room is. */
export const SWAPPED_SECONDS = (2 * 4 * 3600) / 15;
/**
 * 8,000 replications with `warmUp: 5y`, which neither ages nor bounds a placement, gave 14 s (11 to 19). No
 * closed form applies, because a pair swaps back much faster than it swaps.
 */
export const SWAP_DOWNTIME = 14;

/** A gathered pair waits 2 h for its restart whenever its rack fails. */
export const GATHERED_SECONDS = (2 * 3600) / 300;
const BOTH_RACKS_SECONDS = YEAR * ((30 * 3600) / (300 * YEAR)) ** 2;
export const GATHERING_DOWNTIME = GATHERED_SECONDS * (1 - Math.exp((-2 * 5.5) / 300)) + BOTH_RACKS_SECONDS;
