// What the browser tests share: the element as others may rely on it, and opening the page.
import type { Locator, Page } from "@playwright/test";

/** The properties of `<happens-before>` that are promised to others. */
export interface Player extends HTMLElement {
  scenario: string;
  /** Virtual µs. */
  time: number;
  readonly digest: string;
  readonly ended: boolean;
  play(): void;
  pause(): void;
  /** Does an action now, by writing a line of the text. */
  apply(action: string): void;
}

type Tab = "guide" | "scenario" | "checks";

interface WithPanel extends Player {
  readonly hasRoomForPanel: boolean;
  showTab(tab: Tab): void;
  togglePanel(open: boolean): void;
}

/** An instant at which the first scenario's cluster has a leader and a write under way, µs. */
const WITH_LEADER_US = 425_000;

/** Selects a tab of the side panel without moving the focus, and opens the panel if it fits beside
 * the picture. Resolves once the picture has been laid out for the room that is left. */
export const showTab = (page: Page, tab: Tab) =>
  page.locator("happens-before:not(.twin)").evaluate(async (player: WithPanel, name) => {
    player.showTab(name);
    if (player.hasRoomForPanel) player.togglePanel(true);
    await new Promise<void>((resolve) => {
      const observer = new ResizeObserver(() => {
        observer.disconnect();
        resolve();
      });
      observer.observe(player);
    });
  }, tab);

/** Opens a lesson with all that it hides at first: its whole text and outline, and the playground's tools. */
export async function openWholeLesson(page: Page, address: string) {
  await openPage(page, address);
  for (const name of ["Contents", "Playground tools"])
    for (const toggle of await page.getByRole("button", { name, pressed: false }).all())
      await toggle.click();
}

/** Chooses an entry of the "More" menu by the start of its name. */
export async function chooseFromMore(within: Page | Locator, name: string) {
  await within.getByRole("button", { name: "More", exact: true }).click();
  await within.getByRole("menuitem", { name: new RegExp(`^${name}`) }).click();
}

/** Opens the page and waits until a run is on stage. Without an address it prepares the first
 * scenario for a test of the player: the cluster has a leader, and the source is shown. */
export async function openPage(page: Page, address?: string) {
  await page.goto(address ?? "./");
  await page.waitForFunction(() => {
    const player = document.querySelector<Player>("happens-before");
    return /^[0-9a-f]{16}$/.test(player?.digest ?? "");
  });
  if (address !== undefined) return;
  await page.locator("happens-before").evaluate((player: Player, timeUs) => {
    player.time = timeUs;
  }, WITH_LEADER_US);
  await showTab(page, "scenario");
}

/** Sizes that the page is made for. */
export const WIDE = { width: 1280, height: 800 };
export const PHONE = { width: 390, height: 844 };

/** Themes and sizes, as they are asked for together. */
export const LOOKS = [
  ["light", WIDE],
  ["light", PHONE],
  ["dark", PHONE],
  ["dark", WIDE],
] as const;

/** What is tested the same way many times: all of it in `npm run test:all`, else every second. */
export const share = <T>(all: readonly T[]): T[] =>
  all.filter((_, place) => process.env["HAPPENS_BEFORE_ALL"] !== undefined || place % 2 === 0);

/** Waits until the page has done all that it had to do, twice: what that began is done as well. */
export const idle = (page: Page) =>
  page.evaluate(async () => {
    for (let round = 0; round < 2; round += 1)
      await new Promise((resolve) => requestIdleCallback(resolve));
  });
