// The form that chooses the design to compare with: a pinned version, a ready design or pasted text.

import * as texts from "#texts";
import { html, nothing } from "lit";
import type { TemplateResult } from "lit";
import { loadCatalogue } from "../../engine/catalogue.js";
import type { CatalogueEntry } from "../../engine/interface.js";
import { recall, remember } from "../../shared/theme-choice.js";
import { protocolIn } from "../../shared/scenario-source.js";

export interface NamedDesign {
  readonly name: string;
  readonly text: string;
}

const STORAGE_KEY = "pinned-design";
/** The other choices are names in the catalogue. */
const PINNED = "!pinned";
const PASTED = "!pasted";

export class OtherDesign {
  readonly #onChange: () => void;
  #ready: readonly CatalogueEntry[] = [];
  #pinned = recall(STORAGE_KEY) ?? "";
  #pasted = "";
  #choice = PINNED;

  constructor(onChange: () => void) {
    this.#onChange = onChange;
  }

  async loadReadyDesigns(): Promise<void> {
    this.#ready = (await loadCatalogue()).filter(({ text }) => protocolIn(text) === "system");
  }

  template(design: string, compare: (other: NamedDesign) => void): TemplateResult {
    const other = this.#chosen();
    const option = (value: string, label: string): TemplateResult =>
      html`<option value=${value} .selected=${value === this.#choice}>${label}</option>`;
    const choose = ({ target }: Event): void => {
      if (target instanceof HTMLSelectElement) this.#choice = target.value;
      this.#onChange();
    };
    return html`<div class="other-design">
        <label
          >${texts.otherDesign}
          <select @change=${choose}>
            ${option(PINNED, texts.pinnedVersionChoice)} ${option(PASTED, texts.pastedDesignChoice)}
            <optgroup label=${texts.readyDesignChoices}>
              ${this.#ready.map(({ name, title }) => option(name, title))}
            </optgroup>
          </select>
        </label>
        <button
          class="button filled"
          ?disabled=${other.text.trim() === ""}
          @click=${() => compare(other)}
        >
          ${texts.runBothDesigns}
        </button>
        <button class="button" @click=${() => this.#pin(design)}>${texts.pinThisVersion}</button>
      </div>
      ${this.#choice === PINNED ? html`<p class="dim" aria-live="polite">${this.#pinText(design)}</p>` : nothing}
      ${this.#choice === PASTED ? this.#pasteTemplate() : nothing}`;
  }

  #chosen(): NamedDesign {
    const ready = this.#ready.find(({ name }) => name === this.#choice);
    if (ready) return { name: texts.readyDesignName(ready.title), text: ready.text };
    return this.#choice === PINNED
      ? { name: texts.pinnedVersionName, text: this.#pinned }
      : { name: texts.pastedDesignName, text: this.#pasted };
  }

  #pin(design: string): void {
    this.#pinned = design;
    this.#choice = PINNED;
    remember(STORAGE_KEY, design);
    this.#onChange();
  }

  #pinText(design: string): string {
    if (this.#pinned === "") return texts.nothingIsPinned;
    return this.#pinned === design ? texts.thisVersionIsPinned : texts.anotherVersionIsPinned;
  }

  #pasteTemplate(): TemplateResult {
    const paste = ({ target }: Event): void => {
      if (target instanceof HTMLTextAreaElement) this.#pasted = target.value;
      this.#onChange();
    };
    return html`<textarea
      class="mono pasted-design"
      rows="8"
      spellcheck="false"
      aria-label=${texts.pastedDesignLabel}
      .value=${this.#pasted}
      @input=${paste}
    ></textarea>`;
  }
}
