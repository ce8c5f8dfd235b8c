// Opens and closes modal dialogs, and renders their frame. At most one is open, and it holds the clock.
// The bodies come from `editing.ts`, `explaining.ts` and `general.ts`.

import * as texts from "#texts";
import { html, nothing } from "lit";
import type { TemplateResult } from "lit";
import * as icons from "../../shared/icons.js";
import type { CurrentRun } from "../session/current-run.js";
import type { Shell } from "../session/shell.js";
import type { Drawings } from "../views/stage/drawings.js";
import type { FocusReturn } from "./focus-return.js";
import type { Toast } from "./toast.js";

const titles = () => ({
  help: texts.keysAndHelp,
  new: texts.newScenario,
  settings: texts.settings,
  traces: texts.traces,
  reference: texts.languageReference,
  signs: texts.legend,
  protocols: texts.sameFaultsOtherProtocol,
  palette: texts.allCommands,
  share: texts.shareAndExport,
  clients: texts.clients,
  inspect: texts.nodeState,
  why: texts.whyQuestion,
  "why-not": texts.whyNot,
  event: texts.whyThisHappened,
  partition: texts.partitionNetwork,
  links: texts.links,
  messages: texts.messagesInFlight,
  chaos: texts.chaosTitle,
  explore: texts.findABreakingSeed,
  inquiry: texts.answersTitle,
  "self-test": texts.selfTest,
  versions: texts.earlierVersions,
  differs: texts.runDiffersFromLink,
});

export type DialogKind = keyof ReturnType<typeof titles>;

export interface DialogState {
  readonly kind: DialogKind;
  /** What the dialog is about, such as a node's name or an event's number. */
  readonly subject: string;
}

/** The content of a dialog, for as long as it is open. */
export interface DialogBody {
  template(dialog: DialogState): TemplateResult;
  /** Starts work in the background. The dialog closes if it fails. */
  start?(): Promise<void>;
  stop?(): void;
}

/** Creates a body. One whose code loads on demand returns a promise. */
export type BodyFactory = (subject: string) => DialogBody | Promise<DialogBody>;

export interface DialogsDeps {
  readonly shell: Shell;
  readonly run: CurrentRun;
  readonly toast: Toast;
  readonly drawings: Drawings;
  readonly focusReturn: FocusReturn;
  readonly factoryOf: (kind: DialogKind) => BodyFactory;
  /** The words of the task that the reader is working on. */
  readonly task: () => string | undefined;
}

/** These change, replay or share the scenario, which is not possible with a recording. */
const NOT_FOR_RECORDINGS: readonly DialogKind[] = [
  "partition",
  "chaos",
  "explore",
  "inquiry",
  "share",
  "self-test",
  "protocols",
  "settings",
];
/** These need no run, so they also open when the scenario has an error. */
const WITHOUT_RUN: readonly DialogKind[] = ["new", "reference", "versions"];
/** A task is solved with these, and they may cover it, so they repeat it. */
const FOR_TASKS: readonly DialogKind[] = ["settings", "partition", "clients", "chaos"];
const HOLD = "dialog";

export class Dialogs {
  readonly #deps: DialogsDeps;
  #dialog: DialogState | undefined;
  /** Missing while its code loads. */
  #body: DialogBody | undefined;
  /** The body has been loaded since the last render. */
  #isBodyLate = false;

  constructor(deps: DialogsDeps) {
    this.#deps = deps;
  }

  get isOpen(): boolean {
    return this.#dialog !== undefined;
  }

  /** Opens a dialog in place of the current one. Most wait until there is a run. */
  open(kind: DialogKind, subject = ""): void {
    const { run, drawings } = this.#deps;
    if (WITHOUT_RUN.includes(kind) && drawings.stage) this.#open({ kind, subject });
    else run.whenOpen(() => this.#open({ kind, subject }));
  }

  close(): void {
    const { shell, run, focusReturn } = this.#deps;
    this.#setBody(undefined);
    shell.root.querySelector("dialog")?.close();
    this.#dialog = undefined;
    run.clock?.release(HOLD);
    focusReturn.restore();
    shell.requestUpdate();
  }

  template(): TemplateResult | typeof nothing {
    const dialog = this.#dialog;
    if (dialog === undefined) return nothing;
    const { kind, subject } = dialog;
    const task = FOR_TASKS.includes(kind) ? this.#deps.task() : undefined;
    return html`<dialog
      class=${kind}
      aria-labelledby="dialog-title"
      @cancel=${(event: Event) => {
        event.preventDefault();
        this.close();
      }}
      @click=${(event: MouseEvent) => {
        // The second click of a double click on the button that opened it lands on the backdrop.
        if (event.target === event.currentTarget && event.detail < 2) this.close();
      }}
    >
      <div class="dialog-body">
        <div class="dialog-head">
          <h2 id="dialog-title">${kind === "inspect" ? texts.stateOf(subject) : titles()[kind]}</h2>
          <button class="icon-button quiet" aria-label=${texts.close} @click=${() => this.close()}>
            ${icons.close}
          </button>
          ${task ? html`<p class="dialog-task"><b>${texts.yourTask}</b> ${task}</p>` : nothing}
        </div>
        ${this.#body?.template(dialog) ?? nothing}
      </div>
    </dialog>`;
  }

  /** Shows a dialog that has just been rendered as a modal. */
  rendered(): void {
    const element = this.#deps.shell.root.querySelector("dialog");
    if (element && !element.open) {
      element.showModal();
      element.querySelector<HTMLElement>(".palette-field")?.focus();
    }
    // A body that loads on demand arrives too late for the browser's own autofocus.
    if (this.#isBodyLate) element?.querySelector<HTMLElement>("[autofocus]")?.focus();
    this.#isBodyLate = false;
  }

  #open(dialog: DialogState): void {
    const { shell, run, toast, focusReturn, factoryOf } = this.#deps;
    if (run.session?.recorded && NOT_FOR_RECORDINGS.includes(dialog.kind)) {
      toast.show(texts.recordingIsReadOnly);
      return;
    }
    focusReturn.save();
    // Some parameters are for changing while the run plays.
    if (dialog.kind === "settings" && run.view?.description.has_live_parameters)
      run.clock?.release(HOLD);
    else run.clock?.hold(HOLD);
    const factory = factoryOf(dialog.kind);
    // From one explanation to the next, the old body serves until the new one is there.
    if (this.#dialog && factoryOf(this.#dialog.kind) !== factory) this.#setBody(undefined);
    this.#dialog = dialog;
    void this.#fill(dialog, factory);
    shell.requestUpdate();
  }

  /** Creates and starts the dialog's body. If that fails, closes the dialog and tells the user. */
  async #fill(dialog: DialogState, factory: BodyFactory): Promise<void> {
    try {
      const created = factory(dialog.subject);
      const body = created instanceof Promise ? await created : created;
      if (dialog !== this.#dialog) return;
      this.#setBody(body);
      this.#isBodyLate = created instanceof Promise;
      this.#deps.shell.requestUpdate();
      await body.start?.();
    } catch (error: unknown) {
      console.error("happens-before: could not load the dialog", error);
      if (dialog !== this.#dialog) return;
      this.close();
      this.#deps.toast.show(texts.dialogNotFetched);
    }
  }

  #setBody(body: DialogBody | undefined): void {
    this.#body?.stop?.();
    this.#body = body;
  }
}
