// The catalogue as a book: its chapters, and which runs have some words.

import type { CatalogueEntry } from "../engine/interface.js";

/** Runs under one heading. */
export interface Chapter {
  readonly title: string;
  readonly entries: readonly CatalogueEntry[];
}

/** The chapters in the order in which they begin. */
export function chapters(entries: readonly CatalogueEntry[]): Chapter[] {
  const byTitle = new Map<string, CatalogueEntry[]>();
  for (const entry of entries) {
    const there = byTitle.get(entry.tab);
    if (there) there.push(entry);
    else byTitle.set(entry.tab, [entry]);
  }
  return [...byTitle].map(([title, own]) => ({ title, entries: own }));
}

/** Which protocol a run plays and which rule is off, as its text says it: "raft with bug …". */
export function usesOf(entry: CatalogueEntry): string {
  return /^\s*protocol\s+(.+)$/m.exec(entry.text)?.[1]?.trim() ?? "";
}

/** The scenarios that have every word of the query on their card or among their keywords. */
export function search(
  entries: readonly CatalogueEntry[],
  query: string,
): readonly CatalogueEntry[] {
  const words = query
    .toLowerCase()
    .split(/\s+/)
    .filter((word) => word !== "");
  if (words.length === 0) return entries;
  return entries.filter((entry) => {
    const said = [entry.title, entry.about, entry.keywords, entry.tab, entry.name, usesOf(entry)]
      .join(" ")
      .toLowerCase();
    return words.every((word) => said.includes(word));
  });
}
