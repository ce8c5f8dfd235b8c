// What is being typed: kept until it can be played, whatever else happens; played to the same
// instant a moment after the last key. Fetched with the editor when the text is first edited.

import * as texts from "#texts";
import { html, nothing } from "lit";
import type { TemplateResult } from "lit";
import {
  Engine,
  guarded,
  isAnyEngineLoaded,
  isEngineLoaded,
  loadAllProtocols,
  loadEngine,
  Refused,
} from "../../engine/engine.js";
import type { Completions, Diagnostic } from "../../engine/interface.js";
import { playheadLine } from "../panels/script-lines.js";
import { Editor } from "./editor.js";
import type { CurrentRun } from "../current-run.js";
import type { Toast } from "../dialogs/toast.js";
import type { Edits } from "../input/edits.js";
import type { Shell } from "../shell.js";

export interface DraftDeps {
  readonly shell: Shell;
  readonly run: CurrentRun;
  readonly toast: Toast;
  readonly edits: Edits;
}

const TYPING_PAUSE_MS = 300;

/** The text under a hand. */
export class Draft {
  readonly #deps: DraftDeps;
  #editor: Editor | undefined;
  #text: string | undefined;
  #diagnostics: readonly Diagnostic[] = [];
  #typing: number | undefined;
  /** The line (from 0) at whose end the cursor is to stand in an editor that has yet to open;
   * nothing: nobody has asked for it. */
  #line: number | undefined;
  /** Typed, with a mistake in it, when the text was replaced by other means. */
  #setAside: string | undefined;
  #settling = false;
  /** What is wrong was told since the page was rendered: the text has less room, or more. */
  #told = false;

  constructor(deps: DraftDeps) {
    this.#deps = deps;
  }

  /** What has been typed; nothing while no editor is open. */
  get text(): string | undefined {
    return this.#text;
  }

  /** Opens the editor of a text with the cursor at the end of a line (from 0); one that is open
   * keeps its text. */
  begin(text: string, line: number): void {
    this.#line = line;
    this.#text ??= text;
    this.#editor?.focus();
    this.#deps.shell.requestUpdate();
  }

  /** Shows a text that could not be opened at all with what is wrong. */
  refuse(text: string, diagnostics: readonly Diagnostic[]): void {
    this.#text = text;
    this.#diagnostics = diagnostics;
    this.#deps.shell.requestUpdate();
  }

  /** After the page has been rendered: the editor stands in its box. */
  rendered(root: ShadowRoot): void {
    const box = root.querySelector<HTMLElement>(".editor");
    if (this.#text === undefined || box === null) return;
    if (this.#editor === undefined) {
      this.#editor = new Editor(box, this.#text, this.#line ?? 0, {
        changed: (text) => this.#changed(text),
        leave: () => this.#leave(),
        blurred: (to) => this.#blurred(to),
        complete: (text, prefix) => completions(text, prefix),
      });
      this.#editor.show(this.#diagnostics);
      if (this.#line !== undefined) this.#editor.focus();
    }
    if (this.#told) this.#editor.reveal();
    this.#told = false;
    const { view } = this.#deps.run;
    const now = this.#deps.run.clock?.now ?? 0;
    const played = view !== undefined && view.text === this.#text;
    this.#editor.playTo(played ? playheadLine(view.lines, now) : undefined);
  }

  /** The text was replaced by other means. What cannot be played is set aside, not thrown away. */
  drop(): void {
    if (this.#settling) return;
    const unplayed = this.#typing !== undefined || this.#diagnostics.length > 0;
    if (unplayed && this.#text !== this.#deps.run.session?.text) this.#setAside = this.#text;
    this.#shut();
  }

  /** The place of the editor. */
  template(): TemplateResult {
    // What is typed is no key of the player's.
    return html`<div
      class="editor"
      @keydown=${(event: KeyboardEvent) => event.stopPropagation()}
    ></div>`;
  }

  /** What is wrong, and what was set aside. */
  errors(): TemplateResult {
    const shown = this.#diagnostics.slice(0, 3);
    return html`<div id="text-errors" class="errors" role="status" tabindex="-1">
        ${shown.map(
          (wrong) =>
            html`<p>
              <strong>${texts.errorAt(wrong.line, wrong.column, wrong.message)}</strong>
              ${wrong.hint}
            </p>`,
        )}
        ${shown.length > 0 && this.#deps.run.session ? html`<p>${texts.lastGoodRunOnStage}</p>` : nothing}
      </div>
      ${
        this.#setAside === undefined
          ? nothing
          : html`<p class="set-aside">
              ${texts.draftSetAside}
              <button class="plain" @click=${() => this.#openAgain()}>${texts.reopenDraft}</button>
              <button class="plain" @click=${() => this.#forget()}>${texts.discardDraft}</button>
            </p>`
      }`;
  }

  #forget(): void {
    this.#setAside = undefined;
    this.#deps.shell.requestUpdate();
  }

  #openAgain(): void {
    const text = this.#setAside;
    if (text === undefined) return;
    this.#setAside = undefined;
    this.#shut();
    this.begin(text, text.split("\n").length - 1);
    this.#typing = window.setTimeout(() => this.#settle(), TYPING_PAUSE_MS);
  }

  #changed(text: string): void {
    this.#deps.run.clock?.pause();
    this.#text = text;
    if (this.#typing !== undefined) window.clearTimeout(this.#typing);
    this.#typing = window.setTimeout(() => this.#settle(), TYPING_PAUSE_MS);
    this.#deps.shell.requestUpdate();
  }

  /** Plays it to the same instant, or says what is wrong with it. */
  #settle(): void {
    if (this.#typing !== undefined) window.clearTimeout(this.#typing);
    this.#typing = undefined;
    if (this.#text === undefined) return;
    if (!isEngineLoaded(this.#text)) {
      void loadEngine(this.#text).then(
        () => this.#settle(),
        () => this.#deps.toast.show(texts.protocolNotFetched),
      );
      return;
    }
    this.#settling = true;
    try {
      this.#deps.edits.replace(this.#text);
      this.#diagnostics = [];
    } catch (error: unknown) {
      if (!(error instanceof Refused)) throw error;
      this.#diagnostics = error.diagnostics;
    } finally {
      this.#settling = false;
    }
    this.#editor?.show(this.#diagnostics);
    this.#told = true;
    this.#deps.shell.requestUpdate();
  }

  /** Closes the editor; a text with mistakes stays open, nothing typed is thrown away. */
  #close(): void {
    if (this.#text === undefined) return;
    this.#settle();
    if (!isEngineLoaded(this.#text)) return;
    // An emptied text stays open, too: there is nothing else to show.
    const { session } = this.#deps.run;
    if (this.#diagnostics.length === 0 && session && !session.empty) this.#shut();
    this.#deps.shell.requestUpdate();
  }

  #shut(): void {
    if (this.#typing !== undefined) window.clearTimeout(this.#typing);
    const editor = this.#editor;
    this.#typing = undefined;
    this.#text = undefined;
    this.#diagnostics = [];
    this.#line = undefined;
    this.#editor = undefined;
    editor?.close();
  }

  /** The next Tab goes on behind the text. */
  #leave(): void {
    this.#close();
    const to = this.#text === undefined ? ".text-scroll" : "#text-errors";
    this.#deps.shell.root.querySelector<HTMLElement>(to)?.focus({ preventScroll: true });
  }

  #blurred(to: EventTarget | null): void {
    // A window that is left, and a press on the scroll bar, are no end of typing.
    const left = this.#deps.shell.root.activeElement?.closest(".editor");
    if (left || (to instanceof Element && to.matches(".text-scroll"))) return;
    this.#close();
  }
}

async function completions(text: string, prefix: string): Promise<Completions | undefined> {
  try {
    // The small engine knows only its own protocols.
    if (/^\s*protocol\s+[\w-]*$/.test(prefix)) await loadAllProtocols().catch(() => undefined);
    return isAnyEngineLoaded() ? guarded(() => Engine.completions(text, prefix)) : undefined;
  } catch (error: unknown) {
    console.error("happens-before: completion failed", error);
    return undefined;
  }
}
