/** The advice that ends a warning about a single point of failure. */

export interface PlacementRuleAdvice {
  /** A sentence that names the placement rules that prevent the risk, or says why there are none. */
  readonly advice: string;
  /** Set if `advice` names rules that prevent the risk. */
  readonly fix?: "rule";
}

/** Returns the advice to set `rules`, which is the text of one or more placement rules. */
export function adviceToSetRules(rules: string): PlacementRuleAdvice {
  return { advice: `To prevent this, set ${rules}.`, fix: "rule" };
}
