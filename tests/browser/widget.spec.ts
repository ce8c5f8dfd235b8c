// `<happens-before>` on other people's pages, loaded by embed.js.
import type { Page, Route } from "@playwright/test";
import { chooseFromMore } from "./player.js";
import { CATALOGUE, digest } from "../../scripts/lib/engine.mjs";
import { dice, FIRST_SEED } from "../random.js";
import { digestOf, FALLBACK, openHost, RAFT, type Tag, tagOf, timeOf } from "./tag.js";
import { expect, test } from "./test.js";

declare global {
  interface Window {
    /** The number of animation frames that the page has requested. */
    asked: number;
    nextFrame(): Promise<number>;
  }
}

test("plays under a strict policy, and leaves the page as it was @main", async ({ page }) => {
  const policy =
    "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; style-src 'self'; connect-src 'self'; img-src 'self' data:";
  // Every global trace that a script could leave behind.
  const traces = () =>
    page.evaluate(() => ({
      globals: Object.getOwnPropertyNames(window).filter((name) => Number.isNaN(Number(name))),
      page: [location.href, document.title, history.length, localStorage.length],
      root: document.documentElement.getAttributeNames(),
    }));
  const complaints = await openHost(
    page,
    `<happens-before at="500ms" view="stage spacetime history script story"><pre>${RAFT}</pre></happens-before>
     <happens-before controls="full"><pre>${RAFT}</pre></happens-before>`,
    { "content-security-policy": policy },
  );
  const before = await traces();
  await expect.poll(() => digestOf(page)).toMatch(/^[0-9a-f]{16}$/);
  await tagOf(page).getByRole("button", { name: "Play" }).click();
  await expect.poll(() => timeOf(page)).toBeGreaterThan(520_000);
  await page.locator("happens-before").last().scrollIntoViewIfNeeded();
  await expect(page.getByRole("button", { name: /^Crash/ }).first()).toBeVisible();
  expect(await traces()).toEqual(before);
  expect(complaints).toEqual([]);
});

test("ten tags share one engine, and only the visible one requests frames @long", async ({
  page,
}) => {
  const engines: string[] = [];
  page.on("request", (request) => {
    if (request.url().endsWith(".wasm.gz")) engines.push(request.url());
  });
  await page.addInitScript(() => {
    const own = window.requestAnimationFrame.bind(window);
    window.asked = 0;
    window.nextFrame = () => new Promise(own);
    window.requestAnimationFrame = (callback) => {
      window.asked += 1;
      return own(callback);
    };
  });
  // Use the scenario and the opening time of the site's first screen.
  const text = CATALOGUE.find(({ hero }) => hero)?.text ?? "";
  const one = `<happens-before at="425ms" autoplay><pre>${text}</pre></happens-before>`;
  await openHost(page, Array.from({ length: 10 }, () => one).join('<p style="height: 60vh"></p>'));
  // Scroll each tag into view, so that all of them load.
  for (let k = 9; k >= 0; k -= 1) {
    const tag = page.locator("happens-before").nth(k);
    await tag.scrollIntoViewIfNeeded();
    await expect.poll(() => tag.evaluate((own: Tag) => own.time)).toBeGreaterThan(425_000);
  }
  await page.evaluate(() => window.scrollTo(0, 0));
  expect(engines).toHaveLength(1);
  const FRAMES = 40;
  const { asked, moved } = await page.evaluate(async (frames) => {
    const tags = [...document.querySelectorAll<Tag>("happens-before")];
    // Wait for the browser to notify the tags of the scrolling.
    for (let k = 0; k < 3; k += 1) await window.nextFrame();
    const before = tags.map(({ time }) => time);
    const askedBefore = window.asked;
    for (let k = 0; k < frames; k += 1) await window.nextFrame();
    return {
      asked: window.asked - askedBefore,
      moved: tags.flatMap(({ time }, k) => (time === before[k] ? [] : [k])),
    };
  }, FRAMES);
  expect(moved).toEqual([0]);
  expect(asked).toBeLessThanOrEqual(FRAMES + 1);
});

test("tags with different protocols and controls share one engine", async ({ page }) => {
  const engines: string[] = [];
  page.on("request", (request) => {
    if (request.url().endsWith(".wasm.gz")) engines.push(request.url());
  });
  const tags = [
    ["minimal", "protocol gossip\nend 2s\n"],
    ["full", "protocol primary-backup\nnodes 2\nclient c1 every 100ms put x\nend 2s\n"],
  ] as const;
  await openHost(
    page,
    tags
      .map(
        ([controls, text]) =>
          `<happens-before controls="${controls}"><pre>${text}</pre></happens-before>`,
      )
      .join(""),
  );
  for (const [index, [, text]] of tags.entries()) {
    const tag = page.locator("happens-before").nth(index);
    await tag.scrollIntoViewIfNeeded();
    await page.waitForFunction(() => customElements.get("happens-before") !== undefined);
    await tag.evaluate((own: Tag) => own.seek(4_000_000));
    await expect.poll(() => tag.evaluate((own: Tag) => own.digest)).toBe(await digest(text));
  }
  expect(engines).toHaveLength(1);
});

test("nothing is fetched until the tag nears the viewport, and commands are queued", async ({
  page,
}) => {
  const asked: string[] = [];
  page.on("request", (request) => asked.push(request.url()));
  await openHost(
    page,
    `<p style="height: 5000px"></p><happens-before>${FALLBACK}<pre>${RAFT}</pre></happens-before>`,
  );
  await page.waitForLoadState("networkidle");
  expect(asked.filter((address) => /assets\//.test(address))).toEqual([]);
  await tagOf(page).scrollIntoViewIfNeeded();
  await page.waitForFunction(() => customElements.get("happens-before") !== undefined);
  await tagOf(page).evaluate((tag: Tag) => tag.apply("crash n2"));
  await expect.poll(() => tagOf(page).evaluate((tag: Tag) => tag.scenario)).toContain("crash n2");
});

test("fallback content is shown until the run plays @long", async ({ page }) => {
  await openHost(page, `<happens-before>${FALLBACK}<pre>${RAFT}</pre></happens-before>`);
  await expect.poll(() => digestOf(page)).toMatch(/^[0-9a-f]{16}$/);
  const still = page.getByAltText("A still");
  await expect(still).toBeVisible();
  await expect(page.getByText("protocol raft")).toBeHidden();
  await tagOf(page).getByRole("button", { name: "Play" }).click();
  await expect(still).toBeHidden();
  await expect(tagOf(page).getByRole("img", { name: /^n1, / })).toBeVisible();
});

test("fires events, and gives the same run as the engine does elsewhere", async ({ page }) => {
  await openHost(page, `<happens-before><pre>${RAFT}</pre></happens-before>`);
  await page.waitForFunction(() => customElements.get("happens-before") !== undefined);
  const told = await tagOf(page).evaluate(async (tag: Tag) => {
    const heard: string[] = [];
    for (const name of ["ready", "event", "verdict", "end", "error"])
      tag.addEventListener(name, () => heard.push(name));
    const ended = new Promise((resolve) => tag.addEventListener("end", resolve));
    tag.apply("no such thing");
    tag.seek(1_900_000);
    tag.play();
    await ended;
    return heard;
  });
  expect(told).toEqual(expect.arrayContaining(["error", "event", "end"]));
  expect(told.at(-1)).toBe("end");
  expect(await digestOf(page)).toBe(await digest(RAFT));
});

for (const controls of ["minimal", "full"])
  test(`a change of a node's state fires an event: ${controls} @long`, async ({ page }) => {
    const said = ['when crash say "One."', 'when crash say "Two."'].join("\n");
    const text = RAFT.replace("end 2s", `${said}\nat 900ms crash leader\nend 910ms`);
    const tag = `<happens-before at="890ms" controls="${controls}"><pre>${text}</pre></happens-before>`;
    await openHost(page, tag);
    await expect.poll(() => timeOf(page)).toBe(890_000);
    const told = await tagOf(page).evaluate(async (element: Tag) => {
      const heard: string[] = [];
      element.addEventListener("event", (event) => {
        if (event instanceof CustomEvent) heard.push(event.detail.text);
      });
      const ended = new Promise((resolve) => element.addEventListener("end", resolve));
      element.play();
      await ended;
      return heard;
    });
    expect(told).toContainEqual(expect.stringMatching(/^n\d, down/));
    expect(told).toEqual(expect.arrayContaining(["One.", "Two."]));
    expect(told.filter((words) => words.includes("entries"))).toEqual([]);
  });

test("reports an error with its position, and plays once it is fixed", async ({ page }) => {
  const broken = RAFT.replace("nodes 3", "nodes many");
  const complaints = await openHost(page, `<happens-before><pre>${broken}</pre></happens-before>`);
  const alert = tagOf(page).getByRole("alert");
  await expect(alert).toContainText("Line 3: nodes many");
  await expect(page.getByText("protocol raft")).toBeVisible();
  await tagOf(page).evaluate((tag, text) => tag.setAttribute("scenario", text), RAFT);
  await expect(tagOf(page).getByRole("button", { name: "Play" })).toBeVisible();
  await expect(alert).toBeHidden();
  await tagOf(page).evaluate((tag) => tag.setAttribute("view", "cinema"));
  await expect(alert).toContainText('view="cinema" is not valid. Use one of stage,');
  await tagOf(page).evaluate((tag) => tag.setAttribute("view", "story"));
  await expect(tagOf(page).getByText("No captions yet.")).toBeVisible();
  expect(complaints).toEqual([]);
});

test("the full player also shows an error in place of the run @long", async ({ page }) => {
  const broken = RAFT.replace("nodes 3", "nodes many");
  await openHost(page, `<happens-before controls="full"><pre>${broken}</pre></happens-before>`);
  await expect(tagOf(page).getByRole("alert")).toContainText("Line 3: nodes many");
  await expect(page.getByText("protocol raft")).toBeVisible();
  await tagOf(page).evaluate((tag, text) => tag.setAttribute("scenario", text), RAFT);
  await expect(page.getByRole("button", { name: /^Crash/ }).first()).toBeVisible();
  await expect(tagOf(page).getByRole("alert")).toHaveCount(0);
});

test("repeated errors add the style sheet only once @long", async ({ page }) => {
  await openHost(page, `<happens-before controls="full"><pre>protocol x1</pre></happens-before>`);
  const sheets = () =>
    tagOf(page).evaluate((tag) => tag.shadowRoot?.adoptedStyleSheets.length ?? 0);
  const refused = (text: string) =>
    expect(tagOf(page).getByRole("alert")).toContainText(`Line 1: ${text}`);
  await refused("protocol x1");
  const before = await sheets();
  for (const text of ["protocol x2", "protocol x3"]) {
    await tagOf(page).evaluate((tag, to) => tag.setAttribute("scenario", to), text);
    await refused(text);
  }
  expect(await sheets()).toBe(before);
});

/** Each lazily loaded part: its URL, a tag that needs it, and what that tag shows once loaded. */
const LATE: Record<string, [part: RegExp, tag: string, shown: string | RegExp]> = {
  "its player": [/\/small-.*\.js$/, `<happens-before><pre>${RAFT}</pre>`, /^n1, /],
  "the engine": [/happens_before_bg.*\.wasm\.gz$/, `<happens-before><pre>${RAFT}</pre>`, /^n1, /],
  "the engine, with all controls": [
    /happens_before_bg.*\.wasm\.gz$/,
    `<happens-before controls="full"><pre>${RAFT}</pre>`,
    /^n1, /,
  ],
  "a view": [
    /\/history-pane-.*\.js$/,
    `<happens-before view="stage history" at="1s"><pre>${RAFT}</pre>`,
    "Client history",
  ],
};
for (const [what, [part, tag, shown]] of Object.entries(LATE))
  test(`a failed download is reported, and can be retried: ${what} @long`, async ({ page }) => {
    await page.route(part, (route) => route.abort());
    await openHost(page, `${tag}</happens-before>`);
    const alert = tagOf(page).getByRole("alert");
    await expect(alert).toContainText(/cannot be played here|Could not load/);
    await expect(tagOf(page).getByLabel(shown)).toHaveCount(0);
    await page.unroute(part);
    await alert.getByRole("button", { name: "Try again" }).click();
    await expect(tagOf(page).getByLabel(shown).first()).toBeVisible();
    await expect(alert).toHaveCount(0);
  });

test("only a fallback picture of the chosen view stays until the run plays @long", async ({
  page,
}) => {
  await openHost(
    page,
    `<happens-before><div class="highlight"><pre>${RAFT}</pre></div></happens-before>
     <happens-before><a href="run.hb">The run</a><pre>${RAFT}</pre></happens-before>
     <happens-before view="stage story">${FALLBACK}<pre>${RAFT}</pre></happens-before>`,
  );
  for (const tag of await page.locator("happens-before").all())
    await expect(tag.getByRole("img", { name: /^n1, / })).toBeVisible();
  await expect(page.getByRole("link", { name: "The run" })).toBeHidden();
});

test("a run keeps its position when the tag is moved or its controls change @long", async ({
  page,
}) => {
  await openHost(page, `<happens-before><pre>${RAFT}</pre></happens-before><main></main>`);
  await expect.poll(() => digestOf(page)).toMatch(/^[0-9a-f]{16}$/);
  await tagOf(page).evaluate((tag: Tag) => {
    tag.seek(700_000);
    tag.apply("crash n2");
  });
  await expect(tagOf(page).getByRole("img", { name: /^n2, .*down/ })).toBeVisible();
  const before = await digestOf(page);
  // Remove the tag for long enough that its player closes, and then add it again.
  await tagOf(page).evaluate(async (tag) => {
    tag.remove();
    await Promise.resolve();
    document.querySelector("main")?.append(tag);
  });
  await expect.poll(() => digestOf(page)).toBe(before);
  await expect(tagOf(page).getByRole("img", { name: /^n2, .*down/ })).toBeVisible();
  await tagOf(page).evaluate((tag) => tag.setAttribute("controls", "full"));
  await expect(tagOf(page).getByRole("button", { name: /^n2, .*down/ })).toBeVisible();
  expect(await digestOf(page)).toBe(before);
});

test("in the full player an action adds a line, which the script view shows", async ({ page }) => {
  const tag = `<happens-before controls="full" view="stage script"><pre>${RAFT}</pre></happens-before>`;
  await openHost(page, tag);
  await tagOf(page)
    .getByRole("button", { name: /^Crash/ })
    .first()
    .click();
  const text = tagOf(page).getByRole("complementary", { name: "Scenario and checks" });
  await expect(text.getByText(/^at \S+ crash n\d$/)).toBeVisible();
  await tagOf(page).evaluate((element) => element.setAttribute("view", "stage"));
  await expect(text).toHaveCount(0);
  // A second run needs no side panel.
  await chooseFromMore(tagOf(page), "Compare");
  await tagOf(page).getByRole("button", { name: "Side by side", exact: true }).click();
  await expect(tagOf(page).locator(`.twin [data-node="n1"]`)).toBeVisible();
});

test("is light or dark to match the surrounding text", async ({ page }) => {
  await openHost(page, `<happens-before><pre>${RAFT}</pre></happens-before>`);
  const ink = () =>
    tagOf(page)
      .getByText("A short run", { exact: true })
      .evaluate((caption) => getComputedStyle(caption).color);
  await expect.poll(ink).toBe("rgb(23, 24, 29)");
  await page.evaluate(() => document.body.setAttribute("style", "background: #111; color: #eee"));
  await expect.poll(ink).toBe("rgb(243, 240, 233)");
  await tagOf(page).evaluate((tag) => tag.setAttribute("theme", "light"));
  await expect.poll(ink).toBe("rgb(23, 24, 29)");
});

/** Inputs that try to inject markup or to cause unbounded work. */
const HOSTILE = [
  `<img src=x onerror="window.hit=1">`,
  `"><script>window.hit=1</script>`,
  `<svg onload=window.hit=1><style>*{display:none}</style>`,
  `javascript:window.hit=1`,
  `\${window.hit=1}`,
  `&lt;img src=x onerror=window.hit=1&gt;`,
  `</text></svg><iframe srcdoc="<script>parent.hit=1</script>">`,
  "\u0000\u202e\ud800 \uffff",
  "9".repeat(400),
  "x".repeat(500_000),
  "end 3600s",
  "nodes 1000",
  "latency 1us",
  "at 1us partition n1 | n2",
];
const ATTRIBUTES = ["scenario", "src", "seed", "at", "controls", "view", "theme", "height"];

test(`hostile content neither injects markup nor hangs the tab, seed ${FIRST_SEED}`, async ({
  page,
}) => {
  const thrown: string[] = [];
  page.on("pageerror", ({ message }) => thrown.push(message));
  await openHost(page, `<happens-before><pre>${RAFT}</pre></happens-before>`);
  await expect.poll(() => digestOf(page)).toMatch(/^[0-9a-f]{16}$/);
  const draw = dice(FIRST_SEED);
  const one = () => HOSTILE[draw(HOSTILE.length)] ?? "";
  const lines = RAFT.split("\n");
  for (let k = 0; k < 60; k += 1) {
    const text = lines.toSpliced(draw(lines.length), draw(2), `say "${one()}"`, one()).join("\n");
    const named = `at 1us say "${one().replaceAll('"', "'")}"`;
    const attribute = ATTRIBUTES[draw(ATTRIBUTES.length)] ?? "";
    const changes = { text: draw(2) === 0 ? text : `${RAFT}${named}\n`, attribute, value: one() };
    const found = await page.evaluate(async ({ text: written, attribute: name, value }) => {
      const tag = document.createElement("happens-before");
      const holder = document.createElement("pre");
      holder.textContent = written;
      tag.append(holder);
      if (name !== "") tag.setAttribute(name, value);
      document.querySelector("happens-before")?.replaceWith(tag);
      const told = new Promise<string>((resolve) => {
        for (const event of ["ready", "error"])
          tag.addEventListener(event, () => resolve(event), { once: true });
      });
      const event = await told;
      Reflect.apply(Reflect.get(tag, "play"), tag, []);
      const inside = tag.shadowRoot?.querySelectorAll("script, iframe, img, style, [onerror]");
      return { event, markup: inside?.length, hit: Reflect.get(window, "hit") };
    }, changes);
    expect(found, JSON.stringify(changes).slice(0, 600)).toEqual({
      event: expect.stringMatching(/ready|error/),
      markup: 0,
    });
  }
  expect(thrown).toEqual([]);
});

/** Scenarios that would keep a page busy for a long time. */
const BUSY = {
  "without end": "protocol gossip\nnodes 300\nlatency 1us..2us\nend 3600s\n",
  "that speaks all the time": `protocol raft\nnodes 5\nlatency 1ms..2ms\nclient c1 every 1ms put x
${'when append again say "{node} sends."\n'.repeat(300)}end 3600s\n`,
};
for (const [what, text] of Object.entries(BUSY)) {
  test(`a run ${what} keeps the page responsive @long`, async ({ page }) => {
    await openHost(
      page,
      `<button>Press</button><happens-before at="3600s"><pre>${text}</pre></happens-before>`,
    );
    await expect.poll(() => timeOf(page)).toBeGreaterThan(0);
    for (let k = 0; k < 5; k += 1) await page.getByRole("button", { name: "Press" }).click();
    expect(await timeOf(page)).toBeLessThan(3_600_000_000);
  });
}

test("end fires however the end is reached, and a looping run restarts @long", async ({ page }) => {
  for (const controls of ["minimal", "full"]) {
    await openHost(
      page,
      `<happens-before controls="${controls}" loop><pre>${RAFT}</pre></happens-before>`,
    );
    await expect.poll(() => digestOf(page)).toMatch(/^[0-9a-f]{16}$/);
    const ends = await tagOf(page).evaluate(
      (tag: Tag) =>
        new Promise<number>((resolve) => {
          tag.addEventListener("end", () => resolve(tag.time), { once: true });
          tag.seek(2_000_000);
        }),
    );
    expect(ends, controls).toBe(2_000_000);
    await tagOf(page).evaluate((tag: Tag) => tag.seek(1_990_000));
    await tagOf(page).evaluate((tag: Tag) => tag.play());
    await expect.poll(() => timeOf(page), controls).toBeLessThan(1_900_000);
  }
});

test("the verdict on an unmet expectation fires before end @long", async ({ page }) => {
  for (const controls of ["minimal", "full"]) {
    await openHost(
      page,
      `<happens-before controls="${controls}"><pre>${RAFT}expect no leader</pre></happens-before>`,
    );
    await expect.poll(() => digestOf(page)).toMatch(/^[0-9a-f]{16}$/);
    const told = await tagOf(page).evaluate(
      (tag: Tag) =>
        new Promise<unknown[]>((resolve) => {
          const all: unknown[] = [];
          tag.addEventListener("verdict", (event) =>
            all.push(event instanceof CustomEvent && event.detail),
          );
          tag.addEventListener("end", () => resolve([...all]));
          tag.seek(2_000_000);
        }),
    );
    expect(told, controls).toMatchObject([
      { time: 2_000_000, check: "expect no leader", status: "violated" },
    ]);
  }
});

const OTHER = RAFT.replace("A short run", "Another run").replace("seed 7", "seed 8");
const textOf = (page: Page) => tagOf(page).evaluate((tag: Tag) => tag.scenario);

test("the tag plays the scenario that it was given last @long", async ({ page }) => {
  await openHost(page, `<happens-before><pre>${RAFT}</pre></happens-before>`);
  await expect.poll(() => digestOf(page)).toMatch(/^[0-9a-f]{16}$/);
  // Change another attribute while the new scenario is still loading.
  await tagOf(page).evaluate((tag, text) => {
    tag.setAttribute("scenario", text);
    tag.setAttribute("controls", "none");
  }, OTHER);
  await expect(tagOf(page).getByText("Another run", { exact: true })).toBeVisible();
  expect(await textOf(page)).toBe(OTHER);
  await tagOf(page).evaluate((tag, text) => {
    tag.setAttribute("scenario", text);
    tag.setAttribute("view", "story");
  }, RAFT);
  await expect.poll(() => textOf(page)).toBe(RAFT);
  await expect(tagOf(page).getByText("No captions yet.")).toBeVisible();
  // A command is given although the file is missing.
  await tagOf(page).evaluate((tag) => tag.removeAttribute("scenario"));
  await tagOf(page).evaluate((tag) => tag.setAttribute("src", "nowhere.hb"));
  await expect(tagOf(page).getByRole("alert")).toContainText("nowhere.hb");
  await tagOf(page).evaluate((tag: Tag) => {
    const told = new Promise((resolve) => tag.addEventListener("error", resolve, { once: true }));
    tag.play();
    return told;
  });
  await expect(tagOf(page).getByRole("alert")).toContainText("nowhere.hb");
  // The tag is removed from the page.
  await tagOf(page).evaluate(async (tag, text) => {
    tag.remove();
    await Promise.resolve();
    tag.removeAttribute("src");
    tag.textContent = text;
    document.body.append(tag);
  }, OTHER);
  await expect.poll(() => textOf(page)).toBe(OTHER);
  await tagOf(page).evaluate((tag, text) => {
    tag.remove();
    tag.setAttribute("scenario", text);
    document.body.append(tag);
  }, RAFT);
  await expect.poll(() => textOf(page)).toBe(RAFT);
});

test("a tag that is removed before its engine has loaded does not play @long", async ({ page }) => {
  const held: Route[] = [];
  await page.route(/full_engine_bg.*\.wasm\.gz$/, (route) => void held.push(route));
  const text = 'protocol gossip\nat 0s say "A rumour."\nend 100ms\n';
  const tags = ["minimal", "none", "full"].map(
    (controls) =>
      `<happens-before autoplay height="300" controls="${controls}"><pre>${text}</pre></happens-before>`,
  );
  await openHost(page, tags.join(""));
  await expect.poll(() => held.length).toBe(1);
  const told = page.evaluate(async () => {
    const heard: number[] = [];
    const all = [...document.querySelectorAll("happens-before")];
    const stays = new Promise((resolve) => all[1]?.addEventListener("end", resolve));
    for (const [index, tag] of all.entries()) {
      tag.addEventListener("ready", () => heard.push(index));
      if (index !== 1) tag.remove();
    }
    await stays;
    return heard;
  });
  await expect(page.locator("happens-before")).toHaveCount(1);
  for (const route of held) await route.continue();
  expect(await told).toEqual([1]);
});

test("a run that was left at its end plays again @long", async ({ page }) => {
  await openHost(page, `<happens-before at="2s"><pre>${RAFT}</pre></happens-before>`);
  await tagOf(page).getByRole("button", { name: "Play again" }).click();
  await expect.poll(() => timeOf(page)).toBeLessThan(1_900_000);
  await expect(tagOf(page).getByRole("button", { name: "Pause" })).toBeVisible();
});

test("the playground link opens the run, however soon it is clicked @long", async ({ page }) => {
  const held: Route[] = [];
  await page.route(/\/share-.*\.js$/, (route) => void held.push(route));
  await openHost(page, `<happens-before at="900ms"><pre>${RAFT}</pre></happens-before>`);
  await expect.poll(() => timeOf(page)).toBe(900_000);
  const lab = page.waitForEvent("popup");
  await tagOf(page).getByRole("link", { name: "Open in playground" }).click();
  await expect.poll(() => held.length).toBe(1);
  for (const route of held) await route.continue();
  await expect(await lab).toHaveURL(/\/some\/where\/#1=.*&t=900000&/);
});

for (const controls of ["minimal", "full"])
  test(`turns dark with a page that follows the system's theme: ${controls} @long`, async ({
    page,
  }) => {
    await openHost(
      page,
      `<meta name="color-scheme" content="light dark"><happens-before controls="${controls}"><pre>${RAFT}</pre></happens-before>`,
    );
    const ink = () =>
      tagOf(page)
        .getByText("A short run", { exact: true })
        .evaluate((caption) => getComputedStyle(caption).color);
    await expect.poll(ink).toBe("rgb(23, 24, 29)");
    await page.emulateMedia({ colorScheme: "dark" });
    await expect.poll(ink).toBe("rgb(243, 240, 233)");
  });

test("a run is shared by a link that opens it", async ({ page }) => {
  await openHost(page, `<happens-before controls="full"><pre>${RAFT}</pre></happens-before>`);
  await tagOf(page).getByRole("button", { name: "Play", exact: true }).focus();
  await page.keyboard.press("Control+k");
  await page.getByRole("combobox", { name: "Command" }).fill("share");
  await page.keyboard.press("Enter");
  const link = page.getByRole("textbox", { name: "Link to this run" });
  await expect(link).toHaveValue(/\/some\/where\/#1=/);
});
