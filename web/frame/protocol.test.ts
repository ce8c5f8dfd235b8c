import { expect, test } from "vitest";
import { CHANNEL, originOf, readAddress, readCommand } from "./protocol.js";

const message = (fields: object) => readCommand({ channel: CHANNEL, ...fields });

test("commands are read", () => {
  expect(message({ type: "play" })).toEqual({ type: "play" });
  expect(message({ type: "pause", more: 1 })).toEqual({ type: "pause" });
  expect(message({ type: "seek", time: 900_000.4 })).toEqual({ type: "seek", time: 900_000 });
  expect(message({ type: "theme", theme: "dark" })).toEqual({ type: "theme", theme: "dark" });
});

test("whatever is no command is refused", () => {
  const refused = [
    undefined,
    null,
    "play",
    [],
    () => "play",
    { type: "play" },
    { channel: CHANNEL },
    { channel: "other", type: "play" },
    Object.create({ channel: CHANNEL, type: "play" }),
  ];
  for (const data of refused) expect(readCommand(data)).toBeUndefined();
  for (const time of [-1, NaN, Infinity, 1e300, "1", null, { valueOf: () => 1 }])
    expect(message({ type: "seek", time })).toBeUndefined();
  for (const theme of ["", "red", "<b>", ["dark"], { toString: () => "dark" }])
    expect(message({ type: "theme", theme })).toBeUndefined();
  for (const type of ["constructor", "__proto__", "toString", "apply", 1, ["play"]])
    expect(message({ type })).toBeUndefined();
});

test("an address says what is played, how, and who may speak", () => {
  const read = readAddress(
    "#text=protocol%20raft%0Aend+1s&at=900ms&loop&onload=x&host=https://a.example/b",
  );
  expect(read.text).toBe("protocol raft\nend 1s");
  expect(read.attributes).toEqual([
    ["at", "900ms"],
    ["loop", ""],
  ]);
  expect(read.host).toBe("https://a.example");
  expect(readAddress("#1=abc&t=5").packed).toBe("1=abc&t=5");
  expect(originOf("data:text/html,x")).toBeUndefined();
  expect(originOf("nonsense")).toBeUndefined();
});
