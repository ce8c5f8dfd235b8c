// The designs that are saved in this browser. Each has a storage key of its own, so neither another
// tab nor a damaged entry can affect the others. Their earlier versions are with all other typed text.

import * as texts from "#texts";
import {
  erase,
  fieldsOf,
  isStored,
  keysAfter,
  parsed,
  read,
  write,
} from "../../../shared/store.js";
import { recall, remember } from "../../../shared/theme-choice.js";
import { addVersions, forget, keep, versionsOf } from "../../../shared/versions.js";
import type { Version } from "../../../shared/versions.js";
import { scenarioSlot } from "../../scenario/slot.js";

const KEY = "design.";
/** The key for the id of the design that was open last. */
const LAST = "last-design";

export interface StoredDesign extends Version {
  /** Its title, with a number if another design has the same. */
  readonly name: string;
}

export interface SavedDesign extends StoredDesign {
  readonly id: string;
  /** Its `text` is then whatever storage has. */
  readonly isDamaged?: true;
}

/** A design that has been deleted, with its earlier versions. */
export interface DeletedDesign extends SavedDesign {
  readonly versions: readonly Version[];
}

export function readDesign(value: unknown): StoredDesign | undefined {
  const { name, text, savedMs } = fieldsOf(value);
  if (typeof name !== "string" || typeof text !== "string") return undefined;
  return { name, text, savedMs: Math.max(0, new Date(Number(savedMs)).getTime() || 0) };
}

class SavedDesigns {
  #all: readonly SavedDesign[] | undefined;
  /** Stands in for the stored value if storage refuses it. */
  #lastId: string | undefined;

  /** The most recently changed comes first. */
  get all(): readonly SavedDesign[] {
    this.#all ??= keysAfter(KEY)
      .flatMap((id) => this.get(id) ?? [])
      .toSorted((a, b) => b.savedMs - a.savedMs);
    return this.#all;
  }

  /** Makes `all` read storage again. */
  refresh(): void {
    this.#all = undefined;
  }

  get(id: string): SavedDesign | undefined {
    const text = read(KEY + id);
    if (text === undefined) return undefined;
    // A damaged entry is listed, so that the user can still export it.
    const damaged = { name: texts.damagedDesign, text, savedMs: 0, isDamaged: true } as const;
    return { id, ...(readDesign(parsed(text)) ?? damaged) };
  }

  /** Whether it outlasts the page. */
  isStored({ id }: SavedDesign): boolean {
    return isStored(KEY + id);
  }

  /** The design that was open last, or else the newest. With a `text`, only those that have it count. */
  last(text?: string): SavedDesign | undefined {
    this.refresh();
    const usable = this.all.filter((it) => !it.isDamaged && it.text === (text ?? it.text));
    const lastId = this.#lastId ?? recall(LAST);
    return usable.find(({ id }) => id === lastId) ?? usable[0];
  }

  markLast({ id }: SavedDesign): void {
    remember(LAST, id);
    this.#lastId = recall(LAST) === id ? undefined : id;
  }

  /** The name itself, or the name with the first number that no design but `own` has. */
  freeName(name: string, own?: SavedDesign): string {
    this.refresh();
    const taken = new Set(this.all.filter(({ id }) => id !== own?.id).map((it) => it.name));
    let free = name;
    for (let number = 2; taken.has(free); number += 1) free = `${name} ${number}`;
    return free;
  }

  /** Saves a design in place of its `earlier` version. If another tab has changed that, both are kept,
   * and the result has a new id. */
  save(name: string, text: string, earlier?: SavedDesign): SavedDesign {
    const now = earlier && this.get(earlier.id);
    const own = now === undefined || now.text === earlier?.text ? earlier : undefined;
    const id = own?.id ?? `${Date.now().toString(36)}-${Math.random().toString(36).slice(2, 8)}`;
    const design = { id, name: this.freeName(name, own), text, savedMs: Date.now() };
    this.#write(design);
    // One that an earlier release has saved has no versions yet. A renamed one takes them along.
    const slot = scenarioSlot(text);
    if (own && slot !== scenarioSlot(own.text)) addVersions(slot, this.#takeVersions(own));
    if (own && versionsOf(slot).length === 0)
      addVersions(slot, [{ text: own.text, savedMs: own.savedMs }]);
    keep(slot, text, own?.text);
    return design;
  }

  /** Whether a later text with this design's title has been typed, but has become no design. */
  hasLaterDraft({ text, savedMs }: SavedDesign): boolean {
    const [latest] = versionsOf(scenarioSlot(text));
    return latest !== undefined && latest.savedMs > savedMs && !this.last(latest.text);
  }

  remove(design: SavedDesign): DeletedDesign {
    erase(KEY + design.id);
    this.refresh();
    return { ...design, versions: this.#takeVersions(design) };
  }

  /** Removes and returns the versions under a design's title, unless a saved design still has that. */
  #takeVersions({ text }: SavedDesign): Version[] {
    const slot = scenarioSlot(text);
    const versions = this.all.some((it) => scenarioSlot(it.text) === slot) ? [] : versionsOf(slot);
    forget(slot, versions);
    return versions;
  }

  restore(design: DeletedDesign): void {
    addVersions(scenarioSlot(design.text), design.versions);
    if (design.isDamaged) write(KEY + design.id, design.text);
    else this.save(design.name, design.text, design);
    this.refresh();
  }

  /** All that are not damaged, by id. */
  exported(): [string, StoredDesign][] {
    this.refresh();
    return this.all.flatMap(({ id, isDamaged, ...design }) => (isDamaged ? [] : [[id, design]]));
  }

  /** Adds a design from another browser. If this one has it too, the older becomes an earlier version. */
  merge(id: string, imported: StoredDesign): void {
    const own = this.get(id);
    const lead = imported.savedMs - (own?.savedMs ?? -1);
    const isLater = !own || lead > 0 || (lead === 0 && imported.text > own.text);
    const [later, older] = isLater ? [imported, own] : [own, imported];
    if (isLater) this.#write({ ...imported, id });
    if (older && older.text !== later.text)
      addVersions(scenarioSlot(later.text), [{ text: older.text, savedMs: older.savedMs }]);
  }

  #write({ id, name, text, savedMs }: SavedDesign): void {
    write(KEY + id, JSON.stringify({ name, text, savedMs }));
    this.refresh();
  }
}

export const savedDesigns = new SavedDesigns();
