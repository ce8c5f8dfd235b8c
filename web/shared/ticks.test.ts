import { expect, test } from "vitest";
import { tickStep, tickText } from "./ticks.js";

test("no two ticks of an axis are written the same, whatever it spans", () => {
  for (let spanUs = 10; spanUs < 1e10; spanUs *= 1.7) {
    for (const px of [200, 800]) {
      const step = tickStep(spanUs / px, 84);
      const written = Array.from({ length: 12 }, (_, k) => tickText(k * step, step));
      expect(new Set(written).size, `${spanUs} µs on ${px} px: ${written.join(" ")}`).toBe(12);
    }
  }
  expect(tickText(650_000, 50_000)).toBe("0.65");
  expect(tickText(3_000_000, 1_000_000)).toBe("3");
});
