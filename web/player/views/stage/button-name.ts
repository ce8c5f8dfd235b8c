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

/** The engine's label, if it contains the drawn texts and they begin in its first part. Otherwise those
 * texts come first, and then the parts of the label that add to them. So a node that is drawn as "Oslo"
 * is called that first, whether it is running or down. */
export function buttonName(label: string, drawn: readonly string[]): string {
  const shown = drawn.filter((text) => wordsOf(text).trim() !== "").join(", ");
  if (shown === "") return label;
  const parts = label.split(", ");
  const [firstWord = ""] = wordsOf(shown).trim().split(" ");
  if (contains(label, shown) && contains(parts[0] ?? "", firstWord)) return label;
  return [shown, ...parts.filter((part) => !contains(shown, part))].join(", ");
}
