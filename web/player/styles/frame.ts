// The layout of the header, the stage, the panel and the dock at each width. Colours come from the
// tokens in the pictures' style sheet.

import { css } from "lit";

export const frameStyles = css`
  :host {
    display: block;
    container: hb / inline-size;
    color-scheme: light dark;
    color: var(--hb-ink);
    background: var(--hb-bg);
    font: 400 14px/20px var(--hb-font, system-ui, sans-serif);
    font-variant-numeric: tabular-nums;
    -webkit-text-size-adjust: 100%;
    --hb-head: 56px;
    /* The height that the page's own header, and any strip above it, leave. */
    --hb-screen: calc(100svh - var(--hb-site-head, 0px) - var(--hb-strip, 0px));
  }
  :host([site]) {
    --hb-head: 44px;
  }
  :host([data-dropping]) {
    outline: 3px solid var(--hb-focus);
    outline-offset: -3px;
  }
  :host([hidden]) {
    display: none;
  }
  :host([data-theme="light"]) {
    color-scheme: light;
  }
  :host([data-theme="dark"]) {
    color-scheme: dark;
  }
  :host([lab]) {
    min-height: var(--hb-screen);
  }
  .frame {
    position: relative;
    display: grid;
    grid-template:
      "head head" var(--hb-head)
      "stage panel" minmax(0, 1fr)
      "peek panel" auto
      "dock dock" 148px / minmax(0, 1fr) 396px;
    min-height: 420px;
    outline: none;
  }
  :host([lab]) .frame {
    height: var(--hb-screen);
    min-height: 600px;
  }
  :host(:not([lab])) .frame {
    grid-template:
      "stage" minmax(0, 1fr)
      "dock" 148px / minmax(0, 1fr);
    height: var(--hb-height, 560px);
  }
  :host([panel]) .frame.frame {
    grid-template:
      "stage panel" minmax(0, 1fr)
      "dock dock" 148px / minmax(0, 1fr) 396px;
  }
  .head {
    grid-area: head;
    display: flex;
    align-items: center;
    gap: 12px;
    padding: 0 20px 0 24px;
    border-bottom: 1px solid var(--hb-line);
    min-width: 0;
  }
  .stage {
    grid-area: stage;
    position: relative;
    display: grid;
    grid-template: minmax(0, 1fr) auto / minmax(0, 1fr);
    background: var(--hb-stage);
    min-width: 0;
    overflow: hidden;
  }
  .panel {
    grid-area: panel;
    display: grid;
    grid-template: minmax(0, 1fr) auto / minmax(0, 1fr);
    border-left: 1px solid var(--hb-line);
    background: var(--hb-bg);
    min-width: 0;
    min-height: 0;
  }
  .peek {
    grid-area: peek;
    display: none;
  }
  .dock {
    grid-area: dock;
    display: grid;
    grid-template: minmax(0, 1fr) / 296px minmax(0, 1fr);
    border-top: 1px solid var(--hb-line);
    min-width: 0;
  }
  .phone-only {
    display: none !important;
  }

  @container hb (min-width: 1440px) {
    .frame {
      grid-template-columns: minmax(0, 1fr) 440px;
    }
  }

  /* Code needs more room than prose. */
  @container hb (min-width: 1100px) {
    :host([lab]:not([data-talk])) .frame:has(#pane-code:not([hidden])):not(:has(.fork)) {
      grid-template-areas: "head head" "stage panel" "peek panel" "dock panel";
      grid-template-columns: minmax(0, 1fr) min(42%, 720px);
    }
  }

  /* The panel becomes a drawer with the peek in its place. */
  @container hb (max-width: 1099px) {
    :host([lab]) .frame,
    .frame {
      grid-template:
        "head" var(--hb-head)
        "stage" minmax(0, 1fr)
        "peek" 44px
        "dock" 148px / minmax(0, 1fr);
    }
    :host([panel]) .frame.frame {
      grid-template:
        "stage" minmax(0, 1fr)
        "peek" 44px
        "dock" 148px / minmax(0, 1fr);
    }
    .peek {
      display: flex;
    }
    .panel {
      position: absolute;
      z-index: 20;
      top: var(--hb-head);
      right: 0;
      bottom: 148px;
      width: min(420px, 100%);
      visibility: hidden;
      opacity: 0;
      transition: opacity 120ms cubic-bezier(0.2, 0, 0, 1);
    }
    .panel-open .panel {
      visibility: visible;
      opacity: 1;
    }
    .panel-close.panel-close {
      display: inline-flex;
      position: absolute;
      z-index: 1;
      top: 6px;
      right: 8px;
    }
    .script .panel-head {
      padding-right: 52px;
    }
  }

  @container hb (max-width: 699px) {
    :host([lab]) .frame {
      grid-template:
        "head" minmax(44px, auto)
        "stage" minmax(0, 1fr)
        "peek" 44px
        "dock" auto / minmax(0, 1fr);
      min-height: 520px;
      padding-bottom: env(safe-area-inset-bottom);
    }
    /* When zoomed in or in landscape, scroll rather than shrink. */
    @media (max-height: 559px), (max-height: 759px) and (pointer: fine) {
      :host([lab]) .frame {
        min-height: 780px;
      }
    }
    .head {
      padding: 0 4px 0 16px;
      gap: 8px;
    }
    .wide-only {
      display: none !important;
    }
    .phone-only {
      display: inline-flex !important;
    }
    .dock {
      grid-template: 92px auto / minmax(0, 1fr);
    }
    .panel {
      top: 20%;
      bottom: 0;
      width: 100%;
      border-left: 0;
      border-top: 1px solid var(--hb-edge);
    }
  }

  @media print, (prefers-reduced-motion: reduce) {
    * {
      animation: none !important;
      transition: none !important;
    }
  }
`;
