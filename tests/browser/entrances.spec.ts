// Each kind of address works as the first page of a visit, and so does each other page after it.
import type { Page } from "@playwright/test";
import { isLong } from "../sample.js";
import { ADDRESSES, expectStyled } from "./addresses.js";
import { test } from "./test.js";

const STATIC_PAGES = ["lessons/sagas.html", "lessons/index.html", "simplifications/raft.html"];

async function visitAll(page: Page, addresses: readonly string[]) {
  for (const address of addresses) {
    await page.evaluate((it) => window.location.assign(it || "#"), address);
    await expectStyled(page, address);
  }
}

test.beforeEach(({ page }) => page.emulateMedia({ reducedMotion: "reduce" }));

// Every entrance is followed by one page on each push, and by all of them in the long tests.
for (const [place, entrance] of ADDRESSES.entries())
  test(`${entrance.slice(0, 40) || "the home page"} has its styles as the first page`, async ({
    page,
  }) => {
    await page.goto(`./${entrance}`);
    await expectStyled(page, entrance);
    await visitAll(page, [entrance === "#course" ? "#glossary" : "#course"]);
    if (isLong) await visitAll(page, [...ADDRESSES.slice(place + 1), ...ADDRESSES.slice(0, place)]);
  });

for (const path of STATIC_PAGES)
  test(`${path} leads into the site`, async ({ page }) => {
    await page.goto(`./${path}`);
    await page.getByRole("link", { name: "Course", exact: true }).click();
    await expectStyled(page, "#course");
  });
