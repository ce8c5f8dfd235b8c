// The playlist that the user is putting together. It stays in this browser.

import { recall, remember } from "../../shared/theme-choice.js";
import * as texts from "../../texts/site.js";
import { holdsWork } from "../offline/unsaved-work.js";
import { MOST_ITEMS, parsePlaylist } from "./playlist.js";
import type { Item, Playlist } from "./playlist.js";

export { MOST_ITEMS };

const STORAGE_KEY = "playlist";

/** Holds the draft if the browser has refused to store it. */
let unsaved: Playlist | undefined;

export function readDraft(): Playlist {
  return unsaved ?? parsePlaylist(recall(STORAGE_KEY) ?? "") ?? { title: "", items: [] };
}

export function saveDraft(playlist: Playlist): void {
  const json = JSON.stringify(playlist);
  remember(STORAGE_KEY, json);
  unsaved = recall(STORAGE_KEY) === json ? undefined : playlist;
  holdsWork(texts.unstoredPlaylist, () => unsaved !== undefined);
}

/** Returns the new number of items, or nothing if the playlist is full. */
export function addToDraft(item: Item): number | undefined {
  const { title, items } = readDraft();
  if (items.length >= MOST_ITEMS) return undefined;
  saveDraft({ title, items: [...items, item] });
  return items.length + 1;
}
