/** What has been broken by hand: to be mended, taken back, or taken along as a script. */
import { useComputed, useSignal } from "@preact/signals";
import { useRef } from "preact/hooks";
import { type Act, secondsOf } from "../../../analysis/live/acts.ts";
import { shellWord } from "../../../report/shell-word.ts";
import { formatDayMinute } from "../../../text/format/day-time.ts";
import { formatDuration } from "../../../text/format/format.ts";
import { clock, session } from "../state/session.ts";
import type { Site } from "../state/site.ts";
import { Dialog, useAnswer } from "./dialog.tsx";

/** What a scenario is saved as. */
const FILE = "played.yaml";

export function Acts({ site }: { readonly site: Site }) {
  const isCopying = useSignal(false);
  if (session.acts.value.length === 0) return null;
  return (
    <div class="acts">
      <ul>
        {session.acts.value.map((act) => (
          <Done key={act} site={site} act={act} />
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

function Done({ site, act }: { readonly site: Site; readonly act: Act }) {
  const { verb, part, at, lasts, mendedAfter = lasts } = act;
  const isHeld = useComputed(() => session.holding(part) === act);
  const what =
    verb === "maintain"
      ? "drained for maintenance"
      : mendedAfter === undefined
        ? "failed until repaired"
        : `failed for ${formatDuration(mendedAfter / 1000)}`;
  return (
    <li>
      <button type="button" class="link" onClick={() => clock.watch(secondsOf(at))}>
        {formatDayMinute(at / 1000)}
      </button>
      <span>
        {part} {site.plan.fullNames.includes(part) ? what : "does not exist in this configuration"}
      </span>
      {isHeld.value && (
        <button type="button" aria-label={`Repair ${part}`} onClick={() => session.mend(act)}>
          Repair
        </button>
      )}
    </li>
  );
}

function textsOf({ thread, plan }: Site) {
  return thread.asText(session.acts.value.filter(({ part }) => plan.fullNames.includes(part)));
}

export function Save({ text }: { readonly text: () => Promise<string> }) {
  const save = async () => {
    const href = URL.createObjectURL(new Blob([await text()], { type: "application/yaml" }));
    Object.assign(document.createElement("a"), { href, download: FILE }).click();
  };
  return (
    <button type="button" onClick={save}>
      Download scenario
    </button>
  );
}

function Script({ site, onClose }: { readonly site: Site; readonly onClose: () => void }) {
  const { seed, replication, branch } = session.choices.value.history;
  const texts = useAnswer(() => textsOf(site), "");
  const area = useRef<HTMLTextAreaElement>(null);
  const outcome = useSignal("");
  const copy = async () => {
    area.current?.select();
    try {
      await navigator.clipboard.writeText(texts?.script ?? "");
      outcome.value = "Copied.";
    } catch {
      outcome.value = "Selected. Press Ctrl+C or ⌘C to copy.";
    }
  };
  return (
    <Dialog title="Fault injection script" onClose={onClose}>
      <p>Add these lines to the scenario, or download the whole scenario with the script and your edits.</p>
      <textarea ref={area} readOnly rows={6} aria-label="Script" value={texts?.script ?? ""} />
      <p class="buttons">
        <button type="button" class="main" onClick={copy}>
          Copy
        </button>
        <Save text={async () => (await textsOf(site)).scenario} />
        <span role="status">{outcome}</span>
      </p>
      <p>To reproduce the same outages on the command line:</p>
      <pre>
        quorate replay {FILE} --seed {shellWord(seed)} --replication {replication}
      </pre>
      {branch !== undefined && (
        <p class="warning">
          The script omits the rare failure that importance sampling forced in this timeline.
        </p>
      )}
      {texts?.losesRecord && (
        <p class="warning">
          The script replaces the file of recorded outages, because a scenario cannot have both.
        </p>
      )}
    </Dialog>
  );
}
