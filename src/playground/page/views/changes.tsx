/** Renders the scenario editor, which has fields for common settings and the full YAML. */

import { signal, useSignal } from "@preact/signals";
import { useRef } from "preact/hooks";
import type { EditableSetting } from "../../../analysis/interactive/editable-settings.ts";
import type { ExportedYaml } from "../../../analysis/interactive/export-yaml.ts";
import type { Problem } from "../../../scenario/load/problems.ts";
import { groupByKey } from "../../../text/format/grouped.ts";
import { hasEdits } from "../state/choices.ts";
import { session } from "../state/session.ts";
import { DiscardDialog } from "./dialog.tsx";
import { DownloadScenarioButton } from "./download.tsx";
import { YamlEditor } from "./yaml-editor.tsx";

/** Whether the editor shows the YAML instead of the fields. It stays set while the editor is closed. */
const showsYaml = signal(false);

export function ScenarioEditor() {
  const choices = session.choices.value;
  const isDiscarding = useSignal(false);
  const isTyped = session.draft.value !== (session.pending.value ?? choices).text;
  const isRejected = session.draftProblems.value.length > 0;
  const apply = async (): Promise<boolean> => {
    const isValid = await session.applyDraft();
    if (!isValid) showsYaml.value = true;
    return isValid;
  };
  const setDiscarding = (value: boolean) => () => {
    isDiscarding.value = value;
  };
  const exported = async (): Promise<ExportedYaml | undefined> =>
    (await apply()) ? session.sites.value[0].longRun.exported() : undefined;
  return (
    <section class={showsYaml.value ? "changes wide" : "changes"} aria-label="Edit scenario">
      <p class="buttons">
        {["Fields", "YAML"].map((label) => (
          <button
            key={label}
            type="button"
            aria-pressed={showsYaml.value === (label === "YAML")}
            onClick={() => {
              showsYaml.value = label === "YAML";
            }}
          >
            {label}
          </button>
        ))}
        {isTyped && (
          <span class="warn">
            The YAML has {isRejected ? "errors, and is" : "changes that are"} not applied.
          </span>
        )}
      </p>
      {showsYaml.value ? <Yaml problems={session.draftProblems.value} /> : <Fields />}
      <p class="buttons">
        {isTyped && (
          <button type="button" class="main" onClick={apply}>
            Apply YAML
          </button>
        )}
        <button type="button" disabled={!isTyped && !hasEdits(choices)} onClick={setDiscarding(true)}>
          Discard edits
        </button>
        <DownloadScenarioButton exported={exported} />
      </p>
      {isDiscarding.value && (
        <DiscardDialog
          title="Discard your edits?"
          label="Discard"
          onDiscard={() => session.discardEdits()}
          onClose={setDiscarding(false)}
        >
          That restores the original text of {choices.opening.name}. Injected failures stay.
        </DiscardDialog>
      )}
    </section>
  );
}

function Yaml({ problems }: { readonly problems: readonly Problem[] }) {
  const onInput = (text: string) => {
    session.draft.value = text;
  };
  return (
    <>
      <YamlEditor text={session.draft.value} problems={problems} onInput={onInput} />
      {problems.length > 0 && (
        <ul class="problems" role="alert">
          {problems.map(({ file, line, column, path, message, included }) => (
            <li key={`${line} ${column} ${message}`}>
              {included ? `${file}, line` : "Line"} {line}, column {column}: {path && `${path}: `}
              {message}
            </li>
          ))}
        </ul>
      )}
    </>
  );
}

function Fields() {
  const [site] = session.sites.value;
  return (
    <div class="knobs">
      {groupByKey(site.begun.settings, ({ heading }) => heading).map(([heading, settings]) => (
        <fieldset key={heading}>
          <legend>{heading}</legend>
          {settings.map((setting) => (
            <Field key={setting.path} setting={setting} />
          ))}
        </fieldset>
      ))}
    </div>
  );
}

function Field({ setting: { label, path, value, choices } }: { readonly setting: EditableSetting }) {
  // Preserve text that is being typed or applied when an edit to another field causes a re-render.
  const typed = useRef<string | undefined>(undefined);
  const latest = useSignal<{ text: string; draft: string; error?: string } | undefined>(undefined);
  const entered = latest.value?.draft === session.draft.value ? latest.value : undefined;
  const error = entered?.error;
  const isShown = error !== undefined || session.draft.value !== session.choices.value.text;
  const textOf = ({ currentTarget }: Event) => (currentTarget as HTMLInputElement).value;
  const field = {
    id: path,
    value: typed.current ?? (entered && isShown ? entered.text : value),
    "aria-invalid": error !== undefined,
    onInput: (event: Event) => {
      typed.current = textOf(event);
    },
    onChange: async (event: Event) => {
      const text = textOf(event);
      typed.current = text;
      // Without a count, a group would shrink to one member or lose its field.
      const isMissing = text.trim() === "" && value !== "" && path.endsWith(".count");
      const [problem] = isMissing
        ? [{ path, line: 0, message: "enter a number" }]
        : await session.setField(path, scenarioValueOf(text.trim()));
      if (typed.current === text) typed.current = undefined;
      const place = problem?.path === path ? "" : `${problem?.path || `line ${problem?.line}`}: `;
      latest.value = { text, draft: session.draft.value, error: problem && place + problem.message };
    },
  };
  return (
    <p class="knob" title={path}>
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
      {error !== undefined && (
        <span class="bad" role="alert">
          Not applied: {error}
        </span>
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
