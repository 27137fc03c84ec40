/** What a report says about a run of a different engine version. */
import { engineNotice } from "../../results/provenance.ts";
import type { RunData } from "../read/run-data.ts";
import { type Html, html } from "./html.ts";

/** Returns undefined if the installed engine made all the runs. */
export function engineBanner(runs: readonly RunData[]): Html | undefined {
  const notices = new Set(runs.flatMap(({ result }) => engineNotice(result.run) ?? []));
  if (notices.size === 0) return undefined;
  return html`<ul class="warnings"><li>${[...notices].join(" ")} The figures on this page are the stored ones. Running the scenario again may give others.</li></ul>
`;
}
