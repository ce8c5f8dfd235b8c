// A run in a sandboxed `<iframe>` that allows only scripts. It plays, reports its height and events
// to the host page, and accepts commands from that page only.
import type { Page } from "@playwright/test";
import type { Player } from "./player.js";
import { expect, test } from "./test.js";

const TEXT = "protocol raft\nclient c1 every 100ms put x\nat 800ms crash leader\nend 2s\n";

/** The messages that the frame has posted. */
const heard = (page: Page): Promise<Record<string, unknown>[]> =>
  page.evaluate(() => Reflect.get(window, "heard"));

const types = async (page: Page) => (await heard(page)).map(({ type }) => type);

const say = (page: Page, message: unknown) =>
  page.evaluate((data) => {
    document.querySelector("iframe")?.contentWindow?.postMessage(data, "*");
  }, message);

const player = (page: Page) => page.frameLocator("iframe").first().locator("happens-before");
const time = (page: Page) => player(page).evaluate((element: Player) => element.time);

/**
 * Opens a cross-origin host page that embeds the frame. It uses the same machine under another
 * name, because browsers ask for permission before a public page may load local content.
 */
async function openHost(page: Page, baseURL: string | undefined, fields: Record<string, string>) {
  const address = `${baseURL}embed.html#${new URLSearchParams({ text: TEXT, ...fields })}`;
  const body = `<!doctype html><title>Host</title><script>
    heard = [];
    addEventListener("message", ({ source, data }) => {
      if (source === document.querySelector("iframe").contentWindow) heard.push(data);
    });
  </script><iframe title="Untitled scenario" sandbox="allow-scripts" width="700" src="${address.replaceAll("&", "&amp;")}"></iframe>`;
  await page.goto(new URL("/", baseURL).href.replace("localhost", "127.0.0.1"));
  await page.setContent(body);
}

test("it plays in a sandbox, reports events and obeys commands", async ({ page, baseURL }) => {
  await openHost(page, baseURL, { at: "300ms" });
  await expect.poll(() => types(page)).toContain("ready");
  for (const message of await heard(page)) expect(message["channel"]).toBe("happens-before");
  const resize = (await heard(page)).findLast(({ type }) => type === "resize");
  expect(resize?.["height"]).toBeGreaterThan(100);
  expect(await time(page)).toBe(300_000);

  await say(page, { channel: "happens-before", type: "seek", time: 900_000 });
  await expect.poll(() => time(page)).toBe(900_000);
  await say(page, { channel: "happens-before", type: "theme", theme: "dark" });
  await expect(player(page)).toHaveAttribute("theme", "dark");
  await say(page, { channel: "happens-before", type: "play" });
  await expect.poll(() => time(page)).toBeGreaterThan(900_000);
  await say(page, { channel: "happens-before", type: "pause" });
});

test("a message that is not a command is ignored @long", async ({ page, baseURL }) => {
  await openHost(page, baseURL, { at: "300ms" });
  await expect.poll(() => types(page)).toContain("ready");
  const hostile = [
    "play",
    null,
    [],
    { type: "play" },
    { channel: "happens-before", type: "constructor" },
    { channel: "happens-before", type: "seek", time: "900000" },
    { channel: "happens-before", type: "seek", time: 1e300 },
    { channel: "happens-before", type: "theme", theme: "<img src=x onerror=alert(1)>" },
    { channel: "happens-before", type: "scenario", text: "protocol raft" },
  ];
  for (const message of hostile) await say(page, message);
  // Messages arrive in order, so once this one takes effect the others have been handled.
  await say(page, { channel: "happens-before", type: "seek", time: 310_000 });
  await expect.poll(() => time(page)).toBe(310_000);
  await expect(player(page)).not.toHaveAttribute("theme");
});

test("commands from an origin that the URL does not name are ignored", async ({
  page,
  baseURL,
}) => {
  await openHost(page, baseURL, { at: "300ms", host: "https://somebody.example" });
  await expect.poll(() => time(page)).toBe(300_000);
  await say(page, { channel: "happens-before", type: "seek", time: 900_000 });
  await say(page, { channel: "happens-before", type: "play" });
  // The frame sends no events to that origin either.
  expect(await heard(page)).toEqual([]);
  expect(await time(page)).toBe(300_000);
});

test("a damaged link is reported, and not played @long", async ({ page, baseURL }) => {
  await openHost(page, baseURL, { 1: "damaged" });
  await expect.poll(() => types(page)).toContain("resize");
  const errors = (await heard(page)).filter(({ type }) => type === "error");
  expect(errors.map(({ message }) => message)).toEqual([expect.stringContaining("damaged")]);
  const body = page.frameLocator("iframe").locator("body");
  await expect(body).toHaveText(/^\s*This link is damaged: [^.]+\.\s*$/);
});

test("an invalid scenario is reported, and never treated as markup", async ({ page, baseURL }) => {
  await openHost(page, baseURL, { text: "protocol <img src=x onerror=alert(1)>" });
  await expect.poll(() => types(page)).toContain("error");
  await expect(page.frameLocator("iframe").locator("img")).toHaveCount(0);
});

test("changing the frame's URL opens another run @long", async ({ page, baseURL }) => {
  await openHost(page, baseURL, { at: "300ms" });
  await expect.poll(() => types(page)).toContain("ready");
  await page.locator("iframe").evaluate((frame: HTMLIFrameElement) => {
    frame.src = frame.src.replace("at=300ms", "at=900ms");
  });
  await expect.poll(() => heard(page)).toContainEqual(expect.objectContaining({ time: 900_000 }));
});
