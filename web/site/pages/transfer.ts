// The part of the course's page that exports the user's work and imports it again.

import { html, nothing } from "lit";
import type { TemplateResult } from "lit";
import { download } from "../../shared/download.js";
import { recall, remember } from "../../shared/theme-choice.js";
import * as texts from "../../texts/pages.js";
import type { Lesson } from "../course/model.js";
import { BadFile, LONGEST_NAME, progressText, readProgressFile } from "../course/progress-file.js";
import { collect, merge } from "../course/transfer.js";
import type { Extent, Merged } from "../course/transfer.js";
import { offline } from "../offline/offline.js";
import type { PageHost } from "./page.js";
import { HAND_IN, isExport } from "../common/routes.js";
import { fileButton } from "./layout.js";

const NAME_KEY = "learner";

type State =
  | { readonly kind: "closed" | "exporting" }
  | { readonly kind: "exported"; readonly fileName: string }
  | { readonly kind: "imported"; readonly fileName: string; readonly merged: Merged }
  | { readonly kind: "failed"; readonly problem: string };

export class Transfer {
  readonly #host: PageHost;
  readonly #lessons: readonly Lesson[];
  #state: State;

  constructor(host: PageHost, lessons: readonly Lesson[]) {
    this.#host = host;
    this.#lessons = lessons;
    this.#state = { kind: isExport(host.detail) ? "exporting" : "closed" };
  }

  buttons(): TemplateResult {
    const choose = ([file]: readonly File[]): void => void (file && this.#import(file));
    return html`<button class="text-button" @click=${() => this.#show({ kind: "exporting" })}>
        ${texts.exportProgress}
      </button>
      ${fileButton("text-button", texts.importProgress, false, choose)}`;
  }

  template(): TemplateResult | typeof nothing {
    const state = this.#state;
    if (state.kind === "exporting") return this.#formTemplate();
    if (state.kind === "failed")
      return html`<p class="transfer problem" role="alert">${state.problem}</p>`;
    if (state.kind === "exported")
      return html`<p class="transfer" role="status" tabindex="-1">
        ${texts.progressExported(state.fileName)}
      </p>`;
    return state.kind === "imported" ? this.#mergedTemplate(state.fileName, state.merged) : nothing;
  }

  #show(state: State): void {
    this.#state = state;
    this.#host.update();
    const focus =
      state.kind === "closed" ? ".course-tools button" : ".transfer input, .transfer[tabindex]";
    this.#host.element.querySelector<HTMLElement>(focus)?.focus();
  }

  #formTemplate(): TemplateResult {
    const submit = (event: Event): void => {
      event.preventDefault();
      const field = this.#host.element.querySelector<HTMLInputElement>(".transfer input");
      const hasAll = this.#host.element.querySelector(".transfer :checked") !== null;
      this.#export(field?.value.trim() ?? "", hasAll ? "everything" : "course");
    };
    return html`<form class="transfer" @submit=${submit}>
      <p>${texts.exportExplained}</p>
      <label
        >${texts.yourName}
        <input
          autocomplete="name"
          required
          pattern=".*\\S.*"
          maxlength=${LONGEST_NAME}
          .value=${recall(NAME_KEY) ?? ""}
      /></label>
      <label class="choice"
        ><input type="checkbox" ?checked=${this.#host.detail !== HAND_IN} />
        ${texts.exportOwnWork}</label
      >
      <div class="button-row">
        <button class="button filled">${texts.saveTheFile}</button>
        <button class="button" type="button" @click=${() => this.#show({ kind: "closed" })}>
          ${texts.cancelExport}
        </button>
      </div>
    </form>`;
  }

  #export(name: string, extent: Extent): void {
    remember(NAME_KEY, name);
    const words = name.toLowerCase().match(/[\p{L}\p{M}\p{N}]+/gu) ?? [];
    const fileName = `${["happens-before", ...words].join("-")}.json`;
    const text = progressText(collect(this.#lessons, name, extent));
    download(new Blob([text], { type: "application/json" }), fileName);
    this.#show({ kind: "exported", fileName });
  }

  async #import(file: File): Promise<void> {
    try {
      const merged = merge(await readProgressFile(file), this.#lessons);
      this.#show({ kind: "imported", fileName: file.name, merged });
    } catch (error: unknown) {
      if (!(error instanceof BadFile)) throw error;
      this.#show({ kind: "failed", problem: error.message });
      // A newer version of the site may be able to read the file.
      offline.lookForUpdate();
    }
  }

  #mergedTemplate(fileName: string, merged: Merged): TemplateResult {
    const { unknown, updated } = merged;
    return html`<p class="transfer" role="status" tabindex="-1">
      ${texts.progressImported(fileName, merged)}
      ${updated > 0 ? texts.laterVersionsImported(updated) : nothing}
      ${unknown > 0 ? texts.tasksSkipped(unknown) : nothing}
    </p>`;
  }
}
