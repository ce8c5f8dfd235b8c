// The end of a route: the rule from each of its lessons, and the routes to take next.

import { html, nothing } from "lit";
import type { TemplateResult } from "lit";
import * as texts from "../../texts/pages.js";
import { Itinerary } from "../course/itinerary.js";
import { loadCourse } from "../course/load.js";
import { plainText } from "../course/model.js";
import { progress } from "../course/progress.js";
import type { Page, PageHost } from "./page.js";
import { HAND_IN, pageAddress } from "../common/routes.js";
import { pageTemplate } from "./layout.js";
import { cardTemplate, continueTemplate, reviewTemplate } from "./route-card.js";
import { createPage as createRoutePage } from "./route.js";

export async function createPage(host: PageHost): Promise<Page> {
  const course = await loadCourse();
  const itinerary = Itinerary.called(course, host.detail);
  // That page says what is wrong with the address.
  if (!itinerary?.lessons.length) return createRoutePage(host);
  const others = course.routes
    .filter((route) => route !== itinerary.route)
    .map((route) => new Itinerary(course, route));
  return {
    title: texts.recapOf(itinerary.title),
    template: () => pageTemplate("route", recapTemplate(itinerary, others)),
  };
}

function recapTemplate(itinerary: Itinerary, others: readonly Itinerary[]): TemplateResult {
  const { lessons, title, href, isAssignment } = itinerary;
  const done = progress.lessonsDoneIn(itinerary);
  return html`<p class="dim">
      <a href=${href}><bdi>${title}</bdi></a>
    </p>
    <h1 tabindex="-1">${texts.whatToRemember}</h1>
    <div class="course-state">
      <span class="dim">${texts.lessonsDone(done, lessons.length)}</span>
      ${done < lessons.length ? continueTemplate(itinerary) : nothing}
      ${isAssignment ? html`<a class="button" href=${pageAddress("course", HAND_IN)}>${texts.handIn}</a>` : nothing}
    </div>
    ${reviewTemplate(lessons)}
    <ol class="recap">
      ${lessons.map(
        (lesson) =>
          html`<li>
            <a href=${itinerary.addressOf(lesson)}>${itinerary.labelOf(lesson)}</a>
            ${plainText(lesson.takeaway)}
          </li>`,
      )}
    </ol>
    <h2>${texts.whereNext}</h2>
    <ul class="route-cards">
      ${others.map(cardTemplate)}
    </ul>`;
}
