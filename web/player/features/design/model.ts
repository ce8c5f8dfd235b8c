// The design editor's state. The scenario is the whole design, so this holds only the selection and
// what it has last read from the engine. Every change goes through the scenario and its undo history.

import * as texts from "#texts";
import type {
  DesignEdit,
  Outline,
  PartEntry,
  PartState,
  PartView,
  SettingView,
} from "../../../engine/design.js";
import type { CurrentRun } from "../../session/current-run.js";
import type { Dialogs } from "../../controls/dialogs.js";
import type { Entry, Menus } from "../../controls/menus.js";
import type { Toast } from "../../controls/toast.js";
import type { Edits } from "../../controls/edits.js";
import type { Opener } from "../../controls/opener.js";
import type { ScriptPane } from "../editor/script.js";
import type { SidePanel } from "../../controls/side-panel.js";
import type { Shell } from "../../session/shell.js";
import { writtenValue } from "./units.js";

export interface DesignDeps {
  readonly shell: Shell;
  readonly run: CurrentRun;
  readonly toast: Toast;
  readonly panel: SidePanel;
  readonly menus: Menus;
  readonly dialogs: Dialogs;
  readonly opener: Opener;
  readonly edits: Edits;
  readonly script: ScriptPane;
  /** Opens the history of the data error that came to light at this time. */
  readonly explainError: (timeUs: number) => void;
}

/** An edit replays the run. Past this time, a playing run without faults starts again instead. */
const LONGEST_REPLAY_US = 15_000_000;

export class DesignModel {
  readonly deps: DesignDeps;
  /** Whether settings change from the current instant on, where they can. */
  isFromNow = false;
  #selected: string | undefined;
  #read: { session: unknown; text: string; outline: Outline | undefined } | undefined;
  #part: { key: string; view: PartView | undefined } | undefined;

  constructor(deps: DesignDeps) {
    this.deps = deps;
  }

  get outline(): Outline | undefined {
    const { session, view } = this.deps.run;
    const [before, text] = [this.#read, view?.text ?? ""];
    if (before && before.session === session && before.text === text) return before.outline;
    const outline = session?.read((engine) => engine.design_outline?.());
    this.#read = { session, text, outline };
    this.#part = undefined;
    if (before?.session === session)
      this.#followRename(before?.outline?.parts ?? [], outline?.parts ?? []);
    else [this.#selected, this.isFromNow] = [undefined, false];
    return outline;
  }

  /** A part that undo or the text has renamed stays selected. */
  #followRename(before: readonly PartEntry[], after: readonly PartEntry[]): void {
    const isSelected = ({ name }: PartEntry): boolean => name === this.#selected;
    if (after.some(isSelected)) return;
    this.#selected =
      before.length === after.length ? after[before.findIndex(isSelected)]?.name : undefined;
  }

  get selected(): PartEntry | undefined {
    return this.outline?.parts.find(({ name }) => name === this.#selected);
  }

  /** What the pane calls a part: its display name, if it has one. */
  nameOf(part: string): string {
    return this.outline?.parts.find(({ name }) => name === part)?.display_name ?? part;
  }

  /** Selects a part, or the whole design, and keeps the focus in the pane if it was there. */
  select(name: string | undefined): void {
    const { shell } = this.deps;
    const wasInPane = shell.root.activeElement?.closest(".design");
    this.#selected = name;
    shell.requestUpdate();
    if (wasInPane) this.focus(".design-body");
  }

  /** Renders, and moves the focus to an element of the pane. */
  focus(selector: string): void {
    const { shell } = this.deps;
    shell.requestUpdate();
    shell.renderNow();
    const element = shell.root.querySelector<HTMLElement>(`.design ${selector}`);
    element?.focus();
    if (element instanceof HTMLInputElement) element.select();
  }

  /** The part with its settings at the cursor. It is the same object while nothing in it can have changed. */
  viewOf(name: string): PartView | undefined {
    const { session, view } = this.deps.run;
    const played = view?.lines.filter(({ state }) => state === "played").length;
    const key = `${name} ${played}`;
    if (this.#part?.key !== key)
      this.#part = {
        key,
        view: session?.read((engine) => engine.design_part?.(name, true)),
      };
    return this.#part.view;
  }

  /** The data checks that the run has violated so far without promising them. */
  get unpromisedErrors(): [check: string, statement: string][] {
    return this.deps.run.session?.read((engine) => engine.design_unpromised_errors?.()) ?? [];
  }

  stateOf(name: string): PartState | undefined {
    return this.deps.run.session?.read((engine) => engine.design_part_state?.(name));
  }

  /** Applies an edit as one step of undo. A toast says what it did, or why it was refused. */
  apply(edit: DesignEdit): void {
    const { shell, run, toast, edits, script } = this.deps;
    if (script.hasErrors) {
      toast.show(texts.designHasErrors);
      return;
    }
    const result = run.session?.read((engine) => engine.design_edited?.(JSON.stringify(edit)));
    if (result === undefined) return;
    if ("Err" in result) {
      toast.show(result.Err);
      return;
    }
    const { text, summary, part } = result.Ok;
    if (text === run.scenario) return;
    const focused = shell.root.activeElement;
    const isUneventful = run.view?.lines.every(({ at }) => at === undefined);
    const isReplayed =
      part !== undefined || !("reset_places" in edit || "place" in edit || "name" in edit);
    if (run.clock?.playing && isUneventful && isReplayed && run.time > LONGEST_REPLAY_US)
      run.session?.seek(0);
    edits.replace(text);
    this.#selected = part ?? this.#selected;
    toast.show(summary, true);
    shell.renderNow();
    if (focused?.isConnected === false) this.focus(".design-body");
  }

  /** Changes a setting of a part, or of its calls `to` another. Once a line has changed it during the
   * run, another initial value would not show, so it changes from now on. */
  set(part: string, to: string | undefined, setting: SettingView, value: number): void {
    const subject = to === undefined ? part : `${part}->${to}`;
    const initial = this.deps.run.session?.read((engine) => engine.design_part?.(part, false));
    const settings = to === undefined ? initial?.settings : new Map(initial?.calls).get(to);
    const hasChanged = settings?.some(
      (it) => it.word === setting.word && it.value !== setting.value,
    );
    if ((this.isFromNow || hasChanged) && setting.is_live)
      this.deps.edits.write(`set ${subject} ${setting.word} ${writtenValue(setting, value)}`);
    else this.apply({ set: { part, to, setting: setting.word, value } });
  }

  /** A menu's entry that applies an edit. */
  entry(label: string, edit: DesignEdit, note = ""): Entry {
    return { label, note, ghost: "", run: () => this.apply(edit) };
  }

  /** A listener that opens a menu below its button. */
  menu(title: string, entries: () => readonly Entry[]): (event: Event) => void {
    return ({ currentTarget }) => {
      if (!(currentTarget instanceof Element)) return;
      const { left, bottom } = currentTarget.getBoundingClientRect();
      this.deps.menus.open({ title, entries: entries(), x: left, y: bottom + 4 });
    };
  }
}
