import { expect, test } from "vitest";
import LINES from "../../tests/language/lines.json";
import { directivesIn, protocolLineIn, statementIn } from "./scenario-source.js";

test.each(LINES)("$line is read as the engine reads it", ({ line, ...expected }) => {
  const comment = line.slice(statementIn(line).length);
  const { name, bugs } = protocolLineIn(line) ?? {};
  expect({
    comment: comment === "" ? undefined : comment.replace(/^#|^\/\//, "").trim(),
    directives: directivesIn(line).map(({ keyword, text }) => [keyword, text]),
    protocol: name,
    bugs: bugs ?? [],
  }).toEqual({ directives: [], bugs: [], ...expected });
});

test("the protocol line says where a bug or another line can be added", () => {
  const text = "# protocol echo\r\nprotocol raft with bug a # why\r\nprotocol paxos";
  const { end, lineEnd } = protocolLineIn(text) ?? {};
  expect(text.slice(end, lineEnd)).toBe(" # why");
});
