// Arranges the regions of a player. Each region renders itself, so the layout is decided only here and
// in the styles.

import * as texts from "#texts";
import { html, nothing } from "lit";
import type { TemplateResult } from "lit";
import type { Goals } from "./panels/goals.js";
import type { SidePanel } from "./panels/side-panel.js";
import type { Preferences } from "./preferences.js";
import type { Shell } from "./shell.js";

export interface FrameDeps {
  readonly shell: Shell;
  readonly panel: SidePanel;
  readonly goals: Goals;
  readonly preferences: Preferences;
}

/** A region is a function, so one that the frame leaves out costs nothing. */
export interface Regions {
  header(): unknown;
  stage(): unknown;
  /** The second run of a comparison. */
  comparison(): unknown;
  panel(): unknown;
  /** The playback controls, the timeline and the main actions. */
  dock(): unknown;
  toast(): unknown;
  /** Projector mode's status, the open menu and the open dialog. */
  overlays(): unknown;
}

export function frameTemplate(
  { shell, panel, goals, preferences }: FrameDeps,
  regions: Regions,
): TemplateResult {
  const classes = [
    "frame",
    shell.phone && "phone",
    panel.isOpen && "panel-open",
    preferences.showsLanes && "with-lanes",
    goals.isWon && "won",
  ];
  const hasPanel = shell.lab || shell.element.panel;
  return html`<div class=${classes.filter(Boolean).join(" ")} tabindex="-1" lang=${texts.language}>
    ${shell.lab ? regions.header() : nothing}
    ${(panel.isOpen && panel.guide?.outline?.()) || nothing} ${regions.stage()}
    ${regions.comparison()} ${hasPanel ? regions.panel() : nothing} ${regions.dock()}
    ${regions.toast()}
    <div class="announcer unseen" aria-live="polite"></div>
    <div class="probe" aria-hidden="true"></div>
    ${regions.overlays()}
  </div>`;
}
