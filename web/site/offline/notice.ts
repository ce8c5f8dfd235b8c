// The strip above every page that offers an update, says why a part of the site is missing, or warns
// that work is not safe in this browser. It never reloads over work that the reload would lose.

import { html, nothing, render } from "lit";
import type { TemplateResult } from "lit";
import * as texts from "../../texts/site.js";
import { EXPORT, pageAddress } from "../common/routes.js";
import { noticeWords } from "./notice-words.js";
import type { Words } from "./notice-words.js";
import { offline } from "./offline.js";
import { unsavedWork } from "./unsaved-work.js";
import "./notice.css";

export interface NoticeHost {
  /** Saves what can be saved for a reload. */
  save(): void;
  /** Whether the page shows only an error. */
  hasFailed(): boolean;
}

export class Notice {
  readonly element = document.createElement("div");

  readonly #host: NoticeHost;
  /** The page lays itself out for the height that the strip leaves. */
  readonly #room = new ResizeObserver(() => {
    document.documentElement.style.setProperty("--hb-strip", `${this.element.offsetHeight}px`);
  });
  /** The reader has put off the update. */
  #isPutOff = false;
  /** What the reload that the reader asked for would lose. */
  #atRisk: readonly string[] = [];
  #warning = "";

  constructor(host: NoticeHost) {
    this.#host = host;
    this.element.className = "site-notice";
    this.element.ariaLive = "polite";
    offline.watch(() => {
      // Some browsers remember a failed import until the page is reloaded.
      const mayRecover = offline.state.isBackOnline && host.hasFailed();
      if (mayRecover && unsavedWork().length === 0) window.location.reload();
      this.#render();
    });
  }

  /** Shows a warning about the user's work, with a way to export it, until they close it. */
  warn(words: string): void {
    this.#warning = words;
    this.#render();
  }

  #reload(): void {
    this.#host.save();
    this.#atRisk = unsavedWork();
    if (this.#atRisk.length === 0) {
      window.location.reload();
      return;
    }
    this.#render();
    this.element.querySelector("a")?.focus();
  }

  #close(): void {
    this.#isPutOff = offline.state.isOutdated;
    this.#atRisk = [];
    offline.forgetMiss();
  }

  #render(): void {
    const { state } = offline;
    const isQuiet = this.#isPutOff && state.miss === undefined;
    const words = isQuiet ? undefined : noticeWords(state);
    if (words === undefined) this.#atRisk = [];
    render([words ? this.#template(words) : nothing, this.#warningTemplate()], this.element);
    if (words || this.#warning) this.#room.observe(this.element);
  }

  #warningTemplate(): TemplateResult | typeof nothing {
    if (this.#warning === "") return nothing;
    const close = (): void => this.warn("");
    return html`<aside aria-label=${texts.yourWork}>
      <p>${this.#warning}</p>
      <a class="filled" href=${pageAddress("course", EXPORT)} @click=${close}
        >${texts.exportYourWork}</a
      >
      <button @click=${close}>${texts.closeWarning}</button>
    </aside>`;
  }

  #template({ message, button }: Words): TemplateResult {
    const act = (): void => (button?.action === "look" ? offline.lookForUpdate() : this.#reload());
    const content =
      this.#atRisk.length > 0
        ? html`<p>${texts.reloadWouldDiscard(this.#atRisk)}</p>
            <a class="filled" href=${window.location.href} target="_blank">${texts.openNewTab}</a>
            <button @click=${() => window.location.reload()}>${texts.discardAndReload}</button>`
        : html`<p>${message}</p>
            ${button ? html`<button class="filled" @click=${act}>${button.label}</button>` : nothing}`;
    return html`<aside aria-label=${texts.siteNotice}>
      ${content} <button @click=${() => this.#close()}>${texts.notNow}</button>
    </aside>`;
  }
}
