// The panel beside a lesson's scenario: its text, prediction, steps and sources.

import { html, nothing } from "lit";
import type { TemplateResult } from "lit";
import { guard } from "lit/directives/guard.js";
import { Engine, loadEngine } from "../../engine/engine.js";
import type { Exercise, GoalTemplates, Guide, Link } from "../../player/guide.js";
import { successTemplate } from "../../player/panels/goals.js";
import type { HappensBefore } from "../../player/player.js";
import { PROJECTOR } from "../../player/stage/surface.js";
import * as icons from "../../shared/icons.js";
import * as texts from "../../texts/pages.js";
import * as siteTexts from "../../texts/site.js";
import { adopt } from "../../widget/sheets.js";
import type { Visit } from "../address.js";
import { lessonsOf } from "../course/library.js";
import { loadCourse } from "../course/load.js";
import type { Course, Lesson, Step } from "../course/model.js";
import { progress } from "../course/progress.js";
import { codeOf, saveCode, savedCode } from "../course/saved-code.js";
import { lessonAddress } from "../routes.js";
import STYLE from "./lesson.css?inline";
import { outlineTemplate } from "./outline.js";
import { predictionTemplate } from "./prediction.js";
import { Prose } from "./prose.js";

/** A lesson opens paused, so that nothing is missed while its text is read. A step that the reader
 * goes to from there plays at once. */
export async function lessonVisit(
  lab: HappensBefore,
  name: string,
  wantedPlace: number,
): Promise<Visit | string> {
  const course = await loadCourse();
  const lesson = lessonsOf(course).find((known) => known.name === name);
  const place = Math.min(wantedPlace, (lesson?.steps.length ?? 0) - 1);
  const step = lesson?.steps[place];
  if (!lesson || !step) return siteTexts.noSuchLesson(name);
  adopt(lab.root, STYLE);
  const isWithin = lab.guide instanceof LessonGuide && lab.guide.lesson === lesson && !lab.hidden;
  const arrived = (): void =>
    lab.whenOpen(() => {
      document.title = siteTexts.pageTitle(lesson.title);
      // On a narrow screen the panel is a drawer, and a new step has to be read first.
      if (!lab.hasRoomForPanel) lab.togglePanel(true);
      if (isWithin || place > 0) void showStep(lab);
    });
  const guide = new LessonGuide(lab, course, lesson, step);
  const playing = isWithin && lab.hasRoomForPanel && !lab.hasAttribute(PROJECTOR);
  lab.addEventListener("update", saveEditedCode);
  return { guide, scenario: await withSavedCode(lesson, step), opening: { playing }, arrived };
}

async function withSavedCode(lesson: Lesson, step: Step): Promise<string> {
  const code = savedCode(lesson, step);
  if (code === undefined) return step.text;
  await loadEngine(step.text);
  return Engine.with_program(step.text, code);
}

function saveEditedCode(this: HappensBefore): void {
  if (this.guide instanceof LessonGuide) this.guide.saveEditedCode();
}

async function showStep(lab: HappensBefore): Promise<void> {
  await lab.updateComplete;
  const step = lab.root.querySelector<HTMLElement>(".step.current");
  lab.root.querySelector(".guide")?.scrollTo(0, (step?.offsetTop ?? 0) - 96);
}

class LessonGuide implements Guide {
  readonly lesson: Lesson;
  readonly label: string;
  readonly summary: string;
  readonly opensPanel = true;
  readonly place: string;
  readonly previous: Link;
  readonly next: Link;
  readonly exercise: Exercise;

  readonly #lab: HappensBefore;
  readonly #course: Course;
  readonly #step: Step;
  readonly #prose: Prose;
  /** The scenario that was on stage at the last update. */
  #seen: string | undefined;

  constructor(lab: HappensBefore, course: Course, lesson: Lesson, step: Step) {
    this.#lab = lab;
    this.#course = course;
    this.#step = step;
    this.#prose = new Prose(lab, course.terms);
    this.lesson = lesson;
    this.label = lesson.isChallenge ? texts.challengeTab : texts.lessonTab;
    this.summary = step.title;
    const place = lesson.steps.indexOf(step);
    this.place = texts.playlistPlace(place + 1, lesson.steps.length);
    this.previous = neighbour(course, lesson, place, -1);
    this.next = neighbour(course, lesson, place, 1);
    this.exercise = {
      text: step.text,
      tasks: step.tasks,
      isDone: (goal) => progress.hasTask(lesson, step, goal),
      markDone: (goal) => progress.addTask(lesson, step, goal),
    };
  }

  /** Only edits are saved, because an earlier entry of the browser's history may hold older code. */
  saveEditedCode(): void {
    const [before, now] = [this.#seen, this.#lab.scenario];
    this.#seen = now;
    if (before === undefined || before === now || codeOf(before) === codeOf(now)) return;
    saveCode(this.lesson, this.#step, codeOf(now));
    this.#lab.requestUpdate();
  }

  outline(): unknown {
    const { lesson } = this;
    return guard([lesson, progress.revision], () => outlineTemplate(this.#course, lesson));
  }

  content(goals: GoalTemplates): TemplateResult {
    const { lesson } = this;
    const prose = this.#prose;
    const tasks = lesson.steps.flatMap((step) => step.tasks).length;
    const done = lesson.steps.reduce((sum, step) => sum + progress.tasksDone(lesson, step), 0);
    return html`<p class="eyebrow">
        <a href="#course">${this.#position()}</a> · ${texts.lessonLength(lesson.minutes)}
      </p>
      <h2 class="guide-title">${lesson.title}</h2>
      ${prose.template(lesson.body)}
      ${predictionTemplate(lesson, prose, () => this.#lab.requestUpdate())}
      <div class="panel-head try-it">
        <h3>
          <button @click=${() => void showStep(this.#lab)}>${texts.tryIt}${icons.chevron}</button>
        </h3>
        <span class="summary">${texts.lessonsDone(done, tasks)}</span>
      </div>
      <section aria-label=${texts.tryIt}>
        <ol class="steps">
          ${lesson.steps.map((step, place) => this.#stepTemplate(step, place, goals))}
        </ol>
        ${done === tasks ? this.#successTemplate() : nothing}
      </section>
      ${
        lesson.sources.length === 0
          ? nothing
          : html`<section class="sources">
              <h3>${texts.sources}</h3>
              ${prose.template(lesson.sources)}
            </section>`
      }`;
  }

  #position(): string {
    const { lesson } = this;
    const chapter = this.#course.chapters.find(({ lessons }) => lessons.includes(lesson));
    const all = lessonsOf(this.#course);
    return lesson.isChallenge
      ? texts.challengePlace(chapter?.number ?? 0)
      : texts.lessonPlace(all.indexOf(lesson) + 1, all.length);
  }

  #stepTemplate(step: Step, place: number, goals: GoalTemplates): TemplateResult {
    const { lesson } = this;
    const done = progress.tasksDone(lesson, step);
    const { length } = step.tasks;
    const heading = html`<span class="step-number">${place + 1}</span>
      <span class="step-title">${step.title}</span>`;
    if (step !== this.#step) {
      const tick = html`${icons.tick}<span class="unseen">${texts.isDone}</span>`;
      const count = done < length ? `${done}/${length}` : tick;
      return html`<li class="step">
        <a class="step-head" href=${lessonAddress(lesson.name, place)}
          >${heading}<span class="summary">${length > 0 ? count : nothing}</span></a
        >
      </li>`;
    }
    return html`<li class="step current" aria-current="step">
      <h4 class="step-head">${heading}</h4>
      ${this.#prose.template(step.passages.map((passage) => passage.html))} ${goals.list()}
      <p class="guide-tools">
        <button class="button" @click=${() => this.#play()}>
          ${icons.play}${texts.playThisStep}
        </button>
        <button class="plain link" @click=${() => this.#startOver()}>${texts.startOver}</button>
        ${this.#restoreTemplate()}
      </p>
    </li>`;
  }

  #restoreTemplate(): TemplateResult | typeof nothing {
    const code = savedCode(this.lesson, this.#step);
    if (code === undefined || code === codeOf(this.#lab.scenario)) return nothing;
    const restore = async (): Promise<void> =>
      this.#lab.open(await withSavedCode(this.lesson, this.#step));
    return html`<button class="plain link" @click=${restore}>${texts.restoreMyCode}</button>`;
  }

  #play(): void {
    const lab = this.#lab;
    lab.uncoverPicture();
    if (lab.ended) lab.seek(0);
    lab.play();
  }

  #startOver(): void {
    this.#lab.uncoverPicture();
    this.#lab.open(this.#step.text, { playing: true });
  }

  #successTemplate(): TemplateResult {
    const all = lessonsOf(this.#course);
    const heading = this.lesson.isChallenge ? texts.challengeComplete : texts.lessonComplete;
    return successTemplate(heading, texts.completeNote(progress.lessonsDone(all), all.length));
  }
}

/** The adjacent step, or else the adjacent lesson, or else the course's page. */
function neighbour(course: Course, lesson: Lesson, place: number, direction: 1 | -1): Link {
  const step = lesson.steps[place + direction];
  if (step) {
    const href = lessonAddress(lesson.name, place + direction);
    return { title: step.title, href, label: texts.nextStep(step.title) };
  }
  const all = lessonsOf(course);
  const other = all[all.indexOf(lesson) + direction];
  return other
    ? { title: other.title, href: lessonAddress(other.name) }
    : { title: texts.courseOverview, href: "#course" };
}
