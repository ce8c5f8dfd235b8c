// A lesson as a guide: its text beside the picture, or the current part of it below the picture.

import { html, nothing } from "lit";
import type { TemplateResult } from "lit";
import { guard } from "lit/directives/guard.js";
import { keyed } from "lit/directives/keyed.js";
import { Engine, loadEngine } from "../../engine/engine.js";
import type { Exercise, GoalTemplates, Guide, Link } from "../../player/guide.js";
import { successTemplate } from "../../player/panels/task-list.js";
import type { HappensBefore } from "../../player/player.js";
import { PROJECTOR } from "../../player/stage/surface.js";
import { clockText } from "../../shared/format.js";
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
import { buttonsTemplate, focusVisible, noticeTemplate } from "./reading-buttons.js";
import type { ButtonDeps } from "./reading-buttons.js";
import { Reading } from "./reading.js";
import type { Stop } from "./sequence.js";

/** What does something of its own when it is pressed inside a stop. */
const CONTROLS = 'a, button, [role="button"], .definition';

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
  return { guide, scenario: await withSavedCode(lesson, step), opening: { timeUs }, arrived };
}

async function withSavedCode(lesson: Lesson, step: Step): Promise<string> {
  const code = savedCode(lesson, step);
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

  readonly #lab: HappensBefore;
  readonly #course: Course;
  readonly #lesson: Lesson;
  readonly #step: Step;
  readonly #prose: Prose;
  readonly #reading: Reading;
  /** The scenario that was on stage at the last update. */
  #seen: string | undefined;
  /** What the current stop was last scrolled into view for. */
  #scrolledFor = "";

  constructor(lab: HappensBefore, course: Course, lesson: Lesson, step: Step) {
    this.#lab = lab;
    this.#course = course;
    this.#lesson = lesson;
    this.#step = step;
    this.#prose = new Prose(lab, course.terms);
    this.#reading = new Reading(lab, lesson, step, () => void this.#moved());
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
      usedSolution: (goal) => progress.usedSolution(lesson, step, goal),
      markDone: (goal, how) => progress.addTask(lesson, step, goal, how),
    };
  }

  get currentGoal(): string | undefined {
    const { stop } = this.#reading;
    return stop?.kind === "task" ? stop.task.goal : undefined;
  }

  /** The step's run is on stage. */
  begin(): void {
    this.#reading.begin();
    this.#lab.requestUpdate();
  }

  /** Call this after each update of the player. */
  follow(): void {
    this.#saveEditedCode();
    this.#reading.follow();
    this.#scrollToStop();
    this.#keepCardHeight();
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
    return html`${noticeTemplate(this.#buttonDeps)}${buttonsTemplate(this.#buttonDeps)}`;
  }

  card(isPinned: boolean): TemplateResult | undefined {
    const lab = this.#lab;
    const { stop, place, stops, next } = this.#reading;
    if (stop === undefined || (isPinned && stop.kind !== "task")) return undefined;
    const readAll = html`<button
      class="read-all"
      aria-label=${texts.readAll(this.label, place + 1, stops.length)}
      @click=${() => {
        lab.showTab("guide");
        lab.togglePanel(true);
      }}
    >
      <span>${this.label}</span
      ><span class="summary">${place + 1}/${stops.length}</span>${icons.chevronUp}
    </button>`;
    const title = stop.kind === "opening" ? this.#lesson.title : this.#step.title;
    const body = html`<div
      class="card-body ${isPinned ? "" : "roomy"} for-${stop.kind}"
      tabindex="0"
    >
      ${place === 0 && stop.kind !== "task" ? html`<h2 class="card-title">${title}</h2>` : nothing}
      ${this.#stopContent(stop, lab.goals)}
      ${next === undefined && !isPinned ? this.#successTemplate() : nothing}
    </div>`;
    return html`${keyed(stop, body)} ${noticeTemplate(this.#buttonDeps)}
    ${buttonsTemplate(this.#buttonDeps, isPinned ? nothing : readAll)}`;
  }

  get #buttonDeps(): ButtonDeps {
    return { lab: this.#lab, reading: this.#reading, previous: this.previous, next: this.next };
  }

  /** Only edits are saved, because an earlier entry of the browser's history may hold older code. */
  #saveEditedCode(): void {
    const [before, now] = [this.#seen, this.#lab.scenario];
    this.#seen = now;
    if (before === undefined || before === now || codeOf(before) === codeOf(now)) return;
    saveCode(this.#lesson, this.#step, codeOf(now));
    this.#lab.requestUpdate();
  }

  /** Tells a screen reader the new stop, and keeps the focus on the buttons, which may be replaced. */
  async #moved(): Promise<void> {
    const lab = this.#lab;
    const hadFocus = lab.root.activeElement?.closest(".reading-buttons, .run-notice");
    await lab.updateComplete;
    if (!hadFocus) return;
    if (!lab.root.activeElement?.closest(".reading-buttons")) focusVisible(lab, ".primary");
    const shown = lab.root.querySelector(".card-body") ?? lab.root.querySelector(".stop.current");
    lab.controller.announcer.announce(shown?.textContent ?? "");
  }

  /** Scrolls when the stop changes, grows by an answer or an explanation, or comes back into view. */
  #scrollToStop(): void {
    const { root, goals } = this.#lab;
    const { place } = this.#reading;
    const isShown = root.querySelector("#pane-guide:not([hidden])") !== null;
    const state = goals.states.find(({ goal }) => goal === this.currentGoal);
    const reason = [place, isShown, progress.revision, state?.objection].join();
    const isFirst = this.#scrolledFor === "";
    if (reason === this.#scrolledFor) return;
    this.#scrolledFor = reason;
    root.querySelector(".card-body [aria-live] .verdict")?.scrollIntoView({ block: "start" });
    // A lesson begins with its title and opening.
    if (!isShown || (isFirst && this.#step === this.#lesson.steps[0] && place <= 1)) return;
    const isStill = window.matchMedia("(prefers-reduced-motion: reduce)").matches;
    root
      .querySelector(".stop.current")
      ?.scrollIntoView({ block: "nearest", behavior: isStill || isFirst ? "auto" : "smooth" });
  }

  /** While a stop is current its card does not shrink, because each change lays the picture out anew. */
  #keepCardHeight(): void {
    const card = this.#lab.root.querySelector<HTMLElement>(".guide-card:not(.pinned)");
    if (card === null) return;
    const key = `${this.#step.title} ${this.#reading.place} ${window.innerWidth}`;
    if (card.dataset["for"] !== key) card.style.minHeight = "";
    card.dataset["for"] = key;
    card.style.minHeight = `${card.offsetHeight}px`;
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
      ${this.#reading.stops.map((stop, index) => this.#stopTemplate(stop, index, goals))}
      ${this.#toolsTemplate(goals)}
    </li>`;
  }

  #stopTemplate(stop: Stop, place: number, goals: GoalTemplates): TemplateResult | typeof nothing {
    if (stop.kind === "opening") return nothing;
    const reading = this.#reading;
    const isCurrent = place === reading.place;
    const choose = ({ target }: Event): void => {
      const isControl = target instanceof Element && target.closest(CONTROLS) !== null;
      if (isControl && stop.kind !== "passage") reading.turnTo(place);
      if (isControl || !(window.getSelection()?.isCollapsed ?? true)) return;
      if (!isCurrent || stop.kind === "passage") reading.go(place);
    };
    const moment =
      stop.kind === "passage"
        ? html`<button
            class="moment"
            aria-label=${texts.showMoment(clockText(stop.timeUs))}
            @click=${() => reading.go(place)}
          >
            ${clockText(stop.timeUs)}
          </button>`
        : nothing;
    return html`<div
      class="stop stop-${stop.kind} ${isCurrent ? "current" : ""}"
      aria-current=${isCurrent ? "true" : nothing}
      @click=${choose}
    >
      ${moment}${this.#stopContent(stop, goals)}
    </div>`;
  }

  #stopContent(stop: Stop, goals: GoalTemplates): unknown {
    if (stop.kind === "task") return goals.list([stop.task.goal]);
    if (stop.kind !== "prediction") return this.#prose.template(stop.prose);
    return predictionTemplate(this.#lesson, this.#prose, () => this.#lab.requestUpdate());
  }

  #toolsTemplate(goals: GoalTemplates): TemplateResult | typeof nothing {
    const lab = this.#lab;
    const code = savedCode(this.#lesson, this.#step);
    const canRestore = code !== undefined && code !== codeOf(lab.scenario);
    if (!goals.isEdited && !canRestore) return nothing;
    const restore = async (): Promise<void> =>
      lab.open(await withSavedCode(this.#lesson, this.#step));
    const button = (label: string, press: () => unknown): TemplateResult =>
      html`<button class="plain link" @click=${press}>${label}</button>`;
    return html`<p class="guide-tools">
      ${goals.isEdited ? button(texts.startOver, () => goals.startOver()) : nothing}
      ${canRestore ? button(texts.restoreMyCode, restore) : nothing}
    </p>`;
  }

  #successTemplate(): TemplateResult | typeof nothing {
    if (!progress.isDone(this.#lesson)) return nothing;
    const all = lessonsOf(this.#course);
    const heading = this.#lesson.isChallenge ? texts.challengeComplete : texts.lessonComplete;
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
