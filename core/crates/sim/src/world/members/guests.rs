//! What a protocol with guest nodes needs beyond others: clients that start their own operations,
//! the texts of messages and logs, and limits on the programs' work and output.

use super::{Kernel, MachineOf, Processes, Protocol, Raised};
use crate::chunks::Chunked;
use crate::machine::Machine;
use crate::process::{Mark, NodeId};
use crate::world::{EventId, Limit};
use alloc::rc::Rc;

/// A run stops when its programs have done this much counted work, or printed this many bytes.
const WORK_MAX: u64 = 4_000_000_000;
const OUTPUT_BYTES_MAX: u64 = 400_000_000;
/// How much of a text is kept: at first, and once the texts add up to `TEXT_BYTES_MAX`.
const KEPT_BYTES: (usize, usize) = (2_000, 60);
const TEXT_BYTES_MAX: usize = 64_000_000;

/// What a guest node or its client has done in one handler, apart from its effects.
#[non_exhaustive]
pub struct Activity<P: Protocol> {
    /// The operation that a client starts now.
    pub request: Option<<MachineOf<P> as Machine>::Command>,
    /// What the program has logged. It becomes the protocol's first declared event.
    pub log: Option<Rc<str>>,
    /// A hash of everything that the program has put out, for the digest.
    pub hash: u64,
    /// The program's counted work.
    pub work: u64,
    /// The work that was really done now, which is none where a tape had the answer.
    pub work_done: u64,
    /// The bytes of output that have to be kept in memory.
    pub bytes: u64,
}

impl<P: Protocol> Default for Activity<P> {
    fn default() -> Self {
        Activity { request: None, log: None, hash: 0, work: 0, work_done: 0, bytes: 0 }
    }
}

/// The texts of events, and the totals that are limited.
#[derive(Clone, Default)]
pub(super) struct Guests {
    texts: Chunked<(EventId, Rc<str>)>,
    text_bytes: usize,
    work: u64,
    output_bytes: u64,
}

impl Guests {
    /// Keeps the text of the next event.
    pub(super) fn keep(&mut self, kernel: &Kernel, text: Rc<str>) {
        let most = if self.text_bytes < TEXT_BYTES_MAX { KEPT_BYTES.0 } else { KEPT_BYTES.1 };
        let text = if text.len() <= most {
            text
        } else {
            let start = &text[..text.floor_char_boundary(most)];
            alloc::format!("{start}… ({} bytes)", text.len()).into()
        };
        self.text_bytes += text.len();
        self.texts.push((kernel.events, text));
    }

    pub(super) fn text(&self, event: EventId) -> Option<&str> {
        let (id, text) = self.texts.get(self.texts.partition_point(|(id, _)| *id < event))?;
        (*id == event).then_some(text)
    }
}

impl<P: Protocol> Processes<P> {
    /// Follows up a handler of a protocol with guest nodes.
    pub(super) fn follow_guest(&mut self, kernel: &mut Kernel, id: NodeId) {
        let Some(process) = &mut self.members[id.index()].process else { return };
        P::coordinate(id, process, &mut self.check, kernel);
        let activity = P::activity(process);
        kernel.digest(&activity.hash);
        kernel.guest_work += activity.work_done;
        self.guests.work += activity.work;
        self.guests.output_bytes += activity.bytes;
        kernel.stop_if(self.guests.work > WORK_MAX, Limit::ProgramWork(WORK_MAX));
        let is_too_long = self.guests.output_bytes > OUTPUT_BYTES_MAX;
        kernel.stop_if(is_too_long, Limit::ProgramOutputBytes(OUTPUT_BYTES_MAX));
        if let Some(log) = activity.log {
            self.guests.keep(kernel, log);
            super::emit_mark(kernel, id, Mark { event: 0, peer: None, epoch: 0, index: 0 });
            kernel.raised.push((Raised::Mark(0), id));
        }
        if let Some(command) = activity.request {
            let input = self.begin(kernel, id, command);
            kernel.cause = kernel.events - 1;
            self.dispatch(kernel, id, &input);
        }
    }
}
