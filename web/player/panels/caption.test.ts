// Which caption is shown when the text speaks at the very event that broke a rule.
import { describe, expect, test } from "vitest";
import { CaptionKeeper } from "./caption.js";

const beat = (time: number, text: string, under = "") => ({
  time,
  text,
  under,
  line: 1,
  question: "",
  answers: [],
  bears_out: "",
});

const view = (cause: string, ...spoken: ReturnType<typeof beat>[]) => ({
  beats: { spoken },
  violation: { time: 600, statement: "n2 attacks alone.", cause },
  description: { title: "", subtitle: "" },
});

describe("at a violation", () => {
  const stays = beat(600, "n1 stays.", "One more messenger would not help.");

  test("what the text says of it stands below the statement, and alone when it goes on", () => {
    const keeper = new CaptionKeeper();
    expect(keeper.now(view("", stays), 600, false, 0)).toEqual({
      caption: "n2 attacks alone.",
      under: "n1 stays.",
      violated: true,
    });
    expect(keeper.now(view("", stays), 700, true, 0)).toEqual({
      caption: "n1 stays.",
      under: "One more messenger would not help.",
      violated: false,
    });
  });

  test("its cause is told first", () => {
    const { under } = new CaptionKeeper().now(view("n1 has heard less.", stays), 600, false, 0);
    expect(under).toBe("n1 has heard less.");
  });

  test("the statement stays until the text has more to say", () => {
    const before = beat(500, "The last messenger is caught.");
    expect(new CaptionKeeper().now(view("", before), 900, true, 0).violated).toBe(true);
  });
});
