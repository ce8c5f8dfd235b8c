import { expect, test } from "vitest";
import type { Picture } from "../../engine/interface.js";
import { FAR, NEAR } from "./distance.js";
import { fitDiagram } from "./fit.js";

const EMPTY = { nodes: [], links: [], groups: [] };
const WIDE: Picture = {
  ...EMPTY,
  ring: { width: 884, height: 412 },
  rack: { width: 0, height: 0 },
};
const PHONE: Picture = {
  ...EMPTY,
  ring: { width: 390, height: 216 },
  rack: { width: 390, height: 400 },
};

test("tall panels scroll on a phone, at full size", () => {
  const fit = fitDiagram(PHONE, { width: 390, height: 450 }, 1.6, NEAR);
  expect(fit).toMatchObject({ scale: 1, scrolls: true, isSideBySide: false });
});

test("the panels go beside the nodes where both fit", () => {
  const fit = fitDiagram(PHONE, { width: 680, height: 400 }, 1.6, NEAR);
  expect(fit).toMatchObject({ isSideBySide: true, scrolls: false });
});

test("a short window shrinks a diagram a little, and then scrolls it", () => {
  expect(fitDiagram(WIDE, { width: 884, height: 360 }, 1.6, NEAR).scrolls).toBe(false);
  const fit = fitDiagram(WIDE, { width: 884, height: 200 }, 1.6, NEAR);
  expect(fit).toMatchObject({ scale: 0.79, scrolls: true });
});

test("projector mode enlarges the text only where there is room for it", () => {
  expect(fitDiagram(WIDE, { width: 1224, height: 540 }, Infinity, FAR).distance).toBe(FAR);
  expect(fitDiagram(WIDE, { width: 884, height: 412 }, Infinity, FAR).distance).toBe(NEAR);
});
