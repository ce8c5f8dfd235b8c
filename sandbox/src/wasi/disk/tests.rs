use super::*;
use crate::test_seeds::random_seeds;
use happens_before_primitives::draw::{below, mix};

/// A disk with the records that the simulator would keep for it.
struct Machine {
    disk: Disk,
    records: Vec<String>,
    crashes: u32,
}

fn place(name: &str) -> Place {
    (ROOT, name.to_string())
}

impl Machine {
    fn new() -> Machine {
        Machine { disk: Disk::recover(&[], 0).unwrap().0, records: Vec::new(), crashes: 0 }
    }

    fn end_step(&mut self) {
        self.records.extend(self.disk.take_record());
    }

    fn kill(&mut self) -> Vec<Loss> {
        self.end_step();
        let (disk, losses) = Disk::recover(&self.records, self.crashes).unwrap();
        self.disk = disk;
        losses
    }

    fn crash(&mut self) -> Vec<Loss> {
        self.crashes += 1;
        self.kill()
    }

    fn open(&mut self, name: &str) -> Inode {
        let found = self.disk.image.at(&place(name));
        let inode = found.unwrap_or_else(|| self.disk.create(place(name), false).unwrap());
        self.disk.open(inode);
        inode
    }

    fn put(&mut self, name: &str, text: &str) -> Inode {
        let inode = self.open(name);
        self.disk.resize(inode, 0).unwrap();
        self.disk.write(inode, 0, text.as_bytes()).unwrap();
        self.disk.close(inode).unwrap();
        inode
    }

    fn put_synced(&mut self, name: &str, text: &str) -> Inode {
        let inode = self.put(name, text);
        self.disk.sync(inode);
        inode
    }

    fn rename(&mut self, inode: Inode, name: &str) {
        if let Some(old) = self.disk.image.at(&place(name)) {
            self.disk.remove(old, false).unwrap();
        }
        self.disk.rename(inode, place(name)).unwrap();
    }

    fn get(&self, name: &str) -> Option<&str> {
        str::from_utf8(self.disk.read(self.disk.image.at(&place(name))?, 0)).ok()
    }
}

#[test]
fn a_write_that_survives_a_kill_is_still_lost_in_a_later_crash() {
    let mut machine = Machine::new();
    machine.put_synced("vote", "n1");
    machine.put("vote", "n2");
    machine.put_synced("other", "x");
    assert_eq!(machine.kill(), []);
    assert_eq!(machine.get("vote"), Some("n2"));
    assert_eq!(machine.crash(), [Loss::Contents("vote".into())]);
    assert_eq!(machine.get("vote"), Some("n1"));
    machine.put("other", "y");
    assert_eq!(machine.kill(), []);
    assert_eq!((machine.get("vote"), machine.get("other")), (Some("n1"), Some("y")));
}

#[test]
fn replacing_a_file_needs_a_sync_before_the_rename_and_one_after() {
    for (before, after, expected) in [(true, true, "new"), (true, false, "old"), (false, true, "")]
    {
        let mut machine = Machine::new();
        machine.put_synced("state", "old");
        let new =
            if before { machine.put_synced("next", "new") } else { machine.put("next", "new") };
        machine.rename(new, "state");
        if after {
            machine.disk.sync(ROOT);
        }
        assert_eq!(machine.crash().len(), usize::from(expected != "new"));
        assert_eq!(machine.get("state"), Some(expected));
    }
}

#[test]
fn rewriting_a_growing_file_records_little_more_than_the_change() {
    for name in ["state", "next"] {
        let (mut machine, mut log, mut state) = (Machine::new(), String::new(), String::new());
        for index in 0..1_000 {
            log += &format!(r#"{{"term":3,"type":"write","key":0,"value":{}}},"#, mix(index) % 5);
            state = format!(r#"{{"commit":{index},"log":[{log}],"applied":{index}}}"#);
            let inode = machine.put_synced(name, &state);
            if name == "next" {
                machine.rename(inode, "state");
            }
            machine.end_step();
        }
        let recorded = machine.records.concat().len();
        assert!(recorded < 12 * state.len(), "{recorded} bytes for a file of {}", state.len());
        machine.kill();
        assert_eq!(machine.get("state"), Some(&*state));
        assert_eq!(machine.disk.used_bytes, state.len());
    }
}

#[test]
fn random_writes_kills_and_crashes_agree_with_a_plain_copy() {
    for seed in random_seeds(0..40) {
        let mut draws = (seed << 32..).map(mix);
        let mut draw = |bound| below(draws.next().unwrap(), bound) as usize;
        let (mut machine, mut now, mut synced) = (Machine::new(), Vec::new(), Vec::new());
        let inode = machine.open("file");
        machine.disk.sync(inode);
        for _ in 0..150 {
            match draw(10) {
                0 => machine.end_step(),
                1 => {
                    machine.disk.sync(inode);
                    synced.clone_from(&now);
                }
                2 => {
                    machine.kill();
                    machine.open("file");
                }
                3 => {
                    machine.crash();
                    machine.open("file");
                    now.clone_from(&synced);
                }
                4 | 5 => {
                    now.resize(draw(1_000), 0);
                    machine.disk.resize(inode, now.len() as u64).unwrap();
                }
                _ => {
                    let (at, first) = (draw(1_000), draw(256));
                    let bytes: Vec<u8> = (first..=first + draw(300)).map(|it| it as u8).collect();
                    machine.disk.write(inode, at as u64, &bytes).unwrap();
                    now.resize(now.len().max(at + bytes.len()), 0);
                    now[at..at + bytes.len()].copy_from_slice(&bytes);
                }
            }
            assert_eq!(machine.disk.read(inode, 0), now, "seed {seed}");
            assert_eq!(machine.disk.used_bytes, now.len(), "seed {seed}");
        }
    }
}
