// The playground's buttons and dialogs: new scenario, settings, requests and the language reference.

import { css } from "lit";

export const playgroundStyles = css`
  .editing-hint {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 12px;
    padding: 0 20px;
    border-top: 1px solid var(--hb-line);
    color: var(--hb-ink-2);
    font-size: 13px;
  }
  .editing-hint .plain {
    display: flex;
    align-items: center;
    gap: 6px;
  }
  .rows .row:not(.ghost, .violated):hover {
    background: var(--hb-sunken);
  }
  [aria-disabled="true"] {
    cursor: default;
    opacity: 0.45;
  }
  .refused {
    font-weight: 560;
  }
  .dialog-body p:is([role="status"], [role="alert"]):empty {
    position: absolute;
  }

  /* Their lists shrink while they are searched, so they hang from the top. */
  dialog.new,
  dialog.reference {
    width: min(820px, calc(100vw - 24px));
    margin-top: 24px;
  }
  .protocol-list {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(300px, 100%), 1fr));
    gap: 8px;
  }
  .protocol-list button {
    display: grid;
    align-content: start;
    gap: 2px;
    width: 100%;
    height: 100%;
    padding: 10px 12px;
    border: 1px solid var(--hb-line);
    border-radius: 8px;
    background: var(--hb-stage);
    text-align: left;
  }
  .protocol-list button:hover {
    border-color: var(--hb-ink);
  }
  .protocol-list strong {
    font-weight: 640;
  }
  .protocol-list span,
  .setting-about {
    color: var(--hb-ink-2);
    font-size: 13px;
    line-height: 18px;
  }
  .reference-rows {
    display: grid;
    grid-template-columns: minmax(0, 2fr) minmax(0, 3fr);
    font-size: 13px;
  }
  .reference-rows > * {
    padding: 6px 0;
    border-top: 1px solid var(--hb-line);
    overflow-wrap: anywhere;
  }
  .reference-rows dt {
    display: grid;
    align-content: start;
    padding-right: 16px;
  }
  .reference-rows dt code {
    padding-left: 2ch;
    text-indent: -2ch;
  }
  .reference-rows dd {
    color: var(--hb-ink-2);
  }

  /* These dialogs are about the picture, so they leave it in view: as a sheet over the dock, or in
     the place of the side panel. */
  dialog:is(.settings, .why, .why-not, .inspect):modal {
    width: 100vw;
    max-width: none;
    max-height: max(34svh, 240px);
    margin: auto 0 0;
    border-width: 1px 0 0;
    border-radius: 8px 8px 0 0;
  }
  dialog.settings:modal {
    max-height: 62svh;
    scroll-padding: 112px 0 72px;
  }
  dialog:is(.settings, .why, .why-not, .inspect)::backdrop {
    opacity: 0;
  }
  @media (min-width: 1100px) {
    dialog:is(.settings, .why, .why-not, .inspect):modal {
      width: 396px;
      max-height: calc(100vh - var(--hb-head));
      margin: var(--hb-head) 0 auto auto;
      border-width: 1px 0 1px 1px;
      border-radius: 0;
    }
    dialog.settings:modal {
      height: 100vh;
    }
  }
  .pane > .settings {
    overflow: hidden auto;
    scroll-padding: 56px 0 72px;
    scrollbar-width: thin;
  }
  .pane > .settings .dialog-head {
    min-height: 44px;
  }
  .settings .dialog-body {
    display: flex;
    flex-direction: column;
    gap: 10px;
    min-height: 100%;
    padding-block: 0;
  }
  .settings .dialog-head,
  .settings-foot {
    position: sticky;
    z-index: 1;
    margin-inline: -20px;
    padding: 8px 12px 8px 20px;
    background: var(--hb-bg);
  }
  .settings .dialog-head {
    top: 0;
    border-bottom: 1px solid var(--hb-line);
  }
  .settings-foot {
    bottom: 0;
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: flex-end;
    gap: 0 12px;
    margin-top: auto;
    border-top: 1px solid var(--hb-edge);
    font-size: 13px;
    line-height: 18px;
    overflow-wrap: anywhere;
  }
  .settings-foot > p {
    flex: 1 1 0;
  }
  .settings-foot .button {
    flex: none;
  }
  /* Beside the measurements there is no room for more, and each change has a toast with Undo. */
  .pane .settings-foot:has(dl):has(> p:empty) > .button {
    display: none;
  }
  /* A sheet has no room for the measurements, and the picture above it shows them. */
  @media (max-width: 1099px) {
    dialog .settings-readings,
    dialog .settings-foot:has(> p:empty):has(> [aria-disabled="true"]) {
      display: none;
    }
    dialog.settings:modal:has(.controls) {
      max-height: 50svh;
    }
  }
  .dialog-head:has(.dialog-task) {
    flex-wrap: wrap;
    row-gap: 0;
  }
  .dialog-task {
    flex-basis: 100%;
    font-size: 13px;
    line-height: 18px;
  }
  .applies {
    display: grid;
    grid-template-columns: 1fr 1fr;
    padding: 2px;
    border: 1px solid var(--hb-edge);
    border-radius: 8px;
    background: var(--hb-stage);
  }
  .applies button {
    min-height: 32px;
    border-radius: 6px;
    font-weight: 560;
  }
  .applies [aria-pressed="true"] {
    background: var(--hb-ink);
    color: var(--hb-bg);
  }
  .more-settings summary {
    padding: 4px 0;
    color: var(--hb-ink-2);
    font-size: 13px;
    cursor: pointer;
  }
  .more-settings .setting {
    margin-top: 10px;
  }
  .dialog-body .setting .setting-control input.words {
    width: 190px;
  }
  /* The setting that a hint has pointed at. */
  .setting.pointed {
    margin-inline: -10px;
    padding: 6px 10px;
    border-radius: 8px;
    background: var(--hb-sunken);
    box-shadow: inset 3px 0 0 var(--hb-ink);
  }
  .to-bugs {
    align-self: flex-end;
    z-index: 0;
  }
  .settings .dialog-body section {
    display: grid;
    gap: 10px;
    padding: 0 0 8px;
    border: 0;
  }
  .settings .to-bugs + section {
    margin-top: -34px;
  }
  .settings .dialog-body section + section {
    padding-top: 12px;
    border-top: 1px solid var(--hb-line);
  }
  .setting {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: 2px 8px;
  }
  .setting-name.mono,
  .setting-control {
    font-size: 13px;
  }
  .setting-control {
    display: flex;
    align-items: center;
    gap: 6px;
    margin-left: auto;
  }
  .dialog-body .setting .setting-control input {
    width: 76px;
    padding: 0 6px 0 8px;
  }
  .dialog-body .setting-control select {
    width: auto;
  }
  .setting-control input:invalid {
    border: 2px dashed var(--hb-ink);
  }
  .setting-unit {
    color: var(--hb-ink-2);
  }
  .setting-about {
    flex-basis: 100%;
  }
  .bug .setting-about {
    padding-left: 34px;
  }

  .request {
    display: grid;
    gap: 12px;
  }
  .request-fields {
    display: flex;
    flex-wrap: wrap;
    gap: 12px;
  }
  .request-fields label {
    display: grid;
    flex: 1 1 90px;
    gap: 4px;
    color: var(--hb-ink-2);
    font-size: 13px;
  }
  .request-fields label > * {
    color: var(--hb-ink);
  }

  @container hb (max-width: 699px) {
    .reference-rows {
      grid-template-columns: minmax(0, 1fr);
    }
    .reference-rows dd {
      padding-top: 0;
      border-top: 0;
    }
  }
`;
