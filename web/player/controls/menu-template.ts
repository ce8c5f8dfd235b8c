// The markup, placement and keys of the open menu. On a phone it is a sheet at the bottom.

import * as texts from "#texts";
import { html, nothing } from "lit";
import type { TemplateResult } from "lit";
import type { Entry, MenuState } from "./menus.js";
import type { Preview } from "./preview.js";
import type { Shell } from "../session/shell.js";
import type { Menus } from "./menus.js";

export interface MenuTemplateDeps {
  readonly shell: Shell;
  readonly preview: Preview;
  readonly menus: Menus;
}

/** The menu, over a veil that closes it when pressed. */
export function menuTemplate(deps: MenuTemplateDeps, menu: MenuState): TemplateResult {
  const hasDescriptions = menu.entries.some(({ about }) => about !== undefined && about !== "");
  return html`<div class="veil" @pointerdown=${() => deps.menus.close()}></div>
    <div
      class="menu"
      role="menu"
      tabindex="-1"
      aria-label=${menu.title}
      @keydown=${(event: KeyboardEvent) => onKey(deps, event, menu)}
    >
      <div class="menu-title" aria-hidden="true">${menu.title}</div>
      ${
        menu.about === undefined || menu.about === ""
          ? nothing
          : html`<p class="menu-now" role="presentation">${menu.about}</p>`
      }
      ${menu.entries.map((entry) => entryTemplate(deps, entry, deps.shell.phone && menu.back !== undefined))}
      ${hasDescriptions ? html`<p class="menu-about" aria-hidden="true"></p>` : nothing}
    </div>`;
}

/** A phone has no pointer to ask for a description with. Only a submenu has room to list them, because
 * the first sheet leaves the picture in view. */
function entryTemplate(deps: MenuTemplateDeps, entry: Entry, isDescribed: boolean): TemplateResult {
  const about = entry.about ?? "";
  const heading =
    entry.heading === undefined
      ? nothing
      : html`<div class="menu-heading" role="presentation">${entry.heading}</div>`;
  if (entry.href !== undefined)
    return html`${heading}<a
        role="menuitem"
        tabindex="-1"
        href=${entry.href}
        @click=${() => choose(deps, entry)}
        ><span class="label">${entry.label}</span></a
      >`;
  return html`${heading}<button
      role="menuitem"
      tabindex="-1"
      aria-haspopup=${entry.steps === undefined ? nothing : "menu"}
      aria-description=${about === "" ? nothing : about}
      @pointerenter=${(event: Event) => preview(deps, entry, event)}
      @focus=${(event: Event) => preview(deps, entry, event)}
      @pointerleave=${() => deps.preview.hideLine()}
      @click=${() => choose(deps, entry)}
    >
      <span class="label"
        >${entry.label}${
          entry.warns ? html` <span class="beyond">${texts.notTolerated}</span>` : nothing
        }</span
      ><span class="note">${entry.steps === undefined ? entry.note : "›"}</span>
      ${isDescribed && about !== "" ? html`<span class="entry-about">${about}</span>` : nothing}
    </button>`;
}

function choose(deps: MenuTemplateDeps, entry: Entry): void {
  if (entry.steps !== undefined) {
    deps.menus.openSubmenu(entry);
    return;
  }
  deps.menus.close();
  window.addEventListener("click", dropSecondClick, { capture: true, once: true });
  entry.run();
}

/** The second click of a double click on an entry would press whatever the menu has covered. */
function dropSecondClick(event: MouseEvent): void {
  if (event.detail < 2) return;
  event.preventDefault();
  event.stopPropagation();
}

/** Positions the menu within the window, and focuses its first entry or the one that `focus`
 * names. */
export function placeMenu(root: ShadowRoot, menu: MenuState, phone: boolean): void {
  const element = root.querySelector<HTMLElement>(".menu");
  if (element === null) return;
  if (!phone) {
    const { width, height } = element.getBoundingClientRect();
    const [left, top] = menu.opensUpward ? [menu.x - width, menu.y - height] : [menu.x, menu.y];
    const x = Math.max(8, Math.min(left, window.innerWidth - width - 8));
    const y = Math.max(8, Math.min(top, window.innerHeight - height - 8));
    element.style.left = `${x}px`;
    element.style.top = `${y}px`;
  }
  const all = items(element);
  const from = all.find((item) => item.textContent?.trim().startsWith(menu.focus ?? "\n"));
  const first = from ?? all[0];
  if (first === undefined) return;
  // The menu needs one tab stop, so that a list that scrolls is accessible by keyboard.
  first.tabIndex = 0;
  first.focus({ preventScroll: true });
  if (from) from.scrollIntoView({ block: "nearest" });
}

/** Shows the line that an entry would write, and what the fault models. */
function preview(deps: MenuTemplateDeps, entry: Entry, event: Event): void {
  if (entry.ghost === "") deps.preview.hideLine();
  else deps.preview.showAction(entry.ghost, texts.pressEnter);
  const item = event.currentTarget;
  const about = item instanceof Element ? item.parentElement?.querySelector(".menu-about") : null;
  if (about) about.textContent = entry.about ?? "";
}

function items(menu: Element): HTMLElement[] {
  return [...menu.querySelectorAll<HTMLElement>("[role=menuitem]")];
}

/** Letters typed within this interval form one search word. */
const TYPE_AHEAD_MS = 800;
let typed = { word: "", at: 0 };

function wordsOf(item: HTMLElement): string {
  return item.textContent?.trim().toLowerCase() ?? "";
}

/** Type-ahead: the next entry that begins with the typed letters, or else has a word that does. */
function typeAhead(all: HTMLElement[], at: number, event: KeyboardEvent): HTMLElement | undefined {
  const more = event.timeStamp - typed.at < TYPE_AHEAD_MS;
  typed = { word: (more ? typed.word : "") + event.key.toLowerCase(), at: event.timeStamp };
  const { word } = typed;
  // After the first letter, the focused entry may still match.
  const from = Math.max(0, word.length > 1 ? at : at + 1);
  const order = [...all.slice(from), ...all.slice(0, from)];
  const begins = order.find((item) => wordsOf(item).startsWith(word));
  if (begins || word.length === 1) return begins;
  return order.find((item) => wordsOf(item).includes(` ${word}`));
}

function onKey(deps: MenuTemplateDeps, event: KeyboardEvent, menu: MenuState): void {
  const element = event.currentTarget;
  if (!(element instanceof Element)) return;
  const all = items(element);
  const at = all.findIndex((item) => item.matches(":focus"));
  const to = (k: number): void => all[(k + all.length) % all.length]?.focus();
  switch (event.key) {
    case "ArrowDown":
      to(at + 1);
      break;
    case "ArrowUp":
      to(at - 1);
      break;
    case "ArrowRight": {
      // Right opens a submenu and Left closes it, as in native menus.
      const entry = menu.entries[at];
      if (entry?.steps !== undefined) deps.menus.openSubmenu(entry);
      break;
    }
    case "ArrowLeft":
      if (menu.back !== undefined) deps.menus.open(menu.back);
      break;
    case "Home":
      to(0);
      break;
    case "End":
      to(-1);
      break;
    case "Escape":
      if (menu.back === undefined) deps.menus.close();
      else deps.menus.open(menu.back);
      break;
    case "Tab":
      deps.menus.close();
      break;
    case "Enter":
    case " ":
      event.stopPropagation();
      return;
    default:
      if (/^[a-z]$/i.test(event.key)) {
        typeAhead(all, at, event)?.focus();
        event.stopPropagation();
      }
      return;
  }
  event.preventDefault();
  event.stopPropagation();
}
