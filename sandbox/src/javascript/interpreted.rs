//! Runs QuickJS in wasmi.

use super::{COUNTERS, EXPORTS, Host, IMPORTS, Instance, Runtime, Trap};
use std::cell::LazyCell;
use std::rc::Rc;
use wasmi::{
    AsContextMut, Caller, CompilationMode, Config, Engine, Error, Func, Global, Linker, Memory,
    Module, Store, Val, ValType,
};

/// wasmi's own limits are far enough out that the module's stack counter always ends first.
const CALL_DEPTH_MAX: usize = 20_000;
const STACK_BYTES_MAX: usize = 64 << 20;

/// The module is read when the first node boots.
pub fn runtime(bytes: &'static [u8]) -> Box<dyn Runtime> {
    Box::new(Wasmi(LazyCell::new(move || compile(bytes))))
}

type Compiled = Result<(Module, Linker<Data>), Error>;

struct Wasmi<F>(LazyCell<Compiled, F>);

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

fn compile(bytes: &[u8]) -> Compiled {
    let mut config = Config::default();
    config.compilation_mode(CompilationMode::Lazy);
    config.set_max_recursion_depth(CALL_DEPTH_MAX).set_max_stack_height(STACK_BYTES_MAX);
    let module = Module::new(&Engine::new(&config), bytes)?;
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
    Ok((module, linker))
}

fn answer(
    caller: Caller<'_, Data>,
    import: usize,
    arguments: &[Val],
    results: &mut [Val],
) -> Result<(), Error> {
    let host = caller.data().host.clone();
    let exports = caller.data().exports.clone().ok_or_else(|| Error::new("called too early"))?;
    let word = |index| arguments.get(index).and_then(Val::i32).map_or_default(i32::cast_unsigned);
    let mut instance = Running { store: caller, exports };
    let result = host.answer(&mut instance, import, std::array::from_fn(word));
    results.fill(Val::I32(result.map_err(|Trap| Error::new("stopped"))?.cast_signed()));
    Ok(())
}

impl<F: FnOnce() -> Compiled> Runtime for Wasmi<F> {
    fn instantiate(&self, host: Rc<Host>) -> Result<Box<dyn Instance>, String> {
        let (module, linker) = self.0.as_ref().map_err(Error::to_string)?;
        let mut store = Store::new(module.engine(), Data { host, exports: None });
        let instance =
            linker.instantiate_and_start(&mut store, module).map_err(|it| it.to_string())?;
        let exports = exports(instance, &store).ok_or("the module is not QuickJS with counters")?;
        store.data_mut().exports = Some(exports.clone());
        Ok(Box::new(Running { store, exports }))
    }
}

fn exports(instance: wasmi::Instance, store: &Store<Data>) -> Option<Rc<Exports>> {
    let function = |name: &&str| {
        let function = instance.get_func(store, name)?;
        let signature = function.ty(store);
        let takes_float = signature.params() == [ValType::F64];
        Some(Function { function, takes_float, results: signature.results().len() })
    };
    Some(Rc::new(Exports {
        memory: instance.get_memory(store, "memory")?,
        counters: COUNTERS
            .iter()
            .map(|it| instance.get_global(store, it))
            .collect::<Option<_>>()?,
        functions: EXPORTS.iter().map(function).collect::<Option<_>>()?,
    }))
}

/// An instance with its `Store`, or with the `Caller` that lends the store during an import.
struct Running<S> {
    store: S,
    exports: Rc<Exports>,
}

impl<S: AsContextMut<Data = Data>> Instance for Running<S> {
    fn call(&mut self, export: usize, arguments: &[f64]) -> Result<f64, Trap> {
        let Function { function, takes_float, results } = self.exports.functions[export];
        let (mut values, mut result) = ([const { Val::I32(0) }; 4], [Val::I32(0)]);
        for (value, &number) in values.iter_mut().zip(arguments) {
            *value = if takes_float { Val::F64(number.into()) } else { Val::I32(number as i32) };
        }
        let store = self.store.as_context_mut();
        function.call(store, &values[..arguments.len()], &mut result[..results]).or(Err(Trap))?;
        match result {
            [Val::I32(integer)] => Ok(integer.into()),
            [Val::F64(float)] => Ok(float.into()),
            _ => Err(Trap),
        }
    }

    fn counter(&self, counter: usize) -> i32 {
        self.exports.counters[counter].get(&self.store).i32().expect("a counter is an i32")
    }

    fn set_counter(&mut self, counter: usize, value: i32) {
        let global = self.exports.counters[counter];
        global.set(&mut self.store, Val::I32(value)).expect("a counter is a mutable i32");
    }

    fn memory_bytes(&self) -> usize {
        self.exports.memory.data_size(&self.store)
    }

    fn grow(&mut self, pages: usize) -> Result<(), Trap> {
        self.exports.memory.grow(&mut self.store, pages as u64).map(drop).or(Err(Trap))
    }

    fn read(&self, address: u32, length: usize) -> Result<Vec<u8>, Trap> {
        let rest = self.exports.memory.data(&self.store).get(address as usize..);
        rest.and_then(|bytes| bytes.get(..length)).map(<[u8]>::to_vec).ok_or(Trap)
    }

    fn write(&mut self, address: u32, bytes: &[u8]) -> Result<(), Trap> {
        self.exports.memory.write(&mut self.store, address as usize, bytes).or(Err(Trap))
    }
}
