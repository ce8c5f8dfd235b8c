import { describe, expect, it } from "vitest";
import { packPlaces, shareOf, unpackPlaces } from "./places.js";

describe("positions of moved nodes", () => {
  it("survive a round trip through a link", () => {
    const moved = new Map([
      ["n3", { x: 520, y: 310 }],
      ["c1", { x: 0, y: 1000 }],
    ]);
    expect(unpackPlaces(packPlaces(moved))).toEqual(moved);
    expect(packPlaces(new Map())).toBe("");
  });

  it("are ignored if they are malformed", () => {
    expect(unpackPlaces("").size).toBe(0);
    const field = "n1-5-5.n2-2000-1.n3.__proto__-1-1.n4--1-2.n5-1-1-1.N6-1-1.n7-7-7";
    expect([...unpackPlaces(field).keys()]).toEqual(["n1", "n7"]);
    expect(unpackPlaces("n1-1-1.".repeat(5000)).size).toBe(1);
  });

  it("are clamped to the drawing", () => {
    const size = { width: 580, height: 412 };
    expect(shareOf({ x: 290, y: 103 }, size)).toEqual({ x: 500, y: 250 });
    expect(shareOf({ x: -5, y: 900 }, size)).toEqual({ x: 0, y: 1000 });
  });
});
