// The list of checks distinguishes those that hold from those that are not judged.
import type { Page } from "@playwright/test";
import { openPage, showTab, type Player } from "./player.js";
import { expect, test } from "./test.js";

async function showChecks(page: Page, scenario: string) {
  await openPage(page);
  const player = page.locator("happens-before");
  await player.evaluate((element: Player, text) => {
    element.scenario = text;
  }, scenario);
  await expect(page.getByText("The checks of this run").first()).toBeVisible();
  await showTab(page, "checks");
  const seek = (timeUs: number) =>
    player.evaluate((element: Player, time) => {
      element.pause();
      element.time = time;
    }, timeUs);
  return { checks: page.getByRole("region", { name: "Checks" }), seek };
}

const TITLE = 'scenario "The checks of this run"';

test("a check is not judged until the run has exercised it", async ({ page }) => {
  const text = `${TITLE}\nprotocol echo\nclient c1\nat 500ms c1 echo 1\nend 1s\n`;
  const { checks, seek } = await showChecks(page, text);
  const row = checks.getByRole("listitem").filter({ hasText: "Replies match their requests" });
  await seek(100_000);
  await expect(row).toContainText("not judged");
  await expect(checks).toContainText("none judged");
  await checks.getByText("What each check has examined").click();
  await expect(checks.getByText("no operation has been answered")).toBeVisible();

  await seek(900_000);
  await expect(row).toContainText("holds so far");
  await expect(checks).toContainText("checks pass");
  await expect(checks.getByRole("definition")).toHaveText("1 operation");
});

test("a check that the settings switch off names the setting @long", async ({ page }) => {
  const text = `${TITLE}\nprotocol broadcast\nset order causal\nend 1s\n`;
  const { checks } = await showChecks(page, text);
  await checks.getByText("What each check has examined").click();
  await expect(checks.getByText("only checked with set order total")).toBeVisible();
});

test("a run that leaves the fault model names the line", async ({ page }) => {
  const text = `${TITLE}\nprotocol raft\nclient c1\nat 1s c1 put x 1\nat 2s wipe n1 n2\nend 3s\n`;
  const { checks, seek } = await showChecks(page, text);
  const row = checks.getByRole("listitem").filter({ hasText: "Committed entries survive" });
  await seek(1_900_000);
  await expect(row).toContainText("holds so far");
  await expect(checks).not.toContainText("fault model");

  await seek(2_500_000);
  await expect(checks.getByText("Line 5 leaves the protocol's fault model.")).toBeVisible();
  await expect(row).toContainText("too early to tell");
});
