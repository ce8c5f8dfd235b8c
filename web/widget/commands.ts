// What a script asks of a player is done in the order of asking, though one thing has to wait for a
// run, another for an engine, and a third for an instant that is far ahead. Knows none of these.

/** What a command needs beyond a run: the instant that was asked for last, or also the whole engine. */
export type Need = "run" | "instant" | "engine";

/** The player, as its commands see it. */
export interface Commanded {
  /** Whether a command that needs this can begin; when that changes, it calls `goOn`. */
  isReady(need: Need): boolean;
  /** Does it when the whole engine is there. */
  whenWhole(command: () => void): void;
}

/** Commands in their order. */
export class Commands {
  readonly #player: Commanded;
  /** The first one stays here until it is done. */
  #waiting: { command: () => void; need: Need; hasBegun?: true }[] = [];

  constructor(player: Commanded) {
    this.#player = player;
  }

  /** Behind all that wait. */
  add(command: () => void, need: Need = "run"): void {
    this.#waiting.push({ command, need });
    this.goOn();
  }

  /** Does what can be done now. */
  goOn(): void {
    for (let [next] = this.#waiting; next; [next] = this.#waiting) {
      const own = next;
      if (own.hasBegun || !this.#player.isReady(own.need)) return;
      own.hasBegun = true;
      let isLate = false;
      const now = (): void => {
        const waiting = this.#waiting;
        if (waiting[0] !== own) return;
        try {
          own.command();
        } finally {
          waiting.shift();
        }
        if (isLate) this.goOn();
      };
      if (own.need === "engine") this.#player.whenWhole(now);
      else now();
      isLate = true;
    }
  }

  /** The whole engine has not come: the others are done. */
  goOnWithoutEngine(): void {
    this.#waiting = this.#waiting.filter(({ need }) => need !== "engine");
    this.goOn();
  }

  /** None of them is done any more. */
  drop(): void {
    this.#waiting = [];
  }
}
