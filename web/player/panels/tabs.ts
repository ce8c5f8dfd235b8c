// The markup and the keys of the side panel's tabs.

import * as texts from "#texts";
import { html, nothing } from "lit";
import type { TemplateResult } from "lit";
import * as icons from "../../shared/icons.js";
import { TABS } from "./side-panel.js";
import type { SidePanel, Tab } from "./side-panel.js";

export function tabLabel(panel: SidePanel, tab: Tab): string {
  if (tab === "guide") return panel.guide?.label ?? texts.goals;
  if (tab === "controls") return texts.controlsTab;
  if (tab === "code") return texts.codeTab;
  return tab === "scenario" ? texts.scenarioTab : texts.checks;
}

/** All panes are rendered, so that each keeps its state while another is shown. */
export function tabsTemplate(
  panel: SidePanel,
  panes: Readonly<Record<Tab, unknown>>,
  hasFailure: boolean,
): TemplateResult {
  const selected = panel.selectedTab;
  return html`<div class="tabs" role="tablist" aria-label=${texts.sidePanel}>
      ${panel.tabs.map(
        (tab) =>
          html`<button
            id="tab-${tab}"
            role="tab"
            aria-controls="pane-${tab}"
            aria-selected=${tab === selected}
            tabindex=${tab === selected ? 0 : -1}
            @click=${() => panel.selectTab(tab)}
            @keydown=${(event: KeyboardEvent) => onKey(panel, event)}
          >
            ${tabLabel(panel, tab)}${tab === "checks" && hasFailure ? icons.octagon : nothing}
          </button>`,
      )}
    </div>
    ${TABS.map(
      (tab) =>
        html`<div
          id="pane-${tab}"
          class="pane"
          role="tabpanel"
          aria-label=${tabLabel(panel, tab)}
          ?hidden=${tab !== selected}
        >
          ${panes[tab]}
        </div>`,
    )}`;
}

function onKey(panel: SidePanel, event: KeyboardEvent): void {
  const { tabs } = panel;
  const at = tabs.indexOf(panel.selectedTab);
  const index = { ArrowRight: at + 1, ArrowLeft: at - 1, Home: 0, End: -1 }[event.key];
  const tab = index === undefined ? undefined : tabs.at(index % tabs.length);
  if (tab === undefined || !(event.currentTarget instanceof Element)) return;
  event.preventDefault();
  panel.selectTab(tab);
  event.currentTarget.parentElement?.querySelector<HTMLElement>(`#tab-${tab}`)?.focus();
}
