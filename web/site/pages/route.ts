// The page of one route or assignment: its lessons in order, with the reader's progress.

import { html, nothing } from "lit";
import type { TemplateResult } from "lit";
import * as texts from "../../texts/pages.js";
import { Itinerary } from "../course/itinerary.js";
import { loadCourse } from "../course/load.js";
import { progress } from "../course/progress.js";
import type { Page, PageHost } from "./page.js";
import { HAND_IN, pageAddress } from "../common/routes.js";
import { pageTemplate } from "./layout.js";
import { lessonListTemplate } from "./lesson-list.js";
import { continueTemplate, reviewTemplate } from "./route-card.js";

export async function createPage({ detail }: PageHost): Promise<Page> {
  const itinerary = Itinerary.called(await loadCourse(), detail);
  const isUsable = itinerary !== undefined && itinerary.lessons.length > 0;
  const template = (): TemplateResult =>
    html`<p class="dim"><a href=${pageAddress("course")}>${texts.allRoutes}</a></p>
      ${
        isUsable
          ? routeTemplate(itinerary)
          : html`<h1 tabindex="-1">${texts.routeNotFound}</h1>
              <p class="lead" role="alert">${texts.noSuchRoute(detail)}</p>`
      }`;
  return {
    title: isUsable ? itinerary.title : texts.routeNotFound,
    template: () => pageTemplate("route", template()),
  };
}

function routeTemplate(itinerary: Itinerary): TemplateResult {
  const { lessons, title, route, minutes, missing, isAssignment } = itinerary;
  const done = progress.lessonsDoneIn(itinerary);
  return html`<h1 tabindex="-1"><bdi>${title}</bdi></h1>
    <p class="lead">${route?.summary} ${texts.routeLength(lessons.length, minutes)}.</p>
    ${missing.length > 0 ? html`<p class="problem" role="alert">${texts.lessonsMissing(missing)}</p>` : nothing}
    <div class="course-state">
      ${continueTemplate(itinerary)}
      <progress aria-label=${texts.routeProgress} max=${lessons.length} value=${done}></progress>
      <span class="dim">${texts.lessonsDone(done, lessons.length)}</span>
      ${isAssignment ? html`<a class="button" href=${pageAddress("course", HAND_IN)}>${texts.handIn}</a>` : nothing}
    </div>
    ${reviewTemplate(lessons)} ${lessonListTemplate(itinerary)}`;
}
