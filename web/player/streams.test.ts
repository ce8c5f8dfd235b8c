import { expect, test } from "vitest";
import { merged } from "./streams.js";

test("a module that was not dealt into streams stays as it is", () => {
  const module = Uint8Array.of(0, 0x61, 0x73, 0x6d, 1, 0, 0, 0);
  expect(merged(module.buffer)).toEqual(module);
});

test("each byte says which stream has the next, and the rest follows", () => {
  const table = new Uint8Array(2 * 256);
  table[7] = 1;
  table[256 + 200] = 1;
  const begin = 5 * 4 + table.length;
  const head = new Uint8Array(Uint32Array.of(2, 7, begin, begin + 4, begin + 7).buffer);
  const file = Uint8Array.from([[...head], [...table], [0, 7, 7, 3], [200, 7, 9], [7, 1]].flat());
  expect([...merged(file.buffer)]).toEqual([0, 7, 200, 7, 7, 9, 3, 7, 1]);
});
