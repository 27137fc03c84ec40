/** A scenario of 0.1.0 in the language as it is now. This folder can go when nobody has one any more. */
import { layOut } from "./layout.ts";
import type { Old } from "./old.ts";
import { simplify } from "./simplify.ts";
import { translate } from "./translate.ts";
import { type Language, variantsOf } from "./variants.ts";

/**
 * The text of a scenario as it is written now, comments kept; `written` is what the text holds. What makes no difference is
 * left out. What was not carried over is named at the top. A text that is not of 0.1.0, where each scenario had to have a
 * name, stays as it is.
 */
export function convert(text: string, written: Old, language: Language): string {
  if (written.name === undefined) return text;
  const base = translate(written);
  const scenario = simplify(base.scenario, language.meaningOf);
  const variants = variantsOf(written, base, scenario, language);
  const lost = [...base.lost.keys(), ...variants.lost.keys()];
  const note = lost.length === 0 ? "" : ` Not carried over: ${lost.join(", ")}`;
  const all = written.variants === undefined ? scenario : { ...scenario, variants: variants.scenario };
  return layOut(all, text.replaceAll("\r\n", "\n"), note);
}
