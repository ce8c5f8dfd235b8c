// The content of the header and the stage.

import { css } from "lit";

export const stageStyles = css`
  .brand {
    display: flex;
    align-items: center;
    gap: 10px;
    min-height: 36px;
    color: inherit;
    text-decoration: none;
    font-weight: 640;
    font-size: 15px;
  }
  .naming {
    min-width: 0;
  }
  .brand + .naming {
    margin-left: 22px;
  }
  .protocol-name,
  .head [hidden] {
    display: none;
  }
  /* Under the site's header this row is a toolbar, and its buttons are lower. */
  @media (pointer: fine) {
    :host([site]) .head-tools :is(.button, .icon-button, .views button) {
      height: 32px;
      font-size: 13px;
    }
    :host([site]) .head-tools .icon-button {
      width: 32px;
    }
  }
  h1 {
    font-size: 15px;
    font-weight: 640;
    min-width: 0;
  }
  .title {
    display: flex;
    align-items: center;
    gap: 8px;
    max-width: 100%;
    min-height: 36px;
    font-weight: 640;
    line-height: 18px;
    text-align: start;
  }
  .head span {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  /* A long title wraps to two lines. */
  .title.title span {
    display: -webkit-box;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 2;
    white-space: normal;
  }
  /* The subtitle takes the space that the title leaves. */
  .made-of {
    container: made-of / inline-size;
    flex: 1 1 0;
    color: var(--hb-ink-3);
    font-size: 13px;
  }
  .made-of p {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    column-gap: 14px;
    /* Clips the separator at the start of a line, but not the focus ring. */
    overflow: hidden;
    margin: -4px;
    padding: 4px;
  }
  .seed.seed {
    position: relative;
    overflow: visible;
    display: flex;
    align-items: center;
    gap: 2px;
  }
  .protocol + .seed::before {
    content: "·";
    position: absolute;
    left: -9px;
  }
  @container made-of (max-width: 149px) {
    .made-of p {
      display: none;
    }
  }
  .head-tools {
    display: flex;
    align-items: center;
    gap: 12px;
    margin-left: auto;
    flex: none;
  }
  .head-tools .share {
    gap: 0.3em;
  }

  .stage.violated::after {
    content: "";
    position: absolute;
    inset: 0;
    border: 3px solid var(--hb-bad);
    pointer-events: none;
  }
  .still-note {
    padding: 12px 28px;
    border-bottom: 1px solid var(--hb-line);
    font-weight: 560;
  }
  .stage[aria-busy="true"] > * {
    visibility: hidden;
  }
  /* It appears late, so that a quick load does not flash. */
  .loading {
    position: absolute;
    z-index: 5;
    top: 50%;
    left: 50%;
    translate: -50% -50%;
    display: flex;
    gap: 10px;
    align-items: center;
    padding: 8px 14px;
    border: 1px solid var(--hb-ink-3);
    border-radius: 8px;
    background: var(--hb-bg);
    color: var(--hb-ink);
    font-size: 13px;
    white-space: nowrap;
    animation: 0.3s step-end late;
  }
  .loading progress {
    width: 96px;
    accent-color: var(--hb-ink);
  }
  @keyframes late {
    from {
      visibility: hidden;
    }
  }
  .caption-box {
    position: absolute;
    z-index: 1;
    inset: 18px 28px auto;
    pointer-events: none;
  }
  .caption {
    font-size: 26px;
    line-height: 32px;
    font-weight: 660;
    letter-spacing: -0.018em;
    text-wrap: balance;
    /* Leave space on the right for the caption controls. */
    max-width: min(27em, calc(100% - 112px));
  }
  .under {
    margin-top: 6px;
    font-size: 15px;
    line-height: 22px;
    color: var(--hb-ink-2);
    max-width: 54em;
    text-wrap: pretty;
  }
  /* These fade in during playback, but not after a seek. They are transitions, because a suppressed
     animation would start as soon as it is allowed. */
  .caption,
  .under,
  .row.fresh,
  .hb-cell {
    transition: opacity 160ms cubic-bezier(0.2, 0, 0, 1);
  }
  .hb-crown,
  .hb-accused {
    transform-box: fill-box;
    transform-origin: center;
    transition:
      opacity 240ms cubic-bezier(0.2, 0, 0, 1),
      transform 240ms cubic-bezier(0.2, 0, 0, 1);
  }
  @starting-style {
    .caption,
    .under,
    .row.fresh,
    .hb-cell,
    .hb-crown,
    .hb-accused {
      opacity: 0;
    }
    .hb-crown,
    .hb-accused {
      transform: scale(1.25);
    }
  }
  :host([data-still]) :is(.caption, .under, .hb-cell, .hb-crown, .hb-accused) {
    transition: none;
  }
  .story {
    position: absolute;
    top: 5px;
    right: -6px;
    display: flex;
    align-items: center;
    gap: 2px;
    color: var(--hb-ink-3);
    font-size: 13px;
    pointer-events: auto;
  }
  .picture {
    position: relative;
    display: flex;
    justify-content: center;
    align-items: flex-end;
    margin-top: 96px;
    min-width: 0;
    min-height: 0;
  }
  /* The clients' labels extend a little under the help line. */
  :host([data-shape="wide"]) .picture {
    margin: 108px 0 -12px;
  }
  .picture,
  .space-time {
    grid-area: 1 / 1;
  }
  .space-time {
    position: relative;
    margin-top: 96px;
    min-width: 0;
    min-height: 0;
    background: var(--hb-stage);
  }
  .space-time[hidden],
  .help-line[hidden],
  .pages[hidden],
  .touch-hints[hidden] {
    display: none;
  }
  .views {
    display: flex;
  }
  .views button {
    height: 36px;
    padding: 0 14px;
    border: 1px solid var(--hb-edge);
    background: var(--hb-stage);
    color: var(--hb-ink-2);
    font-weight: 560;
    font-size: 13px;
    white-space: nowrap;
  }
  .views button:first-child {
    border-radius: 8px 0 0 8px;
    border-right: 0;
  }
  .views button:last-child {
    border-radius: 0 8px 8px 0;
    border-left: 0;
  }
  .views button:hover {
    color: var(--hb-ink);
  }
  .views button[aria-pressed="true"] {
    background: var(--hb-ink);
    border-color: var(--hb-ink);
    color: var(--hb-bg);
  }
  .ring-box,
  .rack-box {
    position: relative;
    flex: none;
  }
  .ring-box {
    touch-action: pan-y;
  }
  .picture[data-armed="true"] .ring-box {
    touch-action: none;
    cursor: crosshair;
  }
  :host([data-shape="wide"]) .rack-box {
    margin-left: calc(8px * var(--hb-scale, 1));
  }
  /* Text shrinks less than the drawing, so the log table needs the gap. */
  :host([data-shape="wide"]) .small .rack-box {
    margin-left: -8px;
  }
  /* In a shrunken picture the legend's text keeps its size, so it is set tighter to fit its column. */
  .rack [data-key="key"] .hb-note {
    --shrunk: min(0px, (var(--hb-scale, 1) - 0.95) * 1px);
    letter-spacing: calc(var(--shrunk) * 4);
    translate: calc(var(--shrunk) * 40);
  }
  .picture.small [data-key="key"] {
    display: none;
  }
  .pages {
    display: none;
  }
  .ring-box[data-under="wall"],
  .ring-box[data-under="node"],
  .ring-box[data-under="message"],
  .ring-box[data-under="link"] {
    cursor: pointer;
  }
  .ring,
  .rack {
    display: block;
    overflow: visible;
    user-select: none;
  }
  .moving {
    position: absolute;
    inset: 0;
    pointer-events: none;
  }
  .node {
    outline: none;
    cursor: pointer;
  }
  .node .target {
    fill: transparent;
  }
  .node .focus {
    fill: none;
    stroke: none;
  }
  .node:focus-visible .focus {
    stroke: var(--hb-focus);
    stroke-width: 2px;
  }
  .node.pointed .focus {
    stroke: var(--hb-ink);
    stroke-width: 1px;
  }
  .ring-box[data-under="wall-end"],
  .hb-reach {
    cursor: grab;
  }
  .moving-wall [data-key="walls"] {
    visibility: hidden;
  }
  .cut-tool {
    pointer-events: none;
  }
  .cut-body {
    fill: var(--hb-stage);
    stroke: var(--hb-ink);
    stroke-width: 1.5px;
  }
  .cut-hatch {
    fill: none;
    stroke: var(--hb-ink-2);
    stroke-width: 1.25px;
  }
  .grab-tool {
    pointer-events: none;
  }
  /* A partition reaches into the corners. The buttons have a background and can stay. */
  .stage:has(.grab-tool) .touch-hints,
  .stage:has(.grab-tool, .hb-wall) .touch-hint {
    visibility: hidden;
  }
  .grab-way {
    fill: none;
    stroke: var(--hb-ink-3);
    stroke-width: 1.5px;
    stroke-dasharray: 2 5;
  }
  .grab-halo {
    fill: none;
    stroke: var(--hb-ink);
    stroke-width: 1.5px;
  }
  .grab-cross {
    fill: none;
    stroke: var(--hb-ink);
    stroke-width: 2px;
    stroke-linecap: round;
  }
  .grab-zone {
    fill: var(--hb-stage);
    stroke: var(--hb-ink-2);
    stroke-width: 1.5px;
    stroke-dasharray: 5 4;
  }
  .grab-zone.over {
    fill: var(--hb-sunken);
    stroke: var(--hb-ink);
    stroke-dasharray: none;
  }
  .grab-was {
    fill: var(--hb-stage);
    stroke: var(--hb-ink-3);
    stroke-width: 1.5px;
    stroke-dasharray: 2 4;
  }
  .grab-plate {
    fill: var(--hb-stage);
    stroke: var(--hb-ink);
    stroke-width: 1px;
    stroke-dasharray: 4 3;
  }
  .grab-words {
    fill: var(--hb-ink);
    font: 560 13px var(--hb-font, system-ui, sans-serif);
  }
  .grab-words.middle {
    text-anchor: middle;
  }
  .grab-words.mono {
    font-family: var(--hb-mono, ui-monospace, monospace);
  }
  .cut-side {
    fill: none;
    stroke: var(--hb-ink);
    stroke-width: 2px;
    stroke-dasharray: 5 4;
  }
  .cut-count {
    fill: var(--hb-ink-2);
    font: 560 13px var(--hb-font, system-ui, sans-serif);
    text-anchor: end;
    paint-order: stroke;
    stroke: var(--hb-stage);
    stroke-width: 10px;
    stroke-linejoin: round;
  }
  .cut-count.most {
    fill: var(--hb-ink);
    font-weight: 640;
  }
  .picture[inert] {
    visibility: hidden;
  }
  .starts {
    position: absolute;
    inset: 96px 28px auto;
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(max(260px, 34%), 1fr));
    gap: 12px;
  }
  .starts button {
    display: grid;
    gap: 4px;
    padding: 14px 16px;
    border: 1px solid var(--hb-edge);
    border-radius: 8px;
    background: var(--hb-stage);
    text-align: left;
  }
  .starts button:hover {
    border-color: var(--hb-ink);
  }
  .starts span {
    color: var(--hb-ink-2);
    font-size: 13px;
  }
  .stage-foot {
    padding: 0 28px 20px;
    min-width: 0;
  }
  .help-line {
    min-height: 20px;
    margin-bottom: 8px;
    color: var(--hb-ink-2);
    font-size: 13px;
    line-height: 20px;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  /* Keep the link above the drawing, which extends under it. */
  .help-line .link {
    position: relative;
    z-index: 1;
    min-height: 24px;
    margin: -2px 0;
  }
  .actions {
    display: flex;
    gap: 8px;
    min-height: 36px;
    margin: -4px;
    padding: 4px;
    overflow: auto hidden;
    scrollbar-width: none;
  }
  /* Four buttons must fit at 1280 px, so long labels are cut. */
  .actions .button {
    flex: none;
    gap: 7px;
    padding: 0 9px;
  }
  .actions .button span {
    overflow: hidden;
    text-overflow: ellipsis;
  }
  .actions:has(> :nth-child(4)) .button span {
    max-width: 24ch;
  }
  /* At a violation the other labels are short, so the fix can be longer. */
  .actions:has(> :nth-child(4)) .bad ~ .button span {
    max-width: 41ch;
  }
`;
