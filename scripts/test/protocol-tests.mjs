// Runs some protocols' own tests and their conformance tests, in a build that has no other protocol.
import { createHash } from "node:crypto";
import { Failure, output, run } from "../lib/stages.mjs";

/** @typedef {import("../lib/protocols.mjs").Protocol} Protocol */

/** Of the protocols that need no other, this many share a build. */
const GROUP_SIZE = 8;

/** Cargo's flags that select only these protocols. @param {Protocol[]} protocols */
export function onlyProtocols(protocols) {
  const features = ["catalogue", ...protocols.map(({ folder }) => folder)].join();
  const crate = ["--package", "happens-before-protocols", "--lib"];
  return [...crate, "--no-default-features", "--features", features];
}

/**
 * The check that tests these protocols.
 * @param {Protocol[]} protocols
 * @param {string[]} options For the tests.
 * @param {Record<string, string | undefined>} [env]
 */
export function protocolTests(protocols, options, env) {
  const names = protocols.map(({ name }) => name).join(", ");
  const cargo = ["test", ...onlyProtocols(protocols)];
  // These tests are too short to repay optimising the protocols after every edit.
  for (const crate of ["protocols", "render"])
    cargo.push("--config", `profile.dev.package.happens-before-${crate}.opt-level=0`);

  function runTests() {
    // A filter matches any part of a test's name, so the tests are named exactly.
    const list = [...cargo, "--quiet", "--", "--list", "--format", "terse"];
    const listed = output("cargo", list, env) ?? "";
    const tests = protocols.flatMap(({ folder }) => {
      const own = listed.match(
        new RegExp(`^(?:conformance::)?${folder}::\\S+(?=: test\\r?$)`, "gm"),
      );
      if (own === null) throw new Failure(`${folder} has no tests. Add its line to registry.rs.`);
      return own;
    });
    try {
      run("cargo", [...cargo, "--quiet", "--", "--exact", ...tests, ...options], env);
    } catch (error) {
      throw new Failure(`A test of ${names} failed.`, { cause: error });
    }
  }

  return {
    name: `tests of ${names}`,
    compile: () => run("cargo", [...cargo, "--no-run"], env),
    run: runTests,
  };
}

/**
 * Divides the protocols into groups that share a build, because each selection compiles the whole core
 * again. A test that needs another protocol without saying so fails, unless both are in one group. So
 * the groups change with the seed, and a protocol that others are built on is in a group with only those.
 * @param {Protocol[]} protocols @param {number} seed @returns {Protocol[][]}
 */
export function groupsOf(protocols, seed) {
  const bases = new Set(protocols.flatMap(({ builtOn }) => builtOn ?? []));
  const families = [...bases].map((base) =>
    protocols.filter(({ folder, builtOn }) => folder === base || builtOn === base),
  );
  /** @param {Protocol} protocol */
  const place = ({ folder }) => createHash("sha256").update(`${seed} ${folder}`).digest();
  const others = protocols
    .filter((protocol) => !families.flat().includes(protocol))
    .toSorted((a, b) => place(a).compare(place(b)));
  const groups = Array.from({ length: Math.ceil(others.length / GROUP_SIZE) }, (_, index) =>
    others.slice(index * GROUP_SIZE, (index + 1) * GROUP_SIZE),
  );
  return [...families, ...groups];
}
