//! Sets `cfg(has_quickjs)` as the sandbox's build script does, so that a clone without the JavaScript
//! engine ignores the tests that need it.

use std::path::Path;

fn main() {
    println!("cargo::rustc-check-cfg=cfg(has_quickjs)");
    println!("cargo::rerun-if-changed=build.rs");
    // A packed crate has no such folder, and watching a missing one would rebuild it every time.
    let folder = Path::new("../sandbox/quickjs");
    if folder.is_dir() {
        println!("cargo::rerun-if-changed={}", folder.display());
    }
    if folder.join("quickjs.wasm").is_file() {
        println!("cargo::rustc-cfg=has_quickjs");
    }
}
