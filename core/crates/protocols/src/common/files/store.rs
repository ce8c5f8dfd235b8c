//! The file store. It tracks the highest fencing token seen for each file, and applies each
//! operation at most once. A reply may be sent only after the store's writes are on disk.

use super::machine::File;
use crate::fencing::{Store, Token};
use crate::machine::Text;
use crate::process::{Context, NodeId, Process, RequestId};
use alloc::rc::Rc;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use litemap::LiteMap;

/// The safeguards that the store applies.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Guard {
    /// A token lower than the highest seen is refused (DDIA, chapter 8, "Fencing tokens").
    pub tokens: bool,
    /// Compare-and-set: a write is refused if the file has changed since it was read.
    pub versions: bool,
    /// The read of a read-modify-write is fenced too: its token is checked and recorded.
    pub reads: bool,
    /// The highest token survives a restart.
    pub keeps: bool,
    /// A write whose token equals the highest seen is accepted.
    pub equal: bool,
    /// Tokens are compared the right way round: lower ones are refused, not higher ones.
    pub forward: bool,
}

/// One file to be written.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Write {
    /// The file's name.
    pub file: Text,
    /// The writer's fencing token, or `Token::NONE` if it has no lock.
    pub token: Token,
    /// The file's edit count when the writer read it.
    pub from: u64,
    /// The new contents.
    pub content: File,
}

/// The lock service's signature on the fencing tokens of a write. The cryptography is symbolic: a
/// token that the service has granted is signed, and one that a client has invented is not.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Signature {
    /// The service has granted the tokens.
    Valid,
    /// The client has invented the tokens.
    Missing,
    /// The service issues no tokens, so there is nothing to sign.
    NotNeeded,
}

/// Why the store refuses a fencing token.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Refusal {
    /// The token is stale.
    Stale,
    /// The token lacks the lock service's signature.
    Unsigned,
}

/// A request to the store. `attempt` distinguishes the attempts of one operation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Ask {
    /// Reads files as the first half of a read-modify-write.
    Fetch {
        /// The operation.
        id: RequestId,
        /// The attempt number.
        attempt: u64,
        /// The files to read, each with its fencing token.
        files: Rc<[(Text, Token)]>,
    },
    /// Writes files atomically.
    Write {
        /// The operation.
        id: RequestId,
        /// The attempt number.
        attempt: u64,
        /// The files.
        writes: Rc<[Write]>,
        /// The signature on their tokens.
        signature: Signature,
    },
    /// Reads a file without a lock.
    Read {
        /// The operation.
        id: RequestId,
        /// The file's name.
        file: Text,
    },
}

/// A reply from the store.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Told {
    /// The current contents of the fetched files.
    Fetched {
        /// The operation.
        id: RequestId,
        /// The attempt number.
        attempt: u64,
        /// The files, in the order requested.
        files: Rc<[File]>,
    },
    /// The write succeeded, in this attempt or an earlier one.
    Written {
        /// The operation.
        id: RequestId,
        /// The files' contents just after the write.
        files: Rc<[File]>,
    },
    /// The request was refused because of its fencing token.
    Refused {
        /// The operation.
        id: RequestId,
        /// The attempt number.
        attempt: u64,
        /// The request's token.
        token: Token,
        /// The highest token that the store has seen for the file.
        seen: Token,
        /// What is wrong with the token.
        reason: Refusal,
    },
    /// A file has changed since it was read.
    Conflict {
        /// The operation.
        id: RequestId,
        /// The attempt number.
        attempt: u64,
    },
    /// The reply to a plain read.
    Content {
        /// The operation.
        id: RequestId,
        /// The file.
        file: File,
    },
}

/// A record on the store's disk.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Record {
    /// The highest token seen for a file.
    Seen(Text, Token),
    /// An operation's writes.
    Written(RequestId, Rc<[Write]>),
}

/// The result of handling a request.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Outcome {
    /// The reply, if there is one.
    pub told: Option<Told>,
    /// Records that must be on disk before the reply is sent.
    pub records: Vec<Record>,
    /// For a write that was applied, its position in the store's order of writes.
    pub applied: Option<u64>,
    /// For a read, the position of the latest write that it reflects.
    pub read: Option<u64>,
}

/// The store's state.
#[derive(Clone, Debug, Hash)]
pub struct Storage {
    guard: Guard,
    /// Whether its node rejects a token without the lock service's signature.
    pub(crate) verifies_signatures: bool,
    files: LiteMap<Text, Store<File>>,
    /// Each client's last write and its result, for deduplication.
    sessions: LiteMap<NodeId, (u64, Rc<[File]>)>,
    /// How many operations have been applied.
    place: u64,
    /// The latest writes, for display.
    shown: Vec<(Token, Text)>,
    /// For the checker, the files and tokens of each client's latest fetch that was answered.
    pub(crate) fetched: LiteMap<NodeId, Rc<[(Text, Token)]>>,
}

/// How many writes are kept for display.
const SHOWN: usize = 64;

impl Storage {
    /// Recovers the store from its disk records.
    pub fn boot<'a, P: Process>(
        guard: Guard,
        records: impl Iterator<Item = &'a Record>,
        cx: &mut Context<P>,
    ) -> Storage {
        let mut storage = Storage {
            guard,
            verifies_signatures: false,
            files: LiteMap::new(),
            sessions: LiteMap::new(),
            place: 0,
            shown: Vec::new(),
            fetched: LiteMap::new(),
        };
        let mut order = Vec::new();
        for record in records {
            match record {
                Record::Seen(file, token) if guard.keeps => storage.note(file, *token),
                Record::Seen(..) => {}
                Record::Written(id, writes) => {
                    storage.take(*id, writes);
                    order.push(*id);
                }
            }
        }
        cx.recovered(storage.place);
        for (place, id) in (1..).zip(order) {
            cx.applied(place, Some(id));
        }
        if !guard.keeps {
            for (_, store) in storage.files.iter_mut() {
                *store = Store::resume(store.peek().clone(), Token::NONE);
            }
        }
        storage
    }

    /// The highest token seen for a file.
    pub fn highest(&self, file: &str) -> Token {
        self.files.get(file).map_or(Token::NONE, Store::highest)
    }

    /// The highest token seen for any file.
    pub fn highest_of_all(&self) -> Token {
        self.files.iter().map(|(_, store)| store.highest()).max().unwrap_or_default()
    }

    /// A file's current contents.
    pub fn file(&self, file: &str) -> File {
        self.files.get(file).map(|store| store.peek().clone()).unwrap_or_default()
    }

    /// All files, in the order of their names.
    pub fn files(&self) -> impl Iterator<Item = (&Text, &Store<File>)> {
        self.files.iter()
    }

    /// A summary of the files that have been written, such as "x = 1 2".
    pub fn short(&self) -> String {
        let words: Vec<String> = self
            .files
            .iter()
            .filter(|(_, store)| store.peek().edits > 0)
            .map(|(name, store)| alloc::format!("{name} = {}", store.peek()))
            .collect();
        words.join(", ")
    }

    /// The latest writes as a token and the resulting text, with the position of the first of them.
    pub fn shown(&self) -> (u64, &[(Token, Text)]) {
        (self.place + 1 - self.shown.len() as u64, &self.shown)
    }

    /// Whether it refuses requests because of their tokens.
    pub(crate) fn checks_tokens(&self) -> bool {
        self.guard.tokens
    }

    /// Whether this token is refused.
    fn refuses(&self, file: &str, token: Token) -> bool {
        let highest = self.highest(file);
        if !self.guard.tokens {
            return false;
        }
        if !self.guard.forward {
            return highest > Token::NONE && token > highest;
        }
        // Reject only lower tokens, since one holder may write more than once.
        token < highest || (token == highest && !self.guard.equal && token > Token::NONE)
    }

    fn note(&mut self, file: &Text, token: Token) {
        let highest = self.highest(file).max(token);
        let content = self.file(file);
        self.files.insert(file.clone(), Store::resume(content, highest));
    }

    fn take(&mut self, id: RequestId, writes: &[Write]) -> Rc<[File]> {
        self.place += 1;
        for write in writes {
            let highest = self.highest(&write.file).max(write.token);
            let store = Store::resume(write.content.clone(), highest);
            self.files.insert(write.file.clone(), store);
        }
        if let Some(write) = writes.first() {
            if self.shown.len() == SHOWN {
                self.shown.remove(0);
            }
            self.shown.push((write.token, write.content.tail.clone()));
        }
        let files: Rc<[File]> = writes.iter().map(|write| write.content.clone()).collect();
        self.sessions.insert(id.client, (id.number, files.clone()));
        files
    }

    /// Reports an operation's position in the store's order to the simulator.
    pub fn place<P: Process>(id: RequestId, outcome: &Outcome, cx: &mut Context<P>) {
        if let Some(place) = outcome.applied {
            cx.applied(place, Some(id));
        }
        if let Some(place) = outcome.read {
            cx.read_at(place, id);
        }
    }

    /// Handles a request.
    pub fn on_ask(&mut self, ask: &Ask) -> Outcome {
        match ask {
            Ask::Fetch { id, attempt, files } => self.on_fetch(*id, *attempt, files),
            Ask::Write { id, attempt, writes, .. } => self.on_write(*id, *attempt, writes),
            Ask::Read { id, file } => Outcome {
                told: Some(Told::Content { id: *id, file: self.file(file) }),
                read: Some(self.place),
                ..Outcome::default()
            },
        }
    }

    /// Deduplicates requests: a retry of the client's last write gets the same reply, and an older
    /// request gets none.
    fn known(&self, id: RequestId) -> Option<Outcome> {
        let (last, files) = self.sessions.get(&id.client)?;
        let told = Told::Written { id, files: files.clone() };
        let told = (*last == id.number).then_some(told);
        (id.number <= *last).then_some(Outcome { told, ..Outcome::default() })
    }

    fn refusal(&self, id: RequestId, attempt: u64, file: &str, token: Token) -> Outcome {
        let seen = self.highest(file);
        let told = Told::Refused { id, attempt, token, seen, reason: Refusal::Stale };
        Outcome { told: Some(told), ..Outcome::default() }
    }

    fn on_fetch(&mut self, id: RequestId, attempt: u64, files: &Rc<[(Text, Token)]>) -> Outcome {
        if let Some(known) = self.known(id) {
            return known;
        }
        let mut out = Outcome::default();
        if self.guard.reads {
            if let Some((file, token)) =
                files.iter().find(|(file, t)| self.refuses_reader(file, *t))
            {
                return self.refusal(id, attempt, file, *token);
            }
            for (file, token) in files.iter() {
                if *token > self.highest(file) && self.guard.tokens && self.guard.forward {
                    self.note(file, *token);
                    out.records.push(Record::Seen(file.clone(), *token));
                }
            }
        }
        self.fetched.insert(id.client, files.clone());
        let files = files.iter().map(|(file, _)| self.file(file)).collect();
        out.told = Some(Told::Fetched { id, attempt, files });
        out
    }

    /// A read is refused only for a lower token, even if `equal` is off.
    fn refuses_reader(&self, file: &str, token: Token) -> bool {
        self.guard.tokens && self.guard.forward && token < self.highest(file)
    }

    fn on_write(&mut self, id: RequestId, attempt: u64, writes: &Rc<[Write]>) -> Outcome {
        if let Some(known) = self.known(id) {
            return known;
        }
        if let Some(write) = writes.iter().find(|write| self.refuses(&write.file, write.token)) {
            return self.refusal(id, attempt, &write.file, write.token);
        }
        let changed = |write: &Write| self.file(&write.file).edits != write.from;
        if self.guard.versions && writes.iter().any(changed) {
            return Outcome { told: Some(Told::Conflict { id, attempt }), ..Outcome::default() };
        }
        let files = self.take(id, writes);
        Outcome {
            told: Some(Told::Written { id, files }),
            records: alloc::vec![Record::Written(id, writes.clone())],
            applied: Some(self.place),
            read: None,
        }
    }

    /// The fields shown when the store is inspected.
    pub fn fields(&self) -> Vec<(String, String)> {
        let highest = ("token".to_string(), self.highest_of_all().to_string());
        let files =
            self.files.iter().map(|(name, store)| (name.to_string(), store.peek().to_string()));
        core::iter::once(highest).chain(files).collect()
    }
}
