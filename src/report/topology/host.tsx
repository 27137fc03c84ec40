/** A host with a cell for each instance on it; an instance that is a host itself has cells inside. */
import { Component } from "preact";
import { conditionOf, isInService } from "../../model/moment.ts";
import { abbreviated, endOf } from "./names.ts";
import { CONDITION_WORDS, Part, type View } from "./part.tsx";
import type { Still } from "./still.ts";

/** By host: the instances on it, as parts. */
export type Guests = readonly (readonly number[])[];

/** Those that stand out come first. */
export function guestsOf({ plan: { model, parts, roles }, moment }: Omit<Still, "fates">): Guests {
  const guests = model.hosts.map((): number[] => []);
  for (let part = parts.firstInstance; part < parts.firstDomain; part++) {
    if (roles.has(part)) guests[moment.hosts[part]]?.unshift(part);
    else guests[moment.hosts[part]]?.push(part);
  }
  return guests;
}

interface HostProps {
  readonly view: View;
  readonly guests: Guests;
  readonly host: number;
}

/** Drawn anew only when something of it has changed: in most frames that is so of few. */
export class Host extends Component<HostProps> {
  override shouldComponentUpdate(next: HostProps): boolean {
    const [{ view, host }, now] = [this.props, next.view];
    const isSame =
      view.plan === now.plan &&
      view.live?.needed === now.live?.needed &&
      view.fates.get(host) === now.fates.get(host);
    return !isSame || hasChanged(this.props, next, host);
  }

  override render({ view, guests, host }: HostProps) {
    const { plan, moment } = view;
    const lacking = ownParts(view, host).filter((part) => !isInService(moment, part));
    return (
      <Part view={view} part={host} kind="host">
        <span class="bay" aria-hidden="true">
          {guests[host].map((part) => cell(view, guests, part))}
        </span>
        {isInService(moment, host) && lacking.length > 0 && (
          <span class="condition">{plan.names[lacking[0]]} down</span>
        )}
      </Part>
    );
  }
}

function ownParts({ plan }: View, host: number): number[] {
  return plan.ownDomains[host].map((domain) => plan.parts.firstDomain + domain);
}

function hasChanged(before: HostProps, now: HostProps, host: number): boolean {
  const { parts, hostIn } = now.view.plan;
  const differs = (part: number) => before.view.moment.conditions[part] !== now.view.moment.conditions[part];
  const [were, are] = [before.guests[host], now.guests[host]];
  if (differs(host) || were.length !== are.length || ownParts(now.view, host).some(differs)) return true;
  return are.some((part, i) => {
    const inner = hostIn[part - parts.firstInstance];
    return part !== were[i] || differs(part) || (inner >= 0 && hasChanged(before, now, inner));
  });
}

function cell(view: View, guests: Guests, part: number) {
  const { plan, moment, live } = view;
  const inner = plan.hostIn[part - plan.parts.firstInstance];
  const isInnerOut = inner >= 0 && isInService(moment, part) && !isInService(moment, inner);
  const condition = conditionOf(moment, isInnerOut ? inner : part);
  const role = plan.roles.get(part) ?? plan.roles.get(inner);
  const isNeeded = live?.needed?.has(part) || live?.needed?.has(inner);
  const classes = ["cell", condition, role, inner >= 0 && "nest", isNeeded && "needed"];
  const label = inner >= 0 ? endOf(plan.names[part]) : role && abbreviated(plan.names[part]);
  const title = [plan.names[part], CONDITION_WORDS[condition]].filter(Boolean).join(": ");
  return (
    <i key={part} class={classes.filter(Boolean).join(" ")} data-part={live && part} title={title}>
      {plan.scale === "rows" && label}
      {inner >= 0 && guests[inner].map((guest) => cell(view, guests, guest))}
    </i>
  );
}
