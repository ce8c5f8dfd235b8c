//! Validates a module, and explains why a file cannot be a node.

use super::calls::{FUNCTIONS, MODULE};
use super::limits::{CALL_DEPTH, MEMORY_BYTES, MIB, STACK_BYTES};
use wasmi::{Config, Engine, ExternType, FuncType, ImportType, Module};

const BUILD: &str = "build it with `GOOS=wasip1 GOARCH=wasm go build` or `cargo build --release \
    --target wasm32-wasip1`";
const THREADS: &str = "the module uses threads, but a node has only one; build it for \
    wasm32-wasip1, or test a native build in real time";
const PAGE_BYTES: usize = 65_536;

pub fn load(bytes: &[u8]) -> Result<Module, String> {
    if bytes.starts_with(b"!<arch>") {
        return Err("the file is a library archive, not a WebAssembly module; in Go, build the \
            package `main`"
            .to_string());
    }
    if !bytes.starts_with(b"\0asm") {
        return Err(format!("the file is not a WebAssembly module; {BUILD}"));
    }
    // The upper half of the version is the layer, which is 1 for a component.
    if bytes.get(6..8) == Some(&[1, 0]) {
        return Err(format!("the file is a component, not a WASI preview 1 module; {BUILD}"));
    }
    let module = Module::new(&engine(), bytes).map_err(|error| invalid(&error.to_string()))?;
    module.imports().try_for_each(|import| check_import(&import))?;
    check_exports(&module)?;
    Ok(module)
}

fn engine() -> Engine {
    let mut config = Config::default();
    super::fuel::meter(&mut config);
    // Every node starts with a new stack, so an overflow cannot depend on an earlier node.
    config.set_max_cached_stacks(0);
    config.set_max_recursion_depth(CALL_DEPTH).set_max_stack_height(STACK_BYTES);
    config.wasm_multi_memory(false).ignore_custom_sections(true);
    Engine::new(&config)
}

fn invalid(reason: &str) -> String {
    if reason.contains("unexpected end") {
        "the module is truncated; build or copy it again".to_string()
    } else if reason.contains("threads") {
        THREADS.to_string()
    } else if reason.contains("SIMD") {
        "the module uses SIMD instructions; build it without the target feature simd128".to_string()
    } else {
        let reason = reason.escape_debug();
        format!("the module is damaged or uses an unsupported feature ({reason}); {BUILD}")
    }
}

fn check_import(import: &ImportType) -> Result<(), String> {
    let (module, name) = (import.module(), import.name());
    let full_name = format!("{}.{}", module.escape_debug(), name.escape_debug());
    Err(match FUNCTIONS.iter().find(|function| module == MODULE && function.name == name) {
        Some(function) if import.ty().func() == Some(&function.signature()) => return Ok(()),
        Some(_) => format!(
            "the module imports {full_name} with the wrong type; declare it as WASI preview 1 does"
        ),
        None if module == "gojs" || module == "go" => "the module was built with GOOS=js, which \
            needs a browser; build it with `GOOS=wasip1 GOARCH=wasm go build` (Go 1.21 or later)"
            .to_string(),
        None if module.contains("wbindgen") || name.starts_with("__wb") => "the module uses \
            wasm-bindgen, which needs JavaScript; build it without that, for wasm32-wasip1"
            .to_string(),
        None if name == "thread-spawn" => THREADS.to_string(),
        None => format!("the module imports {full_name}, which is not in WASI preview 1; {BUILD}"),
    })
}

fn check_exports(module: &Module) -> Result<(), String> {
    let start = module.get_export("_start");
    if start.as_ref().and_then(ExternType::func) != Some(&FuncType::new([], [])) {
        return Err(format!(
            "the module has no function _start, so it is a library or is not for WASI; give it a \
             main function, and {BUILD}"
        ));
    }
    let Some(ExternType::Memory(memory)) = module.get_export("memory") else {
        return Err(format!("the module does not export its memory; {BUILD}"));
    };
    if memory.minimum() > (MEMORY_BYTES / PAGE_BYTES) as u64 {
        return Err(format!(
            "the module starts with more than {} MiB of memory; make its global arrays smaller",
            MEMORY_BYTES / MIB
        ));
    }
    Ok(())
}
