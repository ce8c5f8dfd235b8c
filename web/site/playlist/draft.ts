// The playlist that the user is putting together. It stays in this browser.

import { read, write } from "../../shared/store.js";
import { MOST_ITEMS, parsePlaylist } from "./playlist.js";
import type { Item, Playlist } from "./playlist.js";

export { MOST_ITEMS };

const STORAGE_KEY = "playlist";

export const readDraft = (): Playlist =>
  parsePlaylist(read(STORAGE_KEY) ?? "") ?? { title: "", items: [] };

export const saveDraft = (playlist: Playlist): void => write(STORAGE_KEY, JSON.stringify(playlist));

/** Returns the new number of items, or nothing if the playlist is full. */
export function addToDraft(item: Item): number | undefined {
  const { title, items } = readDraft();
  if (items.length >= MOST_ITEMS) return undefined;
  saveDraft({ title, items: [...items, item] });
  return items.length + 1;
}
