// The content of the stage under its caption.

import { css } from "lit";

export const stageStyles = css`
  .still-note {
    padding: 12px 28px;
    border-bottom: 1px solid var(--hb-line);
    font-weight: 560;
  }
  .stage[aria-busy="true"] > * {
    visibility: hidden;
  }
  .stage > .awaited.awaited {
    position: absolute;
    inset: 0;
    width: min(100% - 32px, 560px);
    height: 90%;
    margin: auto;
    object-fit: contain;
    visibility: visible;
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
  .frame:has(.awaited) ~ .loading {
    top: 72px;
    left: auto;
    right: 16px;
    translate: none;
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
  .picture,
  .space-time,
  .sequence {
    grid-area: 2 / 1;
    position: relative;
    min-width: 0;
    min-height: 0;
  }
  .picture {
    display: flex;
    justify-content: safe center;
    align-items: safe center;
    scrollbar-width: thin;
  }
  .picture.has-gutter {
    overflow: auto;
    scrollbar-gutter: stable;
  }
  .space-time,
  .sequence {
    background: var(--hb-stage);
  }
  .space-time[hidden],
  .sequence[hidden],
  .pages[hidden] {
    display: none;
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
  /* A transparent fill would be painted, which takes long with a thousand nodes. */
  .node .target {
    fill: none;
    pointer-events: all;
  }
  .node .focus {
    fill: none;
  }
  .node:not(:focus-visible, .pointed) .focus {
    display: none;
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
  /* A partition reaches into the corners. */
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
    inset: 80px 24px auto;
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
`;
