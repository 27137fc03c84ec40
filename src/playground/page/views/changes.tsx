/** Change and see: values of the scenario, or all its text, below the answer that follows from them. */
import { useRef } from "preact/hooks";
import type { Knob } from "../../../analysis/live/knobs.ts";
import { grouped } from "../../../text/format/grouped.ts";
import { session } from "../state/session.ts";
import { Save } from "./acts.tsx";
import { Answers } from "./answer.tsx";

export function Changes() {
  const [site] = session.sites.value;
  const { opening, text, changes } = session.choices.value;
  const area = useRef<HTMLTextAreaElement>(null);
  const isChanged = text !== opening.written.text || Object.keys(changes).length > 0;
  return (
    <section class="changes" aria-label="Edit scenario">
      <Answers />
      <div class="knobs">
        {grouped(site.begun.knobs, ({ heading }) => heading).map(([heading, knobs]) => (
          <fieldset key={heading}>
            <legend>{heading}</legend>
            {knobs.map((knob) => (
              <Field key={knob.path} knob={knob} />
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
          <Save text={() => site.longRun.text()} />
        </p>
      </div>
    </section>
  );
}

function Field({ knob: { label, path, value, choices } }: { readonly knob: Knob }) {
  const wanted = session.wanted.value?.changes[path];
  const isChanged = Object.hasOwn(session.choices.value.changes, path);
  // What is being typed stays while the change of another field takes effect.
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
      const { changes } = session.wanted.value ?? session.choices.value;
      void session.choose({ changes: { ...changes, [path]: asWritten(textOf(event).trim()) } });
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

/** Nothing takes the key away. */
function asWritten(text: string): string | number | null {
  if (text === "") return null;
  return Number.isFinite(Number(text)) ? Number(text) : text;
}
