// CodeMirror for a node's JavaScript.

import * as texts from "#texts";
import { autocompletion, closeBrackets, closeBracketsKeymap } from "@codemirror/autocomplete";
import { defaultKeymap, history, historyKeymap, indentWithTab } from "@codemirror/commands";
import { javascript } from "@codemirror/lang-javascript";
import {
  bracketMatching,
  HighlightStyle,
  indentOnInput,
  syntaxHighlighting,
} from "@codemirror/language";
import { setDiagnostics } from "@codemirror/lint";
import { openSearchPanel, search, searchKeymap } from "@codemirror/search";
import { Transaction } from "@codemirror/state";
import { drawSelection, EditorView, keymap, lineNumbers } from "@codemirror/view";
import { tags } from "@lezer/highlight";
import { theme } from "../editor/theme.js";

export interface CodeListener {
  /** `isTyped` is false if the code was replaced through `source`. */
  changed(isTyped: boolean): void;
  blurred(): void;
  run(): void;
}

const REPLACED = "replace";

const colours = HighlightStyle.define([
  { tag: tags.keyword, color: "var(--hb-e3-line)", fontWeight: "600" },
  { tag: [tags.string, tags.regexp], color: "var(--hb-e4-line)" },
  { tag: [tags.number, tags.bool, tags.null], color: "var(--hb-e2-line)" },
  { tag: tags.function(tags.propertyName), color: "var(--hb-e1-line)" },
  { tag: tags.comment, color: "var(--hb-ink-3)" },
]);

export class CodeEditor {
  readonly #view: EditorView;
  #lines: readonly number[] = [];
  #mark = "";

  constructor(parent: HTMLElement, root: ShadowRoot, source: string, listener: CodeListener) {
    const run = (): boolean => {
      listener.run();
      return true;
    };
    this.#view = new EditorView({
      parent,
      root,
      doc: source,
      extensions: [
        lineNumbers(),
        history(),
        drawSelection(),
        EditorView.lineWrapping,
        javascript(),
        syntaxHighlighting(colours),
        indentOnInput(),
        bracketMatching(),
        closeBrackets(),
        search({ top: true }),
        autocompletion({ icons: false, activateOnTyping: false }),
        // After Escape, CodeMirror lets Tab move the focus.
        keymap.of([
          { key: "Mod-Enter", run },
          indentWithTab,
          ...closeBracketsKeymap,
          ...searchKeymap,
          ...historyKeymap,
          ...defaultKeymap,
        ]),
        EditorView.contentAttributes.of({
          "aria-label": texts.codeOfTheNode,
          "aria-describedby": "code-keys",
          tabindex: "0",
        }),
        EditorView.domEventHandlers({ blur: () => listener.blurred() }),
        EditorView.updateListener.of((update) => {
          const isTyped = !update.transactions.some((it) => it.isUserEvent(REPLACED));
          if (update.docChanged) listener.changed(isTyped);
        }),
        theme,
      ],
    });
  }

  destroy(): void {
    this.#view.destroy();
  }

  get element(): HTMLElement {
    return this.#view.dom;
  }

  get source(): string {
    return this.#view.state.doc.toString();
  }

  /** Replaces the code. Undo brings the old code back. */
  set source(insert: string) {
    const changes = { from: 0, to: this.#view.state.doc.length, insert };
    this.#view.dispatch({ changes, annotations: Transaction.userEvent.of(REPLACED) });
  }

  /** Takes the scenario's line for each of its own, by which failures are marked. */
  place(lines: readonly number[]): void {
    this.#lines = lines;
  }

  /** Marks the scenario's line at which the program failed, and scrolls to it. */
  mark(failure: { line: number; message: string } | undefined): void {
    const mark = JSON.stringify(failure) ?? "";
    if (mark === this.#mark) return;
    this.#mark = mark;
    const { state } = this.#view;
    if (failure === undefined) {
      this.#view.dispatch(setDiagnostics(state, []));
      return;
    }
    const { from, to } = this.#rangeOf(this.#lines.indexOf(failure.line) + 1);
    this.#view.dispatch(
      setDiagnostics(state, [{ from, to, severity: "error", message: failure.message }]),
      { effects: EditorView.scrollIntoView(from, { yMargin: 40 }) },
    );
  }

  /** Goes to one of the program's own lines. */
  goTo(line: number): void {
    const { from } = this.#rangeOf(line);
    this.#view.focus();
    this.#view.dispatch({
      selection: { anchor: from },
      effects: EditorView.scrollIntoView(from, { y: "center" }),
    });
  }

  openSearch(): void {
    openSearchPanel(this.#view);
  }

  /** One of the program's own lines, without its indentation. */
  #rangeOf(line: number): { from: number; to: number } {
    const { doc } = this.#view.state;
    const { to, text } = doc.line(Math.min(Math.max(1, line), doc.lines));
    return { from: to - text.trimStart().length, to };
  }
}
