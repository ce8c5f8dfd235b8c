//! Sets `cfg(has_quickjs)` if `npm run build:quickjs` has written the JavaScript engine to `quickjs/`.

use std::path::Path;

fn main() {
    println!("cargo::rustc-check-cfg=cfg(has_quickjs)");
    println!("cargo::rerun-if-changed=build.rs");
    // A page downloads the module instead.
    if std::env::var("CARGO_CFG_TARGET_FAMILY").is_ok_and(|family| family == "wasm") {
        return;
    }
    // The folder always exists. Watching a missing file would rebuild the crate every time.
    println!("cargo::rerun-if-changed=quickjs");
    if ["quickjs/quickjs.wasm", "quickjs/version.json"].iter().all(|it| Path::new(it).is_file()) {
        println!("cargo::rustc-cfg=has_quickjs");
    }
}
