/** `quorate compare --against`: fails a change that makes a scenario worse than at a Git revision. */

import { editsBetween } from "../import/changes.ts";
import { manifestHead } from "../metrics/estimates/manifest.ts";
import type { Result } from "../metrics/estimates/result.ts";
import { jsonText } from "../report/json/text.ts";
import { gateView } from "../report/views/gate.ts";
import { grouped } from "../text/format/grouped.ts";
import { nameList } from "../text/format/name-list.ts";
import { version } from "../version.ts";
import { gainedSinglePoints } from "../warnings/gained-single-points.ts";
import { scenarioAtRevision } from "./input/revision.ts";
import { compileForRun, readScenarios, withMetricsOnly } from "./input/scenarios.ts";
import {
  checkRunOptions,
  OBJECTIVE_MISSED,
  overridesOf,
  type RunArguments,
  runOptionsOf,
} from "./options/run.ts";
import { writePages } from "./running/pages.ts";
import { render } from "./running/render.ts";
import { regressions, simulateVersions } from "./running/versions.ts";

export interface GateArguments extends RunArguments {
  readonly against?: string;
  /** The allowed increase in a service's expected downtime, in seconds per year. */
  readonly tolerate?: number;
}

const TOLERANCE = 60;

export async function gate(file: string, revision: string, options: GateArguments): Promise<void> {
  const { variant, out: folder, tolerate = TOLERANCE } = options;
  const [current] = await readScenarios([file], { ...overridesOf(options), name: "after" }, { variant });
  const old = scenarioAtRevision(revision, {
    ...current.resolved.asWritten,
    overrides: { ...overridesOf(options), name: "before" },
  });
  const versions = [await compileForRun(old.source.fileName, old), current].map((each) =>
    withMetricsOnly(each, options.metricsOnly),
  );
  const [before, now] = versions;
  const models = versions.map(({ model }) => model);
  checkRunOptions(options, [models]);
  const isSame =
    new Set(
      versions.map(({ resolved }) =>
        JSON.stringify([resolved.written, resolved.files[resolved.scenario.script?.record?.file ?? ""]]),
      ),
    ).size === 1;
  const outcome = isSame
    ? undefined
    : await simulateVersions(versions, { ...runOptionsOf(options, models), folder }, options);
  const { runs = [], differences = [], interrupted = false } = outcome ?? {};
  const failures = interrupted
    ? ["the comparison was interrupted"]
    : isSame
      ? []
      : [
          ...newlyMissed(runs, options),
          ...grouped(gainedSinglePoints(before.model, now.model), ({ point }) => point).map(
            ([point, all]) =>
              `${point} is now a single point of failure for ${nameList(
                all.map(({ service }) => service),
                3,
                " and ",
              )}`,
          ),
          ...regressions(differences, tolerate),
        ];
  const result = {
    against: revision,
    changes: editsBetween(before, now),
    failures,
    interrupted,
    differences,
  };
  process.stdout.write(
    options.json
      ? jsonText({ ...manifestHead(version()), command: "compare", ...result })
      : render(gateView(file, { ...result, runs: interrupted ? [] : runs }, options.full), {
          markdown: true,
        }),
  );
  if (interrupted) return;
  if (options.report && folder !== undefined && !isSame) await writePages([folder], true);
  process.exitCode = failures.length > 0 ? OBJECTIVE_MISSED : 0;
}

function newlyMissed([before, now]: readonly Result[], { failOn }: RunArguments): string[] {
  const verdictsOf = (name: string, { services }: Result) =>
    services.find((service) => service.name === name)?.thresholds ?? [];
  return now.services.flatMap(({ name, thresholds }) =>
    thresholds.flatMap(({ words, verdict, measure }) => {
      const earlier = verdictsOf(name, before);
      // An SLO whose target was edited takes the place of the one that it replaces.
      const was =
        earlier.find((slo) => slo.words === words) ??
        earlier.find(
          (slo) => slo.measure === measure && thresholds.every((kept) => kept.words !== slo.words),
        );
      if (
        (verdict !== "missed" && verdict !== failOn) ||
        was?.verdict === "missed" ||
        was?.verdict === verdict
      )
        return [];
      return `${name} ${verdict === "missed" ? "now misses" : "is no longer shown to meet"} its SLO (${words})`;
    }),
  );
}
