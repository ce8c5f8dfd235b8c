// Loads the engine for a tag, and shows the progress over whatever the tag shows meanwhile.

import * as texts from "#texts";

/**
 * The picture fits the box. The progress note takes no space, and appears after a delay, so that a
 * quick load does not flash.
 */
export const LOADING_STYLE = `.box:has(>.progress){position:relative}
.box>slot::slotted(img){max-height:var(--hb-height);object-fit:contain}
.progress{position:absolute;z-index:1;bottom:8px;right:8px;display:flex;gap:8px;align-items:center;padding:4px 10px;border-radius:8px;background:#1b1f27;color:#fff;outline:1px solid #fff4;font:13px/20px var(--hb-font,system-ui,sans-serif);animation:.3s step-end hb-late}
.progress progress{width:72px;accent-color:#8db4ff}@keyframes hb-late{from{visibility:hidden}}`;

/** Returns the scenario once the engine for it has loaded. */
export async function loadWithProgress(text: string, box: HTMLElement): Promise<string> {
  const { buildFor, loadEngine, watchDownloads } = await import("../engine/engine.js");
  const note = document.createElement("label");
  const bar = document.createElement("progress");
  note.className = "progress";
  note.append(texts.loadingTheEngine, bar);
  bar.max = 100;
  const stop = watchDownloads((downloads) => {
    const percent = downloads.get(buildFor(text));
    if (percent !== undefined) bar.value = percent;
    if (!downloads.has(buildFor(text))) {
      note.remove();
      return;
    }
    // An earlier scenario of this tag may still be loading, with a note of its own.
    if (box.querySelector(":scope > .progress") === null) box.append(note);
  });
  try {
    await loadEngine(text);
    return text;
  } finally {
    stop();
    note.remove();
  }
}
