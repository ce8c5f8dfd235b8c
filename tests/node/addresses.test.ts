// The addresses of the repository and the site come from one setting, and from nowhere else.
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { addresses, arePublic, withAddresses } from "../../scripts/lib/addresses.mjs";

const MANIFEST = readFileSync("Cargo.toml", "utf8");

test("filled-in addresses are read back, with a slash only after the site's", () => {
  const filled = withAddresses(MANIFEST, "https://example.org/a/b/", "https://example.org/site");
  expect(addresses(filled)).toEqual({
    repository: "https://example.org/a/b",
    site: "https://example.org/site/",
  });
  expect(addresses(withAddresses(filled, "https://example.org/c", "")).site).toBe("");
  expect(() => withAddresses(MANIFEST, 'https://example.org/"', "")).toThrow("not a web address");
});

test("a release needs both addresses, and neither may be on this machine", () => {
  const address = "https://localhost.example.org/";
  expect(arePublic({ repository: address, site: address })).toBe(true);
  for (const bad of ["", "http://localhost:5173/", "http://127.0.0.1/", "http://[::1]:80/"]) {
    expect(arePublic({ repository: address, site: bad }), bad).toBe(false);
    expect(arePublic({ repository: bad, site: address }), bad).toBe(false);
  }
  const { version } = JSON.parse(readFileSync("package.json", "utf8"));
  const args = ["scripts/release.mjs", `v${version}`, "--check"];
  const { stderr } = spawnSync(process.execPath, args, { encoding: "utf8" });
  expect(stderr).toMatch(arePublic(addresses()) ? /^$/ : /would link to localhost/);
});

test("no file points at an account, site or registry package by the project's name", () => {
  const hosts =
    "github\\.com|jsdelivr\\.net/npm|unpkg\\.com|docs\\.rs|crates\\.io/crates|pypi\\.org/project";
  const installs = "uses:|npm (i|install)|pip install|cargo (add|install)";
  const pattern = `(${hosts})/happens-before|happens-before\\.github\\.io|(${installs}) happens-before`;
  const args = ["grep", "-nE", pattern, "--", ".", ":!Cargo.toml"];
  const { status, stdout } = spawnSync("git", args, { encoding: "utf8" });
  expect({ status, stdout }).toEqual({ status: 1, stdout: "" });
});
