// Two runs side by side. The comparison shares the stage's grid area and takes the side panel's room
// too, so the panel opens over it. The first run's own stage shrinks into the hole that is left.

import { css, unsafeCSS } from "lit";

const COMPARING = unsafeCSS(":host(:not([data-talk])) .frame:has(> .fork)");

export const compareStyles = css`
  /* The second player inherits these from the first. */
  :host(:not([twin])) .frame {
    --hb-fork-caption: 76px;
    --hb-fork-head: 36px;
    --hb-fork-checks: 68px;
    /* As high as the first run's help line and actions, so that the two pictures line up. */
    --hb-fork-foot: 72px;
  }
  :host([data-talk]) .fork {
    display: none;
  }
  .fork,
  ${COMPARING} > .stage {
    grid-row: stage;
    grid-column: stage-start / -1;
  }
  ${COMPARING} > .stage {
    width: 50%;
    margin: var(--hb-fork-head) 0 var(--hb-fork-checks);
  }
  .fork {
    z-index: 2;
    display: grid;
    grid-template: var(--hb-fork-head) minmax(0, 1fr) var(--hb-fork-checks) / 50% 50%;
    min-height: 0;
    pointer-events: none;
  }
  .fork > * {
    min-width: 0;
    background: var(--hb-bg);
    pointer-events: auto;
  }
  .fork-head {
    position: relative;
    grid-column: 1 / -1;
    display: grid;
    grid-template-columns: 50% 50%;
    border-bottom: 1px solid var(--hb-line);
  }
  .fork-title {
    display: flex;
    align-items: center;
    gap: 12px;
    min-width: 0;
    padding: 0 20px;
    font-size: 14px;
    font-weight: 400;
    white-space: nowrap;
  }
  .fork-title strong {
    max-width: 100%;
    overflow: hidden;
    font-weight: 640;
    text-overflow: ellipsis;
  }
  .fork-title + .fork-title {
    padding-right: 48px;
  }
  .fork-title + .fork-title,
  .fork-other,
  .fork-checks + .fork-checks {
    border-left: 1px solid var(--hb-edge);
  }
  .fork-head .panel-tools {
    position: absolute;
    inset: 0 4px 0 auto;
    align-items: center;
    gap: 8px;
  }
  .fork .to-panel {
    display: none;
  }
  .fork > .fork-other {
    grid-area: 2 / 2;
    display: grid;
    grid-template-rows: minmax(0, 1fr) var(--hb-fork-foot);
    background: var(--hb-stage);
  }
  .twin-box {
    overflow: hidden auto;
    outline-offset: -2px;
    scrollbar-width: thin;
  }
  .twin {
    height: 100%;
  }
  .parting {
    align-content: center;
    padding: 0 20px;
    overflow-y: auto;
    color: var(--hb-ink-2);
    font-size: 13px;
    line-height: 20px;
  }
  .parting .plain {
    min-height: 24px;
    margin-block: -2px;
  }
  .fork-checks {
    grid-row: 3;
    display: flex;
    flex-wrap: wrap;
    align-content: flex-start;
    gap: 0 12px;
    padding: 6px 12px 6px 20px;
    border-top: 1px solid var(--hb-line);
    outline-offset: -2px;
    overflow-y: auto;
    color: var(--hb-ink-2);
    font-size: 12px;
    line-height: 18px;
    scrollbar-width: thin;
  }
  .fork-checks li {
    position: relative;
    display: flex;
    align-items: center;
    gap: 4px;
  }
  .fork-checks .check {
    max-width: none;
    width: auto;
  }
  .fork-checks .icon {
    width: 13px;
    height: 13px;
  }
  .fork-checks .violated {
    color: var(--hb-bad);
    font-weight: 640;
  }

  /* The second player shows only its caption and picture. It cannot be scrolled from within, so it
     grows to the height of a tall diagram. */
  :host([twin]) .frame.frame {
    grid-template: "stage" minmax(0, 1fr) / minmax(0, 1fr);
    height: 100%;
    min-height: 0;
  }
  :host([twin][data-diagram]) .frame.frame {
    min-height: calc(var(--hb-twin-height) + var(--hb-fork-caption));
  }
  :host([twin])
    :is(.dock, .story, .stage-foot, .toast, .touch-hints, .touch-hint, .pages, .diagram-hints) {
    display: none;
  }

  /* Both runs have the same compact caption, whatever their width. */
  :host([twin]) .stage .caption-box.caption-box,
  ${COMPARING} .caption-box.caption-box {
    position: absolute;
    inset: 8px 20px auto;
    min-height: 0;
    margin: 0;
  }
  :host([twin]) .stage .caption.caption,
  ${COMPARING} .caption.caption {
    max-width: calc(100% - 96px);
    font-size: 16px;
    line-height: 22px;
  }
  :host([twin]) .stage .under.under,
  ${COMPARING} .under.under {
    margin-top: 2px;
    font-size: 13px;
    line-height: 18px;
  }
  :host([twin]) .stage.stage .picture.picture,
  ${COMPARING} .stage :is(.picture, .space-time):not([hidden]) {
    margin: var(--hb-fork-caption) 0 0;
  }
  ${COMPARING} .stage .stage-foot {
    height: var(--hb-fork-foot);
    padding: 2px 20px 0;
  }
  ${COMPARING} .help-line {
    margin-bottom: 4px;
  }
  :host([data-shape="phone"]:not([data-diagram])) .picture.picture.logs-beside {
    flex-direction: row;
    justify-content: center;
  }

  @container hb (min-width: 700px) {
    ${COMPARING} .story {
      top: -1px;
    }
    ${COMPARING} .stage .picture .diagram-hints,
    ${COMPARING}:has(.toast:not([data-empty])) .help-line {
      visibility: hidden;
    }
  }
  @container hb (min-width: 1100px) {
    ${COMPARING}:not(.panel-open) > .panel {
      visibility: hidden;
    }
    ${COMPARING} > .panel {
      position: relative;
      z-index: 20;
    }
    ${COMPARING} .panel-close {
      display: inline-flex;
      position: absolute;
      z-index: 1;
      top: 6px;
      right: 8px;
    }
    ${COMPARING} .script .panel-head {
      padding-right: 52px;
    }
    .fork:has(~ .panel) .to-panel {
      display: block;
    }
    .fork-title + .fork-title {
      padding-right: 140px;
    }
    /* A message belongs over the first run's help line, not over the second run. */
    ${COMPARING} .panel ~ .toast {
      grid-area: stage;
      inset: auto auto calc(var(--hb-fork-checks) + 48px) 20px;
      box-shadow: none;
    }
  }
  /* One run at a time: the headings are tabs, and they carry the verdicts. */
  @container hb (max-width: 999px) {
    :host(:not([twin])) .frame {
      --hb-fork-caption: 92px;
      --hb-fork-head: 48px;
      --hb-fork-checks: 0px;
    }
    ${COMPARING} > .stage {
      width: auto;
    }
    ${COMPARING} :is(.touch-hints, .touch-hint),
    .fork-checks,
    .fork:not(.shows-other) .fork-other {
      visibility: hidden;
    }
    .frame:has(> .shows-other) > .stage {
      visibility: hidden;
    }
    .fork-head {
      padding-right: 48px;
    }
    .fork-title.fork-title.fork-title {
      flex-direction: column;
      align-items: flex-start;
      justify-content: center;
      gap: 0;
      padding: 0 8px 0 16px;
      border-left: 0;
      line-height: 18px;
    }
    .fork-title[aria-pressed="true"] {
      box-shadow: inset 0 -3px 0 var(--hb-ink);
    }
    .fork > .fork-other {
      grid-column: 1 / -1;
      border-left: 0;
    }
    .parting {
      border-top: 1px solid var(--hb-line);
    }
  }
  @container hb (max-width: 699px) {
    :host(:not([twin])) .frame {
      --hb-fork-foot: 64px;
    }
    ${COMPARING} .stage .stage-foot {
      padding: 0;
    }
    ${COMPARING} .caption.caption {
      max-width: none;
    }
  }
`;
