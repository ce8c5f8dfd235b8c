// Keeps the address bar a link to what is on stage. While the scenario is the one that the address
// opened, the address stays as it is; after an edit it holds the scenario itself.

import { Engine } from "../engine/engine.js";
import { holdsRun } from "../engine/opening.js";
import type { HappensBefore } from "../player/element/player.js";
import HOME from "./guides/home.hb?raw";

/** The home page or a scenario's name. Other addresses, such as a lesson's, say more than a link to
 * the scenario could. */
const REPLACEABLE = /^\/?[\w-]*$/;

export class EditedAddress {
  readonly #player: HappensBefore;
  /** The address that opened the run, and the scenario that it stands for. */
  #opened = { fragment: "", text: HOME };
  /** The scenario that the address stands for now. */
  #linked = HOME;

  constructor(player: HappensBefore) {
    this.#player = player;
    player.addEventListener("ready", () => {
      const fragment = window.location.hash.slice(1);
      // A new scenario or a dropped file has no address of its own yet.
      this.#opened = { fragment, text: fragment === "" ? HOME : player.scenario };
      this.#linked = this.#opened.text;
    });
  }

  /** Updates the address if the scenario has changed. It adds no entry to the browser's history. */
  async follow(): Promise<void> {
    const { scenario, recording, guide } = this.#player;
    const text = guide?.isDemonstrating ? HOME : scenario;
    const { href, hash, pathname, search } = window.location;
    // The link to someone's answer must not take on the viewer's edits.
    const isReplaceable =
      !guide?.origin && (REPLACEABLE.test(hash.slice(1)) || holdsRun(hash.slice(1)));
    if (text === this.#linked || recording !== undefined || !isReplaceable) return;
    this.#linked = text;
    // If the address changes during a reload, Chromium drops the entry's state, and the edit with it.
    let isUnloading = false;
    const noteUnloading = (): void => void (isUnloading = true);
    window.addEventListener("beforeunload", noteUnloading);
    try {
      const fragment = text === this.#opened.text ? this.#opened.fragment : await this.#pack(text);
      // The visitor may have moved on meanwhile.
      if (isUnloading || text !== this.#linked || href !== window.location.href) return;
      const address = pathname + search + (fragment === "" ? "" : `#${fragment}`);
      window.history.replaceState(window.history.state, "", address);
    } catch (error: unknown) {
      console.error("happens-before: could not update the address", error);
    } finally {
      window.removeEventListener("beforeunload", noteUnloading);
    }
  }

  /** A link's fragment; empty if the scenario is too long for one. */
  async #pack(text: string): Promise<string> {
    const { digest, time: timeUs, places, origin, mode } = this.#player;
    const { LONGEST_FRAGMENT, packFragment } = await import("../player/features/export/share.js");
    const fragment = await packFragment({
      text,
      timeUs,
      digest,
      places,
      origin,
      mode,
      version: Engine.version(),
    });
    return fragment.length > LONGEST_FRAGMENT ? "" : fragment;
  }
}
