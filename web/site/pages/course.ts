// The course's own page: a search, the routes, and every chapter, with the reader's progress.

import { html, nothing } from "lit";
import type { TemplateResult } from "lit";
import * as texts from "../../texts/pages.js";
import * as siteTexts from "../../texts/site.js";
import { Itinerary } from "../course/itinerary.js";
import { loadCourse, loadLibrary } from "../course/load.js";
import type { Chapter, Course, Lesson } from "../course/model.js";
import { forgetPlaces } from "../course/places.js";
import { progress } from "../course/progress.js";
import { latestItinerary } from "../course/resume.js";
import { forgetReview } from "../course/review.js";
import { listedTitle } from "../course/title.js";
import type { Page, PageHost } from "./page.js";
import { isExport, lessonAddress, pageAddress } from "../common/routes.js";
import { keepQuery, keptQuery, pageTemplate, searchField } from "./layout.js";
import {
  cardTemplate,
  continueTemplate,
  latestTemplate,
  leadTemplate,
  lessonMark,
  reviewTemplate,
} from "./route-card.js";
import { Transfer } from "./transfer.js";

/** It outlives the page, so that the way back from a lesson finds them open. */
let areChaptersOpen = false;

export async function createPage(host: PageHost): Promise<Page> {
  const page = new CoursePage(host, await loadCourse());
  await page.find(keptQuery());
  return page;
}

class CoursePage implements Page {
  readonly title = texts.courseHeading;
  readonly target: string | undefined;

  readonly #host: PageHost;
  readonly #course: Course;
  readonly #whole: Itinerary;
  readonly #transfer: Transfer;
  #isConfirming = false;
  #query = "";
  #results: (query: string) => unknown = () => nothing;

  constructor(host: PageHost, course: Course) {
    this.#host = host;
    this.#course = course;
    this.#whole = new Itinerary(course);
    this.#transfer = new Transfer(host, this.#whole.lessons);
    this.target = isExport(host.detail) ? ".transfer input" : undefined;
  }

  /** The search and the catalogue are fetched for the first query. */
  async find(query: string): Promise<void> {
    this.#query = query;
    if (query.trim() === "") return;
    try {
      const [library, { resultsTemplate }] = await Promise.all([
        loadLibrary(),
        import("./course-search.js"),
      ]);
      this.#results = (typed) => resultsTemplate(library, typed);
    } catch (error: unknown) {
      console.error("happens-before: the search could not be loaded", error);
      this.#results = () => html`<p class="problem" role="alert">${texts.searchNotLoaded}</p>`;
    }
  }

  template(): TemplateResult {
    const query = this.#query;
    const typed = (words: string): void => {
      keepQuery(words);
      void this.find(words).then(() => this.#host.update());
    };
    return pageTemplate(
      "course",
      html`<h1 tabindex="-1">${siteTexts.shortTagline}</h1>
        <p class="lead">${texts.courseIntroduction}</p>
        <div class="course-search">
          ${searchField(texts.searchTheCourse, texts.courseSearchPlaceholder, query, typed)}
        </div>
        ${query.trim() === "" ? this.#routesTemplate() : this.#results(query)}`,
    );
  }

  #routesTemplate(): TemplateResult {
    const { routes, chapters } = this.#course;
    const { lessons } = this.#whole;
    const [lead, ...others] = routes.map((route) => new Itinerary(this.#course, route));
    const done = progress.lessonsDoneIn(this.#whole);
    const toggle = ({ target }: Event): void => {
      areChaptersOpen = target instanceof HTMLDetailsElement && target.open;
    };
    const latest = latestItinerary(this.#course);
    return html`${latest.route === lead?.route ? nothing : latestTemplate(latest)}
      ${lead ? leadTemplate(lead, reviewTemplate(lessons)) : reviewTemplate(lessons)}
      <ul class="route-cards">
        ${others.map(cardTemplate)}
      </ul>
      <p class="course-links"><a href=${pageAddress("teachers")}>${texts.forTeachers}</a></p>
      <details class="all-lessons" ?open=${areChaptersOpen || !lead} @toggle=${toggle}>
        <summary>${texts.allLessons(lessons.length)}</summary>
        <div class="course-state">
          ${continueTemplate(this.#whole)}
          <progress
            aria-label=${texts.courseProgress}
            max=${lessons.length}
            value=${done}
          ></progress>
          <span class="dim">${texts.lessonsDone(done, lessons.length)}</span>
        </div>
        <div class="course-chapters">${chapters.map((it) => chapterTemplate(it, this.#whole))}</div>
      </details>
      <p class="left-out dim">${texts.leftOut}</p>
      <p class="course-tools">
        <span class="reset dim">${this.#resetTemplate()}</span>${this.#transfer.buttons()}
      </p>
      ${this.#transfer.template()}`;
  }

  #resetTemplate(): unknown {
    if (progress.isEmpty) return texts.progressIsLocal;
    const confirm = (wanted: boolean): void => {
      this.#isConfirming = wanted;
      this.#host.update();
      const { element } = this.#host;
      const last = element.querySelector<HTMLElement>(".reset button:last-child");
      (last ?? element.querySelector("h1"))?.focus();
    };
    const reset = (): void => {
      progress.reset();
      forgetReview();
      forgetPlaces();
      confirm(false);
    };
    return this.#isConfirming
      ? html`${texts.resetQuestion}
          <button class="text-button" @click=${reset}>${texts.confirmReset}</button>
          <button class="text-button" @click=${() => confirm(false)}>${texts.cancelReset}</button>`
      : html`${texts.progressIsLocal}
          <button class="text-button" @click=${() => confirm(true)}>
            ${texts.resetProgress}
          </button>`;
  }
}

function stateOf(lesson: Lesson, whole: Itinerary): string {
  if (progress.isDone(lesson)) return texts.isDone;
  return progress.isDoneIn(whole, lesson)
    ? texts.isDoneOnARoute
    : texts.minutesShort(lesson.minutes);
}

function chapterTemplate(
  { number, title, introduction, lessons }: Chapter,
  whole: Itinerary,
): TemplateResult {
  return html`<section>
    <h2><span class="dim">${number}</span> ${title}</h2>
    <p>${introduction}</p>
    <ol>
      ${lessons.map(
        (lesson) =>
          html`<li>
            <a href=${lessonAddress(lesson.name)}>
              ${lessonMark(progress.isDoneIn(whole, lesson))}
              <span class="lesson-title">${listedTitle(lesson)}</span>
              <span class="dim">${stateOf(lesson, whole)}</span>
            </a>
          </li>`,
      )}
    </ol>
  </section>`;
}
