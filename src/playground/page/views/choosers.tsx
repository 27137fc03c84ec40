/** Which site, which history, and what is beside it. */
import { type Choices, choicesOf, session } from "../state/session.ts";
import type { Site } from "../state/site.ts";
import { CONTENTS } from "../state/thread.ts";

/** Histories to choose from, besides the one that the page opened with. */
const HISTORIES = 20;

const BASE = "baseline";

interface Option {
  readonly label: string;
  readonly chosen: Partial<Choices>;
  readonly isChosen: boolean;
}

/** What tells a site from the one beside it. */
export function nameOf(site: Site): string {
  const { beside, opening } = session.choices.value;
  if (beside?.platform !== undefined && site === session.sites.value[1]) return beside.platform;
  if (beside?.platform !== undefined) return site.begun.platform ?? opening.name;
  return site === session.sites.value[1] ? (beside?.variant ?? BASE) : opening.name;
}

export function Choosers() {
  const choices = session.wanted.value ?? session.choices.value;
  const sites = CONTENTS.openings.map((opening) => ({
    label: opening.name,
    chosen: choicesOf(opening),
    isChosen: opening === choices.opening,
  }));
  return (
    <>
      <Chooser label="Scenario" options={sites} />
      <Chooser label="Timeline" options={historiesOf(choices)} />
      <Chooser label="Compare with" options={othersOf(choices)} />
    </>
  );
}

function historiesOf({ opening, history, isQuiet }: Choices): Option[] {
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
    ...[...new Set([...Array(HISTORIES).keys(), first])].map((replication) => ({
      label: `replication ${replication}`,
      chosen: { history: { seed, replication }, isQuiet: false },
      isChosen: replication === history.replication,
    })),
  ];
}

function othersOf({ opening, beside }: Choices): Option[] {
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

/** Shows the first that is chosen. */
function Chooser({ label, options }: { readonly label: string; readonly options: readonly Option[] }) {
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
