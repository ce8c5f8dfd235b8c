// The "Share and export" dialog.

import { css } from "lit";

export const exportStyles = css`
  dialog.share {
    width: min(680px, calc(100vw - 24px));
  }
  .take {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 10px;
    padding-top: 14px;
    border-top: 1px solid var(--hb-line);
  }
  .take:first-of-type {
    padding-top: 0;
    border-top: 0;
  }
  .take h3 {
    font-size: 14px;
    line-height: 20px;
    font-weight: 640;
  }
  .take .dim {
    font-size: 13px;
  }
  .snippet {
    max-height: 168px;
    margin: 0;
    padding: 10px 12px;
    overflow: auto;
    border-radius: 5px;
    background: var(--hb-sunken);
    font: 12px/18px var(--hb-mono, ui-monospace, "SF Mono", Menlo, Consolas, monospace);
    font-variant-ligatures: none;
    tab-size: 4;
  }
  .take .span {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 8px 12px;
  }
  .take .span label {
    display: flex;
    align-items: center;
    gap: 8px;
  }
  .take .span input[type="number"] {
    width: 104px;
    font: 13px/20px var(--hb-mono, ui-monospace, "SF Mono", Menlo, Consolas, monospace);
  }
  .take progress {
    flex: 1 1 160px;
    height: 8px;
    accent-color: var(--hb-ink);
  }
  .take iframe {
    width: 100%;
    height: 440px;
    border: 1px solid var(--hb-line);
    border-radius: 8px;
    background: var(--hb-stage);
  }
  .told {
    position: sticky;
    bottom: 0;
    margin: 0 -20px -20px;
    padding: 10px 20px;
    border-top: 1px solid var(--hb-line);
    background: var(--hb-bg);
    font-size: 13px;
    line-height: 20px;
  }
  .told:empty {
    display: none;
  }
`;
