// The links of the documentation, as a code host shows it, and the checker that finds broken ones.
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import { dirname, join, posix } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { ROOT } from "../../scripts/lib/stages.mjs";
import { brokenLinks, checkLinks } from "../../scripts/test/links.mjs";

/** A temporary folder with these files. */
function folderWith(files: Record<string, string>): string {
  const folder = mkdtempSync(join(tmpdir(), "links-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  return folder;
}

/** A second server, which records what it is asked for. */
async function otherServer() {
  const requests: unknown[] = [];
  const server = createServer((request, response) => {
    requests.push(request.url);
    response.writeHead(404).end();
  });
  await new Promise<void>((resolve) => server.listen(0, "localhost", resolve));
  onTestFinished(() => void server.close());
  const address = server.address();
  return { url: `http://localhost:${typeof address === "object" ? address?.port : ""}/`, requests };
}

const read = (file: string) => readFileSync(file, "utf8");

/** `npm run docs` writes this page from the package's README. */
const GENERATED = "reference/javascript-package.md";
const INDEXES = ["index.md", "reference/index.md", "contributing/index.md"];
const PAGES = ["guides", "reference", "contributing"]
  .flatMap((folder) => readdirSync(`docs/${folder}`).map((name) => `${folder}/${name}`))
  .filter((page) => page.endsWith(".md") && page !== GENERATED && !INDEXES.includes(page));

test("the documentation has no broken link", async () => {
  const docs = [...INDEXES, ...PAGES].map((page) => `docs/${page}`);
  const ofCode = ["ARCHITECTURE.md", "core/INTERNALS.md", "web/README.md", "bench/README.md"];
  const files = [
    "README.md",
    "BENCHMARKS.md",
    "bench/SCORES.md",
    "bench/FOUND-BUGS.md",
    ...ofCode,
    ...docs,
  ];
  expect(files.length).toBeGreaterThan(15);
  expect(await brokenLinks(ROOT, files)).toEqual([]);
});

test("every page is in the site's navigation and in an index", () => {
  const navigation = read("docs/.vitepress/config.mjs");
  const listed = INDEXES.flatMap((index) =>
    [...read(`docs/${index}`).matchAll(/\]\((.+?)\)/g)].map(([, link = ""]) =>
      posix.join(posix.dirname(index), link),
    ),
  );
  for (const page of PAGES) {
    expect(navigation).toContain(`"/${page.replace(".md", "")}"`);
    expect(listed).toContain(page);
  }
});

test("every page is in one of the three folders, and is named after its title", () => {
  expect(readdirSync("docs").filter((name) => name.endsWith(".md"))).toEqual(["index.md"]);
  for (const page of PAGES) {
    const [title = ""] = read(`docs/${page}`).split("\n");
    expect(posix.basename(page, ".md")).toBe(anchorOf(title.replaceAll(/^# The |'/g, "")));
  }
});

test("the harness's guide and reference give the build profile of its example", () => {
  const [profile] = /^\[profile.*\n(.+\n)+/m.exec(read("examples/foca/Cargo.toml")) ?? [];
  const block = `toml\n${profile}\`\`\``;
  expect(read("docs/guides/test-your-rust-code.md")).toContain(block);
  expect(read("harness/src/lib.rs").replaceAll("//! ", "")).toContain(block);
});

/** The anchor that VitePress gives a heading. */
function anchorOf(heading: string): string {
  const words = heading.toLowerCase().match(/[a-z\d]+/g) ?? [];
  return words.join("-").replace(/^\d/, "_$&");
}

test("missing files and anchors are found, and no other server is asked", async () => {
  const other = await otherServer();
  const folder = folderWith({
    "a.md": `# First\n[ok](#first) [bad](#gone) [bad](c.md) [other](${other.url})`,
    "b.md": "[ok](a.md#first) [bad](a.md#second)",
  });
  expect((await brokenLinks(folder, ["a.md", "b.md"])).toSorted()).toEqual([
    "a.md: a.md#gone",
    "a.md: c.md",
    "b.md: a.md#second",
  ]);
  expect(other.requests).toEqual([]);
});

test("a built page may link to a run, but may load nothing from another host", async () => {
  const other = await otherServer();
  const folder = folderWith({
    "index.html": "<p>playground",
    "docs/a.html": `<a href="../#run"></a><a href="./#gone"></a><img src="${other.url}">`,
    "docs/index.html": "<p>documentation",
  });
  await expect(checkLinks(join(folder, "docs"))).rejects.toThrow(
    new RegExp(`links:\ndocs/a.html: docs/#gone\ndocs/a.html: ${other.url}$`),
  );
  expect(other.requests).toEqual([]);
});
