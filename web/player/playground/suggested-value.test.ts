import { expect, test } from "vitest";
import { suggestedWord } from "./suggested-value.js";

const OPERATIONS = [
  { name: "write", arguments: ["Key", "Value"] },
  { name: "read", arguments: ["Key"] },
];

test("a key that holds words gets a word, and one that holds numbers does not", () => {
  const rota = 'at 1s c2 write bob off # c1 write bob 5\nat 2s say "c1 write bob 7"\n';
  expect(suggestedWord(rota, OPERATIONS, "bob")).toBe("on");
  expect(suggestedWord(rota, OPERATIONS, "alice")).toBe("on");
  const mixed = `${rota}at 3s c1 write x 5\nat 4s c1 write y red\nat 5s c1 write y blue\n`;
  expect(suggestedWord(mixed, OPERATIONS, "x")).toBeUndefined();
  expect(suggestedWord(mixed, OPERATIONS, "y")).toBe("red");
  expect(suggestedWord("client c1 every 1s write x or read x\n", OPERATIONS, "x")).toBeUndefined();
});
