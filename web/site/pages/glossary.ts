// The glossary: every term in alphabetical order, with its lessons and scenarios.

import { html, nothing } from "lit";
import type { TemplateResult } from "lit";
import { repeat } from "lit/directives/repeat.js";
import * as texts from "../../texts/pages.js";
import type { Library } from "../course/library.js";
import { loadLibrary } from "../course/load.js";
import type { Term } from "../course/model.js";
import type { Page, PageHost } from "./page.js";
import { pageAddress } from "../common/routes.js";
import { search } from "../search/search.js";
import {
  jumpTo,
  keepQuery,
  keptQuery,
  lessonLink,
  linkRow,
  pageTemplate,
  searchField,
} from "./layout.js";

const initialOf = ({ title }: Term): string => title.charAt(0).toUpperCase();

export async function createPage(host: PageHost): Promise<Page> {
  const library = await loadLibrary();
  const all = library.course.terms;
  const wanted = all.find(({ name }) => name === host.detail);
  let query = keptQuery();
  const setQuery = (typed: string): void => {
    query = typed;
    keepQuery(typed);
    host.update();
  };
  const jump = (initial: string): void => {
    const place = all.findIndex((term) => initialOf(term) === initial);
    jumpTo(host.element.querySelectorAll<HTMLElement>(".entry")[place]);
  };
  const template = (): TemplateResult => {
    const isSearch = query.trim() !== "";
    const terms = isSearch ? search(library, query).terms : all;
    const initials = isSearch ? [] : [...new Set(all.map(initialOf))];
    return html`<div class="page-head">
        <h1 tabindex="-1">${texts.glossaryHeading}</h1>
        ${searchField(texts.findATerm, texts.findATerm, query, setQuery)}
        <p class="dim" role="status">${texts.termCount(terms.length)}</p>
      </div>
      <nav class="jump-list letters" aria-label=${texts.initials}>
        ${initials.map((initial) => html`<button @click=${() => jump(initial)}>${initial}</button>`)}
      </nav>
      ${host.detail && !wanted ? html`<p class="lead">${texts.noSuchTerm(host.detail)}</p>` : nothing}
      ${repeat(
        terms,
        ({ name }) => name,
        (term) => entryTemplate(library, term, term === wanted),
      )}`;
  };
  return {
    title: wanted?.title ?? texts.glossaryHeading,
    target: wanted && ".entry.wanted",
    template: () => pageTemplate("glossary", template()),
  };
}

function entryTemplate(library: Library, term: Term, isWanted: boolean): TemplateResult {
  const lessons = library.lessons.filter(({ terms }) => terms.includes(term.name));
  const scenarios = library
    .named(term.scenarios)
    .map(({ name, title }) => ({ title, href: `#${name}` }));
  const synonyms = term.synonyms.join(", ");
  return html`<article class=${isWanted ? "entry wanted" : "entry"} tabindex="-1">
    <div>
      <h2><a href=${pageAddress("glossary", term.name)}>${term.title}</a></h2>
      ${synonyms === "" ? nothing : html`<p class="dim">${texts.alsoCalled(synonyms)}</p>`}
    </div>
    <div>
      <div class="entry-text" .innerHTML=${term.definition.join("")}></div>
      ${linkRow(texts.lessonsLabel, lessons.map(lessonLink))}
      ${linkRow(texts.scenariosLabel, scenarios)}
    </div>
  </article>`;
}
