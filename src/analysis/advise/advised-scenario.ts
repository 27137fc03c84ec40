/** Writes advised.yaml, which is the user's scenario with the recommended changes applied. */
import { ADVISED_OUTAGE_LOG_FILE, ADVISED_SCENARIO_FILE } from "../../storage/run-folder.ts";
import { scenarioAndOutageLogTexts } from "../designs/scenario-files.ts";
import type { PatchedDesign } from "./design.ts";
import type { AdviceSearchState } from "./findings.ts";
import { patchBetween } from "./patch.ts";

/** Returns the contents of advised.yaml and of any outage log that it refers to, keyed by file name. */
export function advisedScenarioFileTexts(
  { plan, sloSets, fewerHosts }: AdviceSearchState,
  baseline: PatchedDesign,
): Map<string, string> {
  const advised = plan.at(-1)?.after ?? baseline;
  const named: [string, PatchedDesign | undefined][] = [
    ["current", baseline],
    ["cheapest-for-slos", sloSets?.cheapest?.after],
    ["fewest-for-slos", sloSets?.fewest?.after],
    ["fewer-hosts", fewerHosts?.after],
  ];
  const distinct = named.filter(
    ([name, design], i) =>
      name === "current" || (design !== advised && named.findIndex(([, each]) => each === design) === i),
  );
  const variants = distinct.flatMap(([name, design]) =>
    design ? [[name, patchBetween(advised.resolved.written, design.resolved.written)]] : [],
  );
  const steps = plan.flatMap(({ candidate: { title, setting, precondition } }, i) => [
    "",
    `${i + 1}. ${title}`,
    ...(precondition ? [`   ${precondition}`] : []),
    ...setting.text.split("\n").map((line) => `     ${line}`),
  ]);
  const header = [
    `This is ${baseline.model.name} with ${plan.length === 0 ? "no changes, because none is recommended" : "the changes below"}.`,
    `The variant "current" is the scenario as it was. To check the advice, run: quorate compare ${ADVISED_SCENARIO_FILE}`,
    ...steps,
  ];
  const names = { scenario: ADVISED_SCENARIO_FILE, log: ADVISED_OUTAGE_LOG_FILE };
  return scenarioAndOutageLogTexts(advised.resolved, Object.fromEntries(variants), header, names);
}
