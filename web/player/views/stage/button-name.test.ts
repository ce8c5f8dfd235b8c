import { expect, test } from "vitest";
import { buttonName } from "./button-name.js";

test.each([
  ["n1, term 0, running", ["n1", "term 0"], "n1, term 0, running"],
  ["webapp, running", [], "webapp, running"],
  ["n1, down", ["n1", "✕"], "n1, down"],
  ["Step 1: A reads x. At 3 s.", ["1", "A reads", "x."], "Step 1: A reads x. At 3 s."],
  ["n1, term 1, running", ["Riga", "term 1"], "Riga, term 1, n1, running"],
  ["n1, running, The bank", ["The bank"], "The bank, n1, running"],
  ["n1, down, The bank", ["The bank", "down"], "The bank, down, n1"],
  ["A pauses, for 2 s. At 3 s.", ["A pauses, for 2 s."], "A pauses, for 2 s. At 3 s."],
  ["n2, running, 8", ["n2", "8"], "n2, 8, running"],
  ["n1, term 1, running", ["n10", "term 12"], "n10, term 12, n1, term 1, running"],
  ["n1, running", ["東京"], "東京, n1, running"],
])("the name of “%s” contains the words that are drawn: %j", (label, drawn, name) => {
  expect(buttonName(label, drawn)).toBe(name);
});
