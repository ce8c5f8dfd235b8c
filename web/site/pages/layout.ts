// What the pages have in common: their style, and small pieces of markup.

import { html, nothing } from "lit";
import type { TemplateResult } from "lit";
import type { Link } from "../../player/session/guide.js";
import { chooseFiles } from "../../shared/choose-files.js";
import { fieldsOf } from "../../shared/store.js";
import type { Lesson, Term } from "../course/model.js";
import { siteLinks } from "../common/footer.js";
import { lessonAddress, pageAddress } from "../common/routes.js";
import "./pages.css";

/** A page with its footer. `kind` is its CSS class. */
export function pageTemplate(kind: string, content: TemplateResult): TemplateResult {
  return html`<div class="page-body ${kind}">${content}</div>
    <div class="page-foot">${siteLinks()}</div>`;
}

export const lessonLink = ({ name, title }: Lesson): Link => ({ title, href: lessonAddress(name) });

export function linkRow(label: string, links: readonly Link[]): TemplateResult | typeof nothing {
  if (links.length === 0) return nothing;
  return html`<p class="link-row">
    <span>${label}</span>${links.map(({ title, href }) => html`<a href=${href}>${title}</a>`)}
  </p>`;
}

export function definitionTemplate({ name, title, definition }: Term): TemplateResult {
  return html`<div class="best-term">
    <a href=${pageAddress("glossary", name)}>${title}</a>
    <div .innerHTML=${definition.join("")}></div>
  </div>`;
}

/** The search that the browser's current history entry has. Back and a reload return to it. */
export function keptQuery(): string {
  const { query } = fieldsOf(window.history.state);
  return typeof query === "string" ? query : "";
}

export function keepQuery(query: string): void {
  try {
    window.history.replaceState({ ...fieldsOf(window.history.state), query }, "");
  } catch {
    // Browsers allow only a few changes to the history per second.
  }
}

export function searchField(
  label: string,
  placeholder: string,
  query: string,
  changed: (query: string) => void,
): TemplateResult {
  return html`<input
    type="search"
    autocomplete="off"
    spellcheck="false"
    aria-label=${label}
    placeholder=${placeholder}
    .value=${query}
    @input=${(event: Event) => {
      if (event.target instanceof HTMLInputElement) changed(event.target.value);
    }}
  />`;
}

/** Scrolls to a heading and focuses it, without adding to the browser's history. */
export function jumpTo(heading: HTMLElement | null | undefined): void {
  heading?.scrollIntoView();
  heading?.focus({ preventScroll: true });
}

/** A button that lets the user choose files. `kind` is its CSS class. */
export function fileButton(
  kind: string,
  label: string,
  multiple: boolean,
  chosen: (files: readonly File[]) => void,
): TemplateResult {
  return html`<button class=${kind} @click=${() => chooseFiles({ multiple }, chosen)}>
    ${label}
  </button>`;
}
