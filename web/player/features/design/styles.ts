// The design editor's row of parts and its pane.

import { css } from "lit";

export const designStyles = css`
  .design-add {
    grid-area: 3 / 1;
    display: flex;
    align-items: center;
    gap: 6px;
    flex-wrap: wrap;
    padding: 6px 20px 10px;
    overflow: auto hidden;
    scrollbar-width: thin;
    font-size: 13px;
  }
  .design-add > span {
    margin-right: 4px;
    color: var(--hb-ink-2);
    font-weight: 640;
  }
  :is(.design-add, .design) .button {
    gap: 6px;
    height: 32px;
    padding: 0 11px;
  }
  :host([data-talk]) .design-add,
  .picture[inert] ~ .design-add {
    display: none;
  }

  .stage:has(> .design-add) .help-line.notice {
    grid-area: 2 / 1 / 3 / 2;
  }
  .design-wire {
    fill: none;
    stroke: var(--hb-ink);
    stroke-width: 2px;
    stroke-dasharray: 6 4;
    pointer-events: none;
  }

  .design {
    --target: 28px;
    display: flex;
    flex-direction: column;
    min-height: 0;
    font-size: 13px;
  }
  .design :is(h2, h3) {
    font-size: 13px;
    font-weight: 640;
  }
  .design-bar,
  .design-foot {
    display: flex;
    flex: none;
    align-items: center;
  }
  .design-bar {
    gap: 16px;
    height: 44px;
    padding: 0 52px 0 20px;
  }
  .design-bar > :first-child {
    display: flex;
    align-items: center;
    gap: 4px;
    margin-right: auto;
  }
  .design-bar h2:first-child {
    font-size: 15px;
  }
  .design-foot {
    flex-wrap: wrap;
    gap: 0 6px;
    padding: 6px 12px 6px 20px;
    border-top: 1px solid var(--hb-line);
  }
  .design .design-foot label {
    gap: 2px;
    margin-left: auto;
  }
  .design-body {
    position: relative;
    flex: 1 1 0;
    overflow: hidden auto;
    padding: 4px 20px 16px;
    outline-offset: -2px;
    scrollbar-width: thin;
  }
  .design [inert] {
    opacity: 0.45;
  }
  .design-mention {
    margin: 0;
    padding: 8px 20px;
    border-top: 1px solid var(--hb-line);
    background: var(--hb-sunken);
    font-size: 13px;
    line-height: 18px;
  }
  .design-errors {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
    margin: 0 20px 8px;
    padding: 10px 12px;
    border: 1px dashed var(--hb-ink);
    border-radius: 8px;
  }
  .design-section {
    margin-top: 8px;
    padding-top: 6px;
    border-top: 1px solid var(--hb-line);
  }
  .design-body > .design-section:first-child {
    margin: 0;
    padding: 0;
    border: 0;
  }
  .design-row,
  .design label {
    display: flex;
    align-items: center;
    gap: 0 8px;
    min-height: var(--target);
  }
  .design-row {
    flex-wrap: wrap;
  }
  .design-row > :first-child,
  .design-head .dim {
    flex: 1 1 0;
    min-width: 0;
    overflow-wrap: anywhere;
  }
  .design-links {
    display: flex;
    gap: 16px;
    line-height: 28px;
  }
  .design-key button {
    display: flex;
    align-items: center;
    gap: 4px;
    padding-left: 12px;
  }
  .design-table + .design-table {
    margin-top: 6px;
  }
  .design-table .design-name {
    font-weight: 600;
  }
  .design-about {
    margin-bottom: 6px;
    color: var(--hb-ink-2);
    font-size: 12px;
    line-height: 16px;
  }
  .design summary {
    color: var(--hb-ink-2);
    line-height: var(--target);
    cursor: pointer;
  }
  .design-head {
    flex-wrap: nowrap;
    gap: 6px;
    margin-bottom: 8px;
  }
  .design-head .dim {
    min-width: max-content;
  }
  .design-head .icon-button {
    width: 32px;
    height: 32px;
  }

  .design input {
    margin: 0;
    accent-color: var(--hb-ink);
  }
  .design [type="checkbox"] {
    flex: none;
    width: 18px;
    height: 18px;
    margin: 3px;
  }
  .design [type="range"] {
    flex-basis: 100%;
    height: calc(var(--target) - 4px);
  }
  .design :is(.design-name, [type="number"], select) {
    height: calc(var(--target) - 2px);
    padding: 0 4px;
    border: 1px solid transparent;
    border-radius: 5px;
    background: var(--hb-bg);
  }
  .design :is(.design-name, [type="number"], select):is(:hover, :focus) {
    border-color: var(--hb-edge);
    background: var(--hb-stage);
  }
  .design :is(.design-name, select) {
    field-sizing: content;
  }
  .design-name {
    min-width: 44px;
    max-width: 100%;
    margin-left: -5px;
    text-decoration: underline dotted var(--hb-edge);
    text-underline-offset: 3px;
  }
  .design :is(.design-head, .design-title) .design-name {
    height: 32px;
    margin-left: -5px;
    font-size: 20px;
    font-weight: 700;
  }
  .design-title .design-name {
    flex: 0 1 auto;
  }
  /* A display name may be long, so it has a line of its own. */
  .design-head:has(+ .design-identifier) {
    flex-wrap: wrap;
  }
  .design-head:has(+ .design-identifier) .design-name {
    flex-basis: 100%;
  }
  .design .plain[hidden] {
    display: none;
  }
  .head .save-status {
    color: var(--hb-ink-3);
    font-weight: 400;
    white-space: nowrap;
  }
  .save-status.save-status.refused {
    color: var(--hb-bad);
    font-weight: 640;
  }
  .design-library li {
    flex-wrap: nowrap;
  }
  .saved-design {
    display: grid;
    min-height: 44px;
    margin-left: -8px;
    padding: 3px 8px;
    border-radius: 6px;
    text-align: left;
  }
  .saved-design:is(:enabled:hover, [aria-current="true"]) {
    background: var(--hb-sunken);
  }
  .saved-design strong {
    font-weight: 640;
  }
  .saved-design span {
    color: var(--hb-ink-2);
    font-size: 12px;
    line-height: 16px;
  }
  .design-number {
    display: flex;
    align-items: center;
    gap: 2px;
    font-weight: 600;
  }
  .design-number input {
    width: 9ch;
    text-align: right;
    appearance: textfield;
  }
  .design-number input::-webkit-inner-spin-button {
    display: none;
  }
  .design-number input::placeholder {
    color: var(--hb-ink-2);
  }
  .design .design-number input:invalid {
    border: 2px dashed var(--hb-ink);
  }
  .design-number span:not(:empty) {
    margin-right: 4px;
  }
  .design-number input:placeholder-shown:not(:focus) + span {
    display: none;
  }
  .design-number .icon-button.tiny {
    font: 15px/1 var(--hb-font, system-ui, sans-serif);
    border-color: var(--hb-line);
    background: var(--hb-stage);
  }

  .design-steps button {
    display: flex;
    align-items: center;
    gap: 8px;
    width: 100%;
    min-height: calc(var(--target) - 4px);
    padding-right: 5px;
    border-radius: 5px;
    color: var(--hb-ink-2);
    text-align: left;
  }
  .design-steps button::before {
    content: counter(list-item) / "";
    min-width: 1ch;
  }
  .design-steps button:hover {
    background: var(--hb-sunken);
    color: var(--hb-ink);
  }
  .design-steps span {
    flex: 1;
    overflow-wrap: anywhere;
  }
  .design-parts {
    display: flex;
    flex-wrap: wrap;
    gap: 6px;
    padding-block: 4px;
  }
  .design-parts .dim {
    font-weight: 400;
  }

  /* Beside a lesson's outline, the row still fits on one line. */
  @container stage (min-width: 700px) and (max-width: 859px) {
    .design-add {
      gap: 4px;
    }
    .design-add .button {
      padding: 0 6px;
    }
  }
  @media (pointer: coarse) {
    .design {
      --target: 44px;
    }
    :is(.design-add, .design) :is(.button, .plain, .icon-button.icon-button) {
      min-width: 44px;
      flex: none;
      height: 44px;
    }
  }
  /* A design's header has more controls for the toast to keep clear of. */
  @container hb (min-width: 960px) {
    :host([lab]:not([data-talk])) .head:has(.design-question) ~ .toast {
      max-width: max(220px, 100% - 212px - 720px);
    }
  }
  /* The picture gets the room that prose would need. */
  @container hb (min-width: 1100px) {
    .frame.designing:not(.led) {
      --hb-panel: 344px;
    }
  }
  /* On a tablet the pane goes beside the picture, and on a phone below it, so that edits can be seen. */
  @container hb (min-width: 700px) and (max-width: 1099px) {
    .frame.designing {
      --hb-panel: 344px;
    }
    .frame.designing > .panel {
      width: var(--hb-panel);
    }
  }
  /* Only a phone needs this button, because it hides the Add row while the pane is open. */
  @container hb (min-width: 700px) {
    .design .add-part {
      display: none;
    }
  }
  @container hb (max-width: 699px) {
    .design-add {
      flex-wrap: nowrap;
      padding: 4px 16px;
      border-top: 1px solid var(--hb-line);
      background: var(--hb-bg);
    }
    .frame.designing > .panel.tabbed {
      top: 45svh;
      border-top: 1px solid var(--hb-edge);
    }
    .frame.designing > .stage {
      height: calc(45svh - var(--hb-head));
    }
    .frame.designing :is(.design-add, .dock) {
      display: none;
    }
    .frame.designing.led > .panel.tabbed {
      top: 0;
    }
    .design-bar {
      padding-right: 20px;
    }
  }
`;
