//! The [`Guests`] job, for a protocol whose nodes run a user's program: clients that start their own
//! operations, the texts of messages and logs, and limits on the programs' work and output.

use super::Processes;
use super::effects::trace_mark;
use crate::chunks::Chunked;
use crate::language::Scenario;
use crate::process::{Mark, NodeId};
use crate::world::jobs::Guests;
use crate::world::{CommandOf, EventId, Kernel, Limit, Protocol, Raised};
use alloc::rc::Rc;
use alloc::string::String;
use alloc::vec::Vec;

/// A run stops when its programs have done this much counted work, or printed this many bytes.
const WORK_MAX: u64 = 4_000_000_000;
const OUTPUT_BYTES_MAX: u64 = 400_000_000;
/// How much of a text is kept: at first, and once the texts add up to `TEXT_BYTES_MAX`.
const KEPT_BYTES: (usize, usize) = (20_000, 60);
const TEXT_BYTES_MAX: usize = 64_000_000;

/// What a guest node or its client has done in one handler, apart from its effects.
#[non_exhaustive]
pub struct Activity<P: Protocol> {
    /// The operation that a client starts now.
    pub request: Option<CommandOf<P>>,
    /// What the program has logged. It becomes the protocol's first declared event.
    pub log: Option<Rc<str>>,
    /// A hash of everything that the program has put out, for the digest.
    pub hash: u64,
    /// The program's counted work.
    pub work: u64,
    /// The work executed in this handler: 0 if its output was replayed from a tape.
    pub work_done: u64,
    /// The bytes of output that have to be kept in memory.
    pub bytes: u64,
}

impl<P: Protocol> Default for Activity<P> {
    fn default() -> Self {
        Activity { request: None, log: None, hash: 0, work: 0, work_done: 0, bytes: 0 }
    }
}

impl<P: Protocol> Guests for Processes<P> {
    fn load(&mut self, scenario: &Scenario, kernel: &mut Kernel) {
        if let Some(config) = Rc::get_mut(&mut self.config) {
            P::load(config, scenario, kernel);
        }
    }

    fn text_of(&self, event: EventId) -> Option<&str> {
        self.runtime.guest_output.text_of(event)
    }
}

impl<P: Protocol> Processes<P> {
    /// A node's process stops, and the first `kept` of its unsynced records survive.
    pub(super) fn report_guest_stop(&mut self, kernel: &Kernel, id: NodeId, kept: u64) {
        let first = (kernel.node(id).disk.safe + kept) as usize;
        let lost: Vec<_> = self.nodes[id.index()].records.iter_from(first).cloned().collect();
        P::before_stop(id, &lost, &mut self.checker, kernel);
    }

    /// Collects what a guest node or its client has done in its last handler.
    pub(super) fn collect_guest_activity(&mut self, kernel: &mut Kernel, id: NodeId) {
        let Some(process) = &mut self.nodes[id.index()].process else { return };
        P::coordinate(id, process, &mut self.checker, kernel);
        let activity = P::activity(process);
        let output = &mut self.runtime.guest_output;
        kernel.digest(&activity.hash);
        kernel.guest_work += activity.work_done;
        output.count(kernel, activity.work, activity.bytes);
        if let Some(log) = activity.log {
            output.keep_text(kernel, log);
            trace_mark(kernel, id, &Mark { event: 0, peer: None, epoch: 0, index: 0 });
            kernel.raised.push((Raised::Mark(0), id));
        }
        if let Some(command) = activity.request {
            let input = self.invoke_command(kernel, id, command);
            kernel.cause = kernel.events - 1;
            self.dispatch(kernel, id, &input);
        }
    }
}

/// The texts of events, and the totals that are limited.
#[derive(Clone, Default)]
pub(super) struct GuestOutput {
    texts: Chunked<(EventId, Rc<str>)>,
    text_bytes: usize,
    work: u64,
    output_bytes: u64,
}

impl GuestOutput {
    /// Keeps the text of the next event.
    pub(super) fn keep_text(&mut self, kernel: &Kernel, text: Rc<str>) {
        let limit = if self.text_bytes < TEXT_BYTES_MAX { KEPT_BYTES.0 } else { KEPT_BYTES.1 };
        let text = if text.len() <= limit {
            text
        } else {
            // A long list is usually in the middle, and the fields that matter are around it.
            let start = &text[..text.floor_char_boundary(limit / 2)];
            let end = &text[text.floor_char_boundary(text.len() - limit / 2)..];
            alloc::format!("{start}… ({} bytes) …{end}", text.len()).into()
        };
        self.text_bytes += text.len();
        self.texts.push((kernel.events, text));
    }

    #[cold]
    pub(super) fn keep_description(&mut self, kernel: &Kernel, text: String) {
        self.keep_text(kernel, text.into());
    }

    fn text_of(&self, event: EventId) -> Option<&str> {
        let (id, text) = self.texts.get(self.texts.partition_point(|(id, _)| *id < event))?;
        (*id == event).then_some(text)
    }

    fn count(&mut self, kernel: &mut Kernel, work: u64, output_bytes: u64) {
        self.work += work;
        self.output_bytes += output_bytes;
        kernel.stop_if(self.work > WORK_MAX, Limit::ProgramWork(WORK_MAX));
        let is_too_long = self.output_bytes > OUTPUT_BYTES_MAX;
        kernel.stop_if(is_too_long, Limit::ProgramOutputBytes(OUTPUT_BYTES_MAX));
    }
}
