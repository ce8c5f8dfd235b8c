// What takes long is done less often, so that no frame is late while much happens. Only what is
// shown waits: the run itself never does.

/** Something that may wait for a later frame. */
export class Throttle {
  readonly #share: number;
  #endedMs = -Infinity;
  #tookMs = 0;

  /** `share`: the part of all time that it may take. */
  constructor(share: number) {
    this.#share = share;
  }

  /** Whether its turn has come: what takes next to nothing has one in every frame. */
  get due(): boolean {
    return performance.now() - this.#endedMs >= this.#tookMs / this.#share;
  }

  do(action: () => void): void {
    const begun = performance.now();
    action();
    this.#endedMs = performance.now();
    this.#tookMs = this.#endedMs - begun;
  }
}
