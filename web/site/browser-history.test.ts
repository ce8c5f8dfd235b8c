import { expect, test } from "vitest";
import { readKept } from "./browser-history.js";
import type { Kept } from "./browser-history.js";

const TEXT = "protocol raft\n";

test("what was kept is read again", () => {
  const kept: Kept = {
    text: TEXT,
    timeUs: 1_234_567,
    paceUs: 50_000,
    mode: "space-time",
    places: "n1-100-200",
    recording: "recording/1/run.jsonl",
    original: `${TEXT}goal "Elect a leader." leader\n`,
    isHome: true,
    showsLatestCode: true,
    code: "mine();",
    draft: "protocol raf",
    workspace: {
      tab: "code",
      other: { title: "Original", text: TEXT, within: "In the original", forkedUs: 5 },
      earlier: ["protocol rpc\n"],
    },
  };
  expect(readKept(kept)).toEqual(kept);
});

test("what no version of the page would have written is not believed", () => {
  for (const state of [undefined, null, 7, "text", {}, { text: 7 }, { text: " " }])
    expect(readKept(state)).toBeUndefined();
  expect(readKept({ text: "x".repeat(500_000) })).toBeUndefined();
  const odd = { text: TEXT, timeUs: -1, paceUs: NaN, mode: "sideways", places: 7, recording: null };
  const even: Kept = {
    text: TEXT,
    timeUs: 0,
    paceUs: 0,
    mode: "stage",
    places: "",
    recording: "",
    original: "",
    isHome: false,
    showsLatestCode: false,
    code: "",
    draft: "",
    workspace: { tab: undefined, other: undefined, earlier: [] },
  };
  expect(readKept({ ...odd, workspace: { tab: 7, other: {}, earlier: [7] } })).toEqual(even);
});
