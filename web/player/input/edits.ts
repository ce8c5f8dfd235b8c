// What a hand writes: actions that become lines, undo and redo, another seed. Says what was
// done, and why something could not be done.

import * as texts from "#texts";
import { Engine, Refused } from "../../engine/engine.js";
import { clockText } from "../../shared/format.js";
import type { Host } from "../host.js";
import { warning } from "../panels/fault-notes.js";
import type { ScriptPane } from "../panels/script.js";

const SEEDS = 9999;

/** Writes an action's line now; true when it was written. */
export function writeAction(host: Host, script: ScriptPane, action: string): boolean {
  try {
    const ended = host.session?.read((engine) => engine.ended());
    const done = host.session?.act(action);
    if (done === undefined) return false;
    script.drop();
    const time = clockText(done.edit.at);
    const beyond = host.view?.lines[done.edit.line - 1]?.beyond ?? "";
    const warns = beyond === "" ? "" : `. ${warning(host, beyond)}`;
    const said = done.rewrites
      ? texts.writtenInThePast(action, time)
      : texts.labelAtTime(action, time);
    host.say(`${ended ? texts.writtenAfterTheEnd(action) : said}${warns}`, true);
    script.scrollTo(host.root, done.edit.line);
    return true;
  } catch (error: unknown) {
    if (!(error instanceof Refused)) throw error;
    const [first] = error.diagnostics;
    host.say(`${first?.message ?? error.message} ${first?.hint ?? ""}`.trim());
    return false;
  }
}

/** Shows the line that an action would write, in its place. */
export function showGhost(host: Host, script: ScriptPane, action: string, how: string): void {
  try {
    const edit = host.session?.ghost(action);
    script.ghost = edit ? { edit, how } : undefined;
  } catch (error: unknown) {
    if (!(error instanceof Refused)) throw error;
    script.ghost = undefined;
  }
  host.requestUpdate();
}

/** Shows what another time for a line would write. */
export function showRetimed(
  host: Host,
  script: ScriptPane,
  line: number,
  timeUs: number,
  how: string,
): void {
  const edit = host.session?.read((engine) => engine.retimed(line, timeUs));
  script.ghost = edit ? { edit, how } : undefined;
  host.requestUpdate();
}

/** Gives a line another time. */
export function retime(host: Host, script: ScriptPane, line: number, timeUs: number): void {
  const edit = host.session?.read((engine) => engine.retimed(line, timeUs));
  if (edit === undefined) return;
  script.drop();
  host.session?.edit(edit.replaced, edit);
  host.say(texts.nowText(edit.text.trim()), true);
  script.scrollTo(host.root, edit.line);
}

/** Takes a line out of the text. */
export function removeLine(host: Host, script: ScriptPane, line: number): void {
  const text = host.session?.read((engine) => engine.without_line(line));
  if (text === undefined) return;
  script.drop();
  host.session?.edit(text);
  host.say(texts.lineTakenOut, true);
}

/** Takes the last change of the text back. */
export function undo(host: Host, script: ScriptPane): void {
  script.drop();
  if (host.session?.undo()) host.say(texts.lastChangeUndone);
}

/** Brings back what was taken back. */
export function redo(host: Host, script: ScriptPane): void {
  script.drop();
  if (host.session?.redo()) host.say(texts.changeRedone);
}

/** The same text with another seed, from the start. */
export function anotherSeed(host: Host): void {
  const seed = host.session?.read(() => Engine.random_seed(SEEDS));
  if (seed === undefined) return;
  const text = host.session?.read((engine) => engine.with_seed(String(seed)));
  if (host.session?.recorded) host.say(texts.recordedRunWatched);
  if (host.session === undefined || text === undefined) return;
  host.editText(text);
  host.session.seek(0);
  host.say(texts.seedFromTheStart(seed), true);
}
