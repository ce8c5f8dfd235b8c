// Routes as the course's page and a route's own page show them, with the reader's progress.

import { html, nothing } from "lit";
import type { TemplateResult } from "lit";
import * as icons from "../../shared/icons.js";
import * as texts from "../../texts/pages.js";
import type { Itinerary } from "../course/itinerary.js";
import type { Lesson } from "../course/model.js";
import { progress } from "../course/progress.js";
import { hasBegun, resumptionIn } from "../course/resume.js";
import { dueAmong, missedAmong } from "../course/review.js";
import { pageAddress } from "../common/routes.js";
import "./routes.css";

/** The button to where the reader was, or to the next lesson. */
export function continueTemplate(itinerary: Itinerary): TemplateResult {
  const { lessons } = itinerary;
  const next = resumptionIn(itinerary);
  if (next === undefined || progress.lessonsDoneIn(itinerary) === lessons.length) {
    const isMissed = missedAmong(lessons).length > 0;
    return html`<strong>${isMissed ? texts.allTasksDone : texts.allComplete}</strong>
      ${itinerary.route ? html`<a class="button" href=${pageAddress("recap", itinerary.route.name)}>${texts.recap}</a>` : nothing}`;
  }
  const label = hasBegun(itinerary) ? texts.continueWith : texts.startWith;
  return html`<a class="button filled" href=${next.href}
    >${label(next.lesson.title)}${icons.right}</a
  >`;
}

/** The same for the itinerary that the reader was last on, with its name. */
export function latestTemplate(itinerary: Itinerary): TemplateResult | typeof nothing {
  const { lessons, title, href, route } = itinerary;
  const done = progress.lessonsDoneIn(itinerary);
  if (!hasBegun(itinerary) || (!route && done === lessons.length)) return nothing;
  return html`<p class="latest-place">
    ${continueTemplate(itinerary)}
    ${
      route
        ? html`<span class="dim"
            ><a href=${href}><bdi>${title}</bdi></a> ·
            ${texts.lessonsDone(done, lessons.length)}</span
          >`
        : nothing
    }
  </p>`;
}

/** Leads to the missed predictions, or says that they will come back. */
export function reviewTemplate(lessons: readonly Lesson[]): TemplateResult | typeof nothing {
  const [due, missed] = [dueAmong(lessons).length, missedAmong(lessons).length];
  if (missed === 0) return nothing;
  return html`<p class="review-link">
    ${due > 0 ? html`<a href=${pageAddress("review")}>${texts.questionsReady(due)}</a>` : texts.questionsLater(missed)}
  </p>`;
}

export function lessonMark(isDone: boolean, pending: unknown = nothing): TemplateResult {
  if (!isDone) return html`<span class="lesson-mark">${pending}</span>`;
  return html`<span class="lesson-mark done">${icons.tick}</span>`;
}

/** The first route, with all its lessons on a line. */
export function leadTemplate(itinerary: Itinerary, review: unknown): TemplateResult {
  const { lessons, title, href, minutes, route } = itinerary;
  const next = resumptionIn(itinerary)?.lesson;
  return html`<section class="lead-route">
    <div>
      <h2><a href=${href}>${title}</a></h2>
      <span class="dim">${texts.routeLength(lessons.length, minutes)}</span>
      <p>${route?.summary}</p>
    </div>
    ${continueTemplate(itinerary)}
    <ol class="stages">
      ${lessons.map((lesson, place) => {
        const [label, isDone] = [itinerary.labelOf(lesson), progress.isDoneIn(itinerary, lesson)];
        return html`<li class=${isDone ? "done" : ""}>
          <a
            href=${itinerary.addressOf(lesson)}
            aria-label=${texts.stepCalled(place + 1, label, isDone)}
            aria-current=${lesson === next ? "step" : nothing}
            >${lessonMark(isDone, place + 1)}<span>${label}</span></a
          >
        </li>`;
      })}
    </ol>
    ${review}
  </section>`;
}

/** `picture` is the course's own markup. */
export function cardTemplate(itinerary: Itinerary): TemplateResult {
  const { lessons, title, href, route } = itinerary;
  const done = progress.lessonsDoneIn(itinerary);
  const count =
    done > 0 ? texts.lessonsDone(done, lessons.length) : texts.lessonCount(lessons.length);
  return html`<li>
    <a class="route-card" href=${href}>
      <span class="route-picture" aria-hidden="true" .innerHTML=${route?.picture ?? ""}></span>
      <strong>${title}</strong> <span class="dim">${count}</span>
      <span class="route-summary">${route?.summary}</span>
    </a>
  </li>`;
}
