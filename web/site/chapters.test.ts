import { expect, test } from "vitest";
import { chapters, search, usesOf } from "./chapters.js";

const entry = (tab: string, name: string, text = "protocol raft\n") => ({
  tab,
  name,
  title: `Title of ${name}`,
  about: "Why a write is lost.",
  keywords: "",
  text,
  hero: false,
});

const SOME = [
  entry("Time", "a"),
  entry("Locks", "b", 'scenario "b"\nprotocol lock with bug forget-highest\n'),
  entry("Time", "c"),
];

test("chapters stand in the order of their first run, with all of their runs", () => {
  expect(chapters(SOME).map(({ title, entries }) => [title, entries.length])).toEqual([
    ["Time", 2],
    ["Locks", 1],
  ]);
});

test("a run is found by any words of its card, in any order and case", () => {
  expect(search(SOME, "").length).toBe(3);
  expect(search(SOME, "  LOST title ").length).toBe(3);
  expect(search(SOME, "highest lock").map(({ name }) => name)).toEqual(["b"]);
  expect(search(SOME, "time raft").map(({ name }) => name)).toEqual(["a", "c"]);
  expect(search(SOME, "nowhere")).toEqual([]);
});

test("a scenario is found by keywords that are not on its card", () => {
  const entries = [...SOME, { ...entry("Time", "d"), keywords: "CAP theorem, split brain" }];
  expect(search(entries, "split brain").map(({ name }) => name)).toEqual(["d"]);
  expect(search(entries, "cap raft").map(({ name }) => name)).toEqual(["d"]);
});

test("a card says what the text says of protocol and bug", () => {
  expect(SOME.map(usesOf)).toEqual(["raft", "lock with bug forget-highest", "raft"]);
});
