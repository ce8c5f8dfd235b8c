//! Runs QuickJS in wasmtime. The module has its own counters, so it stops where the interpreter does.

use super::{COUNTERS, EXPORTS, Host, IMPORTS, Instance, Runtime, Trap};
use std::cell::RefCell;
use std::rc::Rc;
use wasmtime::{
    AsContextMut, Caller, Error, Func, Global, InstancePre, Linker, Memory, Store, Val, ValType,
};

/// The module's stack counter ends first. Even the main thread on Windows has this much to spare.
const STACK_BYTES: usize = 768 << 10;

/// The compiled module, which threads can share.
#[derive(Clone)]
pub struct Code(InstancePre<Data>);

struct Data {
    host: Rc<Host>,
    /// Set before the first call.
    exports: Option<Rc<Exports>>,
}

struct Exports {
    memory: Memory,
    counters: Vec<Global>,
    functions: Vec<Function>,
}

struct Function {
    function: Func,
    /// Otherwise all parameters are integers.
    takes_float: bool,
    results: usize,
}

impl Code {
    pub fn new(bytes: &[u8]) -> Result<Code, Error> {
        let module = crate::jit::compile(bytes, STACK_BYTES)?;
        let mut linker = Linker::new(module.engine());
        for import in module.imports() {
            let index = IMPORTS.iter().position(|name| *name == import.name());
            if let (Some(index), Some(signature)) = (index, import.ty().func()) {
                linker.func_new(
                    import.module(),
                    import.name(),
                    signature.clone(),
                    move |caller, arguments, results| answer(caller, index, arguments, results),
                )?;
            }
        }
        linker.instantiate_pre(&module).map(Code)
    }
}

fn answer(
    caller: Caller<'_, Data>,
    import: usize,
    arguments: &[Val],
    results: &mut [Val],
) -> Result<(), Error> {
    let host = caller.data().host.clone();
    let exports = caller.data().exports.clone().ok_or_else(|| Error::msg("called too early"))?;
    let word = |index| arguments.get(index).and_then(Val::i32).map_or_default(i32::cast_unsigned);
    let mut instance = Running { store: RefCell::new(caller), exports };
    let result = host.answer(&mut instance, import, std::array::from_fn(word));
    results.fill(Val::I32(result.map_err(|Trap| Error::msg("stopped"))?.cast_signed()));
    Ok(())
}

impl Runtime for Code {
    fn instantiate(&self, host: Rc<Host>) -> Result<Box<dyn Instance>, String> {
        let mut store = Store::new(self.0.module().engine(), Data { host, exports: None });
        let instance = self.0.instantiate(&mut store).map_err(|it| it.to_string())?;
        let exports =
            exports(instance, &mut store).ok_or("the module is not QuickJS with counters")?;
        store.data_mut().exports = Some(exports.clone());
        Ok(Box::new(Running { store: RefCell::new(store), exports }))
    }
}

fn exports(instance: wasmtime::Instance, store: &mut Store<Data>) -> Option<Rc<Exports>> {
    let function = |name: &&str| {
        let function = instance.get_func(&mut *store, name)?;
        let signature = function.ty(&*store);
        let takes_float = matches!(signature.param(0), Some(ValType::F64));
        Some(Function { function, takes_float, results: signature.results().len() })
    };
    let functions = EXPORTS.iter().map(function).collect::<Option<_>>()?;
    let counters = COUNTERS.iter().map(|it| instance.get_global(&mut *store, it));
    let counters = counters.collect::<Option<_>>()?;
    Some(Rc::new(Exports { memory: instance.get_memory(store, "memory")?, counters, functions }))
}

/// An instance with its `Store`, or with the `Caller` that lends the store during an import.
struct Running<S> {
    /// wasmtime needs a mutable store even to read a global.
    store: RefCell<S>,
    exports: Rc<Exports>,
}

impl<S: AsContextMut<Data = Data>> Instance for Running<S> {
    fn call(&mut self, export: usize, arguments: &[f64]) -> Result<f64, Trap> {
        let Function { function, takes_float, results } = self.exports.functions[export];
        let (mut values, mut result) = ([Val::I32(0); 4], [Val::I32(0)]);
        for (value, &number) in values.iter_mut().zip(arguments) {
            *value = if takes_float { number.into() } else { Val::I32(number as i32) };
        }
        let store = self.store.get_mut();
        function.call(store, &values[..arguments.len()], &mut result[..results]).or(Err(Trap))?;
        result[0].i32().map(f64::from).or(result[0].f64()).ok_or(Trap)
    }

    fn counter(&self, counter: usize) -> i32 {
        self.exports.counters[counter].get(&mut *self.store.borrow_mut()).unwrap_i32()
    }

    fn set_counter(&mut self, counter: usize, value: i32) {
        let global = self.exports.counters[counter];
        global.set(self.store.get_mut(), Val::I32(value)).expect("a counter is a mutable i32");
    }

    fn memory_bytes(&self) -> usize {
        self.exports.memory.data_size(&*self.store.borrow())
    }

    fn grow(&mut self, pages: usize) -> Result<(), Trap> {
        self.exports.memory.grow(self.store.get_mut(), pages as u64).map(drop).or(Err(Trap))
    }

    fn read(&self, address: u32, length: usize) -> Result<Vec<u8>, Trap> {
        let store = self.store.borrow();
        let rest = self.exports.memory.data(store.as_context()).get(address as usize..);
        rest.and_then(|bytes| bytes.get(..length)).map(<[u8]>::to_vec).ok_or(Trap)
    }

    fn write(&mut self, address: u32, bytes: &[u8]) -> Result<(), Trap> {
        self.exports.memory.write(self.store.get_mut(), address as usize, bytes).or(Err(Trap))
    }
}
