//! QuickJS is started and the shim is evaluated only once. Every node begins as a copy of that state.

use super::program::as_function;
use super::quickjs::{Halt, QuickJs, Value};
use super::runtime::{Export, Runtime};
use super::{Host, Limits};
use std::rc::Rc;

static LOADER: &str = include_str!("guest/loader.cjs");
static MODULES: [(&str, &str); 5] = [
    ("builtins", include_str!("guest/builtins.cjs")),
    ("node", include_str!("guest/node.cjs")),
    ("shim", include_str!("guest/shim.cjs")),
    ("timers", include_str!("guest/timers.cjs")),
    ("values", include_str!("guest/values.cjs")),
];

/// All of our code that runs in the guest.
pub fn guest_source() -> String {
    std::iter::once(LOADER).chain(MODULES.map(|(_, code)| code)).collect()
}

/// The functions of the shim that the host calls.
#[derive(Clone, Copy)]
pub struct Entries {
    pub define: Value,
    pub boot: Value,
    pub line: Value,
    pub timer: Value,
    pub synced: Value,
    pub refresh: Value,
    pub describe: Value,
}

pub struct Template {
    pub snapshot: Vec<u8>,
    pub entries: Entries,
}

impl Template {
    pub fn new(runtime: &dyn Runtime) -> Result<Template, String> {
        let limits = Limits::default();
        let mut instance = runtime.instantiate(Rc::new(Host::new(limits)))?;
        let mut vm = QuickJs(&mut *instance);
        vm.allow(limits.work_per_step, limits.stack_words, limits.memory_bytes);
        start(&mut vm).map_err(|_| "QuickJS failed to start".to_string())
    }
}

fn start(vm: &mut QuickJs) -> Result<Template, Halt> {
    vm.initialize()?;
    let loader = compile(vm, "loader", &format!("{LOADER}\nreturn exports;"))?;
    let exports = vm.invoke(Export::NewObject, &[])?;
    let modules = vm.call(loader, &[exports])?;
    let provide = vm.property(modules, "provide")?;
    for (name, code) in MODULES {
        let values = [vm.string(name)?, compile(vm, name, code)?];
        vm.call(provide, &values)?;
    }
    let (start, host) = (vm.property(modules, "start")?, vm.host_function()?);
    let shim = vm.call(start, &[host])?;
    let entries = Entries {
        define: vm.property(modules, "define")?,
        boot: vm.property(shim, "boot")?,
        line: vm.property(shim, "line")?,
        timer: vm.property(shim, "timer")?,
        synced: vm.property(shim, "synced")?,
        refresh: vm.property(shim, "refresh")?,
        describe: vm.property(shim, "describe")?,
    };
    Ok(Template { snapshot: vm.snapshot()?, entries })
}

fn compile(vm: &mut QuickJs, name: &str, code: &str) -> Result<Value, Halt> {
    vm.evaluate(&as_function(code), &format!("sandbox/{name}.js"))
}
