/** What all parts in the picture have: something to press, a word for their condition, the letters of what hangs on them. */
import type { ComponentChildren } from "preact";
import { type Condition, conditionOf } from "../../model/moment.ts";
import { formatDuration } from "../../text/format/format.ts";
import type { Box } from "./boxes.ts";
import type { Still } from "./still.ts";

export interface View extends Still {
  /** Of a picture that can be used. Its parts are buttons, and have their numbers in `data-part`. */
  readonly live?: {
    readonly unfolded: ReadonlySet<Box>;
    readonly toggle: (box: Box) => void;
    /** What the service needs that is pointed at. */
    readonly needed: ReadonlySet<number> | undefined;
  };
}

/** Nothing is told by colour alone. */
export const CONDITION_WORDS: Readonly<Record<Condition, string>> = {
  up: "",
  slow: "slow",
  isolated: "unmanaged",
  emptying: "draining",
  migrating: "migrating",
  down: "down",
  booting: "booting",
  maintenance: "maintenance",
  absent: "not added yet",
  "cut-off": "unreachable",
  stalled: "no storage",
  off: "powered off",
  lost: "down, recovery not started",
  queued: "queued for restart",
  stranded: "waiting for a host",
  "needs-people": "waiting for an operator",
  starting: "starting",
};

export const LETTERS_MAX = 3;

interface PartProps {
  readonly view: View;
  readonly part: number;
  readonly kind: string;
  /** After its name. */
  readonly children?: ComponentChildren;
}

export function Part({ view, part, kind, children }: PartProps) {
  const { plan, moment, live } = view;
  const condition = conditionOf(moment, part);
  const classes = ["part", kind, condition, plan.roles.get(part), live?.needed?.has(part) && "needed"];
  const looks = { class: classes.filter(Boolean).join(" "), title: plan.names[part] };
  const content = (
    <>
      <b>{plan.names[part]}</b> {children}
      {condition !== "up" && <span class="condition">{CONDITION_WORDS[condition]}</span>}
      <Letters view={view} part={part} />
    </>
  );
  if (live === undefined) return <div {...looks}>{content}</div>;
  return (
    <button type="button" tabIndex={-1} data-part={part} {...looks}>
      {content}
    </button>
  );
}

function Letters({ view: { plan, fates }, part }: Pick<PartProps, "view" | "part">) {
  const all = (fates.get(part) ?? []).toSorted((a, b) => Number(b.lasts) - Number(a.lasts));
  if (all.length === 0) return null;
  const shown = all.length > LETTERS_MAX ? all.slice(0, LETTERS_MAX - 1) : all;
  const each = all.map(
    ({ service, down, lasts }) =>
      `${plan.model.services[service].name} ${lasts ? "still down 1 h later" : `down for ${formatDuration(down)}`}`,
  );
  const words = `Blast radius: ${each.join(", ")}`;
  return (
    <span class="fate" role="img" aria-label={words} title={words}>
      {shown.map(({ service, lasts }) => (
        <i key={service} class={lasts ? "letter lasts" : "letter"}>
          {plan.letters[service]}
        </i>
      ))}
      {shown.length < all.length && <i class="letter more">+{all.length - shown.length}</i>}
    </span>
  );
}
