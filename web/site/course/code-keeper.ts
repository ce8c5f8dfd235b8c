// Follows the program on stage, and hands what the user types to the keeper of versions.

import { runsProgram } from "../../engine/builds.js";
import { Engine, loadEngine } from "../../engine/engine.js";
import type { HappensBefore } from "../../player/element/player.js";
import { codeOf } from "../../player/scenario/program.js";
import { readSetting } from "../../player/scenario/setting-lines.js";
import type { CodeKeeper, CodeSlot } from "../../player/session/guide.js";
import { read, write } from "../../shared/store.js";
import { keep, OWN_CODE, versionsOf } from "../../shared/versions.js";

/** The workload for which the user last wrote a node of their own. */
const OWN_WORKLOAD_KEY = "own-workload";

const workloadOf = (scenario: string): string => readSetting(scenario, "set workload") ?? "echo";

/** Outside the course, the user has one program for each workload. */
export function ownSlot(scenario: string): CodeSlot {
  const key = OWN_CODE + workloadOf(scenario);
  return { keys: [key], read: () => versionsOf(key)[0]?.text, isGiven: (code) => code === "" };
}

export const lastOwnWorkload = (): string | undefined => read(OWN_WORKLOAD_KEY);

/** The scenario with this program in place of its own. */
export async function withCode(scenario: string, code: string | undefined): Promise<string> {
  if (code === undefined || code === codeOf(scenario)) return scenario;
  await loadEngine(scenario);
  return Engine.with_program(scenario, code);
}

export class StoredCode implements CodeKeeper {
  readonly #lab: HappensBefore;
  /** What the player had open at its last update. */
  #seen: Pick<HappensBefore, "session" | "scenario"> = { session: undefined, scenario: "" };
  /** Undefined unless the scenario has a program. */
  #slot: CodeSlot | undefined;
  /** The code on screen, which may not be in the scenario yet. */
  #shown = "";
  /** The code that this program opened with. Undoing every edit must not store it over the user's. */
  #opened = "";

  constructor(lab: HappensBefore) {
    this.#lab = lab;
    lab.addEventListener("update", () => this.#follow());
    window.addEventListener("storage", () => this.#slot && lab.requestUpdate());
  }

  /** Whether the code on screen is the user's latest, so that a later visit should show whatever is
   * stored by then. */
  get showsLatest(): boolean {
    return this.#slot !== undefined && this.#shown === (this.#slot.read() ?? this.#slot.initial);
  }

  get draft(): string | undefined {
    return this.#slot && this.#shown !== codeOf(this.#seen.scenario) ? this.#shown : undefined;
  }

  codeFor(scenario: string): string | undefined {
    return ownSlot(scenario).read();
  }

  get slots(): CodeSlot["keys"] | undefined {
    return this.#slot?.keys;
  }

  get hasOtherCode(): boolean {
    return (this.#slot?.read() ?? this.#shown) !== this.#shown;
  }

  keep(typed: string): boolean {
    const [slot, before, code] = [this.#slot, this.#shown, typed.trimEnd()];
    if (slot === undefined) return false;
    this.#shown = code;
    if (!this.#lab.guide?.codeSlot) write(OWN_WORKLOAD_KEY, workloadOf(this.#seen.scenario));
    return keep(slot.keys[0], code, before);
  }

  restore(code = this.#slot?.read()): void {
    if (this.#slot === undefined || code === undefined) return;
    keep(this.#slot.keys[0], code);
    this.#shown = code;
    this.#lab.open(Engine.with_program(this.#lab.scenario, code));
  }

  /** Also stores a program that was edited as part of the scenario. One that is merely opened may be old,
   * or somebody else's. */
  #follow(): void {
    const { session, scenario, guide } = this.#lab;
    const [seen, oldKey] = [this.#seen, this.#slot?.keys[0]];
    if (session === seen.session && scenario === seen.scenario) return;
    this.#seen = { session, scenario };
    this.#slot = runsProgram(scenario) ? (guide?.codeSlot ?? ownSlot(scenario)) : undefined;
    if (this.#slot === undefined) return;
    const code = codeOf(scenario);
    const isEdit = session === seen.session && this.#slot.keys[0] === oldKey;
    if (isEdit && code === codeOf(seen.scenario)) return;
    if (!isEdit) this.#opened = code;
    else if (!this.#slot.isGiven(code) && code !== this.#opened) this.keep(code);
    this.#shown = code;
    this.#lab.requestUpdate();
  }
}
