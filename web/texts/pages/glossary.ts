// The texts of the glossary.

import { counted } from "../en/counts.js";

export const glossaryHeading = "Glossary";
export const termCount = (all: number) => counted(all, "term", "terms");
export const findATerm = "Find a term";
export const initials = "Initial letters";
export const alsoCalled = (synonyms: string) => `Also: ${synonyms}`;
export const noSuchTerm = (name: string) => `The glossary has no entry called “${name}”.`;
