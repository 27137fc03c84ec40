/** The colors of series can be told apart with each kind of color vision. */
import { expect, test } from "vitest";
import { DARK_PALETTE, LIGHT_PALETTE } from "../../../../src/report/charts/theme.ts";
import { colorDistance, VISIONS } from "../../../support/color-vision.ts";

const OKABE_ITO = ["#e69f00", "#56b4e9", "#009e73", "#f0e442", "#0072b2", "#d55e00", "#cc79a7"];

function leastDistance(colors) {
  const pairs = colors.flatMap((a, i) => colors.slice(0, i).map((b) => [a, b]));
  return Math.min(
    ...pairs.flatMap(([a, b]) => Object.keys(VISIONS).map((vision) => colorDistance(a, b, vision))),
  );
}

test.each([
  ["light", LIGHT_PALETTE],
  ["dark", DARK_PALETTE],
])("the series on a %s page differ as much as the colors of Okabe and Ito", (_, palette) => {
  const series = Object.entries(palette).flatMap(([name, color]) => (name.startsWith("series") ? color : []));
  expect(series).toHaveLength(6);
  expect(leastDistance(series)).toBeGreaterThan(leastDistance(OKABE_ITO));
});
