import { describe, expect, it } from "vitest";
import { cargoTest, embedTags } from "./snippets.js";

const TESTED = {
  title: "The leader dies mid-write",
  text: 'scenario "The leader dies mid-write"\nprotocol raft\n',
  timeUs: 1_234_567,
  digest: "0123456789abcdef",
};

function nameOf(title: string): string | undefined {
  return /fn (\w+)\(/.exec(cargoTest({ ...TESTED, title }))?.[1];
}

describe("a test in Rust", () => {
  it("plays the text to the instant and compares the digest", () => {
    expect(cargoTest(TESTED)).toMatchInlineSnapshot(`
      "// In Cargo.toml, under [dev-dependencies]:
      // happens-before = { path = "PATH/TO/YOUR/CLONE/core" }
      use happens_before::run::{Conclusion, Run};

      const SCENARIO: &str = r#"scenario "The leader dies mid-write"
      protocol raft
      "#;

      #[test]
      fn the_leader_dies_mid_write() {
          let mut run = Run::new(SCENARIO).expect("the scenario should parse");
          run.seek(1_234_567); // µs
          assert_eq!(run.digest(), "0123456789abcdef", "the run differs from the one in the playground");
          run.finish();
          let claims = run.claims();
          assert_eq!(claims.conclusion(), Conclusion::Holds, "{claims}");
      }
      "
    `);
  });

  it("holds a text that looks like the end of a raw string", () => {
    const code = cargoTest({ ...TESTED, text: 'scenario "a"##\r\nsay "#\n' });
    expect(code).toContain('= r###"scenario "a"##\nsay "#\n"###;');
  });

  it("has a name that Rust takes, whatever the title", () => {
    expect(nameOf("")).toBe("run");
    expect(nameOf("5 nodes, 2 halves")).toBe("run_5_nodes_2_halves");
    expect(nameOf("Match")).toBe("run_match");
    expect(nameOf("“Split” brain!")).toBe("split_brain");
  });
});

describe("tags for a page", () => {
  it("hold any text, also one that would end them", () => {
    const tags = embedTags(
      'say "</pre><script>alert(1)</script> a -> b & c"\n',
      "https://x/embed.js",
    );
    expect(tags.match(/<\/?[a-z-]+/g)).toEqual([
      "<script",
      "</script",
      "<happens-before",
      "<pre",
      "</pre",
      "</happens-before",
    ]);
    expect(tags).toContain("a -> b &amp; c");
  });
});
