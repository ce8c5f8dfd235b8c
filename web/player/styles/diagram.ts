// The stage while it shows a protocol's diagram instead of the ring and log table.

import { css } from "lit";

export const diagramStyles = css`
  /* A diagram scrolls where the ring would shrink or turn into pages. */
  :host([data-diagram]) .picture.picture.picture {
    flex-flow: column nowrap;
    justify-content: flex-start;
    align-items: center;
    overflow: hidden;
    scroll-snap-type: none;
  }
  :host([data-diagram]) .picture.picture.picture.side-by-side {
    flex-flow: row wrap;
    justify-content: center;
    align-items: flex-start;
  }
  :host([data-diagram]) .picture.picture.picture:is(.scrolls, :not(.wide)) {
    overflow-y: auto;
    scrollbar-width: thin;
  }
  :host([data-diagram][data-talk]) .picture.picture {
    margin-top: 32px;
  }
  :host([data-diagram][data-talk]) .talk-how {
    max-width: 60%;
  }
  :host([data-diagram]) .ring-box,
  :host([data-diagram]) .rack-box.rack-box {
    display: block;
    align-self: auto;
    width: auto;
  }
  :host([data-diagram]) .wide .ring-box {
    margin-block: auto;
  }
  :host([data-diagram]) .wide .rack-box.rack-box,
  :host([data-diagram]) :is(.pages, .touch-hint) {
    display: none;
  }
  :host([data-diagram]) .moving {
    inset: 0;
    transform: none;
  }
`;
