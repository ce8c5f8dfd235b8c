// The teachers' page: it takes learners' progress files, replays every claimed task, and shows a table.

import { html, nothing } from "lit";
import type { TemplateResult } from "lit";
import { download } from "../../shared/download.js";
import * as texts from "../../texts/pages.js";
import * as siteTexts from "../../texts/site.js";
import { Replayer } from "../answers/replayer.js";
import { lessonsOf } from "../course/library.js";
import { loadCourse } from "../course/load.js";
import type { Course } from "../course/model.js";
import { BadFile, readProgressFile } from "../course/progress-file.js";
import { offline } from "../offline/offline.js";
import { holdsWork } from "../offline/unsaved-work.js";
import type { Page, PageHost } from "../pages.js";
import { lessonsCsv, tasksCsv } from "../teachers/csv.js";
import { detailsTemplate } from "../teachers/details.js";
import { Gradebook } from "../teachers/gradebook.js";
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

/** The whole course by chapter, or one chapter by lesson. The first column is the total. */
interface Scope {
  readonly title: string;
  readonly columns: readonly Column[];
}

function scopesOf(course: Course): Scope[] {
  const chapters = course.chapters.map(({ number, title, lessons }) => ({
    title: `${number}\u00A0${title}`,
    lessons,
  }));
  const total = { title: texts.wholeCourse, lessons: lessonsOf(course) };
  return [
    { title: texts.allChapters, columns: [total, ...chapters] },
    ...chapters.map(({ title, lessons }) => ({
      title,
      columns: [
        { title: texts.wholeChapter, lessons },
        ...lessons.map((lesson) => ({ title: lesson.title, lessons: [lesson] })),
      ],
    })),
  ];
}

class Teachers implements Page {
  readonly title = texts.classResultsHeading;

  readonly #course: Course;
  readonly #gradebook: Gradebook;
  readonly #scopes: readonly Scope[];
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
    holdsWork(siteTexts.classResults, () => this.#gradebook.learners.length > 0);
  }

  showIn(host: PageHost): void {
    this.#host = host;
    // A file that misses the marked area would otherwise replace the page, and the table with it.
    host.element.addEventListener("dragover", (event) => event.preventDefault());
    host.element.addEventListener("drop", (event) => {
      event.preventDefault();
      event.stopPropagation();
      void this.#add([...(event.dataTransfer?.files ?? [])]);
    });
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
    if (this.#replays === "running") return this.#host.update();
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
    return pageTemplate(
      "teachers",
      html`<h1 tabindex="-1">${texts.classResultsHeading}</h1>
        <p class="lead">${texts.teachersIntroduction}</p>
        <div class="drop-area">
          ${fileButton("button filled", texts.chooseFiles, true, (files) => void this.#add(files))}
          <span>${texts.orDropFiles}</span>
        </div>
        <div class="problem" role="alert">${this.#problems.map((it) => html`<p>${it}</p>`)}</div>
        ${this.#gradebook.learners.length > 0 ? this.#resultsTemplate() : nothing}
        <p class="caveat dim">${texts.whatAReplayProves}</p>`,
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
    return html`${this.#toolsTemplate()}
    ${tableTemplate(learners, this.#scopes[this.#scope]?.columns ?? [], selected, select)}
    ${selected ? detailsTemplate(selected, remove) : nothing}`;
  }

  #toolsTemplate(): TemplateResult {
    const choose = ({ target }: Event): void => {
      if (target instanceof HTMLSelectElement) this.#scope = target.selectedIndex;
      this.#selected = undefined;
      this.#host.update();
    };
    const csvButton = (label: string, csvOf: typeof tasksCsv, name: string): TemplateResult => {
      const save = (): void => {
        const csv = csvOf(this.#gradebook.learners, this.#course.chapters);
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
