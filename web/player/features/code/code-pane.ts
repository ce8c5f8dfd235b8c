// The Code tab: the nodes' program, the Run button and the verdict. What is typed becomes part of
// the scenario when the user runs it or leaves the editor. Until then the page's `CodeKeeper` has it.

import * as texts from "#texts";
import { html, nothing } from "lit";
import type { TemplateResult } from "lit";
import { live } from "lit/directives/live.js";
import { Engine, Refused } from "../../../engine/engine.js";
import type { Session } from "../../../engine/session.js";
import * as icons from "../../../shared/icons.js";
import { singleClick } from "../../controls/fields.js";
import { CodeEditor } from "./code-editor.js";
import { CodeLayout } from "./code-layout.js";
import { runToVerdict } from "../../session/judging.js";
import { programOf } from "../../scenario/program.js";
import { starterFor } from "./starters.js";
import { codeStyles } from "./styles.js";
import { verdictTemplate } from "./verdict.js";
import type { CurrentRun } from "../../session/current-run.js";
import type { Dialogs } from "../../controls/dialogs.js";
import type { Toast } from "../../controls/toast.js";
import type { Edits } from "../../controls/edits.js";
import type { Goals } from "../tasks/goals.js";
import type { SidePanel } from "../../controls/side-panel.js";
import type { Shell } from "../../session/shell.js";
import { readSetting } from "../../scenario/setting-lines.js";

export interface CodePaneDeps {
  readonly shell: Shell;
  readonly run: CurrentRun;
  readonly toast: Toast;
  readonly panel: SidePanel;
  readonly dialogs: Dialogs;
  readonly edits: Edits;
  readonly goals: Goals;
}

export class CodePane {
  readonly #deps: CodePaneDeps;
  readonly #layout: CodeLayout;
  #editor: CodeEditor | undefined;
  /** The run that the editor was made for. */
  #session: Session | undefined;
  /** The scenario that the editor was last brought up to date with, and its program. */
  #text = "";
  #source = "";
  /** The editor has changes that the scenario lacks. */
  #isEdited = false;
  /** Why the scenario refused those changes; empty if it did not. */
  #refusal = "";

  constructor(deps: CodePaneDeps) {
    this.#deps = deps;
    this.#layout = new CodeLayout(deps);
    deps.shell.adoptStyle(codeStyles);
  }

  template(): TemplateResult {
    const deps = this.#deps;
    const isRunning = deps.run.session?.isComputing ?? false;
    const note = this.#refusal || (isRunning ? texts.programRuns : texts.codeChanged);
    const { tester } = deps.goals;
    // A test's progress or success needs no invitation to press Run.
    const isOnlyTest = tester?.isTesting || (tester?.hasPassed && deps.run.time === 0);
    return html`<section class="program" aria-label=${texts.codeTab}>
      <div class="program-tools">
        ${tester?.button("filled", () => this.#test())}
        <button
          class="button ${tester ? "" : "filled"}"
          @click=${singleClick(() => (isRunning ? deps.run.session?.stopComputing() : this.#run()))}
        >
          ${isRunning ? texts.stopProgram : html`${icons.play}${texts.runProgram}`}
        </button>
        ${deps.panel.guide?.exercise ? nothing : this.#workloadsTemplate()}
        <span class="program-links">
          ${this.#layout.switchTemplate()}
          ${deps.shell.element.codeKeeper ? link(texts.earlierVersions, () => deps.dialogs.open("versions", "code")) : nothing}
          ${link(texts.findInCode, () => this.#editor?.openSearch())}
          ${link(texts.libraryReference, () => deps.dialogs.open("reference", "library"))}
        </span>
        ${this.#otherVersionTemplate()}
      </div>
      <div class="program-editor" @keydown=${(event: Event) => event.stopPropagation()}></div>
      <p id="code-keys" class="unseen">${texts.codeKeys}</p>
      <div class="program-verdict" tabindex="0" role="region" aria-label=${texts.verdictOfTheRun}>
        ${this.#isEdited && !tester?.isTesting ? nothing : tester?.status()}
        ${
          isRunning || this.#isEdited
            ? html`<p role="status">${note}</p>`
            : isOnlyTest
              ? nothing
              : verdictTemplate(deps, (line) => this.#editor?.goTo(line))
        }
      </div>
      ${this.#layout.dividerTemplate()}
    </section>`;
  }

  /** Brings the editor up to date with the scenario and the run. */
  rendered(): void {
    this.#layout.rendered();
    const { root } = this.#deps.shell;
    const { view, session } = this.#deps.run;
    const box = root.querySelector<HTMLElement>(".program-editor");
    if (session !== this.#session) this.#forgetEditor(session);
    if (box === null || view === undefined || !session?.runsProgram) return;
    const editor = (this.#editor ??= new CodeEditor(box, root, programOf(view.text).source, {
      changed: (isTyped) => this.#changed(isTyped),
      blurred: () => this.#save(),
      run: () => this.#run(),
    }));
    if (editor.element.parentElement !== box) box.append(editor.element);
    // The view can lag behind the session, and must not bring an older program back.
    if (view.text !== this.#text && view.text === session.text) this.#follow(editor, view.text);
    const { violation } = view;
    const line = this.#isEdited ? undefined : violation?.blame?.line;
    editor.mark(violation && line ? { line, message: violation.statement } : undefined);
  }

  /** Neither a draft nor the undo history may carry one run's code into another. */
  #forgetEditor(session: Session | undefined): void {
    this.#session = session;
    this.#setEdited(false);
    this.#editor?.destroy();
    this.#editor = undefined;
    this.#text = "";
  }

  #changed(isTyped: boolean): void {
    const { shell } = this.#deps;
    const source = this.#editor?.source ?? "";
    const isKept = !isTyped || shell.element.codeKeeper?.keep(source);
    this.#setEdited(source !== this.#source);
    if (this.#isEdited && !isKept) window.addEventListener("beforeunload", askBeforeLeaving);
    shell.requestUpdate();
  }

  #otherVersionTemplate(): TemplateResult | typeof nothing {
    const keeper = this.#deps.shell.element.codeKeeper;
    if (!keeper?.hasOtherCode) return nothing;
    return html`<p class="other-version">
      ${texts.storedCodeDiffers} ${link(texts.restoreMyCode, () => keeper.restore())}
    </p>`;
  }

  #follow(editor: CodeEditor, text: string): void {
    const { source, lines } = programOf(text);
    const isAnother = source !== this.#source;
    this.#text = text;
    this.#source = source;
    if (isAnother && source.trimEnd() !== editor.source.trimEnd()) editor.source = source;
    editor.place(lines);
  }

  #workloadsTemplate(): TemplateResult | typeof nothing {
    const { session, view } = this.#deps.run;
    const parameters = session?.read((engine) => engine.declaration().parameters);
    const unit = parameters?.find(({ name }) => name === "workload")?.unit;
    const workloads = typeof unit === "object" ? unit.Choice : [];
    if (view?.description.protocol.name !== "maelstrom") return nothing;
    const current = readSetting(view.text, "set workload") ?? "echo";
    const choose = ({ target }: Event): void => {
      if (!(target instanceof HTMLSelectElement)) return;
      session?.seek(0);
      const starter = starterFor(target.value);
      const own = this.#deps.shell.element.codeKeeper?.codeFor(starter);
      this.#deps.edits.replace(own === undefined ? starter : Engine.with_program(starter, own));
      if (own === undefined) this.#deps.toast.show(texts.starterLoaded(target.value), true);
    };
    return html`<label>
      ${texts.workloadLabel}
      <select @change=${choose} @keydown=${(event: Event) => event.stopPropagation()}>
        ${workloads.map((name) => html`<option .selected=${live(name === current)}>${name}</option>`)}
      </select>
    </label>`;
  }

  #setEdited(isEdited: boolean): void {
    if (isEdited === this.#isEdited) return;
    this.#isEdited = isEdited;
    this.#refusal = "";
    if (!isEdited) window.removeEventListener("beforeunload", askBeforeLeaving);
    this.#deps.shell.requestUpdate();
  }

  /** Writes the editor's code into the scenario, and goes back to the start. */
  #save(): void {
    const { session } = this.#deps.run;
    if (!this.#isEdited || this.#editor === undefined || session !== this.#session) return;
    if (!session?.runsProgram) return;
    const text = Engine.with_program(session.text, this.#editor.source);
    session.clock.pause();
    session.seek(0);
    try {
      this.#deps.edits.replace(text);
      this.#follow(this.#editor, text);
      this.#setEdited(false);
    } catch (error: unknown) {
      if (!(error instanceof Refused)) throw error;
      this.#refusal = texts.codeRefused(error.message);
      this.#deps.shell.requestUpdate();
    }
  }

  #test(): void {
    this.#save();
    if (!this.#isEdited) this.#deps.goals.tester?.start();
  }

  #run(): void {
    this.#save();
    const { session } = this.#deps.run;
    if (session === undefined || this.#isEdited) return;
    if (session.stopped !== "") session.revive(session.lastText);
    runToVerdict(session);
  }
}

const link = (label: string, press: () => void): TemplateResult =>
  html`<button class="plain link" @click=${press}>${label}</button>`;

function askBeforeLeaving(event: Event): void {
  event.preventDefault();
}
