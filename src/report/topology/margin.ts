/** What a service needs, and how far it is from being down. */
import { isInService, type Moment } from "../../model/moment.ts";
import type { Part } from "../../model/services.ts";
import type { SitePlan } from "./plan.ts";

/** At least `need` of these parts, which together are called `what`. */
interface Need {
  readonly need: number;
  readonly parts: readonly number[];
  readonly what: string;
}

/** All of them must be met. Quorum groups and other services that it cannot do without stand for what they need. */
export function needsOf(plan: SitePlan, service: number): Need[] {
  const { model, parts, names } = plan;
  const some = (need: number, all: readonly Part[], called?: string): Need[] => {
    const numbers = all.map((part) => parts.of(part));
    const stems = new Set(numbers.map((part) => names[part].replace(/-\d+$/, "")));
    return all.length === 0
      ? []
      : [{ need, parts: numbers, what: called ?? (stems.size === 1 ? [...stems][0] : "components") }];
  };
  const isMadeOfOthers = ({ kind }: Part) => kind === "service" || kind === "quorum";
  const behind = ({ kind, index }: Part): Need[] => {
    if (kind === "service") return needsOf(plan, index);
    const { members, name } = model.quorums[index];
    return some(Math.floor(members.length / 2) + 1, members, `${name} members`);
  };
  return model.services[service].terms.flatMap(({ need, parts: all }) => {
    if (need < all.length) return some(need, all);
    const plain = all.filter((part) => !isMadeOfOthers(part));
    return [...some(plain.length, plain), ...all.filter(isMadeOfOthers).flatMap(behind)];
  });
}

/** The need that is furthest from being met, or has least to spare, with how many of its parts there are. */
export function marginOf(needs: readonly Need[], moment: Moment): (Need & { have: number }) | undefined {
  return needs
    .map((one) => ({
      ...one,
      have: one.parts.reduce((sum, part) => sum + Number(isInService(moment, part)), 0),
    }))
    .sort((a, b) => a.have - a.need - (b.have - b.need))[0];
}

/** A part and all that it is made of. */
export function partsBehind(plan: SitePlan, part: Part): number[] {
  const { services, quorums } = plan.model;
  const voters = part.kind === "quorum" ? quorums[part.index].members : [];
  const needed = part.kind === "service" ? services[part.index].terms.flatMap(({ parts }) => parts) : voters;
  return [plan.parts.of(part), ...needed.flatMap((one) => partsBehind(plan, one))];
}
