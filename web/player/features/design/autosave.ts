// Saves the design on stage after every change, and lets the user undo the opening of another.
//
// A scenario belongs to a saved design if it was opened with exactly that design's text, or is an edit
// of it. Any other is saved as a new design, so nothing that is opened, watched or pasted replaces one.

import * as texts from "#texts";
import type { LiveSession } from "../../../engine/live-session.js";
import { protocolIn } from "../../../shared/scenario-source.js";
import { isAnotherDesign, titleOf, withTitle } from "../../scenario/design-title.js";
import type { DesignDeps } from "./model.js";
import { savedDesigns } from "./saved-designs.js";
import type { DeletedDesign, SavedDesign } from "./saved-designs.js";
import { keywordIn } from "../../../shared/scenario-line.js";

export type SaveStatus = "saved" | "refused" | "watched" | "unsaved";

/** A scenario without what a visitor changes by only playing with it: faults, the seed and the end. */
const withoutPlay = (text: string): string =>
  text
    .split("\n")
    .filter((line) => !["at", "seed", "end"].includes(keywordIn(line)))
    .join(" ")
    .replaceAll(/\s+/g, " ")
    .trim();

export class Autosave {
  readonly #deps: DesignDeps;
  #seen: { session: LiveSession; revision: number; text: string; isWatched: boolean } | undefined;
  /** The saved design that is on stage. */
  #own: SavedDesign | undefined;
  /** Those that were on stage earlier in this session, and that undo can bring back. */
  #left: SavedDesign[] = [];
  /** The scenario that was opened or watched. It is not saved until the user changes it, unless it
   * is their own. */
  #given = "";
  /** The designs that opening another has replaced, the latest last. */
  #replaced: Pick<SavedDesign, "id" | "text">[] = [];
  #isGoingBack = false;

  constructor(deps: DesignDeps) {
    this.#deps = deps;
    window.addEventListener("storage", () => {
      savedDesigns.refresh();
      // If another tab has deleted the design on stage, the next change saves it again.
      if (this.#own && !savedDesigns.get(this.#own.id)) this.#own = undefined;
      deps.shell.requestUpdate();
    });
    window.addEventListener("beforeunload", (event) => {
      if (!savedDesigns.all.every((it) => savedDesigns.isStored(it))) event.preventDefault();
    });
  }

  /** A lesson keeps the reader's work itself. */
  get isActive(): boolean {
    const { guide } = this.#deps.panel;
    return !guide?.exercise && !guide?.foot && !this.#deps.run.session?.recorded;
  }

  get own(): SavedDesign | undefined {
    return this.#own;
  }

  get name(): string {
    return this.#own?.name ?? titleOf(this.#seen?.text ?? "");
  }

  get status(): SaveStatus {
    if (this.#own) return savedDesigns.isStored(this.#own) ? "saved" : "refused";
    return this.#seen?.isWatched ? "watched" : "unsaved";
  }

  /** Call this before each render. */
  follow(): void {
    const { session } = this.#deps.run;
    if (session === undefined) return;
    const [before, { revision }] = [this.#seen, session];
    const isSame = before?.session === session;
    const text = isSame && before.revision === revision ? before.text : session.text;
    const isWatched = session.watched.has(text);
    if (isSame && before.revision === revision && before.isWatched === isWatched) return;
    const isKept = this.isActive && protocolIn(text) === "system";
    if (!isSame) this.#opened(session.openedText, isKept);
    this.#seen = { session, revision, text, isWatched };
    if (isKept) this.#changed(text, session.earlier.at(-1), isWatched);
  }

  /** Opens a saved design. The one on stage is saved already. */
  open(design: SavedDesign): void {
    const latest = savedDesigns.get(design.id) ?? design;
    savedDesigns.markLast(latest);
    this.#deps.opener.choose(latest.text);
  }

  rename(typed: string): void {
    const { run, edits, toast, shell } = this.#deps;
    const name = typed.trim();
    if (name === "") return;
    if (savedDesigns.freeName(name, this.#own) !== name) {
      toast.show(texts.designNameTaken(name));
      return;
    }
    edits.replace(withTitle(run.scenario, name));
    this.follow();
    if (this.#own?.name !== name) this.#save(run.scenario, name);
    shell.requestUpdate();
  }

  /** Deletes a saved design. If it is on stage it stays there, and is saved again by the next change. */
  remove(design: SavedDesign): DeletedDesign {
    const deleted = savedDesigns.remove(design);
    const isOther = ({ id }: { id: string }): boolean => id !== design.id;
    this.#left = this.#left.filter(isOther);
    this.#replaced = this.#replaced.filter(isOther);
    this.#offerUndo();
    if (this.#own && !isOther(this.#own)) [this.#own, this.#given] = [undefined, this.#own.text];
    return deleted;
  }

  restore(design: DeletedDesign): void {
    savedDesigns.restore(design);
    if (design.text === this.#seen?.text) this.#own ??= savedDesigns.last(design.text);
  }

  #opened(text: string, isKept: boolean): void {
    const { toast } = this.#deps;
    const [seen, isGoingBack] = [this.#seen, this.#isGoingBack];
    const isEdited = this.#given !== "" && seen?.session.canUndo;
    const before =
      this.#own ?? this.#left.at(-1) ?? (isEdited ? { id: "", text: seen.text } : undefined);
    const replaces = isKept && before !== undefined && before.text !== text && !isGoingBack;
    if (replaces) this.#replaced.push(before);
    this.#replaced = this.#replaced.filter((it) => isKept && it.text !== text);
    this.#offerUndo();
    this.#isGoingBack = false;
    this.#left = [];
    this.#given = isKept ? text : "";
    this.#own = isKept ? savedDesigns.last(text) : undefined;
    if (this.#own) savedDesigns.markLast(this.#own);
    else if (isKept && text === this.#deps.opener.ownText) this.#save(text);
    const name = this.#own?.name ?? titleOf(text);
    if (this.#own && savedDesigns.hasLaterDraft(this.#own)) toast.show(texts.designHasLaterDraft);
    else if (replaces) toast.show(texts.openedDesign(name), true);
    else if (isGoingBack) toast.show(texts.backToDesign(name));
  }

  #offerUndo(): void {
    const latest = this.#replaced.at(-1);
    this.#deps.edits.undoOpening =
      latest &&
      ((): void => {
        const saved = savedDesigns.get(latest.id);
        this.#replaced.pop();
        this.#isGoingBack = true;
        if (saved && !saved.isDamaged) this.open(saved);
        else this.#deps.opener.choose(latest.text);
      });
  }

  /** `previous` is the scenario that undo would bring back. */
  #changed(text: string, previous: string | undefined, isWatched: boolean): void {
    const own = this.#own;
    if (own?.text === text) return;
    const isEditOf = (design: SavedDesign): boolean =>
      !isWatched && !isAnotherDesign(design.text, text);
    const resumed =
      this.#left.findLast((it) => it.text === text) ??
      this.#left.findLast((it) => it.text === previous && own?.text !== previous && isEditOf(it));
    if (resumed || (own && !isEditOf(own))) {
      this.#left = [...this.#left.filter((it) => it !== resumed), ...(own ? [own] : [])];
      this.#own = resumed;
    }
    if (this.#own?.text === text) savedDesigns.markLast(this.#own);
    else if (isWatched) this.#given = text;
    else if (this.#own || withoutPlay(text) !== withoutPlay(this.#given)) this.#save(text);
  }

  #save(text: string, chosenName?: string): void {
    const [earlier, title] = [this.#own, titleOf(text)];
    const name = chosenName ?? (earlier && titleOf(earlier.text) === title ? earlier.name : title);
    const saved = savedDesigns.save(name, text, earlier);
    this.#own = saved;
    savedDesigns.markLast(saved);
    if (earlier && earlier.id !== saved.id)
      this.#deps.toast.show(texts.savedBesideOtherTab(saved.name));
  }
}
