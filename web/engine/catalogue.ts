// The scenarios that ship with the player. The first is bundled, and the rest are loaded on demand.

import hero from "../generated/hero.json";
import type { CatalogueEntry } from "./interface.js";

/** The scenario that plays on the first screen. */
export const HERO: CatalogueEntry = hero;

/** Loads all scenarios, in catalogue order. */
export async function loadCatalogue(): Promise<readonly CatalogueEntry[]> {
  const { default: entries } = await import("../generated/catalogue.json");
  return entries;
}
