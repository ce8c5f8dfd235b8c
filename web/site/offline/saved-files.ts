// The files that this browser keeps of one build of the site. Each build has its own cache. That of
// an earlier build supplies the unchanged files, says what the reader has used, and serves the tabs
// that still run it.

import { download } from "./download.js";
import type { Fetch } from "./download.js";
import { pathOf, selection, stemOf } from "./files.js";
import type { Build, BuildFile } from "./files.js";
import type { Miss, Problem } from "./messages.js";

/** How many files are saved at a time. */
const BATCH = 12;

/** The parts of `CacheStorage` that are used here. */
interface Caches extends Pick<CacheStorage, "keys" | "has" | "delete"> {
  match(
    key: string,
    options: CacheQueryOptions & { cacheName: string },
  ): Promise<Response | undefined>;
  open(name: string): Promise<{
    keys(): Promise<readonly { url: string }[]>;
    put(key: string, response: Response): Promise<void>;
    delete(key: string): Promise<boolean>;
  }>;
}

/** A file on its way into the cache. Everyone who asks for it meanwhile shares the download. */
interface Transfer {
  readonly response: Promise<Response | Miss>;
  readonly saved: Promise<Problem | undefined>;
}

export class SavedFiles {
  readonly #scope: string;
  readonly #build: Build;
  readonly #caches: Caches;
  readonly #fetch: Fetch;
  readonly #transfers = new Map<BuildFile, Transfer>();
  /** The stems of the files that pages have asked to keep. */
  readonly #requested = new Set<string>();

  /** `scope` is the address of the site's folder. Other sites may share the origin and its caches. */
  constructor(scope: string, build: Build, caches: Caches, fetch: Fetch) {
    this.#scope = scope;
    this.#build = build;
    this.#caches = caches;
    this.#fetch = fetch;
  }

  // ---- Answering -------------------------------------------------------------------------

  /** The saved file, or else its download. `waitUntil` is given the work of saving that. */
  async get(
    file: BuildFile,
    waitUntil: (work: Promise<unknown>) => void,
  ): Promise<Response | Miss> {
    const kept = await this.#match(this.#keyOf(file), this.#cacheOf(this.#build.id));
    if (kept) return kept;
    const transfer = this.#transfer(file);
    waitUntil(transfer.saved);
    const response = await transfer.response;
    return typeof response === "string" ? response : response.clone();
  }

  /** A hashed file that this build does not have. */
  async getForeign(path: string): Promise<Response | Miss> {
    const kept = await this.#matchOthers(this.#scope + path);
    return kept ?? download(this.#fetch, this.#scope, path, this.#build.id);
  }

  /** A file as an earlier build had it. */
  async getEarlier(path: string, build: string): Promise<Response | Miss> {
    return (await this.#match(this.#scope + path, this.#cacheOf(build), true)) ?? "gone";
  }

  // ---- Saving ----------------------------------------------------------------------------

  /** Adds files to those that `saveMissing` saves. */
  request(paths: readonly string[]): void {
    for (const path of paths) this.#requested.add(stemOf(path));
  }

  /** Saves every file that should be kept and is not, for as long as `mayContinue` allows. A file
   * that the server lacks does not stop the others. */
  async saveMissing(mayContinue: () => Promise<boolean>): Promise<Problem | undefined> {
    const tried = new Set<BuildFile>();
    let isAnyGone = false;
    for (;;) {
      const [wanted, saved] = await Promise.all([this.#wanted(), this.saved()]);
      const batch = wanted.filter((file) => !saved.has(file) && !tried.has(file)).slice(0, BATCH);
      if (batch.length === 0) return isAnyGone ? "gone" : undefined;
      if (!(await mayContinue())) return "network";
      const problems = await Promise.all(batch.map((file) => this.#save(file)));
      for (const file of batch) tried.add(file);
      isAnyGone ||= problems.includes("gone");
      const problem = problems.find((it) => it === "quota" || it === "network");
      if (problem) return problem;
    }
  }

  /** Prepares this build to take over. It throws if that would cost the reader files that the server
   * can still supply, and the browser then tries again at the next visit. A full quota is no reason
   * to stay on an old build, whose cache may be what fills it. */
  async install(): Promise<void> {
    const problem = await this.saveMissing(async () => true);
    const saved = await this.saved();
    const hasShell = this.#build.files.every((file) => file.role !== "shell" || saved.has(file));
    if (problem === "network" || (problem === "gone" && !hasShell))
      throw new Error(`The site's files could not be saved (${problem}).`);
  }

  async saved(): Promise<Set<BuildFile>> {
    const keys = new Set(await this.#keys(this.#cacheOf(this.#build.id)));
    return new Set(this.#build.files.filter((file) => keys.has(this.#keyOf(file))));
  }

  async keepsEverything(): Promise<boolean> {
    return (await this.#choice()) === "true";
  }

  /** Records the reader's choice, for later builds too. */
  keepEverything(isWanted: boolean): Promise<Problem | undefined> {
    return this.#put(this.#choiceCache, this.#scope, new Response(String(isWanted)));
  }

  // ---- Removing --------------------------------------------------------------------------

  /** Stops keeping everything, and deletes all but what a first visit saves. */
  async remove(): Promise<void> {
    const { files } = this.#build;
    // Deleting the choice works even if there is no room to record the new one.
    await this.#caches.delete(this.#choiceCache);
    this.#requested.clear();
    await Promise.all([...this.#transfers.values()].map(({ saved }) => saved));
    const stems = new Set(files.filter(({ role }) => role).map(({ path }) => stemOf(path)));
    for (const { path } of selection(files, stems)) stems.add(stemOf(path));
    for (const name of await this.#buildCaches()) {
      const cache = await this.#caches.open(name);
      const unwanted = (await this.#keys(name)).filter((key) => !stems.has(this.#stemAt(key)));
      await Promise.all(unwanted.map((key) => cache.delete(key)));
    }
    await this.keepEverything(false);
  }

  /** The caches that were made before this build's. A later one belongs to an update. */
  async earlierCaches(): Promise<string[]> {
    const names = await this.#buildCaches();
    const own = names.indexOf(this.#cacheOf(this.#build.id));
    return own < 0 ? names : names.slice(0, own);
  }

  /** Deletes the earlier builds. What the reader used of them is still wanted of this one. */
  async deleteEarlier(): Promise<void> {
    for (const name of await this.earlierCaches()) {
      for (const key of await this.#keys(name)) this.#requested.add(this.#stemAt(key));
      await this.#caches.delete(name);
    }
  }

  // ---- The caches ------------------------------------------------------------------------

  /** The name must not contain "-precache-": Workbox in a site above this one would delete it. */
  #cacheOf(build: string): string {
    return `happens-before ${this.#scope} build ${build}`;
  }

  get #choiceCache(): string {
    return `happens-before ${this.#scope} keeps everything`;
  }

  #keyOf({ path, revision }: BuildFile): string {
    return this.#scope + path + (revision === undefined ? "" : `?revision=${revision}`);
  }

  #stemAt(key: string): string {
    return stemOf(pathOf(key, this.#scope) ?? "");
  }

  /** Oldest first. */
  async #buildCaches(): Promise<string[]> {
    const names = await this.#caches.keys().catch(() => []);
    return names.filter((it) => it.startsWith(this.#cacheOf("")));
  }

  async #otherCaches(): Promise<string[]> {
    return (await this.#buildCaches()).filter((name) => name !== this.#cacheOf(this.#build.id));
  }

  async #keys(name: string): Promise<string[]> {
    if (!(await this.#caches.has(name))) return [];
    return (await (await this.#caches.open(name)).keys()).map(({ url }) => url);
  }

  /** If storage fails, the site goes on with the network. */
  #match(key: string, cacheName: string, ignoreSearch = false): Promise<Response | undefined> {
    const options = { cacheName, ignoreSearch, ignoreVary: true };
    return this.#caches.match(key, options).catch(() => undefined);
  }

  async #matchOthers(key: string): Promise<Response | undefined> {
    const names = await this.#otherCaches();
    return (await Promise.all(names.map((name) => this.#match(key, name)))).find(Boolean);
  }

  async #put(name: string, key: string, response: Response): Promise<Problem | undefined> {
    try {
      await (await this.#caches.open(name)).put(key, response);
      return undefined;
    } catch (error: unknown) {
      // The download has broken off, or else storage has refused it.
      const isBroken = error instanceof Error && /^(Type|Network|Abort)Error$/.test(error.name);
      return isBroken ? "network" : "quota";
    }
  }

  async #choice(): Promise<string | undefined> {
    return (await this.#match(this.#scope, this.#choiceCache))?.text();
  }

  async #wanted(): Promise<BuildFile[]> {
    const { files } = this.#build;
    if (await this.keepsEverything())
      return selection(files, new Set(files.map(({ path }) => stemOf(path))));
    const keys = await Promise.all((await this.#otherCaches()).map((name) => this.#keys(name)));
    const used = keys.flat().map((key) => this.#stemAt(key));
    return selection(files, new Set([...this.#requested, ...used]));
  }

  async #save(file: BuildFile): Promise<Problem | undefined> {
    // A page may have fetched it since the batch was chosen.
    if (await this.#match(this.#keyOf(file), this.#cacheOf(this.#build.id))) return undefined;
    return this.#transfer(file).saved;
  }

  #transfer(file: BuildFile): Transfer {
    const running = this.#transfers.get(file);
    if (running) return running;
    const { id } = this.#build;
    const key = this.#keyOf(file);
    const response = this.#matchOthers(key).then(
      (kept) => kept ?? download(this.#fetch, this.#scope, file.path, id),
    );
    const saved = response
      .then((it) => (typeof it === "string" ? it : this.#put(this.#cacheOf(id), key, it.clone())))
      .finally(() => this.#transfers.delete(file));
    this.#transfers.set(file, { response, saved });
    return { response, saved };
  }
}
