// The Code tab.

import { css } from "lit";

export const codeStyles = css`
  .program {
    display: grid;
    grid-template: auto minmax(0, 1fr) auto / minmax(0, 1fr);
    min-height: 0;
  }
  .program-tools {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 8px 10px;
    padding: 10px 20px;
    font-size: 13px;
  }
  .program-tools .filled {
    min-width: 76px;
    justify-content: center;
  }
  .other-version {
    flex-basis: 100%;
    color: var(--hb-ink-2);
  }
  .other-version .link {
    margin-inline: 4px;
    color: var(--hb-ink);
  }
  .program-links {
    display: flex;
    flex-wrap: wrap;
    gap: 0 14px;
    margin-left: auto;
  }
  .code-divider {
    position: absolute;
    z-index: 3;
    inset: 0 auto 0 -5px;
    width: 9px;
    cursor: col-resize;
    touch-action: none;
    outline-offset: -3px;
  }
  .code-divider::after {
    content: "";
    position: absolute;
    inset: calc(50% - 20px) 2px;
    border-radius: 3px;
    background: var(--hb-edge);
  }
  .code-divider:hover::after {
    background: var(--hb-ink-2);
  }
  .program-tools label {
    color: var(--hb-ink-2);
  }
  .program-tools select {
    height: 32px;
    max-width: min(140px, 28vw);
    margin-left: 4px;
    padding: 0 4px;
    border: 1px solid var(--hb-edge);
    border-radius: 6px;
    background: var(--hb-bg);
    color: var(--hb-ink);
    font: inherit;
  }
  .program-editor {
    overflow: hidden auto;
    padding-top: 6px;
    border-block: 1px solid var(--hb-line);
    background: var(--hb-stage);
    scrollbar-width: thin;
  }
  .program-editor .cm-content {
    font-variant-ligatures: none;
  }
  .program-editor .cm-line:has(.cm-lintRange-error, .cm-lintPoint-error) {
    background: color-mix(in srgb, var(--hb-bad) 12%, transparent);
    box-shadow: inset 3px 0 0 var(--hb-bad);
  }
  .program-editor .cm-editor .cm-panels {
    top: -6px !important;
    margin-top: -6px;
    border-color: var(--hb-line);
    background: var(--hb-bg);
    color: var(--hb-ink-2);
    z-index: 2;
  }
  .program-editor .cm-editor .cm-panel.cm-search {
    padding: 6px 36px 6px 20px;
  }
  .program-editor .cm-editor .cm-panel.cm-search label {
    font-size: 12px;
  }
  .program-editor .cm-editor :is(.cm-textfield, .cm-button) {
    height: 28px;
    padding: 0 8px;
    border: 1px solid var(--hb-edge);
    border-radius: 6px;
    background: var(--hb-bg);
    color: var(--hb-ink);
    font-size: 13px;
  }
  .program-editor .cm-editor .cm-panel.cm-search [name="close"] {
    top: 6px;
    right: 8px;
    width: 28px;
    height: 28px;
    font-size: 18px;
  }
  .program-editor .cm-editor .cm-searchMatch {
    background: color-mix(in srgb, var(--hb-focus) 18%, transparent);
  }
  .program-editor .cm-editor .cm-searchMatch-selected {
    outline: 1.5px solid var(--hb-focus);
  }
  .program-verdict .stack {
    display: flex;
    flex-wrap: wrap;
    gap: 0 14px;
  }
  .program-verdict {
    max-height: 28svh;
    overflow: hidden auto;
    padding: 8px 20px;
    color: var(--hb-ink-2);
    font-size: 13px;
    line-height: 20px;
    overflow-wrap: anywhere;
    outline-offset: -2px;
    scrollbar-width: thin;
  }
  .program-verdict p {
    display: flex;
    gap: 8px;
  }
  .program-verdict .icon {
    flex: none;
    margin-top: 2px;
  }
  .program-verdict strong,
  .program-verdict dd,
  .program-verdict .invalid {
    color: var(--hb-ink);
  }
  .program-verdict .invalid strong {
    color: var(--hb-bad);
  }
  .program-verdict .valid,
  .program-verdict .valid strong {
    color: var(--hb-good);
  }
  .program-verdict dl {
    display: grid;
    grid-template-columns: max-content minmax(0, 1fr);
    gap: 0 14px;
    margin-top: 6px;
    font-variant-numeric: tabular-nums;
  }
`;
