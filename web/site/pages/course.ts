// The course's own page: every chapter and lesson, with the reader's progress.

import { html, nothing } from "lit";
import type { TemplateResult } from "lit";
import * as icons from "../../shared/icons.js";
import * as texts from "../../texts/pages.js";
import { lessonsOf } from "../course/library.js";
import { loadCourse } from "../course/load.js";
import type { Chapter, Lesson } from "../course/model.js";
import { progress } from "../course/progress.js";
import type { Page, PageHost } from "../pages.js";
import { EXPORT, lessonAddress, pageAddress } from "../routes.js";
import { pageTemplate } from "./layout.js";
import { Transfer } from "./transfer.js";

export async function createPage(host: PageHost): Promise<Page> {
  const course = await loadCourse();
  const lessons = lessonsOf(course);
  const transfer = new Transfer(host, lessons);
  let isConfirming = false;
  const confirm = (wanted: boolean): void => {
    isConfirming = wanted;
    host.update();
    const { element } = host;
    const last = element.querySelector<HTMLElement>(".reset button:last-child");
    (last ?? element.querySelector("h1"))?.focus();
  };
  const reset = (): void => {
    progress.reset();
    confirm(false);
  };
  const resetTemplate = (): TemplateResult =>
    isConfirming
      ? html`${texts.resetQuestion}
          <button class="text-button" @click=${reset}>${texts.confirmReset}</button>
          <button class="text-button" @click=${() => confirm(false)}>${texts.cancelReset}</button>`
      : html`${texts.progressIsLocal}
          <button class="text-button" @click=${() => confirm(true)}>
            ${texts.resetProgress}
          </button>`;
  const template = (): TemplateResult => {
    const done = progress.lessonsDone(lessons);
    return html`<h1 tabindex="-1">${texts.courseHeading}</h1>
      <p class="lead">${texts.courseIntroduction}</p>
      <div class="course-state">
        ${startTemplate(progress.nextLesson(lessons))}
        <progress aria-label=${texts.courseProgress} max=${lessons.length} value=${done}></progress>
        <span class="dim">${texts.lessonsDone(done, lessons.length)}</span>
      </div>
      <p class="reset dim">${progress.isEmpty ? texts.progressIsLocal : resetTemplate()}</p>
      <p class="course-tools">
        ${transfer.buttons()} <a href=${pageAddress("teachers")}>${texts.forTeachers}</a>
      </p>
      ${transfer.template()}
      <div class="course-chapters">${course.chapters.map(chapterTemplate)}</div>`;
  };
  return {
    title: texts.courseHeading,
    target: host.detail === EXPORT ? ".transfer input" : undefined,
    template: () => pageTemplate("course", template()),
  };
}

function startTemplate(lesson: Lesson | undefined): TemplateResult {
  if (lesson === undefined) return html`<strong>${texts.courseComplete}</strong>`;
  const label = progress.isEmpty ? texts.startWith : texts.continueWith;
  return html`<a class="button filled" href=${lessonAddress(lesson.name)}
    >${label(lesson.title)}${icons.right}</a
  >`;
}

function chapterTemplate({ number, title, introduction, lessons }: Chapter): TemplateResult {
  return html`<section>
    <h2><span class="dim">${number}</span> ${title}</h2>
    <p>${introduction}</p>
    <ol>
      ${lessons.map((lesson) => {
        const isDone = progress.isDone(lesson);
        return html`<li>
          <a href=${lessonAddress(lesson.name)}>
            <span class=${isDone ? "lesson-mark done" : "lesson-mark"}
              >${isDone ? icons.tick : nothing}</span
            >
            <span class="lesson-title">${lesson.title}</span>
            <span class="dim">${isDone ? texts.isDone : texts.minutesShort(lesson.minutes)}</span>
          </a>
        </li>`;
      })}
    </ol>
  </section>`;
}
