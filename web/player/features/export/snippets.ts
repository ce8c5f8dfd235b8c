// Generates code to paste elsewhere: a Rust test, or the HTML that embeds a run.

import { REPOSITORY } from "../../../shared/addresses.js";

/** Where a `Cargo.toml` finds the crate. */
const SOURCE = REPOSITORY === "" ? 'path = "PATH/TO/YOUR/CLONE/core"' : `git = "${REPOSITORY}"`;

/** What a test of a run is made from. */
export interface Tested {
  readonly title: string;
  readonly text: string;
  /** An instant in virtual µs, and the run's digest at that instant. */
  readonly timeUs: number;
  readonly digest: string;
}

/** A Rust test that plays the scenario, and asserts that its digest matches and that it passes. */
export function cargoTest({ title, text, timeUs, digest }: Tested): string {
  const plain = plainText(text);
  const fence = "#".repeat(fenceLength(plain));
  return `// In Cargo.toml, under [dev-dependencies]:
// happens-before = { ${SOURCE} }
use happens_before::run::{Conclusion, Run};

const SCENARIO: &str = r${fence}"${plain}"${fence};

#[test]
fn ${functionName(title)}() {
    let mut run = Run::new(SCENARIO).expect("the scenario should parse");
    run.seek(${grouped(timeUs)}); // µs
    assert_eq!(run.digest(), "${digest}", "the run differs from the one in the playground");
    run.finish();
    let claims = run.claims();
    assert_eq!(claims.conclusion(), Conclusion::Holds, "{claims}");
}
`;
}

/** The embed code: the script that loads the player, and the element with the scenario. */
export function embedTags(text: string, loader: string): string {
  return `<script async src="${escaped(loader).replaceAll('"', "&quot;")}"></script>
<happens-before><pre>
${escaped(plainText(text)).trimEnd()}
</pre></happens-before>
`;
}

/** Escapes text for use between HTML tags. */
export function escaped(text: string): string {
  return text.replaceAll("&", "&amp;").replaceAll("<", "&lt;");
}

/** A Rust raw string may not contain a lone carriage return. */
function plainText(text: string): string {
  return text.replaceAll(/\r\n?/g, "\n");
}

/** How many `#` a Rust raw string needs so that nothing in this text ends it. */
function fenceLength(text: string): number {
  const runs = [...text.matchAll(/"(#*)/g)].map((match) => (match[1] ?? "").length + 1);
  return Math.max(1, ...runs);
}

function functionName(title: string): string {
  const name = title
    .toLowerCase()
    .replaceAll(/[^a-z0-9]+/g, "_")
    .replaceAll(/^_|_$/g, "");
  return /^[a-z]/.test(name) && name.includes("_") ? name : `run_${name}`.replace(/_$/, "");
}

/** 1_234_567 */
function grouped(number: number): string {
  return String(Math.round(number)).replaceAll(/\B(?=(\d{3})+$)/g, "_");
}
