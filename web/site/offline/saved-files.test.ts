import { describe, expect, test } from "vitest";
import { pathOf, stemOf } from "./files.js";
import type { Build } from "./files.js";
import { SavedFiles } from "./saved-files.js";

const SCOPE = "https://example.org/site/";

/** A site whose scripts get new names in every build. Its engine and its picture never change. */
function buildOf(id: string): Build {
  const script = (name: string) => `assets/${name}-${id.padEnd(8, "_")}.js`;
  return {
    id,
    files: [
      { path: script("about"), bytes: 1 },
      { path: script(`helper${id}`), bytes: 1 },
      { path: script("course"), bytes: 1, imports: [script(`helper${id}`)] },
      { path: "assets/engine-12345678.wasm", bytes: 1, role: "ahead" },
      { path: script("index"), bytes: 1, role: "shell" },
      { path: "index.html", bytes: 1, revision: id, role: "shell" },
      { path: "stills/raft.svg", bytes: 1, revision: "same" },
    ],
  };
}
const [ONE, TWO] = [buildOf("ONE"), buildOf("TWO")];
const SHELL = ["assets/index.js", "index.html"];
const COURSE = "assets/course-ONE_____.js";

/** A browser's caches, with room for a number of files, and the server that it talks to. */
class World {
  deployed = ONE;
  room = Infinity;
  /** Answers in the server's place, unless it returns nothing. */
  interfere: (path: string, cache: RequestCache) => Response | undefined = () => undefined;
  requests: string[] = [];
  readonly caches = new Map<string, Map<string, string>>();

  worker(build: Build, scope = SCOPE): SavedFiles {
    return new SavedFiles(scope, build, this.#storage(), async (address, { cache }) => {
      const path = pathOf(address, scope) ?? "";
      this.requests.push(path);
      const isThere = this.deployed.files.some((file) => file.path === path);
      const body = `${path} of ${this.deployed.id}`;
      return this.interfere(path, cache) ?? new Response(body, { status: isThere ? 200 : 404 });
    });
  }

  /** A worker that has been installed, and has saved these files too. */
  async visit(build: Build, paths: string[] = [], scope = SCOPE): Promise<SavedFiles> {
    this.deployed = build;
    const worker = this.worker(build, scope);
    await worker.install();
    worker.request(paths);
    await save(worker);
    return worker;
  }

  #storage(): ConstructorParameters<typeof SavedFiles>[2] {
    const { caches } = this;
    return {
      keys: async () => [...caches.keys()],
      has: async (name) => caches.has(name),
      delete: async (name) => caches.delete(name),
      match: async (key, { cacheName, ignoreSearch }) => {
        const entries = [...(caches.get(cacheName) ?? [])];
        const found = entries.find(([it]) => (ignoreSearch ? it.split("?")[0] : it) === key);
        return found && new Response(found[1]);
      },
      open: async (name) => {
        const cache = caches.get(name) ?? new Map<string, string>();
        caches.set(name, cache);
        return {
          keys: async () => [...cache.keys()].map((url) => ({ url })),
          delete: async (key) => cache.delete(key),
          put: async (key, response) => {
            const body = await response.text();
            const used = [...caches.values()].reduce((sum, { size }) => sum + size, 0);
            if (used >= this.room) throw new DOMException("", "QuotaExceededError");
            cache.set(key, body);
          },
        };
      },
    };
  }
}

const save = (worker: SavedFiles) => worker.saveMissing(async () => true);
const stems = async (worker: SavedFiles) =>
  [...(await worker.saved())].map(({ path }) => stemOf(path));
const textOf = (answer: Response | string) => (typeof answer === "string" ? answer : answer.text());

async function get(worker: SavedFiles, path: string, build = ONE): Promise<string> {
  const file = build.files.find((it) => it.path === path);
  if (!file) throw new Error(`${path} is not in the build`);
  let saving: Promise<unknown> | undefined;
  const answer = await worker.get(file, (work) => void (saving = work));
  await saving;
  return textOf(answer);
}

function unplug(): never {
  throw new TypeError("Failed to fetch");
}

test.each([
  [SCOPE, "index.html"],
  [`${SCOPE}?utm_source=mail#course/raft`, "index.html"],
  [`${SCOPE}docs/index.html`, "docs/index.html"],
  ["https://example.org/site-two/", undefined],
])("the path of %s is %s", (address, path) => expect(pathOf(address, SCOPE)).toBe(path));

test("only a hashed file loses the end of its name", () => {
  expect(stemOf("assets/export-dialog-a-B_9-xY.js")).toBe("assets/export-dialog.js");
  expect(stemOf("stills/leader-election.svg")).toBe("stills/leader-election.svg");
});

describe("one build", () => {
  test("installing saves only the shell, and a visited file is saved with its imports", async () => {
    expect(await stems(await new World().visit(ONE))).toEqual(SHELL);
    const worker = await new World().visit(ONE, [COURSE]);
    expect(await stems(worker)).toEqual(["assets/helperONE.js", "assets/course.js", ...SHELL]);
  });

  test("a file is downloaded once, however many want it, and then needs no network", async () => {
    const world = new World();
    const worker = await world.visit(ONE);
    worker.request([COURSE]);
    const [, ...texts] = await Promise.all([
      save(worker),
      get(worker, COURSE),
      get(worker, COURSE),
    ]);
    world.interfere = unplug;
    expect([...texts, await get(worker, COURSE)]).toEqual(Array(3).fill(`${COURSE} of ONE`));
    expect(world.requests.filter((path) => path === COURSE)).toHaveLength(1);
  });

  test.each([
    ["network", unplug],
    ["network", () => new Response("", { status: 503 })],
    ["gone", () => new Response("", { status: 404 })],
    ["gone", () => new Response("<p>", { headers: { "content-type": "text/html" } })],
  ])("a miss (%s) is not saved, and a later request succeeds", async (miss, interfere) => {
    const world = new World();
    const worker = await world.visit(ONE);
    world.interfere = interfere;
    expect(await get(worker, COURSE)).toBe(miss);
    world.interfere = () => undefined;
    expect(await get(worker, COURSE)).toBe(`${COURSE} of ONE`);
  });

  test("a page of another build is refused, and one that the host has added to is not", async () => {
    const world = new World();
    world.deployed = TWO;
    expect(await get(world.worker(ONE), "index.html")).toBe("gone");
    await expect(world.worker(ONE).install()).rejects.toThrow("gone");
    world.interfere = (_, cache) =>
      new Response(cache === "reload" ? "ONE, and a script" : "stale");
    expect(await get(world.worker(ONE), "index.html")).toBe("ONE, and a script");
  });

  test("saving everything goes on after a broken download, in a restarted worker", async () => {
    const world = new World();
    const worker = await world.visit(ONE);
    await worker.keepEverything(true);
    const broken = new ReadableStream({ pull: unplug });
    world.interfere = (path) => (path === COURSE ? new Response(broken) : undefined);
    expect(await save(worker)).toBe("network");
    world.interfere = () => undefined;
    world.requests = [];
    expect(await save(world.worker(ONE))).toBeUndefined();
    expect(world.requests).toEqual([COURSE]);
    expect((await worker.saved()).size).toBe(ONE.files.length);
  });

  test("a full quota stops the saving, but not the site", async () => {
    const world = new World();
    const worker = await world.visit(ONE);
    await worker.keepEverything(true);
    world.room = 3;
    expect(await save(worker)).toBe("quota");
    expect(await get(worker, COURSE)).toBe(`${COURSE} of ONE`);
    world.room = Infinity;
    expect(await save(worker)).toBeUndefined();
  });
});

describe("an update", () => {
  test("saves what was used, and downloads only what has changed", async () => {
    const world = new World();
    await world.visit(ONE, [COURSE, "stills/raft.svg", "assets/engine-12345678.wasm"]);
    world.requests = [];
    const worker = await world.visit(TWO);
    const changed = ["assets/course.js", "assets/helperTWO.js", ...SHELL];
    expect(world.requests.map(stemOf).toSorted()).toEqual(changed);
    expect((await stems(worker)).toSorted()).toEqual(
      [...changed, "assets/engine.wasm", "stills/raft.svg"].toSorted(),
    );
  });

  test("keeps everything if the reader has asked for that, until they remove it", async () => {
    const world = new World();
    await (await world.visit(ONE)).keepEverything(true);
    const worker = await world.visit(TWO);
    expect((await worker.saved()).size).toBe(TWO.files.length);
    await worker.remove();
    const next = await world.visit(buildOf("THREE"));
    expect(await stems(next)).toEqual(["assets/engine.wasm", ...SHELL]);
  });

  test("fails if the network does, but not for a file that the host lacks", async () => {
    const world = new World();
    await world.visit(ONE, ["assets/about-ONE_____.js"]);
    world.interfere = (path) => (path.includes("about") ? unplug() : undefined);
    await expect(world.visit(TWO)).rejects.toThrow("network");
    world.interfere = (path) =>
      path.includes("about") ? new Response("", { status: 404 }) : undefined;
    expect(await stems(await world.visit(TWO))).toEqual(SHELL);
  });

  test("is installed on a full disk, and saved once the old build has made room", async () => {
    const world = new World();
    await world.visit(ONE, [COURSE]);
    world.room = 4;
    const worker = await world.visit(TWO);
    expect(await stems(worker)).toEqual([]);
    await worker.deleteEarlier();
    expect(await save(worker)).toBeUndefined();
    expect(await stems(worker)).toContain("assets/course.js");
  });

  test("gives an old tab its own files, or none", async () => {
    const world = new World();
    await world.visit(ONE, [COURSE]);
    const worker = await world.visit(TWO);
    expect(await textOf(await worker.getForeign(COURSE))).toBe(`${COURSE} of ONE`);
    expect(await worker.getForeign("assets/about-ONE_____.js")).toBe("gone");
    expect(await textOf(await worker.getEarlier("index.html", "ONE"))).toBe("index.html of ONE");
    expect(await worker.getEarlier("stills/raft.svg", "ONE")).toBe("gone");
  });

  test("deletes no cache of a later build, of another site or of recordings", async () => {
    const world = new World();
    world.caches.set("recordings", new Map());
    await world.visit(ONE, [], `${SCOPE}below/`);
    await world.visit(ONE, [], "https://example.org/");
    const foreign = [...world.caches.keys()];
    await world.visit(ONE);
    const worker = await world.visit(TWO);
    await world.visit(buildOf("THREE"));
    await worker.deleteEarlier();
    const own = ["TWO", "THREE"].map((id) => `happens-before ${SCOPE} build ${id}`);
    expect([...world.caches.keys()]).toEqual([...foreign, ...own]);
  });
});
