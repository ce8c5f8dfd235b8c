use super::*;
use crate::test_seeds::random_seeds;
use crate::wasi::disk::{Disk, Inode, ROOT};
use happens_before_primitives::draw::{below, mix};

/// Every name and byte below a folder.
fn dump(disk: &Disk, folder: Inode) -> String {
    let entry =
        |(inode, name)| format!("{name:?} {:?} ({})", disk.read(inode, 0), dump(disk, inode));
    disk.image().children(folder, 0).map(entry).collect()
}

#[test]
fn random_calls_never_panic_and_leave_a_disk_that_survives_a_kill() {
    // The addresses 0 to 7 hold paths, and 8 holds a list of buffers.
    let start = [&b"ab/a/../\0\0\0\0\x05\0\0\0"[..], &[0; 200]].concat();
    let values = [0, 0, 1, 1, 1, 2, 3, 3, 3, 4, 4, 5, 8, 8, 66, 215, 1 << 63, u64::MAX];
    for seed in random_seeds(0..20) {
        println!("seed {seed}");
        let mut draws = (seed << 32..).map(mix);
        let mut draw = |bound: usize| below(draws.next().unwrap(), bound as u64) as usize;
        let (mut host, mut records) = (Host::new(&[]), Vec::new());
        host.disk = Disk::recover(&[], 0).unwrap().0;
        let root = host.descriptors[&3];
        for _ in 0..10_000 {
            let function = &FUNCTIONS[draw(FUNCTIONS.len())];
            let mut arguments = Arguments::default();
            for (argument, letter) in arguments.iter_mut().zip(function.parameters.bytes()) {
                let mask = if letter == b'L' { u64::MAX } else { u32::MAX.into() };
                *argument = values[draw(values.len())] & mask;
            }
            _ = (function.handler)(&mut host, &mut Memory::new(&mut start.clone()), arguments);
            host.descriptors.insert(3, root);
            records.extend(host.disk.take_record());
        }
        let (recovered, _) = Disk::recover(&records, 0).unwrap();
        assert!(!records.is_empty());
        assert_eq!(dump(&recovered, ROOT), dump(&host.disk, ROOT));
    }
}
