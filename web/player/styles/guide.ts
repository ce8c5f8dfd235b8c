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
    gap: 24px;
    height: 44px;
    padding: 0 20px;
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
  .tabbed .panel-close.panel-close {
    top: 0;
    height: 44px;
    border-color: transparent;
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
  .pane .script .panel-head {
    padding-right: 20px;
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
  .stage.won .button.bad {
    border-color: var(--hb-edge);
    background: var(--hb-stage);
    color: inherit;
  }
  .frame.won .verdict-peek :is(.icon, span) {
    color: var(--hb-ink-2);
  }
  .finish {
    position: relative;
    z-index: 1;
    float: right;
    display: flex;
    gap: 8px;
    max-width: 70%;
    margin: -7px 0 7px 12px;
    font-size: 13px;
  }
  .finish .next.next {
    height: 28px;
    padding: 0 6px 0 10px;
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
  .finish ~ .actions {
    clear: both;
  }
  .peek-summary {
    display: -webkit-box;
    flex: 1;
    overflow: hidden;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 2;
    line-height: 16px;
  }
  .guide-peek.won {
    gap: 8px;
    background: var(--hb-good-tint);
    font-weight: 640;
  }
  @container hb (max-width: 699px) {
    /* The peek shows the win, and Next is the first of the actions. */
    .finish {
      flex: none;
      margin: 0;
      font-size: 14px;
    }
    .finish .next.next {
      height: 44px;
      margin-left: 4px;
    }
    .won-badge {
      display: none;
    }
    .panel.tabbed {
      top: 0;
      border-top: 0;
    }
    .task-note.link {
      min-height: 36px;
    }
  }
`;
