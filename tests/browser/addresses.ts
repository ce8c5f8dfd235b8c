// One address of each kind, and the check that it has opened with its styles.
import { readFileSync } from "node:fs";
import { expect } from "@playwright/test";
import type { Page } from "@playwright/test";

const stored = (path: string) => readFileSync(`tests/stored/${path}`, "utf8").trim();

/** For each address: an element that only it shows, and that its own styles do not lay out as a block. */
const LANDMARKS = new Map([
  ["", "happens-before .frame .banner"],
  ["#leader-dies", ".head:has-text('leader')"],
  ["#course/sagas", ".step-bar"],
  ["#course", ".stages"],
  ["#route/essentials/quorums/2", ".step-bar"],
  ["#route/essentials", ".lesson-list a"],
  [stored("link-1/basic.txt"), ".head:has-text('Random run')"],
  [stored("assignment-1/link.txt"), ".lesson-list a"],
  [stored("playlist-1/link.txt"), ".frame:has-text('Week 3')"],
  ["#recap/essentials", ".recap ~ .route-cards"],
  ["#design", ".design-add"],
  ["#review", ".review .button"],
  ["#own-node", ".program-tools"],
  ["#scenarios", ".gallery .card"],
  ["#history", "happens-before-history .button"],
  ["#glossary", ".entry"],
  ["#about", ".about ~ .page-foot > *"],
  ["#playlist", ".playlist ~ .page-foot > *"],
  ["#teachers", ".drop-area"],
  ["#course/export", ".transfer"],
  ["#test-your-code", ".page-body .button"],
]);

export const ADDRESSES = [...LANDMARKS.keys()];

export async function expectStyled(page: Page, address: string) {
  const landmark = page
    .locator(LANDMARKS.get(address) ?? "")
    .filter({ visible: true })
    .first();
  await expect(landmark, address).toHaveCSS("display", /flex|grid/);
  await expect(landmark, `${address} has its colours`).toHaveCSS("--hb-ink", /#/);
}
