// The teachers' page: it takes learners' progress files, replays every claimed task, and shows a table.
// Below that, it hands out assignments.

import { html, nothing } from "lit";
import type { TemplateResult } from "lit";
import { download } from "../../shared/download.js";
import * as texts from "../../texts/pages.js";
import * as siteTexts from "../../texts/site.js";
import { Replayer } from "../answers/replayer.js";
import { Itinerary } from "../course/itinerary.js";
import { lessonsOf } from "../course/library.js";
import { loadCourse } from "../course/load.js";
import type { Course } from "../course/model.js";
import { BadFile, readProgressFile } from "../course/progress-file.js";
import { offline } from "../offline/offline.js";
import { holdsWork } from "../offline/unsaved-work.js";
import type { Page, PageHost } from "./page.js";
import { pageAddress } from "../common/routes.js";
import { Assignments, weeksOf } from "../teachers/assignments.js";
import { lessonsCsv, predictionsCsv, tasksCsv } from "../teachers/csv.js";
import { detailsTemplate } from "../teachers/details.js";
import { Gradebook } from "../teachers/gradebook.js";
import { predictionsTemplate } from "../teachers/predictions.js";
import { tableTemplate } from "../teachers/table.js";
import type { Column, Selection } from "../teachers/table.js";
import { fileButton, pageTemplate } from "./layout.js";
import "../answers/changes.css";
import "./teachers.css";

const MOST_LEARNERS = 300;
/** While replays go on, the page is drawn again this often. */
const UPDATE_MS = 300;

/** It outlives the page, so that the table is still there after a look at a lesson. */
let page: Teachers | undefined;

export async function createPage(host: PageHost): Promise<Page> {
  const course = await loadCourse();
  page ??= new Teachers(host, course);
  page.showIn(host);
  return page;
}

/** The whole course by chapter, or one chapter or assignment by lesson. The first column is the total. */
interface Scope {
  readonly title: string;
  readonly columns: readonly Column[];
  readonly assignment?: Itinerary;
}

/** A first column for all of these lessons, and one for each. */
const columnsOf = (total: string, itinerary: Itinerary, lessons = itinerary.lessons): Column[] => [
  { title: total, itinerary, lessons },
  ...lessons.map((lesson) => ({ title: lesson.title, itinerary, lessons: [lesson] })),
];

const scopeOf = (assignment: Itinerary): Scope => ({
  title: assignment.title,
  assignment,
  columns: columnsOf(texts.wholeAssignment, assignment),
});

function scopesOf(course: Course): Scope[] {
  const itinerary = new Itinerary(course);
  const chapters = course.chapters.map(({ number, title, lessons }) => ({
    title: `${number}\u00A0${title}`,
    itinerary,
    lessons,
  }));
  const total = { title: texts.wholeCourse, itinerary, lessons: itinerary.lessons };
  return [
    { title: texts.allChapters, columns: [total, ...chapters] },
    ...chapters.map(({ title, lessons }) => ({
      title,
      columns: columnsOf(texts.wholeChapter, itinerary, lessons),
    })),
    ...course.routes.map((route) => scopeOf(new Itinerary(course, route))),
    ...weeksOf(course).map(scopeOf),
  ];
}

class Teachers implements Page {
  readonly title = texts.teachersHeading;

  readonly #course: Course;
  readonly #gradebook: Gradebook;
  readonly #scopes: Scope[];
  readonly #assignments: Assignments;
  #host: PageHost;
  #scope = 0;
  #selected: Selection | undefined;
  /** What was wrong with the files that were added last. */
  #problems: string[] = [];
  #replays: "idle" | "running" | "failed" = "idle";

  constructor(host: PageHost, course: Course) {
    this.#host = host;
    this.#course = course;
    this.#gradebook = new Gradebook(lessonsOf(course));
    this.#scopes = scopesOf(course);
    this.#assignments = new Assignments(course, () => this.#host.update());
    holdsWork(siteTexts.classResults, () => this.#gradebook.learners.length > 0);
  }

  showIn(host: PageHost): void {
    this.#host = host;
    this.#problems = [];
    if (host.detail !== "") this.#score(host.detail);
    // A file that misses the marked area would otherwise replace the page, and the table with it.
    host.element.addEventListener("dragover", (event) => event.preventDefault());
    host.element.addEventListener("drop", (event) => {
      event.preventDefault();
      event.stopPropagation();
      void this.#add([...(event.dataTransfer?.files ?? [])]);
    });
  }

  /** Makes the table score the route or assignment with this name. */
  #score(name: string): void {
    const assignment = Itinerary.called(this.#course, name);
    const { missing = [], lessons = [] } = assignment ?? {};
    if (missing.length > 0) this.#problems.push(texts.lessonsMissing(missing));
    else if (lessons.length === 0) this.#problems.push(texts.noSuchRoute(name));
    if (assignment === undefined || lessons.length === 0 || missing.length > 0) return;
    const known = this.#scopes.findIndex((it) => it.assignment?.route?.name === name);
    this.#scope = known < 0 ? this.#scopes.push(scopeOf(assignment)) - 1 : known;
    this.#selected = undefined;
  }

  async #add(files: readonly File[]): Promise<void> {
    this.#problems = [];
    for (const file of files) {
      if (this.#gradebook.learners.length >= MOST_LEARNERS) {
        this.#problems.push(texts.tableIsFull(file.name, MOST_LEARNERS));
        break;
      }
      try {
        this.#gradebook.add(file.name, await readProgressFile(file));
      } catch (error: unknown) {
        if (!(error instanceof BadFile)) throw error;
        this.#problems.push(error.message);
      }
    }
    // A newer version of the site may be able to read a file that this one has refused.
    if (this.#problems.length > 0) offline.lookForUpdate();
    void this.#replayAll();
  }

  async #replayAll(): Promise<void> {
    if (this.#replays === "running") {
      this.#host.update();
      return;
    }
    this.#replays = "running";
    this.#host.update();
    const replayer = new Replayer();
    const timer = window.setInterval(() => this.#host.update(), UPDATE_MS);
    try {
      while (await this.#gradebook.gradeNext((answer) => replayer.replay(answer)));
      this.#replays = "idle";
    } catch (error: unknown) {
      console.error("happens-before: the answers could not be replayed", error);
      this.#replays = "failed";
    }
    window.clearInterval(timer);
    replayer.dismiss();
    this.#host.update();
  }

  template(): TemplateResult {
    const assignment = this.#scopes[this.#scope]?.assignment;
    const heading = assignment ? texts.resultsOf(assignment.title) : texts.classResultsHeading;
    return pageTemplate(
      "teachers",
      html`<h1 tabindex="-1">${texts.teachersHeading}</h1>
        <p class="lead">${texts.teachersOverview}</p>
        <h2>${heading}</h2>
        <p>${texts.teachersIntroduction}</p>
        <div class="drop-area">
          ${fileButton("button filled", texts.chooseFiles, true, (files) => void this.#add(files))}
          <span>${texts.orDropFiles}</span>
        </div>
        <div class="problem" role="alert">${this.#problems.map((it) => html`<p>${it}</p>`)}</div>
        ${this.#gradebook.learners.length > 0 ? this.#resultsTemplate() : nothing}
        <p class="caveat dim">${texts.whatAReplayProves}</p>
        ${this.#assignments.planTemplate()} ${this.#assignments.formTemplate()}`,
    );
  }

  #resultsTemplate(): TemplateResult {
    const { learners } = this.#gradebook;
    const selected =
      this.#selected && learners.includes(this.#selected.learner) ? this.#selected : undefined;
    const focus = (selector: string): void => {
      this.#host.update();
      this.#host.element.querySelector<HTMLElement>(selector)?.focus();
    };
    const select = (selection: Selection): void => {
      this.#selected = selection;
      focus(".learner h2");
    };
    const remove = (): void => {
      if (selected) this.#gradebook.remove(selected.learner);
      focus(".drop-area button");
    };
    const columns = this.#scopes[this.#scope]?.columns ?? [];
    return html`${this.#toolsTemplate()} ${tableTemplate(learners, columns, selected, select)}
    ${selected ? detailsTemplate(selected, remove) : nothing}
    ${predictionsTemplate(learners, columns[0]?.lessons ?? [])}`;
  }

  #toolsTemplate(): TemplateResult {
    const choose = ({ target }: Event): void => {
      if (target instanceof HTMLSelectElement) this.#scope = target.selectedIndex;
      this.#selected = undefined;
      const name = this.#scopes[this.#scope]?.assignment?.route?.name;
      window.history.replaceState(window.history.state, "", pageAddress("teachers", name));
      this.#host.update();
    };
    const csvButton = (label: string, csvOf: typeof tasksCsv, name: string): TemplateResult => {
      const save = (): void => {
        const scored = this.#scopes[this.#scope]?.assignment ?? new Itinerary(this.#course);
        const csv = csvOf(this.#gradebook.learners, scored);
        download(new Blob([csv], { type: "text/csv" }), name);
      };
      return html`<button class="button" ?disabled=${this.#replays !== "idle"} @click=${save}>
        ${label}
      </button>`;
    };
    return html`<div class="grades-tools">
      <select class="button" aria-label=${texts.chapterShown} @change=${choose}>
        ${this.#scopes.map(({ title }, place) => html`<option ?selected=${place === this.#scope}>${title}</option>`)}
      </select>
      ${this.#progressTemplate()}
      <div class="button-row">
        ${csvButton(texts.csvByLesson, lessonsCsv, "results-by-lesson.csv")}
        ${csvButton(texts.csvByTask, tasksCsv, "results-by-task.csv")}
        ${csvButton(texts.csvOfPredictions, predictionsCsv, "predictions.csv")}
      </div>
    </div>`;
  }

  #progressTemplate(): TemplateResult {
    const { done, all } = this.#gradebook.replays;
    if (this.#replays === "failed")
      return html`<p class="problem" role="alert">
        ${texts.cannotReplay}
        <button class="text-button" @click=${() => void this.#replayAll()}>
          ${texts.replayAgain}
        </button>
      </p>`;
    const isRunning = this.#replays === "running";
    return html`<p class="dim" role="status" aria-busy=${isRunning}>
      ${isRunning ? texts.replayProgress(done, all) : texts.replaysDone(all)}
    </p>`;
  }
}
