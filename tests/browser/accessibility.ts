// Runs axe, the accessibility checker, in a page.
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import type { Page } from "@playwright/test";
import type Axe from "axe-core";

declare const axe: typeof Axe;

const SOURCE = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");

/** A CSS selector, or a path of them through shadow roots. */
type Part = string | { fromShadowDom: [string, string] };

/** A part of the player, by its selector within the shadow root. */
export const inPlayer = (selector: string): Part => ({
  fromShadowDom: ["happens-before", selector],
});

/** The rules that the page or a part of it violates, each with the markup of the elements at fault. */
export async function axeViolations(page: Page, part?: Part) {
  for (const frame of page.frames())
    if (!(await frame.evaluate(() => "axe" in window))) await frame.evaluate(SOURCE);
  return page.evaluate(async (include) => {
    // Every rule still runs, but axe does not describe each element that passes.
    const options: Axe.RunOptions = { resultTypes: ["violations"] };
    const { violations } = await axe.run(include ? { include: [include] } : document, options);
    return violations.map(({ id, nodes }) => ({ id, at: nodes.map(({ html }) => html) }));
  }, part);
}
