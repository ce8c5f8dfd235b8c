//! The C interface of QuickJS: values, calls and counters.
//!
//! Every call into the module counts as work, even an allocation. Adding, removing or reordering
//! calls therefore moves the point at which a program reaches its limit, which changes digests.

use super::runtime::{Counter, Export, Instance, Trap};

const PAGE_BYTES: usize = 65_536;
/// The first part of the memory is the C stack, which holds nothing between calls.
const C_STACK_BYTES: u32 = 1_048_576;

/// The address of a JavaScript value inside the instance. 0 is no value.
pub type Value = u32;

/// Why the guest did not return normally.
pub enum Halt {
    Thrown(Value),
    /// The host has ended the node with this sentence. The program cannot catch that.
    Stopped(String),
    /// A counter has run out, or the engine has failed.
    Trapped,
}

impl From<Trap> for Halt {
    fn from(_: Trap) -> Halt {
        Halt::Trapped
    }
}

impl From<String> for Halt {
    fn from(sentence: String) -> Halt {
        Halt::Stopped(sentence)
    }
}

pub struct QuickJs<'a>(pub &'a mut dyn Instance);

impl QuickJs<'_> {
    /// Calls an export whose parameters and result are integers.
    pub fn invoke(&mut self, export: Export, arguments: &[u32]) -> Result<u32, Halt> {
        let mut numbers = [0.0; 4];
        for (number, argument) in numbers.iter_mut().zip(arguments) {
            *number = f64::from(argument.cast_signed());
        }
        Ok((self.0.call(export as usize, &numbers[..arguments.len()])? as i32).cast_unsigned())
    }

    /// Applies a predicate such as `Export::IsError`.
    pub fn test(&mut self, predicate: Export, value: Value) -> Result<bool, Halt> {
        Ok(self.invoke(predicate, &[value])? != 0)
    }

    /// Starts QuickJS in a new instance.
    pub fn initialize(&mut self) -> Result<(), Halt> {
        self.invoke(Export::Initialize, &[])?;
        self.invoke(Export::Init, &[])?;
        // The stack counter normally ends first. This limit is for functions with very large frames.
        self.invoke(Export::SetMaxStackSize, &[C_STACK_BYTES / 4 * 3])?;
        self.invoke(Export::SetInterruptHandler, &[1])?;
        self.invoke(Export::SetRejectionHandler, &[1])?;
        Ok(())
    }

    /// The state of the instance between calls. Values keep their addresses when it is restored.
    pub fn snapshot(&self) -> Result<Vec<u8>, Trap> {
        self.0.read(C_STACK_BYTES, self.0.memory_bytes() - C_STACK_BYTES as usize)
    }

    pub fn restore(&mut self, snapshot: &[u8]) -> Result<(), Trap> {
        let missing_bytes = C_STACK_BYTES as usize + snapshot.len() - self.0.memory_bytes();
        self.0.grow(missing_bytes / PAGE_BYTES)?;
        self.0.write(C_STACK_BYTES, snapshot)
    }

    /// Sets the three counters.
    pub fn allow(&mut self, work: usize, stack_words: usize, more_bytes: usize) {
        self.0.set_counter(Counter::Work as usize, work as i32);
        self.0.set_counter(Counter::Stack as usize, stack_words as i32);
        self.0.set_counter(Counter::Pages as usize, (more_bytes / PAGE_BYTES) as i32);
    }

    pub fn left(&self, counter: Counter) -> i32 {
        self.0.counter(counter as usize)
    }

    /// Counts work that the host does for the guest.
    pub fn charge(&mut self, work: usize) {
        let left = self.left(Counter::Work).saturating_sub(work as i32);
        self.0.set_counter(Counter::Work as usize, left);
    }

    pub fn evaluate(&mut self, code: &str, file_name: &str) -> Result<Value, Halt> {
        self.with_text(file_name, |vm, name, _| {
            vm.with_text(code, |vm, at, length| vm.checked(Export::Eval, &[at, length, name, 0]))
        })
    }

    /// Calls a function with values, which it frees. The caller frees the result.
    pub fn call(&mut self, callee: Value, values: &[Value]) -> Result<Value, Halt> {
        let count = values.len() as u32;
        let list = self.invoke(Export::Malloc, &[4 * count + 4])?;
        let bytes: Vec<u8> = values.iter().flat_map(|value| value.to_le_bytes()).collect();
        self.0.write(list, &bytes)?;
        let this = self.invoke(Export::GetUndefined, &[])?;
        let result = self.checked(Export::Call, &[callee, this, count, list])?;
        self.free(&[this])?;
        self.free(values)?;
        self.invoke(Export::Free, &[list])?;
        Ok(result)
    }

    /// Runs promise jobs until there are none left.
    pub fn run_jobs(&mut self) -> Result<(), Halt> {
        while self.invoke(Export::IsJobPending, &[])? != 0 {
            if self.invoke(Export::ExecutePendingJob, &[])?.cast_signed() < 0 {
                return Err(Halt::Thrown(self.invoke(Export::GetException, &[])?));
            }
        }
        Ok(())
    }

    pub fn property(&mut self, object: Value, name: &str) -> Result<Value, Halt> {
        self.with_text(name, |vm, at, _| vm.checked(Export::GetProperty, &[object, at]))
    }

    pub fn host_function(&mut self) -> Result<Value, Halt> {
        self.with_text("host", |vm, at, length| {
            vm.invoke(Export::NewHostFunction, &[at, length, 0])
        })
    }

    pub fn string(&mut self, text: &str) -> Result<Value, Halt> {
        self.with_text(text, |vm, at, length| vm.invoke(Export::NewString, &[at, length]))
    }

    pub fn number(&mut self, number: f64) -> Result<Value, Halt> {
        Ok(self.0.call(Export::NewNumber as usize, &[number])? as Value)
    }

    /// The number in a value, or 0 if it is no number. It never runs code of the guest.
    pub fn read_number(&mut self, value: Value) -> Result<f64, Halt> {
        if value == 0 || !self.test(Export::IsNumber, value)? {
            return Ok(0.0);
        }
        Ok(self.0.call(Export::GetNumber as usize, &[f64::from(value)])?)
    }

    /// The string in a value, or "" if it is no string. It never runs code of the guest.
    pub fn read_string(&mut self, value: Value, bytes_max: usize) -> Result<String, Halt> {
        if value == 0 || !self.test(Export::IsString, value)? {
            return Ok(String::new());
        }
        let length_address = self.invoke(Export::Malloc, &[4])?;
        let address = self.invoke(Export::GetString, &[value, length_address])?;
        let length = if address == 0 { 0 } else { self.words(length_address, 1)?[0] as usize };
        let text = String::from_utf8(self.0.read(address, length.min(bytes_max))?)
            .unwrap_or_else(|invalid| String::from_utf8_lossy(invalid.as_bytes()).into_owned());
        self.invoke(Export::FreeString, &[address])?;
        self.invoke(Export::Free, &[length_address])?;
        if length <= bytes_max {
            return Ok(text);
        }
        Ok(format!("{}…", text.trim_suffix(char::REPLACEMENT_CHARACTER)))
    }

    /// The first four words of an array in the memory, padded with zeros.
    pub fn words(&self, address: u32, count: u32) -> Result<[u32; 4], Trap> {
        let bytes = self.0.read(address, 4 * count.min(4) as usize)?;
        let (words, _) = bytes.as_chunks();
        Ok(std::array::from_fn(|index| {
            words.get(index).map_or_default(|it| u32::from_le_bytes(*it))
        }))
    }

    pub fn free(&mut self, values: &[Value]) -> Result<(), Halt> {
        values.iter().try_for_each(|value| self.invoke(Export::FreeValue, &[*value]).map(drop))
    }

    /// Calls an export that may throw.
    fn checked(&mut self, export: Export, arguments: &[u32]) -> Result<Value, Halt> {
        let value = self.invoke(export, arguments)?;
        if self.test(Export::IsException, value)? {
            return Err(Halt::Thrown(self.invoke(Export::GetException, &[])?));
        }
        Ok(value)
    }

    /// Copies a text into the memory as a C string, and passes its address and length to `action`.
    fn with_text(
        &mut self,
        text: &str,
        action: impl FnOnce(&mut Self, u32, u32) -> Result<Value, Halt>,
    ) -> Result<Value, Halt> {
        let length = text.len() as u32;
        let address = self.invoke(Export::Malloc, &[length + 1])?;
        self.0.write(address, &[text.as_bytes(), &[0]].concat())?;
        let result = action(self, address, length)?;
        self.invoke(Export::Free, &[address])?;
        Ok(result)
    }
}
