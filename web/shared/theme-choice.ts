// What a visitor has chosen and is to find again: the theme, and whatever else is remembered.
// Storage may be forbidden (a sandboxed frame): then choices last as long as the page.

import { applyTheme } from "./theme.js";
import type { Theme } from "./theme.js";

export const STORAGE_PREFIX = "happens-before.";
const THEMES: readonly Theme[] = ["auto", "light", "dark"];

/** Reads a remembered choice; nothing when there is none or storage is forbidden. */
export function recall(name: string): string | undefined {
  try {
    return window.localStorage.getItem(STORAGE_PREFIX + name) ?? undefined;
  } catch {
    return undefined;
  }
}

/** Remembers a choice where that is possible. */
export function remember(name: string, value: string): void {
  try {
    window.localStorage.setItem(STORAGE_PREFIX + name, value);
  } catch {
    // Forbidden here: the choice lasts as long as the page.
  }
}

/** The theme that a visitor has chosen, now or before. */
export class ThemeChoice {
  #theme = THEMES.find((theme) => theme === recall("theme")) ?? "auto";

  /** Puts it on these elements. */
  apply(elements: readonly HTMLElement[]): void {
    applyTheme(this.#theme, elements);
  }

  /** Takes the next one; returns it. */
  next(): Theme {
    this.#theme = nextTheme(this.#theme);
    remember("theme", this.#theme);
    return this.#theme;
  }
}

/** The next theme of the button's cycle: first the one that is not shown now. */
function nextTheme(theme: Theme): Theme {
  const dark = window.matchMedia("(prefers-color-scheme: dark)").matches;
  const order: readonly Theme[] = dark ? ["auto", "light", "dark"] : ["auto", "dark", "light"];
  return order[(order.indexOf(theme) + 1) % order.length] ?? "auto";
}
