// The element's scripting interface: commands in any order and at any time, and its events.
import type { Page, Route } from "@playwright/test";
import { digest } from "../../scripts/lib/engine.mjs";
import { variants } from "./player.js";
import { digestOf, openHost, RAFT, type Tag, tagOf, timeOf } from "./tag.js";
import { expect, test } from "./test.js";

const OTHER = RAFT.replace("A short run", "Another run").replace("seed 7", "seed 8");

const textOf = (page: Page) => tagOf(page).evaluate((tag: Tag) => tag.scenario);
const plays = (page: Page) => tagOf(page).evaluate((tag: Tag) => tag.playing);

/** The names and details of all events that the tag has fired. */
const heard = (page: Page): Promise<[string, Record<string, unknown>][]> =>
  page.evaluate(() => Reflect.get(window, "heard"));
const names = async (page: Page) => (await heard(page)).map(([name]) => name);

const LISTENS = `<script>
  heard = [];
  for (const name of ["ready", "event", "verdict", "end", "error"])
    document.querySelector("happens-before").addEventListener(name, ({ detail }) => heard.push([name, detail]));
</script>`;

for (const controls of variants(["minimal", "full"])) {
  const open = async (page: Page, attributes = "", text = RAFT) => {
    const tag = `<happens-before controls="${controls}" ${attributes}><pre>${text}</pre></happens-before>`;
    const complaints = await openHost(page, tag + LISTENS);
    await expect.poll(() => names(page)).not.toEqual([]);
    return complaints;
  };

  test(`commands given right after setting a scenario apply to it: ${controls}`, async ({
    page,
  }) => {
    await open(page);
    const text = await tagOf(page).evaluate((tag: Tag, other) => {
      Reflect.set(tag, "scenario", other);
      tag.seek(2_000_000);
      return tag.scenario;
    }, OTHER);
    expect(text).toBe(OTHER);
    await expect.poll(() => digestOf(page)).toBe(await digest(OTHER));
  });

  test(`commands keep their order while the engine is loading: ${controls} @long`, async ({
    page,
  }) => {
    const held: Route[] = [];
    await page.route(/happens_before_bg.*\.wasm\.gz$/, (route) => void held.push(route));
    await openHost(
      page,
      `<happens-before controls="${controls}" at="425ms"><pre>${RAFT}</pre></happens-before>`,
    );
    await expect.poll(() => held.length).toBe(1);
    await tagOf(page).evaluate((tag: Tag) => {
      tag.apply("crash n1");
      tag.seek(600_000);
      tag.apply("restart n1");
    });
    for (const route of held) await route.continue();
    await expect.poll(() => textOf(page)).toContain("at 601ms restart n1\n");
    expect(await textOf(page)).toContain("at 426ms crash n1\n");
  });

  test(`commands for a scenario that is loading do not go to the next: ${controls} @long`, async ({
    page,
  }) => {
    await open(page);
    await tagOf(page).evaluate((tag: Tag, other) => {
      tag.scenario = other.replace("seed 8", "seed 9");
      tag.apply("crash n1");
      tag.scenario = other;
      tag.apply("crash n2");
    }, OTHER);
    await expect.poll(() => textOf(page)).toContain("crash n2");
    expect(await textOf(page)).not.toContain("crash n1");
  });

  test(`an engine that cannot be fetched is an error event: ${controls} @long`, async ({
    page,
  }) => {
    await page.route(/happens_before_bg.*\.wasm\.gz$/, (route) => route.abort());
    await open(page);
    expect(await names(page)).toEqual(["error"]);
  });

  test(`every command that fails fires an error event: ${controls}`, async ({ page }) => {
    await open(page, 'at="500ms"');
    const errors = async () =>
      (await heard(page)).flatMap(([name, { message }]) => (name === "error" ? [message] : []));
    await tagOf(page).evaluate((tag: Tag) => {
      Reflect.set(tag, "time", "900ms");
      tag.apply("crash n9");
    });
    const told = [expect.stringContaining("900ms is not a time"), expect.stringContaining("n9")];
    await expect.poll(errors).toEqual(told);
    expect(await timeOf(page)).toBeGreaterThanOrEqual(500_000);
    await tagOf(page).evaluate((tag) => Reflect.set(tag, "scenario", 5));
    await expect(tagOf(page).getByRole("alert")).toContainText("Line 1: 5");
    // Commands for the previous scenario are not applied to the next.
    await tagOf(page).evaluate((tag: Tag, text) => {
      tag.apply("crash n2");
      Reflect.set(tag, "scenario", text);
      tag.apply("crash n3");
    }, RAFT);
    await expect.poll(() => textOf(page)).toContain("crash n3");
    expect(await textOf(page)).not.toContain("crash n2");
  });

  test(`a run that opens at its end fires ready before end: ${controls} @long`, async ({
    page,
  }) => {
    await open(page, 'at="2s"');
    const detail = { time: 2_000_000, digest: await digest(RAFT) };
    await expect
      .poll(() => heard(page))
      .toEqual([
        ["ready", detail],
        ["end", detail],
      ]);
  });

  test(`a loop can be paused while it waits to restart: ${controls}`, async ({ page }) => {
    await page.clock.install();
    await open(page, 'loop at="1990ms"');
    const ends = async () => (await names(page)).filter((name) => name === "end").length;
    await tagOf(page).evaluate((tag: Tag) => {
      tag.addEventListener("end", () => setTimeout(() => tag.pause()), { once: true });
      tag.play();
    });
    await expect.poll(ends).toBe(1);
    await page.clock.runFor(5000);
    expect(await ends()).toBe(1);
    expect(await timeOf(page)).toBe(2_000_000);
  });

  test(`a run keeps playing, or stays paused, when it is added again: ${controls} @long`, async ({
    page,
  }) => {
    await open(page, "autoplay");
    for (const playing of [true, false]) {
      await tagOf(page).evaluate(async (tag: Tag, goesOn) => {
        if (!goesOn) tag.pause();
        tag.remove();
        await Promise.resolve();
        const ready = new Promise((resolve) => tag.addEventListener("ready", resolve));
        document.body.append(tag);
        await ready;
      }, playing);
      expect(await plays(page)).toBe(playing);
    }
  });

  test(`play restarts an ended run, and moving the tag does not pause it: ${controls} @long`, async ({
    page,
  }) => {
    await open(page, 'at="2s"');
    await tagOf(page).evaluate((tag: Tag) => tag.play());
    await expect.poll(() => timeOf(page)).toBeLessThan(1_900_000);
    await tagOf(page).evaluate((tag) => document.body.append(tag));
    expect(await plays(page)).toBe(true);
  });

  test(`printing uses the light theme, and the dark one returns afterwards: ${controls}`, async ({
    page,
  }) => {
    await open(page, 'theme="dark"');
    const ink = (after: string) =>
      tagOf(page)
        .getByText("A short run", { exact: true })
        .evaluate((caption, name) => {
          window.dispatchEvent(new Event(name));
          return getComputedStyle(caption).color;
        }, after);
    expect(await ink("beforeprint")).toBe("rgb(23, 24, 29)");
    expect(await ink("afterprint")).toBe("rgb(243, 240, 233)");
  });

  test(`it follows a change of the page's background: ${controls} @long`, async ({ page }) => {
    await open(page);
    await page.evaluate(() => document.body.setAttribute("style", "background: #111; color: #eee"));
    const ground = () =>
      tagOf(page)
        .locator(".frame")
        .evaluate((frame) => getComputedStyle(frame).getPropertyValue("--hb-stage"));
    await expect.poll(ground).toBe("rgb(17, 17, 17)");
  });

  test(`a phone's page does not get wider: ${controls} @long`, async ({ page }) => {
    await page.setViewportSize({ width: 320, height: 640 });
    await open(page, 'at="900ms"');
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(320);
  });
}

test("a run that opens at a late time fires ready at that time @long", async ({ page }) => {
  const text = RAFT.replace("end 2s", "end 900s");
  await openHost(page, `<happens-before at="600s"><pre>${text}</pre></happens-before>${LISTENS}`);
  await expect
    .poll(() => heard(page))
    .toEqual([["ready", expect.objectContaining({ time: 600_000_000 })]]);
});
