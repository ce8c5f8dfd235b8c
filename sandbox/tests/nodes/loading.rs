//! Files that cannot be nodes, and modules that no compiler would produce.

use crate::support::Node;
use happens_before_sandbox::wasi::Module;

/// A section's ID and contents.
type Section<'a> = (u8, &'a [u8]);

const TYPES: Section = (1, &[1, 0x60, 0, 0]);
const FUNCTIONS: Section = (3, &[1, 0]);
const MEMORY: Section = (5, &[1, 0, 1]);
const EXPORTS: Section = (7, b"\x02\x06_start\0\0\x06memory\x02\0");
/// The only function calls itself.
const CODE: Section = (10, &[1, 4, 0, 0x10, 0, 0x0b]);

fn with_length(bytes: &[u8]) -> Vec<u8> {
    [&[bytes.len() as u8], bytes].concat()
}

fn module(sections: &[Section]) -> Vec<u8> {
    let sections = sections.iter().flat_map(|(id, bytes)| [vec![*id], with_length(bytes)].concat());
    b"\0asm\x01\0\0\0".iter().copied().chain(sections).collect()
}

fn importing(from: &str, name: &str) -> Vec<u8> {
    let import = [vec![1], with_length(from.as_bytes()), with_length(name.as_bytes()), vec![0, 0]];
    module(&[TYPES, (2, &import.concat())])
}

#[test]
fn a_file_that_cannot_run_is_refused_with_a_reason() {
    let real = std::fs::read(crate::programs::rust()).unwrap();
    let (shared_memory, huge_memory) = ((5, &[1, 3, 1, 1][..]), (5, &[1, 0, 0xff, 0x7f][..]));
    let cases = [
        (Vec::new(), "not a WebAssembly module"),
        (b"\x7fELF\x02\x01\x01\0".to_vec(), "not a WebAssembly module"),
        (b"!<arch>\n".to_vec(), "library archive"),
        (b"\0asm\x0d\0\x01\0".to_vec(), "a component"),
        (real[..6].to_vec(), "truncated"),
        (real[..real.len() / 2].to_vec(), "truncated"),
        (real[..real.len() - 1].to_vec(), "truncated"),
        (module(&[FUNCTIONS, CODE]), "damaged"),
        (importing("gojs", "runtime.wasmExit"), "GOOS=js"),
        (importing("__wbindgen_placeholder__", "__wbindgen_describe"), "wasm-bindgen"),
        (importing("wasi", "thread-spawn"), "uses threads"),
        (module(&[shared_memory]), "uses threads"),
        (module(&[(1, &[1, 0x60, 1, 0x7b, 0])]), "simd128"),
        (importing("env", "beep\x07"), r"imports env.beep\u{7}, which is not"),
        (importing("wasi_snapshot_preview1", "fd_read"), "fd_read with the wrong type"),
        (module(&[TYPES, FUNCTIONS, MEMORY, CODE]), "no function _start"),
        (module(&[TYPES, FUNCTIONS, (7, b"\x01\x06_start\0\0"), CODE]), "export its memory"),
        (module(&[TYPES, FUNCTIONS, huge_memory, EXPORTS, CODE]), "more than 256 MiB"),
    ];
    for (bytes, expected) in cases {
        let reason = Module::new(&bytes).err().expect(expected);
        assert!(reason.contains(expected), "{expected}: {reason}");
    }
}

#[test]
fn recursion_that_uses_no_memory_is_stopped_even_in_a_start_section() {
    let plain = module(&[TYPES, FUNCTIONS, MEMORY, EXPORTS, CODE]);
    let with_start = module(&[TYPES, FUNCTIONS, MEMORY, EXPORTS, (8, &[0]), CODE]);
    for bytes in [plain, with_start] {
        let node = Node::run(&Module::new(&bytes).unwrap(), "", 1);
        assert!(node.error().starts_with("The program overflowed its stack"), "{}", node.error());
    }
}
