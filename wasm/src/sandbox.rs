//! The JavaScript sandbox on the browser's WebAssembly runtime: see `web/engine/sandbox/quickjs.ts`.
//!
//! An exception that passed through Rust would skip its destructors. So every call that can throw is
//! caught at the boundary, and an import reports a trap as a value, for TypeScript to throw.

use happens_before_maelstrom as maelstrom;
use happens_before_sandbox::javascript::{
    COUNTERS, EXPORTS, Host, IMPORTS, Instance, Runtime, Trap, sandbox_on,
};
use js_sys::{Array, Error, Function};
use std::rc::Rc;
use wasm_bindgen::prelude::{Closure, JsCast, JsError, JsValue, wasm_bindgen};

/// Takes the instance, the index of an import and its arguments. Calls may be nested.
type Answer = Closure<dyn Fn(QuickJs, usize, u32, u32, u32, u32, u32) -> Option<u32>>;

#[wasm_bindgen]
extern "C" {
    type QuickJs;
    #[wasm_bindgen(method, catch)]
    fn call(this: &QuickJs, export: usize, a: f64, b: f64, c: f64, d: f64) -> Result<f64, JsValue>;
    #[wasm_bindgen(method)]
    fn counter(this: &QuickJs, counter: usize) -> i32;
    #[wasm_bindgen(method, js_name = setCounter)]
    fn set_counter(this: &QuickJs, counter: usize, value: i32);
    #[wasm_bindgen(method, js_name = memoryBytes)]
    fn memory_bytes(this: &QuickJs) -> usize;
    #[wasm_bindgen(method, catch)]
    fn grow(this: &QuickJs, pages: usize) -> Result<(), JsValue>;
    #[wasm_bindgen(method, catch)]
    fn read(this: &QuickJs, address: u32, length: usize) -> Result<Vec<u8>, JsValue>;
    #[wasm_bindgen(method, catch)]
    fn write(this: &QuickJs, address: u32, bytes: &[u8]) -> Result<(), JsValue>;
}

struct BrowserRuntime {
    instantiate: Function,
    /// The names of the imports, exports and counters.
    names: Array,
}

impl Runtime for BrowserRuntime {
    fn instantiate(&self, host: Rc<Host>) -> Result<Box<dyn Instance>, String> {
        let answer = Answer::new(move |quickjs, import, a, b, c, d, e| {
            let mut caller = BrowserInstance { quickjs, _answer: None };
            host.answer(&mut caller, import, [a, b, c, d, e]).ok()
        });
        let quickjs = (self.instantiate.call2(&JsValue::UNDEFINED, &self.names, answer.as_ref()))
            .map_err(|error| String::from(error.unchecked_into::<Error>().to_string()))?;
        Ok(Box::new(BrowserInstance { quickjs: quickjs.unchecked_into(), _answer: Some(answer) }))
    }
}

struct BrowserInstance {
    quickjs: QuickJs,
    /// The owner of the instance keeps its imports alive.
    _answer: Option<Answer>,
}

impl Instance for BrowserInstance {
    fn call(&mut self, export: usize, arguments: &[f64]) -> Result<f64, Trap> {
        let at = |index: usize| arguments.get(index).copied().unwrap_or(0.0);
        self.quickjs.call(export, at(0), at(1), at(2), at(3)).or(Err(Trap))
    }

    fn counter(&self, counter: usize) -> i32 {
        self.quickjs.counter(counter)
    }

    fn set_counter(&mut self, counter: usize, value: i32) {
        self.quickjs.set_counter(counter, value);
    }

    fn memory_bytes(&self) -> usize {
        self.quickjs.memory_bytes()
    }

    fn grow(&mut self, pages: usize) -> Result<(), Trap> {
        self.quickjs.grow(pages).or(Err(Trap))
    }

    fn read(&self, address: u32, length: usize) -> Result<Vec<u8>, Trap> {
        self.quickjs.read(address, length).or(Err(Trap))
    }

    fn write(&mut self, address: u32, bytes: &[u8]) -> Result<(), Trap> {
        self.quickjs.write(address, bytes).or(Err(Trap))
    }
}

/// Runs JavaScript nodes. The page only installs it; tests also step its instances themselves.
#[wasm_bindgen]
pub struct Sandbox(Rc<dyn maelstrom::Sandbox>);

#[wasm_bindgen]
impl Sandbox {
    /// `limits` is a JSON object with the limits that differ from the usual ones.
    #[wasm_bindgen(constructor)]
    pub fn new(instantiate: Function, version: &str, limits: &str) -> Result<Sandbox, JsError> {
        let list = |names: &[&str]| names.iter().copied().map(JsValue::from).collect::<Array>();
        let names = [IMPORTS, EXPORTS, COUNTERS].into_iter().map(list).collect();
        let runtime = Box::new(BrowserRuntime { instantiate, names });
        Ok(Sandbox(sandbox_on(runtime, version, serde_json::from_str(limits)?)))
    }

    /// Makes later runs execute their programs in this sandbox.
    pub fn install(&self) {
        maelstrom::set_sandbox(self.0.clone());
    }

    /// A new instance that has run nothing.
    #[must_use]
    pub fn create(&self) -> u32 {
        self.0.create()
    }

    /// Runs one step. The input and the output are JSON.
    #[must_use]
    pub fn step(&self, instance: u32, input: &str) -> String {
        self.0.step(instance, input)
    }

    /// Frees an instance.
    #[wasm_bindgen(js_name = drop)]
    pub fn drop_instance(&self, instance: u32) {
        self.0.free(instance);
    }
}
