/** Short names for the settings of a scenario. */
import { parseKeyPath } from "../../../scenario/paths.ts";
import { causeDisplayName } from "../../../text/format/cause-name.ts";

/** The keys that are dropped to shorten a parameter's path, such as `domains` in `domains.array`. */
const SECTIONS = ["domains", "clusters", "hosts", "instances", "services", "changes", "people", "failures"];

/** Shortens `domains.array.failures.outage.mtbf` to `array outage mtbf`. */
export function shortParameterName(path: string): string {
  const keys = parseKeyPath(path);
  // These internal parameters have no scenario key of their own, so each is shown under the name of the key
  // that a user would set instead.
  if (/^policies\.recovery\.(operator|response)$/.test(keys.slice(2).join("."))) return "people response";
  if (keys[0] === "services" && keys[2] === "quorum" && keys[4] === "restore") return `${keys[1]} rebuild`;
  const words = keys.filter((key, i) => i % 2 === 1 || i === keys.length - 1 || !SECTIONS.includes(key));
  return `${causeDisplayName(words.slice(0, -1).join(" "))} ${words.at(-1)}`.trim();
}
