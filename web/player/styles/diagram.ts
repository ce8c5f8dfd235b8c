// The stage while it shows a protocol's diagram instead of the ring and log table.

import { css, unsafeCSS } from "lit";

/** A player with a diagram, and with the caption above it. */
const CAPTIONED = unsafeCSS(":host([data-diagram]:not([twin], [data-talk]))");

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
  /* A diagram reaches its top edge, so the caption gets a row of its own. The row grows only for
     unusually long captions. */
  ${CAPTIONED} .stage {
    grid-template-rows: auto minmax(0, 1fr) auto;
  }
  ${CAPTIONED} .caption-box {
    position: relative;
    inset: 0;
    min-height: 80px;
    margin: 14px 28px 2px;
  }
  ${CAPTIONED} .picture.picture,
  ${CAPTIONED} .space-time {
    grid-area: 2 / 1;
    margin: 0;
  }
  ${CAPTIONED} .stage-foot {
    grid-area: 3 / 1;
  }
  @container hb (min-width: 700px) {
    ${CAPTIONED} .caption {
      max-width: calc(100% - 112px);
      font-size: 22px;
      line-height: 27px;
    }
    ${CAPTIONED} .under {
      max-width: none;
      margin-top: 4px;
    }
    ${CAPTIONED} .story {
      top: 0;
    }
    ${CAPTIONED} .stage-foot {
      padding-block: 4px 14px;
    }
    @media (max-height: 760px) {
      ${CAPTIONED} .caption-box {
        min-height: 53px;
        margin-top: 8px;
      }
    }
  }
  @container hb (max-width: 699px) {
    ${CAPTIONED} .caption-box {
      min-height: 86px;
      margin: 10px 16px 2px;
    }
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
  :host([data-diagram]) :is(.pages, .touch-hints, .touch-hint) {
    display: none;
  }
  :host([data-diagram]) .moving {
    inset: 0;
    transform: none;
  }

  /* A diagram has no free corners, so the hints follow its last panel. */
  .diagram-hints {
    display: none;
  }
  ${CAPTIONED} .picture:not(.wide) .diagram-hints {
    display: flex;
    flex: none;
    align-items: center;
    gap: 12px;
    width: 100%;
    padding: 0 10px 0 14px;
    color: var(--hb-ink-2);
    font-size: 12px;
  }
  .diagram-hints p {
    flex: 1;
  }
  .diagram-hints .plain {
    min-width: 44px;
    min-height: 44px;
    padding: 0 4px;
    font-size: 12px;
  }
`;
