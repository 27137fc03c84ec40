/**
 * The mean time to data loss of a volume with n copies. Each copy is lost at rate l and rebuilt from a
 * surviving copy at rate m. Data is lost with the last copy.
 */
import { crewedChain } from "./limited-crews.ts";
import { meanTimeToAbsorption } from "./markov-chain.ts";

/**
 * Returns the mean time to data loss in seconds, starting with all copies intact. Up to `rebuildsAtOnce`
 * rebuilds, which may be `Infinity`, run in parallel at rate `m` each. This is the machine repair chain,
 * absorbed when all copies are down.
 */
export function meanTimeToDataLoss(copies: number, l: number, m: number, rebuildsAtOnce: number): number {
  const chain = crewedChain({ n: copies, need: 1, failureRate: l, repairRate: m, crews: rebuildsAtOnce });
  return meanTimeToAbsorption(chain, (down) => down === copies)[0];
}

/**
 * Returns the mean time to data loss of two copies: 1/(2l) + 1/l + (m/l) 1/(2l) = (3 l + m) / (2 l^2). At
 * most one copy is ever rebuilt, so parallel rebuilds make no difference.
 */
export function meanTimeToDataLossTwo(l: number, m: number): number {
  return (3 * l + m) / (2 * l * l);
}

/**
 * Returns the mean time to data loss of three copies, if two missing copies are rebuilt in parallel at rate
 * `m` each.
 */
export function meanTimeToDataLossThreeParallel(l: number, m: number): number {
  return (11 * l * l + 7 * l * m + 2 * m * m) / (6 * l * l * l);
}

/** Returns the mean time to data loss of three copies, if one copy is rebuilt at a time at rate `m`. */
export function meanTimeToDataLossThreeSerial(l: number, m: number): number {
  return (11 * l * l + 4 * l * m + m * m) / (6 * l * l * l);
}

/**
 * Returns the mean time to data loss of two copies whose rebuild takes exactly R = `rebuild`, including any
 * wait. The first copy is lost after 1/(2l) on average. The other survives the rebuild with probability
 * exp(-l R), and then both are intact again. With p = 1 - exp(-l R), each rebuild lasts E[min(X, R)] = p / l,
 * so the result is (1/(2l) + p/l) / p = 1/(2 l p) + 1/l.
 */
export function meanTimeToDataLossTwoFixedRebuild(l: number, rebuild: number): number {
  const p = -Math.expm1(-l * rebuild);
  return 1 / (2 * l * p) + 1 / l;
}
