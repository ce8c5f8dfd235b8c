//! What only the build for users' own nodes has: the link to the JavaScript sandbox, and a test's figures.

use crate::Engine;
use crate::objects::object;
use happens_before_maelstrom as maelstrom;
use std::rc::Rc;
use wasm_bindgen::prelude::{JsValue, wasm_bindgen};

#[wasm_bindgen]
extern "C" {
    /// See `web/engine/sandbox/sandbox.ts`.
    #[wasm_bindgen(typescript_type = "object")]
    pub type Sandbox;
    #[wasm_bindgen(method, getter, js_name = version)]
    fn engine_version(this: &Sandbox) -> String;
    #[wasm_bindgen(method, js_name = create)]
    fn create_instance(this: &Sandbox) -> u32;
    #[wasm_bindgen(method, js_name = step)]
    fn run_step(this: &Sandbox, instance: u32, input: &str) -> String;
    #[wasm_bindgen(method, js_name = drop)]
    fn drop_instance(this: &Sandbox, instance: u32);
    #[wasm_bindgen(method, js_name = another)]
    fn another_sandbox(this: &Sandbox) -> Sandbox;
}

impl maelstrom::Sandbox for Sandbox {
    fn version(&self) -> String {
        self.engine_version()
    }

    fn create(&self) -> u32 {
        self.create_instance()
    }

    fn step(&self, instance: u32, input: &str) -> String {
        self.run_step(instance, input)
    }

    fn free(&self, instance: u32) {
        self.drop_instance(instance);
    }

    fn another(&self) -> Option<Rc<dyn maelstrom::Sandbox>> {
        Some(Rc::new(self.another_sandbox()))
    }
}

/// Makes later runs execute their programs in this sandbox.
#[wasm_bindgen]
pub fn set_sandbox(sandbox: Sandbox) {
    maelstrom::set_sandbox(Rc::new(sandbox));
}

/// A run's figures at its cursor: see `happens_before_maelstrom::Summary`.
#[wasm_bindgen]
#[must_use]
pub fn summary_of(engine: &Engine) -> JsValue {
    maelstrom::summary(engine.run.world()).map_or(JsValue::UNDEFINED, |summary| object(&summary))
}
