//! Any file is refused as a WASI module or runs, whatever it passes to the host. Its disk can be
//! read back after a restart.
#![no_main]

use happens_before_sandbox::wasi::Module;
use libfuzzer_sys::fuzz_target;
use serde_json::{Value, json};

/// Boots a node on a disk, gives it one input of each kind, and adds what it writes to the disk.
fn live(module: &Module, disk: &mut Vec<Value>, crashes: u32) {
    let sandbox = module.sandbox(&[]);
    let (id, before) = (sandbox.create(), disk.len());
    for (name, second) in ["boot", "synced", "line", "synced", "timer", "synced"].iter().zip(0..) {
        let value = match *name {
            "boot" => json!({ "seed": "0123456789abcdef", "disk": disk, "crashes": crashes }),
            "synced" => json!(disk.len() - before),
            "line" => json!("{}"),
            _ => json!(true),
        };
        let now_us: u64 = second * 1_000_000;
        let input = json!({ "monotonicUs": now_us, "wallUs": now_us, *name: value });
        let output: Value =
            serde_json::from_str(&sandbox.step(id, &input.to_string())).expect("an output is JSON");
        disk.extend(output["writes"].as_array().expect("a list of writes").iter().cloned());
        if let Some(error) = output.get("error") {
            assert_ne!(error["message"], "");
            return;
        }
    }
}

fuzz_target!(|bytes: &[u8]| {
    match Module::new(bytes) {
        Ok(module) => {
            let mut disk = Vec::new();
            for crashes in [0, 0, 1] {
                live(&module, &mut disk, crashes);
            }
        }
        Err(reason) => assert!(!reason.is_empty()),
    }
});
