// The markup and the keys of the side panel's tabs. They are in the header, where they also open and
// close the panel. On a phone they are in the panel itself.

import * as texts from "#texts";
import { html, nothing } from "lit";
import type { TemplateResult } from "lit";
import * as icons from "../../shared/icons.js";
import type { CurrentRun } from "../session/current-run.js";
import type { Shell } from "../session/shell.js";
import { STATUS_ICONS, summaryOf } from "../session/check-status.js";
import { TABS } from "./side-panel.js";
import type { SidePanel, Tab } from "./side-panel.js";

export interface TabsDeps {
  readonly shell: Shell;
  readonly run: CurrentRun;
  readonly panel: SidePanel;
}

export function tabLabel(panel: SidePanel, tab: Tab): string {
  const labels: Record<Tab, string> = {
    guide: panel.guide?.label ?? texts.goals,
    design: texts.designTab,
    code: texts.codeTab,
    scenario: texts.scenarioTab,
    settings: texts.settings,
    checks: texts.checks,
  };
  return labels[tab];
}

export function tabsTemplate({ shell, run, panel }: TabsDeps): TemplateResult {
  const { selectedTab, isOpen } = panel;
  const { text, status } = summaryOf(run.view?.shownChecks ?? []);
  const tabTemplate = (tab: Tab, place: number): TemplateResult => {
    const isShown = isOpen && tab === selectedTab;
    return html`<button
      id="tab-${tab}"
      role="tab"
      aria-controls="pane-${tab}"
      aria-selected=${isShown}
      title=${tab === "checks" ? text : nothing}
      tabindex=${tab === selectedTab ? 0 : -1}
      @click=${() => panel.choose(isShown && !shell.phone ? undefined : tab)}
      @keydown=${(event: KeyboardEvent) => onKey(panel, tab, event)}
    >
      ${place === 0 && !shell.phone ? icons.sidePanel : nothing}${tabLabel(panel, tab)}
      ${tab === "checks" ? html`<span class="verdict-icon">${STATUS_ICONS[status]}</span>` : nothing}
    </button>`;
  };
  return html`<div
    class=${shell.phone ? "tabs" : "segments"}
    role="tablist"
    aria-label=${texts.sidePanel}
  >
    ${panel.tabs.map(tabTemplate)}
  </div>`;
}

/** Where there is no room for the tabs, the verdict's symbol opens the checks. */
export function verdictButton({ run, panel }: Omit<TabsDeps, "shell">): TemplateResult {
  const { text, status } = summaryOf(run.view?.shownChecks ?? []);
  return html`<button
    class="icon-button quiet verdict-icon"
    aria-label=${texts.checksVerdict(text)}
    @click=${() => panel.choose("checks")}
  >
    ${STATUS_ICONS[status]}
  </button>`;
}

/** All panes are rendered, so that each keeps its state while another is shown. */
export function panesTemplate(panel: SidePanel, panes: Readonly<Record<Tab, unknown>>): unknown {
  const selected = panel.selectedTab;
  return TABS.map(
    (tab) =>
      html`<div
        id="pane-${tab}"
        class="pane"
        role="tabpanel"
        aria-label=${tabLabel(panel, tab)}
        ?hidden=${tab !== selected || !panel.isOpen}
      >
        ${panes[tab]}
      </div>`,
  );
}

function onKey(panel: SidePanel, from: Tab, event: KeyboardEvent): void {
  const { tabs } = panel;
  const at = tabs.indexOf(from);
  const index = { ArrowRight: at + 1, ArrowLeft: at - 1, Home: 0, End: -1 }[event.key];
  const tab = index === undefined ? undefined : tabs.at(index % tabs.length);
  if (tab === undefined || !(event.currentTarget instanceof Element)) return;
  event.preventDefault();
  if (panel.isOpen) panel.choose(tab);
  else panel.selectTab(tab);
  event.currentTarget.parentElement?.querySelector<HTMLElement>(`#tab-${tab}`)?.focus();
}
