// Shows one of the site's pages in place of the player. Each page's code is fetched on demand.

import { html, render } from "lit";
import type { HappensBefore } from "../../player/element/player.js";
import { PROJECTOR } from "../../player/views/stage/surface.js";
import { fieldsOf } from "../../shared/store.js";
import * as texts from "../../texts/site.js";
import type { PageName } from "../common/routes.js";
import type { Page, PageHost } from "./page.js";

type PageModule = { createPage: (host: PageHost) => Page | Promise<Page> };

const MODULES: Record<PageName, () => Promise<PageModule>> = {
  start: () => import("./start.js"),
  course: () => import("./course.js"),
  route: () => import("./route.js"),
  recap: () => import("./recap.js"),
  review: () => import("./review.js"),
  "test-your-code": () => import("./test-your-code.js"),
  scenarios: () => import("./gallery.js"),
  glossary: () => import("./glossary.js"),
  about: () => import("./about.js"),
  playlist: () => import("./playlist.js"),
  teachers: () => import("./teachers.js"),
};

export class Pages {
  readonly #lab: HappensBefore;
  readonly #failure: Page;
  #element: HTMLElement | undefined;
  #page: Page | undefined;

  /** `retry` opens the current address again. */
  constructor(lab: HappensBefore, retry: () => void) {
    this.#lab = lab;
    this.#failure = failurePage(retry);
  }

  get hasFailed(): boolean {
    return this.#page === this.#failure;
  }

  show(name: PageName, detail: string, isCurrent: () => boolean): Promise<void> {
    const create = async (host: PageHost) => (await MODULES[name]()).createPage(host);
    return this.#show(create, detail, isCurrent);
  }

  /** Says that the current address could not be loaded. */
  showFailure(isCurrent: () => boolean): Promise<void> {
    return this.#show(() => this.#failure, "", isCurrent);
  }

  async #show(
    create: PageModule["createPage"],
    detail: string,
    isCurrent: () => boolean,
  ): Promise<void> {
    const lab = this.#lab;
    lab.clock?.pause();
    if (lab.hasAttribute(PROJECTOR)) lab.toggleProjector();
    lab.closeDialog();
    lab.hidden = true;
    const element = document.createElement("div");
    element.className = "page";
    let page: Page | undefined;
    // The player is gone, and on a slow connection the page may take a while.
    if (this.#element === undefined) {
      this.#element = document.createElement("div");
      this.#element.className = "page";
      render(
        html`<p class="page-failure page-loading" role="status">${texts.pageLoading}</p>`,
        this.#element,
      );
      lab.after(this.#element);
    }
    const update = (): void => void render(page?.template(), element);
    try {
      page = await create({ element, detail, update });
    } catch (error: unknown) {
      console.error("happens-before: the page could not be loaded", error);
      page = this.#failure;
    }
    if (!isCurrent()) return;
    this.#element?.remove();
    this.#element = element;
    this.#page = page;
    lab.after(element);
    update();
    document.title = texts.pageTitle(page.title);
    arrive(element, page.target);
  }

  hide(): void {
    if (!this.#lab.hidden) return;
    this.#element?.remove();
    this.#element = undefined;
    this.#page = undefined;
    this.#lab.hidden = false;
    window.scrollTo(0, 0);
  }

  /** Notes in the browser's history how far the page is scrolled, for the way back. */
  savePosition(): void {
    // The entry of an address that failed may hold the reader's edits.
    if (this.#page && !this.hasFailed)
      window.history.replaceState(
        { ...fieldsOf(window.history.state), scrollY: window.scrollY },
        "",
      );
  }
}

function arrive(element: HTMLElement, selector: string | undefined): void {
  const target = selector ? element.querySelector<HTMLElement>(selector) : null;
  const { scrollY } = fieldsOf(window.history.state);
  (target ?? element.querySelector("h1"))?.focus({ preventScroll: true });
  if (typeof scrollY === "number") window.scrollTo(0, scrollY);
  else if (target) target.scrollIntoView({ block: target.matches("input") ? "center" : "start" });
  else window.scrollTo(0, 0);
}

function failurePage(retry: () => void): Page {
  return {
    title: texts.pageNotLoaded,
    template: () =>
      html`<p class="page-failure" role="alert">
        ${texts.pageNotLoaded} <button @click=${retry}>${texts.loadAgain}</button>
      </p>`,
  };
}
