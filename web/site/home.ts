// The home address: the one without a fragment. Only there the gallery lies below the player,
// and "All runs" leads to it.

import * as texts from "#texts";
import { loadCatalogue } from "../engine/catalogue.js";
import type { HappensBefore } from "../player/player.js";
import type { Gallery } from "./gallery.js";
import type { BrowserHistory } from "./browser-history.js";

/** What the home address has besides the player. */
export class Home {
  readonly #lab: HappensBefore;
  readonly #browserHistory: BrowserHistory;
  readonly #way = document.querySelector<HTMLButtonElement>(".to-all-runs");
  #gallery: Gallery | undefined;
  #running = false;

  constructor(lab: HappensBefore, browserHistory: BrowserHistory) {
    this.#lab = lab;
    this.#browserHistory = browserHistory;
    this.#way?.addEventListener("click", () => void this.#enter());
    // After the first frames: nothing of it may come before the run.
    lab.addEventListener("ready", () => {
      this.#running = true;
      this.follow();
    });
    // The gallery may have been left out without it.
    window.addEventListener("online", () => this.follow());
  }

  /** The address has changed. */
  follow(): void {
    const here = window.location.hash === "";
    if (this.#way) this.#way.hidden = !here;
    if (this.#gallery) this.#gallery.element.hidden = !here;
    else if (here && this.#running) window.requestAnimationFrame(() => void this.#fetch());
  }

  async #enter(): Promise<void> {
    await this.#fetch();
    this.#gallery?.enter();
  }

  /** Nothing of it stands in the page before all of it is here: what fails can be tried again. */
  async #fetch(): Promise<void> {
    if (this.#gallery) return;
    try {
      const [{ Gallery }, entries] = await Promise.all([import("./gallery.js"), loadCatalogue()]);
      // Another call, or another address, may have been quicker.
      if (this.#gallery !== undefined) return;
      const gallery = new Gallery(entries);
      this.#gallery = gallery;
      gallery.element.hidden = window.location.hash !== "";
      gallery.element.addEventListener("click", () => this.#browserHistory.now());
      this.#lab.after(gallery.element);
    } catch (error: unknown) {
      console.error("happens-before: no gallery", error);
      this.#lab.say(texts.galleryNotFetched);
    }
  }
}
