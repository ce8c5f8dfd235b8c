// What could be typed at the cursor, as the engine's parser says.

import type { Completion, CompletionContext, CompletionSource } from "@codemirror/autocomplete";
import type { Completions } from "../../engine/interface.js";

/** Asks what could stand at the end of `prefix`, the beginning of a line of a text. */
type Ask = (text: string, prefix: string) => Promise<Completions | undefined>;

/** A source for CodeMirror. While somebody types it speaks only of a word that has begun. */
export function completionSource(ask: Ask): CompletionSource {
  return async ({ state, pos, explicit }: CompletionContext) => {
    const line = state.doc.lineAt(pos);
    const prefix = line.text.slice(0, pos - line.from);
    const found = await ask(state.doc.toString(), prefix);
    if (found === undefined) return null;
    const before = Array.from(prefix).slice(0, found.from).join("").length;
    const typed = prefix.slice(before);
    const there = found.words.some(({ word }) => word === typed);
    if (!explicit && (typed === "" || there)) return null;
    return { from: line.from + before, options: found.words.map(optionOf) };
  };
}

/** The engine's order stays among equals. */
function optionOf({ word, about }: Completions["words"][number], k: number): Completion {
  return { label: word, boost: -k / 10, ...(about === "" ? {} : { detail: about }) };
}
