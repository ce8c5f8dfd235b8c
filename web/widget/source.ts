// Reads the scenario from the element's children or from a file. Any other children are fallback
// content, which is shown until the run plays.

import * as texts from "#texts";
import { BadTag } from "./settings.js";

/** The maximum length of a scenario, in characters. */
const LONGEST_TEXT = 400_000;
/** The timeout for fetching a scenario file. */
const FETCH_TIMEOUT_MS = 20_000;
/** Error messages truncate a URL to this length. */
const LONGEST_ADDRESS = 200;

/** The element's children, split into the scenario and the fallback content. */
export interface Content {
  /** The scenario, if there is one. */
  readonly text: string | undefined;
  /** What is shown until the run plays. It defaults to the scenario's own text. */
  readonly fallback: readonly (Element | Text)[];
}

const SCENARIO_SELECTOR = 'script[type="text/happens-before"], pre';

/** Takes the scenario from a `text/happens-before` script or a `<pre>`, or else from plain text. */
export function readContent(element: Element): Content {
  const parts = [...element.childNodes].filter(
    (node) => node instanceof Element || node instanceof Text,
  );
  const holder = element.querySelector(SCENARIO_SELECTOR);
  const isText = (node: Element | Text): boolean =>
    holder ? node.contains(holder) : node instanceof Text || isPlain(node);
  const text = holder ? (holder.textContent ?? "") : parts.filter(isText).map(lineOf).join("");
  const others = parts.filter((node) => !isText(node) && !isBlank(node));
  return {
    text: text.trim() === "" ? undefined : `${text.trim()}\n`,
    fallback: others.length > 0 ? others : parts,
  };
}

/** Markdown renderers turn plain text into `<p>` and `<br>` elements, so these count as text. */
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

/** Throws `BadTag` if the scenario is too long. */
export function checkLength(text: string): string {
  if (text.length > LONGEST_TEXT)
    throw new BadTag(texts.scenarioTooLong(text.length, LONGEST_TEXT));
  return text;
}

/** Fetches a scenario file, and stops reading at the length limit. Throws `BadTag`. */
export async function fetchText(address: string): Promise<string> {
  const where = address.slice(0, LONGEST_ADDRESS);
  let response: Response;
  try {
    response = await fetch(address, { signal: AbortSignal.timeout(FETCH_TIMEOUT_MS) });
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
