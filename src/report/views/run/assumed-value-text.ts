/** Describes in words what an assumed value measures, using the scenario's component names. */
import { parseKeyPath } from "../../../scenario/paths.ts";
import { isFailureRateKey } from "../../../scenario/schema/rate-multiplier.ts";
import { shortParameterName } from "./parameter-name.ts";

/** The built-in failure modes, as plural nouns. */
const FAILURES: ReadonlyMap<string, string> = new Map([
  ["crash", "crashes"],
  ["fault", "faults"],
  ["outage", "outages"],
  ["stuck", "stuck starts"],
  ["no-start", "failed starts"],
  ["damaged-files", "damaged files"],
  ["gone-bad", "failed rollouts"],
  ["bad", "bad releases"],
  ["useless", "failed restores"],
  ["certificate", "expired certificates"],
  ["packet-loss", "packet loss"],
]);

const OF_STORAGE: ReadonlyMap<string, string> = new Map([
  ["restore", "the time to restore a lost volume"],
  ["rebuild", "the time to restore a lost volume"],
  ["salvage", "the time to salvage a volume"],
  ["salvageChance", "the chance that a volume needs salvage"],
]);

/**
 * Describes the parameter at `path` in words. For example, `domains.rack.failures.outage.mtbf` becomes `the
 * rate of outages of rack`.
 */
export function assumedValueText(path: string): string {
  const keys = parseKeyPath(path);
  const [section, name, inner] = keys;
  const last = keys[keys.length - 1];
  if (keys.at(-3) === "failures") {
    const owner = section === "clusters" && keys.length > 5 ? `${name}/${keys[3]}` : name;
    const mode = keys[keys.length - 2];
    return `${quantityText(last)} ${FAILURES.get(mode) ?? `${mode} failures`} of ${owner}`;
  }
  if (section === "clusters" && inner === "policies") return `the response time of responders in ${name}`;
  if (section === "clusters" && OF_STORAGE.has(last)) return `${OF_STORAGE.get(last)} in ${name}`;
  if (section === "quorums" || inner === "quorum") {
    const quorum = keys[keys.length - 2];
    return last === "restore" ? `the time to restore ${quorum}` : `the time to replace a member of ${quorum}`;
  }
  if (section === "siteFactors")
    return `this site's factor on ${last === "rates" ? "failure rates" : "repair times"}`;
  if (inner === "failover") return `the time to complete a failed failover of ${name}`;
  return `"${shortParameterName(path)}"`;
}

function quantityText(key: string): string {
  if (key === "chance") return "the chance of";
  if (key === "noticed") return "the time to notice";
  return isFailureRateKey(key) || key === "after" ? "the rate of" : "the time to repair";
}
