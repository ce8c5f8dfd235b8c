// Overrides for narrow players and forced colours. They follow the styles that they override.

import { css } from "lit";

export const narrowStyles = css`
  /* The ring goes above the log table. */
  :host([data-shape="phone"]) .picture {
    flex-direction: column;
    justify-content: flex-end;
    align-items: center;
  }

  .touch-hints,
  .touch-hint {
    display: none;
  }

  @container hb (max-width: 859px) {
    .brand + .naming {
      margin-left: 6px;
    }
    .made-of {
      display: none;
    }
    /* The protocol's name is small, above the title and within its button. */
    .protocol-name {
      position: absolute;
      display: block;
      margin-top: 4px;
      color: var(--hb-ink-2);
      font-size: 12px;
      font-weight: 560;
      line-height: 16px;
      white-space: nowrap;
      pointer-events: none;
    }
    .title {
      min-height: 43px;
      padding: 19px 0 4px;
      font-size: 14px;
    }
  }
  @container hb (max-width: 699px) {
    .brand span {
      display: none;
    }
    .head-tools {
      gap: 0;
    }
    .head .share,
    .head .icon-button {
      border-color: transparent;
      background: none;
    }
    .caption-box {
      inset: 10px 16px auto;
      padding-right: 0;
    }
    .caption {
      font-size: 19px;
      line-height: 24px;
      max-width: 17em;
    }
    /* A violation's statement is longer than most captions. */
    .caption:has(.violated-word) {
      max-width: none;
      font-size: 16px;
      line-height: 22px;
    }
    .under {
      margin-top: 2px;
      font-size: 13px;
      line-height: 18px;
    }
    /* Before the actions, within reach of a thumb and clear of the picture. */
    .story {
      position: static;
      flex: none;
      gap: 0;
      margin-right: -2px;
      font-size: 12px;
    }
    .story ~ .actions {
      padding-left: 4px;
    }
    .story .icon-button.tiny {
      width: 44px;
      height: 44px;
    }
    .story span {
      margin-inline: -12px;
      pointer-events: none;
    }
    .help-line {
      display: none;
    }
    /* There is no help line, so its link goes under the caption. */
    .under .link {
      min-height: 44px;
      margin: -12px 0;
      pointer-events: auto;
    }
    /* Room for a caption of two lines, with three more lines under it. */
    .picture,
    .space-time {
      margin-top: 116px;
    }
    /* In the corners that a ring of nodes leaves free. */
    .touch-hints {
      position: absolute;
      inset: 110px 8px auto auto;
      display: grid;
      justify-items: end;
      pointer-events: none;
    }
    .touch-hint {
      position: absolute;
      /* Beside the node in that corner, above its label. */
      inset: auto calc(50% - 50cqw + 12px) 20px auto;
      display: block;
      color: var(--hb-ink-2);
      font-size: 12px;
      line-height: 16px;
      text-align: right;
      pointer-events: none;
    }
    /* A sixth node leaves no room for the hint or the second button, which the menu also has.
       Labels keep clear of the hint: see place.rs. */
    .ring:has([data-node="n6"]) ~ .touch-hint,
    .picture:has([data-node="n6"]) ~ .touch-hints button + button {
      display: none;
    }
    /* A background keeps the buttons legible over a busy picture. */
    .touch-hints .plain {
      min-height: 44px;
      padding: 12px 4px;
      font-size: 12px;
      background: content-box var(--hb-stage);
      pointer-events: auto;
    }
    .stage-foot {
      display: flex;
      align-items: center;
      padding: 8px 0 8px;
    }
    .to-stage {
      height: 44px;
      margin-left: 16px;
    }
    .actions {
      flex: 1;
      min-width: 0;
      margin: -4px 0;
      min-height: 52px;
      padding: 4px 16px;
    }
    .actions .button {
      flex: none;
      height: 44px;
    }
    .actions kbd {
      display: none;
    }
    .peek {
      padding: 0 16px;
    }
    .transport {
      grid-row: 2;
      grid-template: 60px / auto auto auto minmax(0, 1fr) auto;
      padding: 0 14px 8px;
    }
    .round {
      width: 44px;
      height: 44px;
    }
    .round.main {
      width: 52px;
      height: 52px;
    }
    .reading {
      grid-area: 1 / 4;
      align-self: start;
      padding: 7px 0 0 10px;
    }
    .clock {
      line-height: 24px;
    }
    .clock-note {
      display: none;
    }
    .pace {
      grid-area: 1 / 4;
      align-self: end;
      padding: 0 0 4px 10px;
      font-size: 12px;
      min-width: 0;
    }
    .pace-name,
    .pace .icon {
      display: none;
    }
    .pace-value {
      font-weight: 400;
      color: var(--hb-ink-2);
    }
    .verdict-peek {
      grid-area: 1 / 5;
      display: inline-flex;
      align-items: center;
      gap: 6px;
      white-space: nowrap;
    }
  }

  /* Zoomed in to 400 %: the corners are taken. */
  @container hb (max-width: 359px) {
    .touch-hints {
      inset: 96px 12px auto auto;
      display: flex;
      gap: 16px;
    }
    .picture,
    .space-time {
      margin-top: 140px;
    }
    .touch-hint {
      display: none;
    }
  }
  /* No room for words beside the clock. */
  @container hb (max-width: 383px) {
    .verdict-peek span {
      position: absolute;
      width: 1px;
      overflow: hidden;
      clip-path: inset(50%);
    }
  }

  /* On a short phone, the log table is a second page of the stage. With a mouse or in landscape,
     the frame is taller than the window instead. */
  @container hb (max-width: 699px) {
    @media (min-height: 560px) and (max-height: 759px) and (pointer: coarse) {
      :host([data-shape="phone"]) .picture {
        flex-direction: row;
        justify-content: flex-start;
        overflow: auto hidden;
        scroll-snap-type: x mandatory;
        scrollbar-width: none;
      }
      .ring-box,
      .rack-box {
        display: grid;
        justify-items: center;
        align-self: center;
        width: 100%;
        scroll-snap-align: start;
      }
      .moving {
        inset: 0 auto auto 50%;
        transform: translateX(-50%);
      }
      /* Leave a row for the page dots. */
      .picture.picture {
        margin-bottom: 20px;
      }
      /* A horizontal swipe turns the page. */
      .ring-box {
        touch-action: pan-x pan-y;
      }
      .pages {
        position: absolute;
        z-index: 1;
        inset: auto 0 52px;
        display: flex;
        justify-content: center;
        pointer-events: none;
      }
      .pages button {
        display: grid;
        place-items: center;
        width: 44px;
        height: 28px;
        pointer-events: auto;
      }
      .pages button::before {
        content: "";
        width: 8px;
        height: 8px;
        border: 1px solid var(--hb-ink-2);
        border-radius: 50%;
      }
      .pages button[aria-current="true"]::before {
        background: var(--hb-ink-2);
      }
    }
  }

  @media (max-height: 760px) {
    @container hb (min-width: 700px) {
      .picture,
      :host([data-shape="wide"]) .picture {
        margin: 62px 0 -8px;
      }
      .space-time {
        margin-top: 62px;
      }
      .caption-box {
        inset: 10px 28px auto;
      }
      .help-line {
        margin-bottom: 4px;
      }
      .stage-foot {
        padding: 4px 28px 12px;
      }
    }
  }

  @media (forced-colors: active) {
    .round.main,
    .button.filled,
    .playhead span {
      forced-color-adjust: none;
      background: CanvasText;
      color: Canvas;
    }
    .row.you,
    .row.violated {
      border-left: 3px solid CanvasText;
    }
  }
`;
