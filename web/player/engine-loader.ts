// Loads the engine for one player, and renders what the player shows while an engine is loading.

import * as texts from "#texts";
import { html, nothing } from "lit";
import type { LitElement, TemplateResult } from "lit";
import { buildFor, loadEngine, watchDownloads } from "../engine/engine.js";
import type { Downloads } from "../engine/downloads.js";
import { NotFetched } from "../engine/wasm-module.js";

type LoaderHost = LitElement & { readonly scenario: string; readonly lab: boolean };

export class EngineLoader {
  readonly #host: LoaderHost;
  readonly #onLoaded: () => void;
  #isLoading = false;
  #downloads: Downloads = new Map();
  #hasEngine = false;
  /** Why there is no engine; empty unless the last attempt failed. */
  #failure = "";
  /** The engine could not be downloaded, so another attempt may succeed. */
  #mayRetry = false;

  /** `onLoaded` is called when the engine is there and the host has rendered its full template. */
  constructor(host: LoaderHost, onLoaded: () => void) {
    this.#host = host;
    this.#onLoaded = onLoaded;
    let stop: (() => void) | undefined;
    host.addController({
      hostConnected: () => {
        stop = watchDownloads((downloads) => {
          this.#downloads = downloads;
          host.requestUpdate();
        });
      },
      hostDisconnected: () => stop?.(),
    });
  }

  async load(): Promise<void> {
    if (this.#isLoading) return;
    this.#isLoading = true;
    try {
      await loadEngine(this.#host.scenario);
      this.#hasEngine = true;
      this.#mayRetry = false;
      this.#failure = "";
    } catch (error: unknown) {
      console.error("happens-before: the engine cannot run here", error);
      this.#mayRetry = error instanceof NotFetched;
      this.#failure = this.#mayRetry ? texts.engineUnavailable : texts.stillOnly;
    }
    this.#isLoading = false;
    this.#host.requestUpdate();
    if (this.#failure !== "") return;
    await this.#host.updateComplete;
    this.#onLoaded();
  }

  /** Tries again if the download has failed. */
  retry(): void {
    if (this.#mayRetry) void this.load();
  }

  /** What to render in place of the player, if anything. */
  placeholder(): TemplateResult | undefined {
    if (this.#failure !== "") {
      return html`<p class="still-note" role="status">
          ${this.#failure}
          ${this.#mayRetry ? html`<button class="button" @click=${() => this.retry()}>${texts.tryAgain}</button>` : nothing}
        </p>
        <slot></slot>`;
    }
    // The page's poster stays until there is an engine to draw the run.
    if (this.#hasEngine || !this.#host.querySelector(":scope > .still")) return undefined;
    return html`<slot></slot>`;
  }

  /** The progress of the engine that the scenario waits for. The playground shows that of any. */
  progress(): TemplateResult | typeof nothing {
    const { scenario, lab } = this.#host;
    const [download] = [...this.#downloads].filter(([name]) => lab || name === buildFor(scenario));
    if (download === undefined) return nothing;
    return html`<label class="loading">
      ${texts.loadingTheEngine} <progress max="100" value=${download[1] ?? nothing}></progress>
    </label>`;
  }
}
