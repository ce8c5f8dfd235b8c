// Serves the built site for the offline tests. It can simulate an outage, or deploy a new version
// in which every script is renamed and the old ones are gone. It also serves the site in `below/`.
import { createHash } from "node:crypto";
import { once } from "node:events";
import { readdirSync, readFileSync } from "node:fs";
import { createServer } from "node:http";
import type { IncomingMessage, ServerResponse } from "node:http";
import { extname, join, relative, sep } from "node:path";
import type { BrowserContext, Page } from "@playwright/test";

const DIST = process.env["SITE_FOLDER"] ?? "dist";
const TEXT_TYPES: Record<string, string> = { ".html": "text/html", ".js": "text/javascript" };
const TYPES: Record<string, string> = {
  ...TEXT_TYPES,
  ".css": "text/css",
  ".svg": "image/svg+xml",
};
const SCRIPT_HASH = /-([\w-]{8})\.js\b/g;
const DOCS = `<!doctype html><title>Docs</title><script src="../embed.js"></script>
<happens-before><pre>protocol raft\nend 1s</pre></happens-before>`;

export class Host {
  site = "";
  /** The paths of the files that have been sent in full. */
  sent: string[] = [];

  readonly #context: BrowserContext;
  readonly #server = createServer((request, response) => this.#answer(request, response));
  readonly #worker = readFileSync(join(DIST, "sw.js"), "utf8");
  readonly #paths = readdirSync(DIST, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => relative(DIST, join(entry.parentPath, entry.name)).split(sep).join("/"))
    // The package and the documentation are built into the same folder.
    .filter((path) => path === "sw.js" || this.#worker.includes(path));
  /** Turns a name or a script of the build in `dist/` into that of the deployed version. */
  #deployed = (text: string): string => text;
  #files = new Map(this.#paths.map((path) => [path, path]));
  #isDown = false;

  private constructor(context: BrowserContext) {
    this.#context = context;
  }

  static async start(context: BrowserContext): Promise<Host> {
    const host = new Host(context);
    await once(host.#server.listen(0, "localhost"), "listening");
    host.site = `http://localhost:${Reflect.get(Object(host.#server.address()), "port")}/site/`;
    return host;
  }

  stop(): void {
    this.#server.close().closeAllConnections();
  }

  /** Returns the new build's id. */
  deploy(): string {
    const page = readFileSync(join(DIST, "index.html"), "utf8");
    const [, id = ""] = /name="build" content="(\w+)"/.exec(page) ?? [];
    const names = this.#paths.join();
    this.#deployed = (text) =>
      text
        .replaceAll(id, "second-build")
        .replaceAll(SCRIPT_HASH, (end, hash: string) =>
          names.includes(end) ? `-NEW${hash.slice(3)}.js` : end,
        );
    this.#files = new Map(this.#paths.map((path) => [this.#deployed(path), path]));
    return "second-build";
  }

  /** Also empties the browser's HTTP cache, which would hide that a file has not been saved. */
  async setOffline(page: Page, isOffline: boolean): Promise<void> {
    await (await this.#context.newCDPSession(page)).send("Network.clearBrowserCache");
    await this.#context.setOffline(isOffline);
    this.#isDown = isOffline;
  }

  #contentOf(path: string): string | Buffer | undefined {
    if (path === "docs/index.html") return DOCS;
    const file = this.#files.get(path);
    const content = file === undefined ? undefined : readFileSync(join(DIST, file));
    return content && extname(path) in TEXT_TYPES ? this.#deployed(String(content)) : content;
  }

  #answer(request: IncomingMessage, response: ServerResponse): void {
    if (this.#isDown) {
      response.destroy();
      return;
    }
    const { pathname } = new URL(request.url ?? "", this.site);
    const path = pathname.replace(/\/$/, "/index.html").replace(/^\/site\/(below\/)?/, "");
    const content = this.#contentOf(path);
    if (content === undefined) {
      response.writeHead(404).end();
      return;
    }
    const etag = `"${createHash("sha256").update(content).digest("hex")}"`;
    response.setHeader("etag", etag).setHeader("cache-control", "no-cache");
    if (request.headers["if-none-match"] === etag) {
      response.writeHead(304).end();
      return;
    }
    this.sent.push(path);
    response.setHeader("content-type", TYPES[extname(path)] ?? "text/plain").end(content);
  }
}
