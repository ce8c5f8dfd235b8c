// Where the text of a run comes from: what stands between the tags, or a file. What else stands
// there is shown until the run plays.

import * as texts from "#texts";
import { BadTag } from "./settings.js";

/** A text may be so long, in characters. */
const LONGEST_TEXT = 400_000;
/** A file that has not come by then does not come. */
const LONGEST_WAIT_MS = 20_000;
/** So much of an address is said. */
const LONGEST_ADDRESS = 200;

/** What stands between the tags. */
export interface Content {
  /** The scenario; nothing where there is none. */
  readonly text: string | undefined;
  /** What is shown until the run plays; without any it is the text itself. */
  readonly fallback: readonly (Element | Text)[];
}

const HOLDERS = 'script[type="text/happens-before"], pre';

/** Reads what stands between the tags: a script of its own type or a `<pre>`, else plain text. */
export function readContent(element: Element): Content {
  const parts = [...element.childNodes].filter(
    (node) => node instanceof Element || node instanceof Text,
  );
  const holder = element.querySelector(HOLDERS);
  const isText = (node: Element | Text): boolean =>
    holder ? node.contains(holder) : node instanceof Text || isPlain(node);
  const text = holder ? (holder.textContent ?? "") : parts.filter(isText).map(lineOf).join("");
  const others = parts.filter((node) => !isText(node) && !isBlank(node));
  return {
    text: text.trim() === "" ? undefined : `${text.trim()}\n`,
    fallback: others.length > 0 ? others : parts,
  };
}

/** Markdown makes paragraphs and line breaks of plain text. */
function isPlain(element: Element): boolean {
  return (
    element.localName === "br" || (element.localName === "p" && !element.querySelector(":not(br)"))
  );
}

function lineOf(node: Node): string {
  if (node instanceof Text) return node.data;
  if (node instanceof Element && node.localName === "br") return "\n";
  return `\n${[...node.childNodes].map(lineOf).join("")}\n`;
}

function isBlank(node: Element | Text): boolean {
  return node instanceof Text && node.data.trim() === "";
}

/** A text that is too long for a run is none. Throws `BadTag`. */
export function checkLength(text: string): string {
  if (text.length > LONGEST_TEXT)
    throw new BadTag(texts.scenarioTooLong(text.length, LONGEST_TEXT));
  return text;
}

/** The text in a file. Reads no more of it than a run may have. Throws `BadTag`. */
export async function fetchText(address: string): Promise<string> {
  const where = address.slice(0, LONGEST_ADDRESS);
  let response: Response;
  try {
    response = await fetch(address, { signal: AbortSignal.timeout(LONGEST_WAIT_MS) });
  } catch {
    throw new BadTag(texts.addressNotFetched(where));
  }
  if (!response.ok) throw new BadTag(texts.addressNotFetched(where, response.status));
  const reader = response.body?.pipeThrough(new TextDecoderStream()).getReader();
  let text = "";
  for (;;) {
    const part = await reader?.read();
    if (part?.value === undefined) return text;
    text += part.value;
    if (text.length > LONGEST_TEXT) {
      await reader?.cancel();
      throw new BadTag(texts.fileTooLong(where));
    }
  }
}
