// The gallery: every run of the catalogue as a card, by chapters, below the player on the home
// address. Fetched when the first run plays; its pictures are fetched as they come near. Knows
// nothing of a run but what the catalogue says.

import * as texts from "#texts";
import { html, nothing, render } from "lit";
import type { TemplateResult } from "lit";
import { repeat } from "lit/directives/repeat.js";
import type { CatalogueEntry } from "../engine/interface.js";
import { chapters, search, usesOf } from "./chapters.js";
import STYLE from "./gallery.css?inline";

/** How far below the window a chapter is near. */
const NEAR = "800px";

/** The gallery of one page. */
export class Gallery {
  readonly element = document.createElement("section");
  readonly #entries: readonly CatalogueEntry[];
  #query = "";
  /** Chapters that have come near: only their pictures are fetched. */
  readonly #near = new Set<string>();
  /** Watches chapters, for a browser that watches each picture does so in every frame. */
  readonly #sight = new IntersectionObserver((seen) => this.#see(seen), { rootMargin: NEAR });

  constructor(entries: readonly CatalogueEntry[]) {
    this.#entries = entries;
    this.element.className = "gallery";
    this.element.setAttribute("aria-labelledby", "all-runs");
    const sheet = new CSSStyleSheet();
    sheet.replaceSync(STYLE);
    document.adoptedStyleSheets = [...document.adoptedStyleSheets, sheet];
    this.#render();
  }

  /** Scrolls to it, and gives its field the focus. */
  enter(): void {
    this.element.scrollIntoView();
    this.element.querySelector("input")?.focus({ preventScroll: true });
  }

  #render(): void {
    render(this.#template(), this.element);
    for (const chapter of this.element.querySelectorAll(".gallery-chapter")) {
      this.#sight.observe(chapter);
    }
  }

  #see(seen: readonly IntersectionObserverEntry[]): void {
    const before = this.#near.size;
    for (const { isIntersecting, target } of seen) {
      if (!isIntersecting || !(target instanceof HTMLElement)) continue;
      this.#near.add(target.dataset["title"] ?? "");
      this.#sight.unobserve(target);
    }
    if (this.#near.size > before) this.#render();
  }

  #template(): TemplateResult {
    const found = search(this.#entries, this.#query);
    const groups = chapters(found);
    return html`<header class="gallery-head">
        <h2 id="all-runs">${texts.allRuns}</h2>
        <label class="gallery-search">
          <span>${texts.search}</span>
          <input
            type="search"
            autocomplete="off"
            spellcheck="false"
            placeholder=${texts.searchExamples}
            .value=${this.#query}
            @input=${(event: Event) => {
              if (event.target instanceof HTMLInputElement) this.#query = event.target.value;
              this.#render();
            }}
          />
        </label>
        <p class="gallery-count" role="status">${countText(found.length, this.#entries.length)}</p>
      </header>
      <nav class="gallery-chapters" aria-label=${texts.chapters}>
        ${groups.map(
          ({ title, entries }) =>
            html`<button @click=${() => this.#goTo(title)}>
              ${title} <span>${entries.length}</span>
            </button>`,
        )}
      </nav>
      ${repeat(
        groups,
        ({ title }) => title,
        ({ title, entries }) =>
          html`<section class="gallery-chapter" data-title=${title}>
            <h3 tabindex="-1">${title}</h3>
            <ul>
              ${entries.map((entry) => cardTemplate(entry, this.#near.has(title)))}
            </ul>
          </section>`,
      )}
      ${
        found.length > 0
          ? nothing
          : html`<p class="gallery-none">
              ${texts.noRunHasTheseWords}
              <button
                @click=${() => {
                  this.#query = "";
                  this.#render();
                  this.enter();
                }}
              >
                ${texts.showAll}
              </button>
            </p>`
      }`;
  }

  #goTo(title: string): void {
    const chapter = [...this.element.querySelectorAll<HTMLElement>(".gallery-chapter")].find(
      (section) => section.dataset["title"] === title,
    );
    chapter?.scrollIntoView();
    chapter?.querySelector<HTMLElement>("h3")?.focus({ preventScroll: true });
  }
}

function countText(found: number, all: number): string {
  return found === all ? `${all} runs` : texts.runsFound(found, all);
}

/** A link to the run; its picture is a still of the run itself and says nothing more. */
function cardTemplate(entry: CatalogueEntry, near: boolean): TemplateResult {
  return html`<li>
    <a class="card" href="#${entry.name}">
      <img
        src=${near ? `./stills/${entry.name}.svg` : nothing}
        alt=""
        width="390"
        height="288"
        decoding="async"
      />
      <span class="card-words">
        <strong>${entry.title}</strong>
        <span class="card-about">${entry.about}</span>
        <span class="card-uses">${usesOf(entry)}</span>
      </span>
    </a>
  </li>`;
}
