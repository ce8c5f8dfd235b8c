// Figures in the narrowest widget.
import { expect, test } from "vitest";
import { CATALOGUE } from "../../scripts/lib/engine.mjs";
import { drawingsOf } from "../drawings.js";
import { sample } from "../sample.js";

const scenarios = sample(CATALOGUE, 24);
const timeout = 60_000 + scenarios.length * 1000;

test("no figure is too wide for a widget of 320 px, at any caption", { timeout }, () => {
  const tooWide = scenarios.flatMap(({ name, text }) =>
    drawingsOf(name, text, [{ width: 320, height: 540 }])
      .filter(({ size, isLogs }) => !isLogs && size.width > 320)
      .map(({ place, size }) => `${place}: ${size.width} px`),
  );
  expect(tooWide).toEqual([]);
});
