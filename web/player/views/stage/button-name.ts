// The accessible name of a button in the picture. It must contain the words that are drawn on the
// button, because those are what a user of voice control says (WCAG 2.5.3, Label in Name).

/** Only the words of a text, in lower case, with a space on either side of each. */
const wordsOf = (text: string): string =>
  ` ${(text.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? []).join(" ")} `;

const contains = (text: string, part: string): boolean => wordsOf(text).includes(wordsOf(part));

/** The texts that are drawn in a group, in order. */
export const drawnTexts = (g: SVGGElement): string[] =>
  Array.from(g.querySelectorAll("text"), ({ childNodes }) =>
    Array.from(childNodes, ({ textContent }) => textContent).join(" "),
  );

/** Starts the name with the drawn texts, so that it sounds like the same button after a crash. The rest of
 * the engine's label follows. A label that already starts with them, such as "Step 1: A reads x", is kept. */
export function buttonName(label: string, drawn: readonly string[]): string {
  const shown = drawn.filter((text) => wordsOf(text).trim() !== "").join(", ");
  if (shown === "") return label;
  const parts = label.split(", ");
  const [firstWord = ""] = wordsOf(shown).trim().split(" ");
  if (contains(label, shown) && contains(parts[0] ?? "", firstWord)) return label;
  return [shown, ...parts.filter((part) => !contains(shown, part))].join(", ");
}
