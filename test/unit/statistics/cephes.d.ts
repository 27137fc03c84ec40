/**
 * Types for the functions of the cephes package that the tests use. Its "exports" map hides the declarations
 * that it ships.
 */
declare module "cephes" {
  /** Resolves when the WebAssembly code is ready. */
  export const compiled: Promise<void>;
  /** Returns P(B <= `k`) for a binomial variable B with `n` trials and success probability `p`. */
  export function bdtr(k: number, n: number, p: number): number;
  /** Returns the x at which the regularized upper incomplete gamma function Q(`a`, x) equals `q`. */
  export function igami(a: number, q: number): number;
  /** Returns the x at which the regularized incomplete beta function I_x(`a`, `b`) equals `p`. */
  export function incbi(a: number, b: number, p: number): number;
  /** Returns log(gamma(`x`)). */
  export function lgam(x: number): number;
  /** Returns the standard normal distribution function at `z`. */
  export function ndtr(z: number): number;
  /** Returns the `p` quantile of the standard normal distribution. */
  export function ndtri(p: number): number;
  /** Returns the digamma function, which is the derivative of log(gamma(`x`)). */
  export function psi(x: number): number;
  /** Returns the `p` quantile of Student's t distribution with `k` degrees of freedom. */
  export function stdtri(k: number, p: number): number;
  /** Returns the Hurwitz zeta function, which is the sum of (k + `q`)^-`x` over k = 0, 1, 2, ... */
  export function zeta(x: number, q: number): number;
}
