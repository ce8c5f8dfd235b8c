// A fenced `happens-before` block as HTML, for the plug-ins of documentation tools. All of them
// write the same, made by the engine: the tag, and what is shown where no script runs. Works under
// Node, while a site is built.

import * as texts from "#texts";
import { Engine, guarded, loadEngineSync, Refused } from "../player/engine.js";

/** The name of a block of ours. */
const NAME = "happens-before";

/** What all blocks of a site have in common. */
export interface BlockSettings {
  /** Address of a page of Happens-Before: every block gets a link that opens its run there. */
  readonly lab?: string;
}

/** What stands after the name in the first line of a fenced block, or nothing when the block is not
 * ours: `happens-before at=900ms view=stage,script`. */
export function optionsOf(info: string): string | undefined {
  const [, name, options = ""] = /^\s*([^\s,{]+)([^]*)$/.exec(info) ?? [];
  return name === NAME
    ? options.replaceAll(/[{}]/g, " ").replaceAll(/^[\s,]+|[\s,]+$/g, "")
    : undefined;
}

/** A block as HTML in one line. Throws an `Error` that says what is wrong in it, and where. */
export function blockHtml(text: string, options: string, settings: BlockSettings = {}): string {
  // Not every tool waits for a plug-in.
  loadEngineSync();
  try {
    return guarded(() => Engine.block(text, options, settings.lab ?? ""));
  } catch (error: unknown) {
    throw new Error(texts.blockNotPlayed(reason(error, options)), { cause: error });
  }
}

function reason(error: unknown, options: string): string {
  if (!(error instanceof Refused))
    return texts.blockOptionsWrong(options, error instanceof Error ? error.message : "");
  const places = error.diagnostics.map(
    ({ line, column, message, hint }) => `${texts.errorAt(line, column, message)} ${hint}`,
  );
  return places.join("\n").trim();
}
