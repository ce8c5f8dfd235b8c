//! Sets `cfg(fast)` in a build for speed. There the path of a step is one function, by
//! `inline(always)`; a build for size or for a quick test would only pay for that.

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    println!("cargo::rustc-check-cfg=cfg(fast)");
    if matches!(std::env::var("OPT_LEVEL").as_deref(), Ok("2" | "3")) {
        println!("cargo::rustc-cfg=fast");
    }
}
