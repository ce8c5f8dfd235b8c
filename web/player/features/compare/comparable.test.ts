import { expect, test } from "vitest";
import PROTOCOLS from "../../../generated/protocols.json";
import { comparable, featuredFirst, featuredIn } from "./comparable.js";

function namesFor(name: string, used: string[]): string[] {
  const own = PROTOCOLS.find((protocol) => protocol.name === name);
  if (own === undefined) throw new Error(`There is no protocol ${name}.`);
  return comparable(own, PROTOCOLS, used).map((protocol) => protocol.name);
}

test("protocols are comparable if they can serve the scenario's clients", () => {
  expect(namesFor("raft", ["put"])).toEqual(expect.arrayContaining(["multipaxos", "abd"]));
  expect(namesFor("raft", ["put", "cas"])).not.toContain("abd");
  expect(namesFor("raft", ["put"])).not.toContain("gossip");
  expect(namesFor("dynamo", ["put", "get"])).toEqual(
    expect.arrayContaining(["raft", "abd", "crdt", "zab", "pbft"]),
  );
  expect(namesFor("lock", ["edit"])).toContain("redlock");
});

test("having no client operations is not enough, but solving the same problem is", () => {
  expect(namesFor("clocks", [])).not.toContain("detector");
  const bully = { operations: [], checks: ["One winner", "Assertions"] };
  const ring = { operations: [], checks: ["One winner", "Termination", "Assertions"] };
  const clocks = { operations: [], checks: ["Clock condition", "Assertions"] };
  expect(comparable(bully, [bully, ring, clocks], [])).toEqual([ring]);
});

test("a design is compared with no protocol, even one with the same checks", () => {
  const design = { name: "system", operations: [], checks: ["Durability"] };
  const other = { ...design, name: "cache" };
  expect(comparable(design, [design, other], [])).toEqual([]);
  expect(comparable(other, [design, other], [])).toEqual([]);
});

test("a compare comment puts its protocols first, and keeps the others for later", () => {
  const [raft, abd, zab] = [{ name: "raft" }, { name: "abd" }, { name: "zab" }];
  const split = (text: string) => featuredFirst([raft, abd, zab], featuredIn(text));
  expect(split("protocol dynamo\r\n# compare: ABD, raft dynamo abd\r\n")).toEqual({
    first: [abd, raft],
    rest: [zab],
  });
  for (const text of ["protocol dynamo", "# compare: nonsense", 'say "# compare: abd"'])
    expect(split(text)).toEqual({ first: [], rest: [raft, abd, zab] });
});
