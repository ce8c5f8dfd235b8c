// Shows the saved designs: the name and status of the one on stage, and the list of all.

import * as texts from "#texts";
import { html, nothing } from "lit";
import type { TemplateResult } from "lit";
import { repeat } from "lit/directives/repeat.js";
import { download, fileNameOf } from "../../../shared/download.js";
import * as icons from "../../../shared/icons.js";
import type { Entry } from "../../controls/menus.js";
import type { Autosave } from "./autosave.js";
import { withTitle } from "../../scenario/design-title.js";
import { nameField, section } from "./fields.js";
import type { DesignModel } from "./model.js";
import NEW_DESIGN from "./new-design.hb?raw";
import { savedDesigns } from "./saved-designs.js";
import type { DeletedDesign, SavedDesign } from "./saved-designs.js";

const entry = (label: string, run: () => void): Entry => ({ label, note: "", ghost: "", run });

export class Library {
  readonly #model: DesignModel;
  readonly #autosave: Autosave;
  /** These can be brought back until the page is closed. */
  #deleted: DeletedDesign[] = [];

  constructor(model: DesignModel, autosave: Autosave) {
    this.#model = model;
    this.#autosave = autosave;
  }

  /** The status in the header, which leads to the list. */
  badge(): TemplateResult | undefined {
    const { status } = this.#autosave;
    if (status === "unsaved") return undefined;
    return html`<button
      class="plain save-status ${status}"
      title=${texts.yourDesigns}
      @click=${() => this.#showList()}
    >
      ${texts.saveStatus[status]}
    </button>`;
  }

  head(): TemplateResult {
    const { name, status, own } = this.#autosave;
    return html`<div class="design-row design-title">
        ${nameField(texts.designName, name, (typed) => this.#autosave.rename(typed))}
      </div>
      <p class="design-about save-status ${status}">
        ${texts.saveExplanation[status]}
        ${own && status === "refused" ? html`<button class="link" @click=${() => this.#export(own)}>${texts.exportDesign}</button>` : nothing}
        <button class="link" @click=${() => this.#showList()}>${texts.showYourDesigns}</button>
      </p>`;
  }

  list(): TemplateResult {
    const { all } = savedDesigns;
    const { opener, dialogs } = this.#model.deps;
    const rows = repeat(
      all,
      ({ id }) => id,
      (design) => this.#row(design),
    );
    const deleted = this.#deleted.map(
      (design) =>
        html`<li class="design-row deleted">
          <span>${texts.deletedDesign(design.name)}</span>
          <button
            class="plain"
            aria-label=${texts.restoreDesign(design.name)}
            @click=${() => this.#restore(design)}
          >
            ${texts.undo}
          </button>
        </li>`,
    );
    return html`<div class="design-library">
      ${section(
        texts.yourDesigns,
        all.length + deleted.length === 0
          ? html`<p class="design-about">${texts.noSavedDesigns}</p>`
          : html`<ul>
              ${rows}${deleted}
            </ul>`,
        html`<button class="plain" @click=${() => opener.choose(NEW_DESIGN)}>
          ${texts.newDesign}
        </button>`,
      )}
      <p class="design-about design-links">
        <button class="link" @click=${() => opener.pickFile()}>${texts.importADesign}</button>
        <button class="link" @click=${() => dialogs.open("versions")}>
          ${texts.earlierVersions}
        </button>
      </p>
    </div>`;
  }

  #showList(): void {
    const model = this.#model;
    model.select(undefined);
    model.deps.panel.open("design");
    model.focus(".design-library > *");
    model.deps.shell.root.activeElement?.scrollIntoView({ block: "start" });
  }

  #row(design: SavedDesign): TemplateResult {
    const { id, name, savedMs, isDamaged = false } = design;
    const isOpen = id === this.#autosave.own?.id;
    const open = (): void => (isOpen ? undefined : this.#autosave.open(design));
    const rename = (): void => {
      open();
      // The page shows the opened design first.
      requestAnimationFrame(() => this.#model.focus(".design-title input"));
    };
    const entries = (): Entry[] => [
      ...(isDamaged
        ? []
        : [
            entry(texts.renameDesign, rename),
            entry(texts.duplicateDesign, () => this.#duplicate(design)),
          ]),
      entry(texts.exportDesign, () => this.#export(design)),
      entry(texts.deleteDesign, () => this.#delete(design)),
    ];
    const note = savedDesigns.isStored(design)
      ? texts.dayAndTime(savedMs)
      : texts.saveStatus.refused;
    return html`<li class="design-row">
      <button class="saved-design" aria-current=${isOpen} ?disabled=${isDamaged} @click=${open}>
        <strong>${name}</strong> <span>${isDamaged ? texts.damagedDesignHelp : note}</span>
      </button>
      <button
        class="icon-button quiet"
        aria-haspopup="menu"
        aria-label=${texts.designMenu(name)}
        @click=${this.#model.menu(name, entries)}
      >
        ${icons.more}
      </button>
    </li>`;
  }

  #duplicate({ name, text }: SavedDesign): void {
    const free = savedDesigns.freeName(texts.copyOfDesign(name));
    const copy = savedDesigns.save(free, withTitle(text, free));
    if (savedDesigns.isStored(copy)) this.#model.deps.toast.show(texts.savedACopy(free));
    this.#model.deps.shell.requestUpdate();
  }

  #export({ id, name, text }: SavedDesign): void {
    const { toast, script } = this.#model.deps;
    const fileName = fileNameOf(name, "hb");
    download(new Blob([text], { type: "text/plain" }), fileName);
    const isBehind = id === this.#autosave.own?.id && script.unappliedDraft !== undefined;
    toast.show(isBehind ? texts.savedWithoutDraft(fileName) : texts.savedAs(fileName));
  }

  #delete(listed: SavedDesign): void {
    this.#deleted.push(this.#autosave.remove(savedDesigns.get(listed.id) ?? listed));
    this.#model.focus(".deleted:last-child button");
  }

  #restore(design: DeletedDesign): void {
    this.#autosave.restore(design);
    this.#deleted = this.#deleted.filter((other) => other !== design);
    this.#model.focus(".design-library > *");
  }
}
