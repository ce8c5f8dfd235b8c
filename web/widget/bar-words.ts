// Positions the label of a history bar: inside the bar, after it, or not at all. Labels are never
// truncated.

/** The width of one character of the monospace font at 12 px. */
const LETTER_PX = 7.3;
const MARGIN_PX = 7;

export function wordsWidth(words: string): number {
  return words.length * LETTER_PX + MARGIN_PX;
}

/**
 * The label's offset from the bar's left edge in px, or undefined if it does not fit. `free` is the
 * distance from that edge to the next bar.
 */
export function wordsX(words: string, width: number, free: number): number | undefined {
  const wanted = wordsWidth(words);
  if (MARGIN_PX + wanted <= width) return MARGIN_PX;
  return width + MARGIN_PX + wanted <= free ? width + MARGIN_PX : undefined;
}
