/**
 * Renders the drop-down lists that select the scenario, the timeline and a second simulation for comparison.
 */
import { useSignal } from "@preact/signals";
import type { InitialView } from "../../contents.ts";
import { BASELINE_LABEL, initialChoicesOf, type SessionChoices, sideLabelsOf } from "../state/choices.ts";
import { session } from "../state/session.ts";
import type { DisplayedSimulation } from "../state/site.ts";
import { PAGE_DATA } from "../state/thread.ts";
import { DiscardDialog } from "./dialog.tsx";

/**
 * The number of replications offered in the Timeline drop-down list, in addition to the replication that the
 * page opened with.
 */
const REPLICATION_CHOICES = 20;

interface ChooserOption {
  readonly label: string;
  readonly chosen: Partial<SessionChoices>;
  readonly isChosen: boolean;
}

/**
 * Returns the label that identifies the simulation `site` in a side-by-side comparison: the name of its
 * platform, variant or scenario.
 */
export function comparisonLabelOf(site: DisplayedSimulation): string {
  const sites = session.sites.value;
  return sideLabelsOf(session.choices.value, sites[0].begun.platform)[site === sites[1] ? 1 : 0];
}

export function SimulationSelectors() {
  const choices = session.pending.value ?? session.choices.value;
  return (
    <>
      <ScenarioChooser current={choices.opening} />
      <Chooser label="Timeline" options={timelineOptions(choices)} />
      <Chooser label="Compare with" options={comparisonOptions(choices)} />
    </>
  );
}

/** Renders the list of scenarios. It asks before another scenario replaces the user's work. */
function ScenarioChooser({ current }: { readonly current: InitialView }) {
  const asked = useSignal<Partial<SessionChoices> | undefined>(undefined);
  const wanted = asked.value;
  const options = PAGE_DATA.openings.map((opening) => ({
    label: opening.name,
    chosen: initialChoicesOf(opening),
    isChosen: opening === current,
  }));
  const choose = (chosen: Partial<SessionChoices>) => {
    if (session.hasWork) asked.value = chosen;
    else void session.choose(chosen);
  };
  const close = () => {
    asked.value = undefined;
  };
  return (
    <>
      <Chooser label="Scenario" options={options} choose={choose} />
      {wanted !== undefined && (
        <DiscardDialog
          title={`Open ${wanted.opening?.name}?`}
          label="Discard and open"
          onDiscard={() => session.choose(wanted)}
          onClose={close}
        >
          That discards your edits and injected failures in {current.name}.
        </DiscardDialog>
      )}
    </>
  );
}

function timelineOptions({ opening, history, isQuiet }: SessionChoices): ChooserOption[] {
  const { seed, replication: first } = opening.history;
  const worst = {
    label: "worst case of the run",
    chosen: { history: opening.history, isQuiet: false },
    isChosen: history === opening.history,
  };
  return [
    ...(opening.why === undefined ? [] : [worst]),
    {
      label: "injected failures only",
      chosen: { history: { seed, replication: first }, isQuiet: true },
      isChosen: isQuiet,
    },
    ...[...new Set([...Array(REPLICATION_CHOICES).keys(), first])].map((replication) => ({
      label: `replication ${replication}`,
      chosen: { history: { seed, replication }, isQuiet: false },
      isChosen: replication === history.replication,
    })),
  ];
}

function comparisonOptions({ opening, beside }: SessionChoices): ChooserOption[] {
  const { variants, platforms } = session.sites.value[0].begun;
  return [
    { label: "none", chosen: { beside: undefined }, isChosen: beside === undefined },
    ...[undefined, ...variants]
      .filter((variant) => variant !== opening.written.variant)
      .map((variant) => ({
        label: variant === undefined ? BASELINE_LABEL : `variant ${variant}`,
        chosen: { beside: { variant } },
        isChosen: beside !== undefined && beside.platform === undefined && variant === beside.variant,
      })),
    ...platforms.map((platform) => ({
      label: `platform ${platform}`,
      chosen: { beside: { platform } },
      isChosen: platform === beside?.platform,
    })),
  ];
}

interface ChooserProps {
  readonly label: string;
  readonly options: readonly ChooserOption[];
  readonly choose?: (chosen: Partial<SessionChoices>) => void;
}

/** Renders a drop-down list in which the first option with `isChosen` is selected. */
function Chooser({ label, options, choose = (chosen) => session.choose(chosen) }: ChooserProps) {
  if (options.length < 2) return null;
  return (
    <label>
      {label}{" "}
      <select
        value={options.findIndex(({ isChosen }) => isChosen)}
        onChange={({ currentTarget }) => choose(options[currentTarget.selectedIndex].chosen)}
      >
        {options.map((option, i) => (
          <option key={option.label} value={i}>
            {option.label}
          </option>
        ))}
      </select>
    </label>
  );
}
