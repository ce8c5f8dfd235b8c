// A faster version of Playwright's `test`. Each test has a new page and empty storage, but the
// tests of one worker share a browser context. A page that stays open there keeps Chromium's
// renderer process alive, and with it the fonts, the compiled scripts and the compiled engines.
import { readdirSync } from "node:fs";
import { test as base } from "@playwright/test";
import type { Browser, BrowserContext, BrowserContextOptions, CDPSession } from "@playwright/test";
import type { Page } from "@playwright/test";
import { CACHE_COOKIE, SITE } from "../../scripts/lib/site-url.mjs";

export { expect } from "@playwright/test";

/** The methods of a context whose effect would outlast the test. */
const CHANGES_CONTEXT = /^(add|expose|grant|route|set|close$|on$|once$)/;

/** Reports each call of an object's methods whose names match. */
function watchCalls(object: object, pattern: RegExp, report: () => void): void {
  for (let owner = object; owner !== Object.prototype; owner = Object.getPrototypeOf(owner))
    for (const name of Object.getOwnPropertyNames(owner)) {
      if (!pattern.test(name) || name === "constructor") continue;
      const method: unknown = Reflect.get(object, name);
      if (typeof method !== "function") continue;
      Reflect.set(object, name, (...args: unknown[]): unknown => {
        report();
        return Reflect.apply(method, object, args);
      });
    }
}

/** Runs in the page. V8 shares a module's machine code only while some page holds the module. */
async function holdModules(urls: string[]): Promise<void> {
  const modules = urls.map(async (url) => {
    // The test server has the browser inflate a `.gz` file.
    const { body } = await fetch(url);
    const headers = { "content-type": "application/wasm" };
    return WebAssembly.compileStreaming(new Response(body, { headers }));
  });
  Object.assign(window, { modules: await Promise.all(modules) });
}

class SharedContext {
  readonly context: BrowserContext;
  readonly #options: string;
  readonly #keeper: Page;
  readonly #devTools: CDPSession;
  /** The origins that may have stored something. */
  readonly #origins = new Set<string>();
  #isChanged = false;

  static async open(browser: Browser, options: BrowserContextOptions): Promise<SharedContext> {
    const context = await browser.newContext(options);
    // The HTTP cache would hide a file that the service worker has failed to keep.
    if (options.serviceWorkers === "block")
      await context.addCookies([{ name: CACHE_COOKIE, value: "yes", url: SITE }]);
    // Otherwise the warning that the browser may delete the work would move the page under a test.
    await context.addInitScript(() => {
      if (navigator.storage) navigator.storage.persist = async () => true;
    });
    const keeper = await context.newPage();
    await keeper.goto(`${SITE}licences.txt`);
    const files = readdirSync("dist", { recursive: true, encoding: "utf8" });
    await keeper.evaluate(
      holdModules,
      files.filter((path) => /^(?:player.)?assets.*\.wasm\.gz$/.test(path)),
    );
    return new SharedContext(options, keeper, await context.newCDPSession(keeper));
  }

  private constructor(options: BrowserContextOptions, keeper: Page, devTools: CDPSession) {
    this.context = keeper.context();
    this.#options = JSON.stringify(options);
    this.#keeper = keeper;
    this.#devTools = devTools;
    this.context.on("page", (page) =>
      page.on("framenavigated", (frame) => {
        if (frame.url().startsWith("http")) this.#origins.add(new URL(frame.url()).origin);
      }),
    );
    const markChanged = () => void (this.#isChanged = true);
    watchCalls(this.context, CHANGES_CONTEXT, markChanged);
    // `page.clock` belongs to the context, and cannot be uninstalled.
    watchCalls(this.context.clock, /^[a-z]/, markChanged);
  }

  /** Whether a test with these options can reuse this context. */
  suits(options: BrowserContextOptions): boolean {
    return (
      !this.#isChanged && !this.#keeper.isClosed() && this.#options === JSON.stringify(options)
    );
  }

  async closePages(): Promise<void> {
    for (const page of this.context.pages()) if (page !== this.#keeper) await page.close();
  }

  async clearStorage(): Promise<void> {
    // The site sets no cookies, so none need clearing, and the test's own must stay.
    const storageTypes = "local_storage,indexeddb,cache_storage,service_workers,file_systems";
    for (const origin of this.#origins)
      await this.#devTools.send("Storage.clearDataForOrigin", { origin, storageTypes });
    this.#origins.clear();
  }
}

let shared: SharedContext | undefined;

/** Playwright's own fixture with all options of the configuration and of `test.use`. */
interface Options {
  _combinedContextOptions: BrowserContextOptions;
}

export const test = base.extend<Options>({
  context: async ({ browser, _combinedContextOptions: options }, use) => {
    if (shared?.suits(options)) await shared.clearStorage();
    else {
      await shared?.context.close();
      shared = await SharedContext.open(browser, options);
    }
    await use(shared.context);
    await shared.closePages();
    // A page that the test has left playing would slow down all later tests.
    for (const other of browser.contexts()) if (other !== shared.context) await other.close();
  },
});
