// A lesson as a guide: its title, its steps and its sources. `step-view.ts` shows the current step.

import { html, nothing } from "lit";
import type { TemplateResult } from "lit";
import { guard } from "lit/directives/guard.js";
import { Engine, loadEngine } from "../../engine/engine.js";
import { codeOf } from "../../player/code/program.js";
import type { Exercise, GoalTemplates, Guide, Link, Origin } from "../../player/guide.js";
import { successTemplate } from "../../player/panels/task-list.js";
import type { HappensBefore } from "../../player/player.js";
import { PROJECTOR } from "../../player/stage/surface.js";
import * as icons from "../../shared/icons.js";
import * as texts from "../../texts/pages.js";
import * as siteTexts from "../../texts/site.js";
import { adopt } from "../../widget/sheets.js";
import type { Visit } from "../address.js";
import { stepName } from "../answers/origin.js";
import { lessonsOf } from "../course/library.js";
import { loadCourse } from "../course/load.js";
import type { Course, Lesson, Step } from "../course/model.js";
import { progress } from "../course/progress.js";
import { saveCode, savedCode } from "../course/saved-code.js";
import { lessonAddress } from "../routes.js";
import STYLE from "./lesson.css?inline";
import { outlineTemplate } from "./outline.js";
import { Prose } from "./prose.js";
import { StepView } from "./step-view.js";

/** A step opens paused at its first passage. A projector shows no passages, so there it opens at the
 * start. */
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
  const guide = new LessonGuide(lab, course, lesson, step);
  const arrived = (): void =>
    lab.whenOpen(() => {
      document.title = siteTexts.pageTitle(lesson.title);
      guide.begin();
    });
  const timeUs = lab.hasAttribute(PROJECTOR) ? 0 : (step.passages[0]?.timeUs ?? 0);
  lab.addEventListener("update", followRun);
  return { guide, scenario: await withCode(step, guide.savedCode), opening: { timeUs }, arrived };
}

async function withCode(step: Step, code: string | undefined): Promise<string> {
  if (code === undefined) return step.text;
  await loadEngine(step.text);
  return Engine.with_program(step.text, code);
}

function followRun(this: HappensBefore): void {
  if (this.guide instanceof LessonGuide) this.guide.follow();
}

class LessonGuide implements Guide {
  readonly label: string;
  readonly summary: string;
  readonly opensPanel = true;
  readonly invitation = texts.showTheLesson;
  readonly place: string;
  readonly previous: Link;
  readonly next: Link;
  readonly exercise: Exercise;
  readonly origin: Origin;

  readonly #lab: HappensBefore;
  readonly #course: Course;
  readonly #lesson: Lesson;
  readonly #step: Step;
  readonly #prose: Prose;
  readonly #view: StepView;
  /** The scenario that was on stage at the last update. */
  #seen: string | undefined;

  constructor(lab: HappensBefore, course: Course, lesson: Lesson, step: Step) {
    this.#lab = lab;
    this.#course = course;
    this.#lesson = lesson;
    this.#step = step;
    this.#prose = new Prose(lab, course.terms);
    this.label = lesson.isChallenge ? texts.challengeTab : texts.lessonTab;
    this.summary = step.title;
    const place = lesson.steps.indexOf(step);
    this.place = texts.playlistPlace(place + 1, lesson.steps.length);
    this.previous = neighbour(course, lesson, place, -1);
    this.next = neighbour(course, lesson, place, 1);
    this.origin = { step: stepName(lesson, step) };
    const { previous, next, label } = this;
    this.#view = new StepView({ lab, lesson, step, prose: this.#prose, previous, next, label });
    this.exercise = {
      text: step.text,
      tasks: step.tasks,
      isDone: (goal) => progress.hasTask(lesson, step, goal),
      usedSolution: (goal) => progress.usedSolution(lesson, step, goal),
      markDone: (goal, how) => progress.addTask(lesson, step, goal, how),
    };
  }

  get currentGoal(): string | undefined {
    return this.#view.reading.goal;
  }

  get savedCode(): string | undefined {
    const all = lessonsOf(this.#course);
    return savedCode(this.#lesson, this.#step, all.slice(0, all.indexOf(this.#lesson)));
  }

  /** The step's run is on stage. */
  begin(): void {
    this.#view.reading.begin();
    this.#lab.requestUpdate();
  }

  /** Call this after each update of the player. */
  follow(): void {
    this.#saveEditedCode();
    this.#view.follow();
  }

  outline(): unknown {
    const lesson = this.#lesson;
    return guard([lesson, progress.revision], () => outlineTemplate(this.#course, lesson));
  }

  content(goals: GoalTemplates): TemplateResult {
    const lesson = this.#lesson;
    const { done, all } = this.#tasksDone();
    return html`<p class="eyebrow">
        <a href="#course">${this.#position()}</a> · ${texts.lessonLength(lesson.minutes)} ·
        ${texts.lessonsDone(done, all)}
      </p>
      <h2 class="guide-title">${lesson.title}</h2>
      ${this.#step === lesson.steps[0] ? this.#prose.template(lesson.body) : nothing}
      <ol class="steps lesson-steps">
        ${lesson.steps.map((step, place) => this.#stepTemplate(step, place, goals))}
      </ol>
      ${this.#successTemplate()}
      ${
        lesson.sources.length === 0
          ? nothing
          : html`<section class="sources">
              <h3>${texts.sources}</h3>
              ${this.#prose.template(lesson.sources)}
            </section>`
      }`;
  }

  foot(): TemplateResult {
    return this.#view.foot();
  }

  card(isPinned: boolean): TemplateResult | undefined {
    return this.#view.card(isPinned, this.#successTemplate());
  }

  /** Only edits are saved, because an earlier entry of the browser's history may hold older code. */
  #saveEditedCode(): void {
    const [before, now] = [this.#seen, this.#lab.scenario];
    this.#seen = now;
    if (before === undefined || before === now || codeOf(before) === codeOf(now)) return;
    saveCode(this.#lesson, this.#step, codeOf(now));
    this.#lab.requestUpdate();
  }

  #tasksDone(): { done: number; all: number } {
    const lesson = this.#lesson;
    return {
      done: lesson.steps.reduce((sum, step) => sum + progress.tasksDone(lesson, step), 0),
      all: lesson.steps.flatMap((step) => step.tasks).length,
    };
  }

  #position(): string {
    const lesson = this.#lesson;
    const chapter = this.#course.chapters.find(({ lessons }) => lessons.includes(lesson));
    const all = lessonsOf(this.#course);
    return lesson.isChallenge
      ? texts.challengePlace(chapter?.number ?? 0)
      : texts.lessonPlace(all.indexOf(lesson) + 1, all.length);
  }

  #stepTemplate(step: Step, place: number, goals: GoalTemplates): TemplateResult {
    const lesson = this.#lesson;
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
      <h3 class="step-head">${heading}</h3>
      ${this.#view.stops()} ${this.#toolsTemplate(goals)}
    </li>`;
  }

  #toolsTemplate(goals: GoalTemplates): TemplateResult | typeof nothing {
    const lab = this.#lab;
    const code = this.savedCode;
    const canRestore = code !== undefined && code !== codeOf(lab.scenario);
    // An objection has that button itself.
    const isObjected = goals.states.some((it) => it.objection && !this.exercise.isDone(it.goal));
    const canStartOver = goals.isEdited && !isObjected;
    if (!canStartOver && !canRestore) return nothing;
    const restore = async (): Promise<void> => lab.open(await withCode(this.#step, this.savedCode));
    return html`<p class="guide-tools">
      ${canStartOver ? toolButton(texts.startOver, () => goals.startOver()) : nothing}
      ${canRestore ? toolButton(texts.restoreMyCode, restore) : nothing}
    </p>`;
  }

  #successTemplate(): TemplateResult | typeof nothing {
    if (!progress.isDone(this.#lesson)) return nothing;
    const all = lessonsOf(this.#course);
    const heading = this.#lesson.isChallenge ? texts.challengeComplete : texts.lessonComplete;
    return successTemplate(heading, texts.completeNote(progress.lessonsDone(all), all.length));
  }
}

const toolButton = (label: string, press: () => unknown): TemplateResult =>
  html`<button class="plain link" @click=${press}>${label}</button>`;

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
