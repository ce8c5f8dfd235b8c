// The bodies of the dialogs that explain: why an event happened, what a node knows, why something has
// not happened. Fetched when one of them is first opened.

import type { TemplateResult } from "lit";
import type { Host } from "../host.js";
import { eventTemplate } from "./event.js";
import type { Fetched } from "./event.js";
import { inspectTemplate } from "./inspect.js";
import { loadSource } from "./source-files.js";
import { explainStyles } from "./styles.js";
import { whyNotTemplate } from "./why-not.js";

/** What explains; it keeps the source once it is fetched. */
export class Explanation {
  readonly #host: Host;
  #source: Fetched = "fetching";

  constructor(host: Host) {
    this.#host = host;
    const sheet = explainStyles.styleSheet;
    const { root } = host;
    if (sheet && !root.adoptedStyleSheets.includes(sheet))
      root.adoptedStyleSheets = [...root.adoptedStyleSheets, sheet];
  }

  /** Fetches the source of the run's protocol. */
  async fetchSource(): Promise<void> {
    const protocol = this.#host.view?.description.protocol.name ?? "";
    try {
      this.#source =
        (await loadSource(protocol)) ?? (this.#host.session?.runsProgram ? "program" : "missing");
    } catch (error: unknown) {
      console.error("happens-before: could not load the source code", error);
      this.#source = "missing";
    }
    this.#host.requestUpdate();
  }

  event(event: number): TemplateResult {
    return eventTemplate(this.#host, event, this.#source);
  }

  whyNot(): TemplateResult {
    return whyNotTemplate(this.#host);
  }

  inspect(node: string): TemplateResult {
    return inspectTemplate(this.#host, node);
  }
}
