import { expect, test } from "vitest";
import { wordsX } from "./bar-words.js";

test("a label goes inside its bar, or after it, or is omitted", () => {
  const words = "get x → nothing";
  expect(wordsX(words, 130, 130)).toBe(7);
  expect(wordsX(words, 100, 300)).toBe(107);
  expect(wordsX(words, 100, 200)).toBeUndefined();
});
