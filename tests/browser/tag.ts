// A host page that embeds `<happens-before>` through embed.js.
import type { Page } from "@playwright/test";
import type { Player } from "./player.js";

/** The element's members that these tests use in addition to those of `Player`. */
export interface Tag extends Player {
  readonly playing: boolean;
  seek(time: number): void;
  step(): void;
}

export const RAFT = `scenario "A short run"
protocol raft
nodes 3
seed 7
client c1 every 100ms put x
when leader again say "{node} leads term {term}."
end 2s
`;
export const FALLBACK = `<img alt="A still" width="40" height="40" src="data:image/svg+xml,%3Csvg xmlns='http://www.w3.org/2000/svg'/%3E">`;

/** Opens a host page with this content, and returns the errors that the browser reports. */
export async function openHost(
  page: Page,
  body: string,
  headers: Record<string, string> = {},
  loader = "embed.js",
) {
  const complaints: string[] = [];
  page.on("console", (message) => {
    if (["error", "warning"].includes(message.type())) complaints.push(message.text());
  });
  page.on("pageerror", (error) => complaints.push(error.message));
  await page.route("**/host.html", (route) =>
    route.fulfill({
      contentType: "text/html; charset=utf-8",
      headers,
      body: `<!doctype html><html lang="en"><title>A page</title><link rel="icon" href="data:,">
        <body><h1>Somebody's page</h1>${body}<script src="${loader}"></script></body></html>`,
    }),
  );
  await page.goto("./host.html");
  return complaints;
}

export const tagOf = (page: Page) => page.locator("happens-before").first();
export const digestOf = (page: Page) => tagOf(page).evaluate((tag: Tag) => tag.digest ?? "");
export const timeOf = (page: Page) => tagOf(page).evaluate((tag: Tag) => tag.time);
