//! From the crates in `wasm/` to `web/generated/`: cargo, then wasm-bindgen as a library (its
//! version stands in `Cargo.lock`, nothing has to be installed), then wasm-opt from npm. Thrice:
//! the playing engine, of which the page and a tag load what they play first (`rehearse.rs`), the
//! whole one, and the checker of histories from files.

use std::collections::hash_map::DefaultHasher;
use std::fs;
use std::hash::Hasher;
use std::num::NonZeroU64;
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::{data, order, rehearse, sources, streams, sweep};
use wasm_bindgen_cli_support::Bindgen;

const ENGINE: &str = "happens-before-wasm";
const CHECKER: &str = "happens-before-checker";
const TARGET: &str = "wasm32-unknown-unknown";
/// What [`Build::quick`] has otherwise.
const QUICK: &str = "xtask/quick.toml";

/// One of the modules.
#[derive(Clone, Copy)]
struct Build {
    /// The stem of what the page imports.
    name: &'static str,
    package: &'static str,
    /// How cargo is told what belongs to it.
    features: &'static [&'static str],
    /// Of `Cargo.toml`.
    profile: &'static str,
    /// How wasm-opt goes on.
    passes: &'static [&'static str],
    /// Whether it is to be as small as can be, with a core and alloc of its own.
    own_library: bool,
    /// Whether all crates are optimised at once and only so, which rustc does for nothing but a
    /// `cdylib`. That makes fewer and larger functions: of a pruned module 7 % less after gzip, of
    /// the whole one 11 % more.
    at_once: bool,
    /// What of it is loaded before anything plays: each a module that keeps only what its rehearsal
    /// reaches. Nothing for a module that is loaded as it is.
    rehearsed: &'static [&'static str],
    /// See [`Build::quick`].
    quick: bool,
}

/// The slowest first.
const BUILDS: [Build; 3] = [
    Build {
        name: "happens_before",
        package: ENGINE,
        features: &[],
        profile: "embed",
        passes: &SHRINK,
        own_library: true,
        at_once: false,
        rehearsed: &[],
        quick: false,
    },
    Build {
        name: "checker",
        package: CHECKER,
        features: &[],
        profile: "checker",
        // rustc has optimised it for speed already, and more passes take minutes.
        passes: &["-O1"],
        // Fetched when somebody opens a file: that is worth no minutes of compiling std.
        own_library: false,
        at_once: true,
        rehearsed: &[],
        quick: false,
    },
    Build {
        name: "playing",
        package: ENGINE,
        features: &["--no-default-features"],
        profile: "embed",
        passes: &SHRINK,
        own_library: true,
        at_once: true,
        rehearsed: &rehearse::SHOWS,
        quick: false,
    },
];

impl Build {
    /// The same module sooner, and larger: for tests, and for a first look. What loads before play
    /// stays as it is, for that is weighed; but a tag gets what the page gets.
    fn quick(self) -> Build {
        if !self.rehearsed.is_empty() {
            return Build { rehearsed: &rehearse::SHOWS[..1], ..self };
        }
        Build { profile: "embed", own_library: false, quick: true, ..self }
    }
}

/// A panic is a trap without words: the native build says them, for the same text. Without them,
/// without places in the sources and without derived `Debug`, the engine is a tenth smaller; the
/// standard library's crates have to be compiled in the same way.
const SMALLER: [&str; 4] =
    ["-Zunstable-options", "-Cpanic=immediate-abort", "-Zlocation-detail=none", "-Zfmt-debug=none"];

/// Each constant stays a piece of data of its own, so that `sweep.rs` can tell them apart.
const PIECES: &str = "-Clink-arg=--no-merge-data-segments";
const WASM_OPT: &str = "node_modules/binaryen/bin/wasm-opt";
/// Every engine that runs the page has these; rustc emits them by default.
const FEATURES: [&str; 7] = [
    "--enable-bulk-memory",
    "--enable-bulk-memory-opt",
    "--enable-nontrapping-float-to-int",
    "--enable-sign-ext",
    "--enable-mutable-globals",
    "--enable-reference-types",
    "--enable-multivalue",
];
const SHRINK: [&str; 6] = [
    "-Oz",
    // There is the end of the stack, which no pointer leads to: 1.4 % less.
    "--low-memory-unused",
    // Small functions resemble each other, and gzip sees it: 8 % less.
    "--one-caller-inline-max-function-size=0",
    "--converge",
    "--debuginfo",
    // It cuts the zeros from constants, and then their addresses are not where they begin.
    "--skip-pass=memory-packing",
];
/// Branches are found anew, and loads are all alike: a pruned module gets one and a half percent
/// smaller.
const ANEW: [&str; 2] = ["--flatten", "--rereloop"];
const FINISH: [&str; 3] = [
    // Copies of one generic function stand side by side, where gzip sees that they are alike.
    "--reorder-functions-by-name",
    "--strip-producers",
    "--strip-target-features",
];

/// In `web/generated/`: how the modules are built.
const HOW: &str = "how.txt";
/// What is said there of [`Build::quick`].
const QUICKLY: &str = ", quickly";

/// Makes what has changed as all was made last; quickly if nothing is there.
pub fn build_again() -> Result<(), String> {
    let how = fs::read_to_string(root()?.join("web/generated").join(HOW));
    build(how.map_or(true, |how| how.ends_with(QUICKLY)))
}

fn root() -> Result<&'static Path, String> {
    Ok(Path::new(env!("CARGO_MANIFEST_DIR")).parent().ok_or("xtask has no parent folder")?)
}

/// Makes `.js`, `.d.ts` and `_bg.wasm` of all modules in `web/generated/`, unless they are made.
pub fn build(quick: bool) -> Result<(), String> {
    let root = root()?;
    let out = root.join("web/generated");
    fs::create_dir_all(&out).map_err(|e| format!("cannot make {}: {e}", out.display()))?;
    data::write(&out)?;
    sources::write(root, &out)?;
    let smaller = has_library_sources();
    if !smaller {
        println!(
            "wasm: the sources of the standard library are missing, so the engine gets larger \
             than it need be (`rustup component add rust-src` mends that)"
        );
    }
    let library = if smaller { "own core and alloc" } else { "standard library as it comes" };
    let how = format!("{library}{}", if quick { QUICKLY } else { "" });
    data::write_one(&out.join(HOW), &how)?;
    let mut builds = BUILDS;
    if quick {
        builds = builds.map(Build::quick);
        // What stays as it is takes longest then.
        builds.reverse();
    }
    // While one module is shrunk the next is compiled: each uses one core.
    std::thread::scope(|scope| {
        let (out, mut shrinking) = (&out, Vec::new());
        for build in &builds {
            if let Some(stamp) = bound(root, out, build, smaller)? {
                shrinking.push(scope.spawn(move || shrink(root, out, build, &stamp)));
            }
        }
        shrinking.into_iter().try_for_each(|one| one.join().map_err(|_| "a build panicked")?)
    })
}

/// Writes the handlers' sources alone.
pub fn sources() -> Result<(), String> {
    let root = root()?;
    sources::write(root, &root.join("web/generated"))
}

/// Compiles a module and writes its bindings; nothing when it is made, else the stamp that it gets.
fn bound(root: &Path, out: &Path, build: &Build, smaller: bool) -> Result<Option<String>, String> {
    let compiled = compile(root, build, smaller)?;
    let stamp = stamp(root, &compiled, build)?;
    let stamp_file = stamp_file(out, build);
    // One that is made for more shows does, too.
    let made = |old: String| old.starts_with(&stamp);
    if module(out, build).exists() && fs::read_to_string(&stamp_file).is_ok_and(made) {
        println!("{}: unchanged", build.name);
        return Ok(None);
    }
    // What is cut off from here on is not taken for a module that is made.
    if stamp_file.exists() {
        fs::remove_file(&stamp_file)
            .map_err(|e| format!("cannot remove {}: {e}", stamp_file.display()))?;
    }
    bind(&compiled, out, build.name)?;
    Ok(Some(stamp))
}

/// Makes a bound module as small as its page needs it.
fn shrink(root: &Path, out: &Path, build: &Build, stamp: &str) -> Result<(), String> {
    let module = module(out, build);
    let bound = size(&module)?;
    if let [first, others @ ..] = build.rehearsed {
        for ending in ["js", "d.ts"] {
            let bindings = |name| out.join(format!("{name}.{ending}"));
            fs::copy(bindings(build.name), bindings(rehearse::RAFT))
                .map_err(|e| format!("copying bindings: {e}"))?;
        }
        let one = |show: &str| rehearsed(root, out, &module, build.passes, show);
        std::thread::scope(|scope| {
            let later = |show: &'static str| scope.spawn(move || one(show));
            let shows: Vec<_> = others.iter().map(|show| later(show)).collect();
            one(first)?;
            shows
                .into_iter()
                .try_for_each(|show| show.join().map_err(|_| "a rehearsal panicked")?)
        })?;
        for show in rehearse::SHOWS.iter().filter(|show| !build.rehearsed.contains(show)) {
            fs::copy(packed(out, first), packed(out, show)).map_err(|e| format!("copying: {e}"))?;
        }
    } else if !build.quick {
        optimize(root, &module, build.passes)?;
        finish(root, &module, false)?;
    }
    println!("{}: {bound} bytes bound, {} bytes after wasm-opt", build.name, size(&module)?);
    fs::write(stamp_file(out, build), stamp).map_err(|e| format!("cannot write the stamp: {e}"))
}

fn module(out: &Path, build: &Build) -> PathBuf {
    out.join(format!("{}_bg.wasm", build.name))
}

/// Not `.gz`: servers that know this ending have the browser unpack it, and then the page cannot.
fn packed(out: &Path, show: &str) -> PathBuf {
    out.join(format!("{show}.wasm.gzip"))
}

fn stamp_file(out: &Path, build: &Build) -> PathBuf {
    out.join(format!(".{}.stamp", build.name))
}

/// Packs what the page loads before its first frame: a sixth tighter than a server does it, and some
/// servers do not.
fn pack(module: &Path, packed: &Path) -> Result<(), String> {
    let failed = |error| format!("cannot pack {}: {error}", module.display());
    let file = fs::File::create(packed).map_err(failed)?;
    let options = zopfli::Options {
        iteration_count: NonZeroU64::new(60).ok_or("no iterations")?,
        maximum_block_splits: 40,
        ..Default::default()
    };
    let dealt = streams::file(&read(module)?);
    zopfli::compress(options, zopfli::Format::Gzip, dealt.as_slice(), file).map_err(failed)
}

/// Makes of the module one that keeps what a show needs, and packs it.
fn rehearsed(
    root: &Path,
    out: &Path,
    module: &Path,
    passes: &[&str],
    show: &str,
) -> Result<(), String> {
    let failed = |error| format!("cannot make the module for {show}: {error}");
    let own = out.join(format!("{show}.rehearsed.wasm"));
    fs::copy(module, &own).map_err(failed)?;
    keep_rehearsed(root, &own, passes, show)?;
    pack(&own, &packed(out, show))?;
    println!("{show}: {} bytes, packed {}", size(&own)?, size(&packed(out, show))?);
    fs::remove_file(&own).map_err(failed)
}

/// Shrinks the module to what a rehearsal reaches, and plays that again with what is left.
fn keep_rehearsed(root: &Path, module: &Path, passes: &[&str], show: &str) -> Result<(), String> {
    let said = rehearse::prune(root, module, show)?;
    // What is made fast first gets smaller then: half a percent.
    optimize(root, module, &[&["-O3"], passes].concat())?;
    optimize(root, module, &[&ANEW, passes, &["--dealign"]].concat())?;
    let shrunk = read(module)?;
    for unused in [true, false] {
        fs::write(module, &shrunk)
            .map_err(|e| format!("cannot write {}: {e}", module.display()))?;
        finish(root, module, unused)?;
        arrange(root, module)?;
        if rehearse::play(root, module, show, &[]).is_ok_and(|again| again == said) {
            return Ok(());
        }
        println!("{show}: a constant is read to which nothing points: all of them stay");
    }
    Err("the pruned engine plays differently".into())
}

/// Puts the functions into an order that gzip likes.
fn arrange(root: &Path, module: &Path) -> Result<(), String> {
    let named = order::named(&read(module)?)?;
    fs::write(module, named).map_err(|e| format!("cannot write {}: {e}", module.display()))?;
    optimize(root, module, &["--reorder-functions-by-name", "--strip-debug"])
}

/// Joins the constants, without the `unused` ones if so said, and drops the names.
fn finish(root: &Path, module: &Path, unused: bool) -> Result<(), String> {
    sweep::data(module, unused)?;
    optimize(root, module, &FINISH)
}

/// Whether rustup's component `rust-src` is here.
fn has_library_sources() -> bool {
    let rustc = std::env::var_os("RUSTC").unwrap_or_else(|| "rustc".into());
    let asked = Command::new(rustc).args(["--print", "sysroot"]).output();
    asked.is_ok_and(|answer| {
        let sysroot = String::from_utf8_lossy(&answer.stdout).into_owned();
        Path::new(sysroot.trim()).join("lib/rustlib/src/rust/library/Cargo.lock").exists()
    })
}

/// Compiles the crate; cargo itself knows whether there is something to do.
fn compile(root: &Path, build: &Build, smaller: bool) -> Result<PathBuf, String> {
    let cargo = std::env::var_os("CARGO").unwrap_or_else(|| "cargo".into());
    let mut command = Command::new(cargo);
    command.current_dir(root);
    if build.quick {
        // Both at once, for then they have the core in common.
        command.args(["build", "--package", ENGINE, "--package", CHECKER]);
        command.args(["--features", "happens-before-wasm/std", "--config", QUICK]);
    } else {
        command.args(["rustc", "--package", build.package]).args(build.features);
        if build.at_once {
            command.args(["--crate-type", "cdylib"]);
        }
    }
    command.args(["--lib", "--target", TARGET, "--profile", build.profile]);
    let mut flags = without_home();
    if !build.quick {
        flags.push(PIECES.into());
    }
    // Some ask for few protocols of many or none, and what only the others need is no news.
    flags.push("-Adead-code".into());
    if smaller && build.own_library {
        // These options are as stable as the compiler's version, which rust-toolchain.toml pins.
        command.env("RUSTC_BOOTSTRAP", "1").arg("-Zbuild-std=core,alloc");
        command.args(["--features", "intrinsics"]);
        flags.extend(SMALLER.map(String::from));
    }
    command.env("CARGO_ENCODED_RUSTFLAGS", flags.join("\u{1f}"));
    run(command, "cargo")?;
    let target = std::env::var_os("CARGO_TARGET_DIR").unwrap_or_else(|| "target".into());
    // Cargo writes the package's name with underscores.
    let compiled = format!("{}.wasm", build.package.replace('-', "_"));
    Ok(root.join(target).join(TARGET).join(build.profile).join(compiled))
}

/// The flags that are set, and one more: panics of dependencies name their place, and that
/// should not be a folder of whoever built the module.
fn without_home() -> Vec<String> {
    let set = std::env::var("RUSTFLAGS").unwrap_or_default();
    let mut flags: Vec<String> = set.split_whitespace().map(String::from).collect();
    let home = std::env::var("CARGO_HOME")
        .or_else(|_| std::env::var("HOME").map(|home| format!("{home}/.cargo")));
    flags.extend(home.map(|home| format!("--remap-path-prefix={home}=cargo")));
    flags
}

/// Writes the bound module and the files around it.
fn bind(compiled: &Path, out: &Path, name: &str) -> Result<(), String> {
    let failed = |error| format!("wasm-bindgen: {error:#}");
    let mut bindgen = Bindgen::new();
    bindgen.input_path(compiled).web(true).map_err(failed)?.typescript(true).out_name(name);
    bindgen.omit_default_module_path(false);
    bindgen.generate(out).map_err(failed)
}

/// Runs wasm-opt on the module in place.
fn optimize(root: &Path, module: &Path, passes: &[&str]) -> Result<(), String> {
    let tool = root.join(WASM_OPT);
    if !tool.exists() {
        return Err(format!("{WASM_OPT} is missing; run `npm ci` first"));
    }
    let mut command = Command::new("node");
    command.arg(tool).args(FEATURES).args(passes).arg(module).arg("--output").arg(module);
    run(command, "wasm-opt")
}

pub fn run(mut command: Command, name: &str) -> Result<(), String> {
    let status = command.status().map_err(|error| format!("cannot start {name}: {error}"))?;
    if status.success() { Ok(()) } else { Err(format!("{name} failed ({status})")) }
}

/// Changes when the compiled module, this recipe, the rehearsal or the version of wasm-opt do.
/// (The version of wasm-bindgen is written in the module.)
fn stamp(root: &Path, compiled: &Path, build: &Build) -> Result<String, String> {
    let mut hasher = DefaultHasher::new();
    let mut files = vec![compiled.to_path_buf(), root.join("node_modules/binaryen/package.json")];
    if !build.rehearsed.is_empty() {
        files.extend(
            [rehearse::SCRIPT, rehearse::TEXTS, data::CATALOGUE].map(|name| root.join(name)),
        );
    }
    for file in files {
        hasher.write(&read(&file)?);
    }
    hasher.write(include_bytes!("wasm.rs"));
    hasher.write(include_bytes!("rehearse.rs"));
    hasher.write(include_bytes!("sweep.rs"));
    hasher.write(include_bytes!("order.rs"));
    hasher.write(include_bytes!("streams.rs"));
    Ok(format!("{:016x} {}", hasher.finish(), build.rehearsed.join(" ")))
}

fn read(file: &Path) -> Result<Vec<u8>, String> {
    fs::read(file).map_err(|error| format!("cannot read {}: {error}", file.display()))
}

fn size(file: &Path) -> Result<u64, String> {
    let metadata =
        fs::metadata(file).map_err(|e| format!("cannot read {}: {e}", file.display()))?;
    Ok(metadata.len())
}
