// The panel's tabs, the guide's pane, goals, and how a win looks.

import { css } from "lit";

export const guideStyles = css`
  :host {
    --hb-good: var(--hb-e4-line);
    --hb-good-tint: var(--hb-e4-tint);
  }
  .panel.panel.tabbed {
    display: flex;
    flex-direction: column;
  }
  .tabs {
    display: flex;
    flex: none;
    gap: 16px;
    height: 44px;
    padding: 0 48px 0 16px;
    overflow: auto hidden;
    scrollbar-width: none;
    border-bottom: 1px solid var(--hb-line);
  }
  .tabs button {
    display: flex;
    align-items: center;
    gap: 6px;
    margin-bottom: -1px;
    border-block: 2px solid transparent;
    color: var(--hb-ink-2);
    font-weight: 560;
    outline-offset: -2px;
  }
  .tabs button:hover,
  .tabs [aria-selected="true"] {
    color: var(--hb-ink);
  }
  .tabs [aria-selected="true"] {
    border-bottom-color: var(--hb-ink);
  }
  .panel-close.panel-close {
    position: absolute;
    z-index: 2;
    top: 4px;
    right: 6px;
    height: 36px;
    background: var(--hb-bg);
  }
  /* The first row of each pane leaves room for that button. */
  .frame.panel-open
    .panel:not(:has(> .tabs))
    :is(.script .panel-head, .pane .checks > .panel-head, .program-tools) {
    padding-right: 52px;
  }
  /* A rule with :has() must end in a class. Otherwise Chromium restyles the whole player whenever the
     picture changes. */
  .panel:not(.tabbed) :is(.guide > :first-child, .guide > .eyebrow + *, .controls > :first-child) {
    padding-right: 28px;
  }
  @container hb (min-width: 700px) {
    .panel.tabbed :is(.guide > :first-child, .guide > .eyebrow + *, .controls > :first-child) {
      padding-right: 28px;
    }
  }
  .pane {
    display: grid;
    flex: 1 1 0;
    grid-template: minmax(0, 1fr) auto / minmax(0, 1fr);
    min-height: 160px;
  }
  .pane[hidden] {
    display: none;
  }
  .pane .checks.checks {
    max-height: none;
    border-top: 0;
  }
  .guide {
    position: relative;
    overflow: hidden auto;
    padding: 16px 20px 20px;
    scrollbar-width: thin;
  }
  a.button {
    color: inherit;
    text-decoration: none;
  }
  .guide-foot {
    display: flex;
    gap: 8px;
    padding: 10px 20px 14px;
    border-top: 1px solid var(--hb-line);
  }
  .next {
    justify-content: center;
    gap: 4px;
    min-width: 0;
  }
  .next span {
    overflow: hidden;
    text-overflow: ellipsis;
  }
  .next .short {
    display: none;
  }
  /* Beside the caption it must not compete with the main action. */
  .caption-tools .next.next {
    max-width: 340px;
    border-color: var(--hb-edge);
    background: none;
    color: inherit;
  }
  .guide-foot .next {
    flex: 1;
  }
  @container hb (min-width: 1100px) {
    :host(:not([data-talk])) .panel:has(.pane:not([hidden]) .guide-foot) ~ .toast.toast {
      margin-bottom: 62px;
    }
    /* Above the verdict. */
    :host(:not([data-talk])) .panel:has(#pane-code:not([hidden])) ~ .toast.toast {
      margin-bottom: 170px;
    }
  }

  .panel > .goals {
    max-height: 200px;
    overflow: hidden auto;
    padding: 8px 20px 12px;
    border-top: 1px solid var(--hb-line);
  }
  .task {
    position: relative;
    padding: 5px 0 5px 28px;
  }
  .task-mark {
    position: absolute;
    left: 0;
    display: grid;
    place-items: center;
    width: 18px;
    height: 18px;
    margin-top: 1px;
    border: 1.5px solid var(--hb-edge);
    border-radius: 50%;
  }
  .task-mark .icon {
    width: 12px;
    height: 12px;
  }
  :is(.done, .success) > .task-mark {
    border-color: var(--hb-good);
    background: var(--hb-good);
    color: var(--hb-bg);
  }
  .task-text {
    font-weight: 600;
  }
  .done .task-text {
    color: var(--hb-ink-2);
    font-weight: 400;
  }
  .task-note {
    display: block;
    min-height: 24px;
    color: var(--hb-ink-3);
    font-size: 13px;
    line-height: 24px;
  }
  .hints > * {
    margin: 6px 0;
    color: var(--hb-ink-2);
    font-size: 13px;
  }
  .hints b {
    margin-right: 2px;
    color: var(--hb-ink);
    font-weight: 600;
  }
  .hints pre {
    padding: 6px 10px;
    border-radius: 5px;
    background: var(--hb-sunken);
    color: var(--hb-ink);
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }
  .success {
    position: relative;
    margin-top: 12px;
    padding: 12px 14px 12px 42px;
    border: 1px solid var(--hb-good);
    border-radius: 8px;
    background: var(--hb-good-tint);
  }
  .success .task-mark {
    left: 14px;
  }
  .success strong {
    font-size: 15px;
    font-weight: 640;
  }
  .success p {
    color: var(--hb-ink-2);
    font-size: 13px;
  }

  .stage.won::after {
    content: "";
    position: absolute;
    inset: 0;
    border: 3px solid var(--hb-good);
    pointer-events: none;
  }
  /* The violation was the goal, so the words and buttons around it do not raise an alarm. */
  .frame.won :is(.stage, .talk-state) .violated-word {
    color: var(--hb-good);
  }
  .frame.won .button.bad {
    border-color: var(--hb-edge);
    background: var(--hb-stage);
    color: inherit;
  }
  .frame.won .verdict-icon .icon {
    color: var(--hb-ink-2);
  }
  .won-badge {
    display: flex;
    flex: none;
    align-items: center;
    gap: 6px;
    height: 28px;
    padding: 0 12px 0 8px;
    border-radius: 14px;
    background: var(--hb-good);
    color: var(--hb-bg);
    font-weight: 640;
  }
  .peek-summary {
    display: -webkit-box;
    flex: 1;
    overflow: hidden;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 2;
    line-height: 16px;
  }
  .peek-row.won {
    background: var(--hb-good-tint);
    font-weight: 640;
  }
  .peek-row .next.next {
    flex: none;
    height: 36px;
    margin-right: 12px;
    padding: 0 8px 0 12px;
  }
  .peek-row .next .long {
    display: none;
  }
  .peek-row .next .short {
    display: inline;
  }
  @container stage (max-width: 1099px) {
    .caption-tools .next .long {
      display: none;
    }
    .caption-tools .next .short {
      display: inline;
    }
  }
  /* The peek leads to the guide, and shows a win. */
  @container hb (max-width: 1099px) {
    .caption-tools .invitation,
    :host([lab]) .won-badge {
      display: none;
    }
  }
  @container hb (max-width: 699px) {
    .panel.tabbed {
      top: 0;
      border-top: 0;
    }
    .task-note.link {
      min-height: 36px;
    }
  }
`;
