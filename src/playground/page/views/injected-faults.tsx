/**
 * Renders the list of injected faults, with controls to repair them, undo them or export them as a script.
 */

import { useComputed, useSignal } from "@preact/signals";
import { useRef } from "preact/hooks";
import { EXPORTED_FILE } from "../../../analysis/interactive/export-yaml.ts";
import {
  type InjectedFault,
  isWithinHorizon,
  scriptSecondsFromMilliseconds,
} from "../../../analysis/interactive/injected-faults.ts";
import { formatSimTimeToMinute } from "../../../text/format/day-time.ts";
import { formatDuration } from "../../../text/format/format.ts";
import { quoteForShell } from "../../../text/shell-word.ts";
import { clock, session } from "../state/session.ts";
import type { DisplayedSimulation } from "../state/site.ts";
import { Dialog, useAsyncResult } from "./dialog.tsx";
import { DownloadScenarioButton } from "./download.tsx";

export function InjectedFaults({ site }: { readonly site: DisplayedSimulation }) {
  const isCopying = useSignal(false);
  if (session.faults.value.length === 0) return null;
  return (
    <div class="acts">
      <ul>
        {session.faults.value.map((fault) => (
          <FaultItem key={fault} site={site} fault={fault} />
        ))}
      </ul>
      <p class="buttons">
        <button type="button" onClick={() => session.undo()}>
          Undo
        </button>
        <button
          type="button"
          onClick={() => {
            isCopying.value = true;
          }}
        >
          Export as script
        </button>
      </p>
      {isCopying.value && (
        <Script
          site={site}
          onClose={() => {
            isCopying.value = false;
          }}
        />
      )}
    </div>
  );
}

function FaultItem({ site, fault }: { readonly site: DisplayedSimulation; readonly fault: InjectedFault }) {
  const { verb, part, at, lasts, repairedAfter = lasts } = fault;
  const isActive = useComputed(() => session.activeFault(part) === fault);
  const what =
    verb === "maintain"
      ? "drained for maintenance"
      : repairedAfter === undefined
        ? "failed until repaired"
        : `failed for ${formatDuration(repairedAfter / 1000)}`;
  return (
    <li>
      <button type="button" class="link" onClick={() => clock.watch(scriptSecondsFromMilliseconds(at))}>
        {formatSimTimeToMinute(at / 1000)}
      </button>
      <span>
        {part} {site.plan.fullNames.includes(part) ? what : "does not exist in this configuration"}
        {!isWithinHorizon(fault, site.plan.model.horizon) && ", but only after the horizon"}
      </span>
      {isActive.value && (
        <button type="button" aria-label={`Repair ${part}`} onClick={() => session.repair(fault)}>
          Repair
        </button>
      )}
    </li>
  );
}

function exportOf({ thread, plan }: DisplayedSimulation) {
  return thread.exportYaml(session.faults.value.filter(({ part }) => plan.fullNames.includes(part)));
}

function Script({ site, onClose }: { readonly site: DisplayedSimulation; readonly onClose: () => void }) {
  const { seed, replication, branch } = session.choices.value.history;
  const exported = useAsyncResult(() => exportOf(site), "");
  const area = useRef<HTMLTextAreaElement>(null);
  const outcome = useSignal("");
  const copy = async () => {
    area.current?.select();
    try {
      await navigator.clipboard.writeText(exported?.scenario ?? "");
      outcome.value = "Copied.";
    } catch {
      outcome.value = "Selected. Press Ctrl+C or ⌘C to copy.";
    }
  };
  return (
    <Dialog title="Fault injection script" onClose={onClose}>
      <p>
        This is the whole scenario, with your edits and a script of your failures. Save it as {EXPORTED_FILE}.
      </p>
      <textarea
        ref={area}
        readOnly
        rows={8}
        wrap="off"
        aria-label="Scenario with the script"
        value={exported?.scenario ?? ""}
      />
      <p class="buttons">
        <button type="button" class="main" onClick={copy}>
          Copy
        </button>
        <DownloadScenarioButton exported={() => exportOf(site)} />
        <span role="status">{outcome}</span>
      </p>
      <p>To reproduce the same outages on the command line:</p>
      <pre>
        quorate replay {EXPORTED_FILE} --seed {quoteForShell(seed)} --replication {replication}
      </pre>
      {branch !== undefined && (
        <p class="warning">
          The script omits the rare failure that importance sampling forced in this timeline.
        </p>
      )}
    </Dialog>
  );
}
