// The walk's steps that could lose work, and its invariant: nothing that was done or typed disappears.
import type { Page } from "@playwright/test";
import { exportWork, importWork } from "../files.js";
import type { ChosenFile } from "../files.js";
import type { Fault } from "./watch.js";

/** Runs in the page: the ticks, answers and designs that the browser holds, and all its typed text. */
function storedWork(): { done: string[]; typed: string } {
  const entries = Object.entries<string>(localStorage);
  const course = Object.keys(JSON.parse(localStorage.getItem("happens-before.course") ?? "{}"));
  // A file lists a step as reached if one of its tasks is done.
  const marks = course.filter((key) => !key.endsWith("/reached"));
  const others = entries.map(([key]) => key).filter((key) => /\.(?:design|proof)\./.test(key));
  const typed = entries.filter(([key]) => key.includes(".versions.")).map(([, value]) => value);
  return { done: [...marks, ...others], typed: typed.join() };
}

export class Work {
  /** The words that have been typed. */
  readonly typed = new Set<string>();
  readonly #page: Page;
  readonly #done = new Set<string>();
  readonly #files: ChosenFile[] = [];

  constructor(page: Page) {
    this.#page = page;
  }

  async faults(): Promise<Fault[]> {
    const { done, typed } = await this.#page.evaluate(storedWork);
    const undone = [...this.#done].filter((it) => !done.includes(it));
    const lost = [...this.typed].filter((it) => !typed.includes(it));
    for (const it of done) this.#done.add(it);
    return [
      ...undone.map((detail) => ({ kind: "something that was done is gone", detail })),
      ...lost.map((detail) => ({ kind: "something that was typed is gone", detail })),
    ];
  }

  /** On the course's page: exports the work, and imports the oldest export into this browser or the
   * new one into an empty browser. */
  async transfer(isEmptied: boolean): Promise<void> {
    const file = await exportWork(this.#page);
    this.#files.push(file);
    if (isEmptied) {
      await this.#page.evaluate(() => localStorage.clear());
      await this.#page.reload();
    }
    await importWork(this.#page, isEmptied ? file : (this.#files[0] ?? file));
  }
}
