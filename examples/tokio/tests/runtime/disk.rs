//! A node's disk, for asynchronous code.

use happens_before_test::library::WriteId;
use happens_before_test::{Io, Node};
use std::sync::{Arc, Mutex};
use tokio::sync::watch;

/// An append-only log of records. A power cut loses any that have not been synced.
#[derive(Clone)]
pub struct Disk {
    /// The records that were on the disk at this start, oldest first.
    pub records: Arc<[Vec<u8>]>,
    queue: Arc<Mutex<Queue>>,
    /// How many records have been synced since this start.
    synced: watch::Sender<u64>,
}

#[derive(Default)]
struct Queue {
    /// How many records have been written since this start.
    written: u64,
    /// Those that the simulator has not seen yet.
    fresh: Vec<Vec<u8>>,
}

impl Disk {
    /// Appends a record. Nothing waits for it until you call [`sync`](Disk::sync).
    pub fn write(&self, record: Vec<u8>) {
        let mut queue = self.queue.lock().unwrap();
        queue.written += 1;
        queue.fresh.push(record);
    }

    /// Waits until everything that has been written so far is durable.
    pub async fn sync(&self) {
        let written = self.queue.lock().unwrap().written;
        _ = self.synced.subscribe().wait_for(|synced| *synced >= written).await;
    }

    pub(super) fn open<N: Node>(io: &Io<N>) -> Disk {
        let records = io.records::<Vec<u8>>().cloned().collect();
        Disk { records, queue: Arc::default(), synced: watch::Sender::new(0) }
    }

    /// Passes the new records to the simulator. Returns the ID that precedes the first record of this
    /// start, if there were any.
    pub(super) fn flush<N: Node>(&self, io: &mut Io<N>) -> Option<WriteId> {
        let mut queue = self.queue.lock().unwrap();
        let mut last = None;
        queue.fresh.drain(..).for_each(|record| last = Some(io.write(record)));
        last.map(|last| WriteId(last.0 - queue.written))
    }

    pub(super) fn set_synced(&self, count: u64) {
        self.synced.send_replace(count);
    }
}
