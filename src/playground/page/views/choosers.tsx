/**
 * Renders the drop-down lists that select the scenario, the timeline and a second simulation for comparison.
 */
import { initialChoicesOf, type SessionChoices, session } from "../state/session.ts";
import type { DisplayedSimulation } from "../state/site.ts";
import { PAGE_DATA } from "../state/thread.ts";

/**
 * The number of replications offered in the Timeline drop-down list, in addition to the replication that the
 * page opened with.
 */
const REPLICATION_CHOICES = 20;

const BASE = "baseline";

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
  const { beside, opening } = session.choices.value;
  if (beside?.platform !== undefined && site === session.sites.value[1]) return beside.platform;
  if (beside?.platform !== undefined) return site.begun.platform ?? opening.name;
  return site === session.sites.value[1] ? (beside?.variant ?? BASE) : opening.name;
}

export function SimulationSelectors() {
  const choices = session.pending.value ?? session.choices.value;
  const sites = PAGE_DATA.openings.map((opening) => ({
    label: opening.name,
    chosen: initialChoicesOf(opening),
    isChosen: opening === choices.opening,
  }));
  return (
    <>
      <Chooser label="Scenario" options={sites} />
      <Chooser label="Timeline" options={timelineOptions(choices)} />
      <Chooser label="Compare with" options={comparisonOptions(choices)} />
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
        label: variant === undefined ? BASE : `variant ${variant}`,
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

/** Renders a drop-down list in which the first option with `isChosen` is selected. */
function Chooser({ label, options }: { readonly label: string; readonly options: readonly ChooserOption[] }) {
  if (options.length < 2) return null;
  return (
    <label>
      {label}{" "}
      <select
        value={options.findIndex(({ isChosen }) => isChosen)}
        onChange={({ currentTarget }) => session.choose(options[currentTarget.selectedIndex].chosen)}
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
