// Outside crates: one that asks for no built-in protocol, one that asks for one, and one that
// keeps its protocol although it depends on the first.
import { cpSync, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { TARGET_DIR } from "../../scripts/build/wasm-build.mjs";
import { ROOT, run, runStages } from "../../scripts/lib/stages.mjs";

const FOLDER = join(TARGET_DIR, "outside");
const path = (folder) => `path = ${JSON.stringify(join(ROOT, folder))}, default-features = false`;

/** Writes a crate, and runs a command of cargo in it. All of them share one target folder. */
function inCrate(name, command, dependencies, source) {
  const crate = join(FOLDER, name);
  const head = `[package]\nname = "${name}"\nedition = "2024"\n[workspace]\n[lib]\ndoctest = false`;
  mkdirSync(join(crate, "src"), { recursive: true });
  writeFileSync(join(crate, "Cargo.toml"), `${head}\n[dependencies]\n${dependencies.join("\n")}\n`);
  writeFileSync(join(crate, "src/lib.rs"), source);
  cpSync(join(ROOT, "Cargo.lock"), join(crate, "Cargo.lock"));
  cpSync(join(ROOT, "tests/tutorial/ids/mod.rs"), join(crate, "src/ids.rs"));
  cpSync(join(ROOT, "tests/tutorial/chaos.rs"), join(crate, "src/chaos.rs"));
  const where = [
    "--manifest-path",
    join(crate, "Cargo.toml"),
    "--target-dir",
    join(FOLDER, "target"),
  ];
  run("cargo", [command, "--quiet", ...where], {
    CARGO_PROFILE_DEV_OPT_LEVEL: "0",
    RUSTFLAGS: "--deny warnings",
  });
}

const none = () =>
  inCrate(
    "none",
    "test",
    [`happens-before = { ${path("core")} }`, `happens-before-test = { ${path("harness")} }`],
    `extern crate alloc;
    use happens_before::kit;
    pub mod ids;
    #[cfg(test)]
    mod chaos;
    #[test]
    fn has_no_protocol_and_says_why() {
        assert!(happens_before::protocols::PROTOCOLS.is_empty());
        assert!(happens_before::catalogue::CATALOGUE.is_empty());
        let errors = happens_before::run::Run::new("protocol raft").err().unwrap();
        assert!(errors[0].hint.contains("turn on the feature"), "{errors:?}");
    }`,
  );

const some = () =>
  inCrate(
    "some",
    "check",
    [`happens-before = { ${path("core")}, features = ["serde", "registry", "catalogue"] }`],
    `use happens_before::{catalogue::CATALOGUE, protocols};
    pub use protocols::{zab::Zab, zookeeper::Registry};
    const _: () = assert!(protocols::PROTOCOLS.len() == 2);
    const _: () = assert!(CATALOGUE[0].hero && CATALOGUE.len() < 100);`,
  );

const mixed = () =>
  inCrate(
    "mixed",
    "check",
    [`happens-before = { ${path("core")}, features = ["raft"] }`, `none = { path = "../none" }`],
    `use happens_before::protocols;
    pub use protocols::raft::Raft;
    const _: () = assert!(protocols::PROTOCOLS.len() == 1);`,
  );

await runStages([
  { name: "no built-in protocol", run: none, check: true },
  { name: "one protocol, and the one that it is built on", run: some, check: true },
  { name: "a dependency takes no protocol away", run: mixed, check: true },
]);
