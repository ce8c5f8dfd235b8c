// Keeps what the visitor sees in the browser's history, entry by entry: the text with all that a
// hand has written, the instant, the pace and the view. A reload, and the way back and forward,
// find it again, at rest. Nothing leaves the browser.

import type { Mode } from "../player/views.js";
import { packPlaces } from "../engine/places.js";
import type { HappensBefore } from "../player/player.js";
import { EditedAddress } from "./edited-address.js";
import { keepRecording } from "./recordings.js";

/** What is kept of a run. */
export interface Kept {
  readonly text: string;
  /** Virtual µs. */
  readonly timeUs: number;
  /** Virtual µs for each second on screen. */
  readonly paceUs: number;
  readonly mode: Mode;
  /** Nodes that a hand has moved, as in a link. */
  readonly places: string;
  /** Where a recorded run is kept; empty for a run of a text. */
  readonly recording: string;
}

/** At most so often: browsers refuse more than a few changes of the history in a second. */
const EVERY_MS = 500;
/** As in a link: a longer text is none that somebody wrote. */
const LONGEST_TEXT = 400_000;

/** What this entry of the history keeps; nothing when it keeps none, or none that can be read. */
export function keptHere(): Kept | undefined {
  return readKept(window.history.state);
}

/** The state of an entry as what is kept. Pages of other versions may have written it. */
export function readKept(state: unknown): Kept | undefined {
  const fields: Record<string, unknown> =
    typeof state === "object" && state !== null ? { ...state } : {};
  const { text, timeUs, paceUs, mode, places, recording } = fields;
  if (typeof text !== "string" || text.trim() === "" || text.length > LONGEST_TEXT)
    return undefined;
  return {
    text,
    timeUs: wholeNumber(timeUs),
    paceUs: wholeNumber(paceUs),
    mode: mode === "space-time" ? mode : "stage",
    places: typeof places === "string" ? places : "",
    recording: typeof recording === "string" ? recording : "",
  };
}

function wholeNumber(value: unknown): number {
  return typeof value === "number" && Number.isSafeInteger(value) && value > 0 ? value : 0;
}

/** Keeps the run of one player in the entry of the history that is there. */
export class BrowserHistory {
  readonly #player: HappensBefore;
  readonly #address: EditedAddress;
  /** The recorded run on stage, and where it is kept once it is. */
  #recording: { readonly file: File; address: string | undefined } | undefined;
  #timer: number | undefined;

  constructor(player: HappensBefore) {
    this.#player = player;
    this.#address = new EditedAddress(player);
    // Not when the page goes away: by then browsers keep no change of the history any more.
    player.addEventListener("update", () => this.#saveSoon());
  }

  /** Keeps it now: before another entry takes its place. */
  save(): void {
    this.cancelSave();
    const { session, scenario, time, clock, mode, hidden, places } = this.#player;
    if (hidden || session === undefined) return;
    const recording = this.#recordingKept();
    if (recording === undefined) return;
    const kept: Kept = {
      text: scenario,
      timeUs: time,
      paceUs: clock?.paceUs ?? 0,
      mode,
      places: packPlaces(places),
      recording,
    };
    try {
      window.history.replaceState(kept, "");
    } catch {
      // Too large for this browser, or forbidden in this frame: then a reload begins anew.
    }
    void this.#address.follow();
  }

  /** What has changed is of no entry that is there any more. */
  cancelSave(): void {
    window.clearTimeout(this.#timer);
    this.#timer = undefined;
  }

  /** Where the recorded run on stage is kept; empty for a run of a text, nothing as long as it is
   * on its way, or where this browser keeps none. */
  #recordingKept(): string | undefined {
    const { recording: file } = this.#player;
    if (file === undefined) return "";
    if (this.#recording?.file !== file) {
      this.#recording = { file, address: undefined };
      void this.#keep(file);
    }
    return this.#recording.address;
  }

  async #keep(file: File): Promise<void> {
    const address = await keepRecording(file);
    // Another may have been opened meanwhile.
    if (this.#recording?.file !== file) return;
    this.#recording = { file, address };
    this.#saveSoon();
  }

  #saveSoon(): void {
    this.#timer ??= window.setTimeout(() => this.save(), EVERY_MS);
  }
}
