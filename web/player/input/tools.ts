// What hands take hold of besides links and walls: messages, nodes, the timeline's flags.

import type { TemplateResult } from "lit";
import { Flags } from "../timeline/flags.js";
import type { FlagHost } from "../timeline/flags.js";
import { Grabber } from "./grabber.js";
import { leaderlessTemplate } from "../panels/leaderless.js";
import { Mover } from "./mover.js";

/** The tools of one player. */
export class Tools {
  readonly grabber: Grabber;
  readonly mover: Mover;
  readonly flags: Flags;
  readonly #host: FlagHost;

  constructor(host: FlagHost) {
    this.#host = host;
    this.grabber = new Grabber(host);
    this.mover = new Mover(host);
    this.flags = new Flags(host);
  }

  /** What the help line says while something is held. */
  get help(): string {
    return this.grabber.help || this.mover.help || this.flags.help;
  }

  /** What has been waited for for long, with the way to why it has not happened. */
  get waits(): TemplateResult | undefined {
    return leaderlessTemplate(this.#host);
  }

  /** A key while something is held; true when it meant something. */
  key(event: KeyboardEvent): boolean {
    if (event.key === "Escape" && this.flags.cancel()) return true;
    return this.mover.key(event);
  }
}
