// The tests share a browser context, so this checks that none inherits anything from the one before.
import { expect, test } from "./test.js";

test.describe.configure({ mode: "serial" });

const NOW_MS = Date.UTC(2001, 0);

for (const change of ["its page", "its context", "the clock", "nothing"])
  test(`a test starts clean, and changes ${change} @long`, async ({ page, context }) => {
    await page.goto("./licences.txt");
    const inherited = await page.evaluate(async () => ({
      stored: [localStorage.length, sessionStorage.length, (await caches.keys()).length],
      // The first entry is about:blank.
      entries: history.length,
      isMarked: "mark" in window,
      isDark: matchMedia("(prefers-color-scheme: dark)").matches,
      isBackInTime: new Date().getFullYear() === 2001,
    }));
    expect(inherited).toEqual({
      stored: [0, 0, 0],
      entries: 2,
      isMarked: false,
      isDark: false,
      isBackInTime: false,
    });

    if (change === "its page") {
      await page.evaluate(async () => {
        for (const storage of [localStorage, sessionStorage]) storage.setItem("mark", "");
        history.pushState(null, "");
        await caches.open("mark");
      });
      await page.addInitScript("window.mark = true");
      await page.emulateMedia({ colorScheme: "dark" });
    }
    if (change === "its context") await context.addInitScript("window.mark = true");
    if (change === "the clock") await page.clock.setFixedTime(NOW_MS);
  });
