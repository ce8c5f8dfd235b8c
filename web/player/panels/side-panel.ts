// The state of the side panel: whether it is open as a drawer, which tab is selected, and the guide
// that the page has put into it. `panel-content.ts` renders it.

import type { CurrentRun } from "../current-run.js";
import type { Guide } from "../guide.js";
import type { Shell } from "../shell.js";

export const TABS = ["guide", "code", "scenario", "controls", "checks"] as const;
export type Tab = (typeof TABS)[number];

export interface SidePanelDeps {
  readonly shell: Shell;
  readonly run: CurrentRun;
}

export class SidePanel {
  readonly #deps: SidePanelDeps;
  #isOpen = false;
  #chosen: Tab = "guide";
  #guide: Guide | undefined;

  constructor(deps: SidePanelDeps) {
    this.#deps = deps;
  }

  /** Whether the drawer is open. Where the layout has room for the panel, it is shown regardless. */
  get isOpen(): boolean {
    return this.#isOpen;
  }

  toggle(open = !this.#isOpen): void {
    const { shell } = this.#deps;
    this.#isOpen = open;
    // The focus goes back to the button that opens the drawer.
    if (!open && shell.root.activeElement?.closest(".panel"))
      shell.root.querySelector<HTMLElement>(".peek")?.focus();
    shell.requestUpdate();
  }

  get guide(): Guide | undefined {
    return this.#guide;
  }

  /** Replaces the guide, and shows it from its top. */
  setGuide(guide: Guide | undefined): void {
    this.#guide = guide;
    this.#deps.shell.element.shadowRoot?.querySelector(".guide")?.scrollTo(0, 0);
    this.selectTab("guide");
  }

  /** The tabs that have something to show for this run. */
  get tabs(): readonly Tab[] {
    const { view, session } = this.#deps.run;
    const has: Partial<Record<Tab, boolean>> = {
      guide: this.#guide !== undefined || (view?.goals.length ?? 0) > 0,
      code: session?.runsProgram ?? false,
      controls: view?.description.has_live_parameters ?? false,
    };
    return TABS.filter((tab) => has[tab] ?? true);
  }

  get selectedTab(): Tab {
    return this.tabs.includes(this.#chosen) ? this.#chosen : "scenario";
  }

  selectTab(tab: Tab): void {
    this.#chosen = tab;
    this.#deps.shell.requestUpdate();
  }
}
