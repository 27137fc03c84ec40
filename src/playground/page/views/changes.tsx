/**
 * Renders the scenario editor: the downtime estimates at the top, then fields for common settings and a text
 * area for the full YAML.
 */
import { useRef } from "preact/hooks";
import type { EditableSetting } from "../../../analysis/interactive/editable-settings.ts";
import { groupByKey } from "../../../text/format/grouped.ts";
import { session } from "../state/session.ts";
import { DowntimeEstimates } from "./estimates.tsx";
import { DownloadScenarioButton } from "./injected-faults.tsx";

export function ScenarioEditor() {
  const [site] = session.sites.value;
  const { opening, text, changes } = session.choices.value;
  const area = useRef<HTMLTextAreaElement>(null);
  const isChanged = text !== opening.written.text || Object.keys(changes).length > 0;
  return (
    <section class="changes" aria-label="Edit scenario">
      <DowntimeEstimates />
      <div class="knobs">
        {groupByKey(site.begun.settings, ({ heading }) => heading).map(([heading, settings]) => (
          <fieldset key={heading}>
            <legend>{heading}</legend>
            {settings.map((setting) => (
              <Field key={setting.path} setting={setting} />
            ))}
          </fieldset>
        ))}
        <details>
          <summary>Edit as YAML</summary>
          <textarea
            key={text}
            ref={area}
            rows={16}
            wrap="off"
            spellcheck={false}
            aria-label="Scenario YAML"
            defaultValue={text}
          />
          <button
            type="button"
            onClick={() => session.choose({ text: area.current?.value ?? text, changes: {} })}
          >
            Apply YAML and reset the fields
          </button>
        </details>
        <p class="buttons">
          <button
            type="button"
            disabled={!isChanged}
            onClick={() => session.choose({ text: opening.written.text, changes: {} })}
          >
            Discard edits
          </button>
          <DownloadScenarioButton text={() => site.longRun.text()} />
        </p>
      </div>
    </section>
  );
}

function Field({ setting: { label, path, value, choices } }: { readonly setting: EditableSetting }) {
  const wanted = session.pending.value?.changes[path];
  const isChanged = Object.hasOwn(session.choices.value.changes, path);
  // Preserve text that is being typed when an edit to another field causes a re-render.
  const typed = useRef<string | undefined>(undefined);
  const textOf = ({ currentTarget }: Event) => (currentTarget as HTMLInputElement).value;
  const field = {
    id: path,
    value: typed.current ?? (wanted === undefined ? value : String(wanted ?? "")),
    onInput: (event: Event) => {
      typed.current = textOf(event);
    },
    onChange: (event: Event) => {
      typed.current = undefined;
      const { changes } = session.pending.value ?? session.choices.value;
      void session.choose({ changes: { ...changes, [path]: scenarioValueOf(textOf(event).trim()) } });
    },
  };
  return (
    <p class={isChanged ? "knob changed" : "knob"} title={path}>
      <label for={path}>{label}</label>
      {choices === undefined ? (
        <input type="text" {...field} />
      ) : (
        <select {...field}>
          {choices.map((choice) => (
            <option key={choice} value={choice}>
              {choice || "not set"}
            </option>
          ))}
        </select>
      )}
    </p>
  );
}

/** Converts the text of a field to a scenario value. Empty text becomes null, which removes the key. */
function scenarioValueOf(text: string): string | number | boolean | null {
  if (text === "") return null;
  if (text === "true" || text === "false") return text === "true";
  return Number.isFinite(Number(text)) ? Number(text) : text;
}
