// The editor of the text: CodeMirror with the language's keywords, what the engine says is
// possible at a place, and what is wrong underlined. Fetched when the text is first edited; plays
// nothing by itself.

import * as texts from "#texts";
import { autocompletion, completionKeymap } from "@codemirror/autocomplete";
import { defaultKeymap, history, historyKeymap } from "@codemirror/commands";
import { lintKeymap, setDiagnostics } from "@codemirror/lint";
import type { Diagnostic as Mark } from "@codemirror/lint";
import { EditorState } from "@codemirror/state";
import type { Text } from "@codemirror/state";
import { drawSelection, EditorView, keymap, lineNumbers } from "@codemirror/view";
import type { Completions, Diagnostic } from "../../engine/interface.js";
import { completionSource } from "./completion.js";
import { keywords, movePlayhead, playhead } from "./marks.js";
import { theme } from "./theme.js";

/** Whom the editor tells, and whom it asks. */
export interface EditorListener {
  /** Something was typed. */
  changed(text: string): void;
  /** Escape: the hand wants out. */
  leave(): void;
  /** The focus is elsewhere, or nowhere. */
  blurred(to: EventTarget | null): void;
  /** What could stand at the end of the beginning of a line. */
  complete(text: string, prefix: string): Promise<Completions | undefined>;
}

/** An open editor. */
export class Editor {
  readonly #view: EditorView;

  /** Shows a text with the cursor at the end of a line, from 0. */
  constructor(parent: HTMLElement, text: string, line: number, listener: EditorListener) {
    const leave = (): boolean => {
      listener.leave();
      return true;
    };
    const root = parent.getRootNode();
    // Lines keep their endings: what nobody touches stays byte for byte.
    const separator = /\r\n/.test(text) && !/(?:^|[^\r])\n/.test(text) ? "\r\n" : "\n";
    const above = text.split(separator).slice(0, line + 1);
    const caret = above.reduce((sum, content) => sum + content.length, above.length - 1);
    this.#view = new EditorView({
      parent,
      ...(root instanceof ShadowRoot ? { root } : {}),
      state: EditorState.create({
        doc: text,
        selection: { anchor: caret },
        extensions: [
          EditorState.lineSeparator.of(separator),
          lineNumbers(),
          history(),
          drawSelection(),
          EditorView.lineWrapping,
          keywords,
          playhead,
          autocompletion({
            override: [completionSource((all, prefix) => listener.complete(all, prefix))],
            icons: false,
          }),
          // Tab is left alone: it leaves the editor, as it leaves any other field.
          keymap.of([
            ...completionKeymap,
            ...lintKeymap,
            { key: "Escape", run: leave },
            ...historyKeymap,
            ...defaultKeymap,
          ]),
          EditorView.contentAttributes.of({
            "aria-label": texts.scenarioSource,
            "aria-describedby": "text-errors",
            tabindex: "0",
            spellcheck: "false",
            autocapitalize: "off",
            autocorrect: "off",
          }),
          EditorView.domEventHandlers({ blur: (event) => listener.blurred(event.relatedTarget) }),
          EditorView.updateListener.of((update) => {
            if (update.docChanged) listener.changed(update.state.sliceDoc());
          }),
          theme,
        ],
      }),
    });
  }

  focus(): void {
    this.#view.focus();
    this.reveal();
  }

  /** Brings the cursor into sight. */
  reveal(): void {
    if (this.#view.hasFocus) this.#view.dispatch({ scrollIntoView: true });
  }

  /** Underlines what is wrong. */
  show(wrong: readonly Diagnostic[]): void {
    const { doc } = this.#view.state;
    const marks = wrong.map((diagnostic) => markOf(doc, diagnostic));
    this.#view.dispatch(setDiagnostics(this.#view.state, marks));
    this.#view.contentDOM.setAttribute("aria-invalid", String(wrong.length > 0));
  }

  /** Puts the playhead before a line (from 0): what is below is still to come. */
  playTo(line: number | undefined): void {
    movePlayhead(this.#view, line);
  }

  close(): void {
    this.#view.destroy();
  }
}

/** A diagnostic counts characters of a line, the editor counts halves of them in the text. */
function markOf(doc: Text, { line, column, length, message, hint }: Diagnostic): Mark {
  const { from, to, text } = doc.line(Math.min(Math.max(1, line), doc.lines));
  const letters = Array.from(text);
  const offset = (count: number): number => letters.slice(0, count).join("").length;
  const start = Math.min(to, from + offset(column - 1));
  const end = Math.min(to, from + offset(column - 1 + length));
  // Behind the end of a line nothing could be underlined: its last word is.
  const last = to - (/\S+\s*$/.exec(text)?.[0].length ?? 0);
  return {
    from: start < end ? start : Math.min(start, last),
    to: Math.max(start, end),
    severity: "error",
    message: `${message} ${hint}`.trim(),
  };
}
