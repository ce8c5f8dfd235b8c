// The page's side of offline use: it registers the service worker, tells it what has been visited, and
// passes on what it reports.

import type { Miss, Status, ToPage, ToWorker } from "./messages.js";

/** Browsers may end a worker at any time, so the page reminds it of unfinished work this often. */
const REMIND_MS = 20_000;
/** How often the page asks whether a file that it missed can be had. */
const PROBE_MS = 2000;

export interface OfflineState {
  /** Service workers are forbidden here, or the server has none, or the site could not be saved. */
  readonly isUnavailable: boolean;
  readonly status: Status | undefined;
  /** A reload would give a newer build. */
  readonly isOutdated: boolean;
  /** The browser is looking for a newer build, or downloading it. */
  readonly isUpdating: boolean;
  /** Why a file that this page asked for could not be had. */
  readonly miss: Miss | undefined;
  /** The server can be reached again since that miss. */
  readonly isBackOnline: boolean;
}

class Offline {
  state: OfflineState = {
    isUnavailable: false,
    status: undefined,
    isOutdated: false,
    isUpdating: false,
    miss: undefined,
    isBackOnline: false,
  };

  readonly #build = document.querySelector<HTMLMetaElement>("meta[name=build]")?.content;
  readonly #script = new URL("./sw.js", document.baseURI).href;
  readonly #workers = this.#build === undefined ? undefined : serviceWorkers();
  readonly #watchers = new Set<() => void>();
  /** The addresses that the page has fetched without a worker that would save them. */
  readonly #visited = new Set<string>();
  #isStarted = false;
  #probe: number | undefined;
  #registration: ServiceWorkerRegistration | undefined;

  /** Listens to the worker of an earlier visit. This downloads nothing on a first visit. */
  listen(): void {
    const workers = this.#workers;
    if (workers === undefined) return;
    workers.addEventListener("message", (event) => this.#receive(event));
    workers.addEventListener("controllerchange", () => this.#keep());
    window.addEventListener("online", () => this.#resume());
    document.addEventListener("visibilitychange", () => document.hidden || this.#resume());
    window.setInterval(() => {
      const { isSaving, keepsEverything, problem } = this.state.status ?? {};
      if (isSaving || (keepsEverything && problem === "network")) this.#keep();
    }, REMIND_MS);
    const isControlled = this.#isOurs(workers.controller);
    if (isControlled) this.start();
    else this.#noteVisits();
  }

  /** Registers the worker, which then saves what has been visited and fetches ahead. */
  start(): void {
    if (this.#isStarted) return;
    this.#isStarted = true;
    this.#register().catch((error: unknown) => {
      console.info("happens-before: the site is not saved for offline use", error);
      this.#giveUp();
    });
  }

  /** Calls the watcher after every change of `state`, until the returned function is called. */
  watch(watcher: () => void): () => void {
    this.#watchers.add(watcher);
    return () => void this.#watchers.delete(watcher);
  }

  saveEverything(): void {
    // Without this, a browser that is short of space may delete the files.
    navigator.storage.persist().catch(() => undefined);
    this.#send({ kind: "save-everything" });
  }

  remove(): void {
    this.#send({ kind: "remove" });
  }

  forgetMiss(): void {
    window.clearTimeout(this.#probe);
    this.#change({ miss: undefined, isBackOnline: false });
  }

  lookForUpdate(): void {
    const registration = this.#registration;
    if (registration === undefined) return;
    this.#change({ isUpdating: true });
    const follow = (): void => this.#follow(registration);
    registration.update().then(follow, follow);
  }

  async #register(): Promise<void> {
    if (this.#workers === undefined) throw new Error("This page has no service worker.");
    const registration = await this.#workers.register(this.#script);
    this.#registration = registration;
    registration.addEventListener("updatefound", () => this.#follow(registration));
    this.#follow(registration);
    this.#resume();
  }

  /** Follows a new worker until it has taken over or failed. */
  #follow(registration: ServiceWorkerRegistration): void {
    const worker = registration.installing ?? registration.waiting;
    worker?.addEventListener("statechange", () => this.#follow(registration), { once: true });
    this.#change({ isUpdating: worker !== null });
    if (worker === null && registration.active === null) this.#giveUp();
  }

  #giveUp(): void {
    this.#isStarted = false;
    this.#registration = undefined;
    this.#change({ isUnavailable: true });
  }

  #resume(): void {
    if (this.state.isUnavailable) this.start();
    this.#keep();
    if (this.#registration?.installing === null) this.lookForUpdate();
  }

  /** A download that began before the worker had control may also end after that. */
  #noteVisits(): void {
    new PerformanceObserver((list) => {
      const unseen = list
        .getEntries()
        .filter((entry) => entry instanceof PerformanceResourceTiming && entry.workerStart === 0);
      // The worker of a site above this one may have handled a request, without saving the file.
      const entries = this.#isOurs(this.#workers?.controller) ? unseen : list.getEntries();
      for (const { name } of entries) this.#visited.add(name);
      if (entries.length > 0) this.#keep();
    }).observe({ type: "resource", buffered: true });
  }

  #keep(): void {
    const isSavingData = Reflect.get(Object(Reflect.get(navigator, "connection")), "saveData");
    this.#send({
      kind: "keep",
      build: this.#build,
      visited: [...this.#visited],
      fetchesAhead: isSavingData !== true,
    });
  }

  #send(message: ToWorker): void {
    if (message.kind === "remove") this.#visited.clear();
    this.#registration?.active?.postMessage(message, []);
  }

  #receive({ data, source, ports }: MessageEvent<ToPage>): void {
    if (!this.#isOurs(source)) return;
    if (data.kind === "which-build") ports[0]?.postMessage(this.#build, []);
    else if (data.kind === "status") {
      const { status } = data;
      this.#change({ status, isOutdated: status.build !== this.#build, isUnavailable: false });
    } else {
      if (data.miss === "gone" && this.state.miss !== "gone") this.lookForUpdate();
      this.#change({ miss: data.miss, isBackOnline: false });
      if (data.miss === "network") this.#awaitServer(data.address, !wasReloaded(), 0);
    }
  }

  /** The event `online` can come before the network works, and says nothing about the server. If a
   * reload has not helped, the server must first be seen to be away, or the page could reload forever. */
  #awaitServer(address: string, wasAway: boolean, delayMs = PROBE_MS): void {
    const probe = async (): Promise<void> => {
      const response = await fetch(address, { method: "HEAD", cache: "no-store" }).catch(
        () => undefined,
      );
      if (this.state.miss !== "network") return;
      if (response === undefined || response.status >= 500) this.#awaitServer(address, true);
      else if (wasAway) this.#change({ isBackOnline: true });
    };
    window.clearTimeout(this.#probe);
    this.#probe = window.setTimeout(() => void probe(), delayMs);
  }

  /** Until its own worker is there, a page may have that of a site in a folder above. */
  #isOurs(worker: unknown): boolean {
    return worker instanceof ServiceWorker && worker.scriptURL === this.#script;
  }

  #change(changes: Partial<OfflineState>): void {
    this.state = { ...this.state, ...changes };
    for (const watcher of this.#watchers) watcher();
  }
}

function wasReloaded(): boolean {
  const [entry] = performance.getEntriesByType("navigation");
  return entry instanceof PerformanceNavigationTiming && entry.type === "reload";
}

/** An insecure page lacks them, and a sandboxed frame throws. */
function serviceWorkers(): ServiceWorkerContainer | undefined {
  try {
    return navigator.serviceWorker;
  } catch {
    return undefined;
  }
}

export const offline = new Offline();
