// The action bar: the actions that apply at this instant, and a menu of the protocol's own
// operations. Hovering over an action previews the line that it would write.

import * as texts from "#texts";
import { html, nothing } from "lit";
import type { TemplateResult } from "lit";
import type { ActionView } from "../../engine/interface.js";
import * as icons from "../../shared/icons.js";
import { requestEntries, requestsLabel } from "../playground/operations.js";
import type { CurrentRun } from "../current-run.js";
import type { Dialogs } from "../dialogs/dialogs.js";
import type { Menus } from "../dialogs/menus.js";
import type { Shell } from "../shell.js";
import type { Actions } from "./actions.js";
import type { Preview } from "./preview.js";

export interface ActionBarDeps {
  readonly shell: Shell;
  readonly run: CurrentRun;
  readonly preview: Preview;
  readonly dialogs: Dialogs;
  readonly menus: Menus;
  readonly actions: Actions;
}

function asksWhy(actions: readonly ActionView[]): boolean {
  return actions.some(({ action }) => action === "!why");
}

/** Opens the menu of the protocol's own operations and commands. */
function requestsButton(deps: ActionBarDeps, label: string): TemplateResult {
  const open = ({ currentTarget }: Event): void => {
    if (!(currentTarget instanceof Element)) return;
    const { x, y } = currentTarget.getBoundingClientRect();
    deps.menus.open({ title: label, kind: "actions", entries: requestEntries(deps), x, y });
  };
  return html`<button class="button" aria-haspopup="menu" @click=${open}>
    <span>${label}</span>${icons.chevron}
  </button>`;
}

/** The actions that open the controls and the traces, if the run has them. */
export function loadActions({ view }: CurrentRun): ActionView[] {
  const actions: ActionView[] = [];
  if (view?.description.has_live_parameters)
    actions.push({ label: texts.changeParameters, action: "!controls", key: "", resolved: "" });
  if (view?.hasTraces)
    actions.push({ label: texts.traces, action: "!traces", key: "", resolved: "" });
  return actions;
}

const MOST_BUTTONS = 4;

/** A pointer that has not moved for this long no longer freezes the bar. */
const RESTS_MS = 4000;

/** The bar freezes while it has the pointer or the keyboard focus, so that a button does not change
 * just before it is pressed. */
export class ActionBar {
  readonly #deps: ActionBarDeps;
  #shown: readonly ActionView[] = [];
  #pointed = false;
  #rests: number | undefined;
  #focused = false;

  constructor(deps: ActionBarDeps) {
    this.#deps = deps;
  }

  /** The actions that are shown. Their shortcuts use the same list. */
  actions(): readonly ActionView[] {
    const now = this.#deps.run.view?.actions ?? [];
    // The red "Why?" button must not outlast its violation, even in a frozen bar.
    const isWhyStale = asksWhy(this.#shown) && !asksWhy(now);
    if (isWhyStale || (!this.#pointed && !this.#focused)) this.#shown = now;
    return this.#shown;
  }

  template(): TemplateResult {
    const point = (pointed: boolean) => (): void => {
      window.clearTimeout(this.#rests);
      if (pointed) this.#rests = window.setTimeout(point(false), RESTS_MS);
      // The run has moved on, so the previewed line is out of date.
      else if (this.#deps.run.clock?.playing) this.#deps.preview.hideLine();
      if (pointed === this.#pointed) return;
      this.#pointed = pointed;
      this.#deps.shell.requestUpdate();
    };
    const focus = (event: FocusEvent): void => {
      const { target } = event;
      this.#focused =
        event.type === "focusin" && target instanceof Element && target.matches(":focus-visible");
      this.#deps.shell.requestUpdate();
    };
    return html`<div
      class="actions"
      role="group"
      aria-label=${texts.actions}
      @pointermove=${point(true)}
      @pointerleave=${point(false)}
      @focusin=${focus}
      @focusout=${focus}
    >
      ${this.#buttons()}
    </div>`;
  }

  #buttons(): TemplateResult {
    const actions = this.actions();
    const label = asksWhy(actions) ? "" : requestsLabel(this.#deps.run);
    // The menu takes the place of the longest action, which keeps its key and is in each node's menu.
    const isFull = label !== "" && actions.length >= MOST_BUTTONS;
    const shown = isFull ? actions.filter(({ action }) => !action.startsWith("pause ")) : actions;
    const ofLoad = asksWhy(actions) ? [] : loadActions(this.#deps.run);
    const room = MOST_BUTTONS - (label === "" ? 0 : 1);
    const buttons = ofLoad.length > 0 ? [...ofLoad, ...shown].slice(0, room) : shown;
    return html`${buttons.map((action, k) => this.#button(action, k === 0))}
    ${label === "" ? nothing : requestsButton(this.#deps, label)}`;
  }

  #button(action: ActionView, first: boolean): TemplateResult {
    const writes = !action.action.startsWith("!");
    const show = (): void => {
      if (writes)
        this.#deps.preview.showAction(
          action.action,
          action.key === "" ? texts.pressEnter : texts.pressKey(action.key),
        );
    };
    const filled = first ? (action.action === "!why" ? "button bad" : "button filled") : "button";
    return html`<button
      class=${filled}
      data-action=${action.action}
      aria-keyshortcuts=${action.key}
      @pointerenter=${show}
      @pointerleave=${() => this.#deps.preview.hideLine()}
      @focus=${show}
      @blur=${() => this.#deps.preview.hideLine()}
      @click=${() => this.#deps.actions.perform(action.action)}
    >
      <span>${action.label}</span
      >${action.key === "" ? "" : html`<kbd aria-hidden="true">${action.key}</kbd>`}
    </button>`;
  }
}
