//! The format on disk. As in LevelDB's log, a record is a CRC-32C checksum, a length, a type and
//! the data, and the checksum covers the type and the data. Numbers are little-endian.

use super::store::{Entry, Store};
use crate::kit::*;
use crate::machine::{Answer, Command};

const LOG: u8 = 1;
const TABLE: u8 = 2;
/// The checksum and the length take four bytes each.
const HEADER_BYTES: usize = 8;

static CRC_32C: crc::Crc<u32, crc::NoTable> =
    crc::Crc::<u32, crc::NoTable>::new(&crc::CRC_32_ISCSI);

pub(super) fn crc32c(bytes: &[u8]) -> u32 {
    CRC_32C.checksum(bytes)
}

/// The bytes of one record.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Record(pub(super) Rc<[u8]>);

/// A decoded record. The simulator has one file per disk, so the log and the table share it.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum Content {
    Log(Entry),
    Table(Store),
}

impl Record {
    pub(super) fn log(entry: &Entry) -> Record {
        let mut out = Writer(alloc::vec![LOG]);
        out.number(entry.lsn).id(entry.id);
        match &entry.command {
            Command::Put(key, value) => out.tag(0).text(key).text(value),
            Command::Append(key, value) => out.tag(1).text(key).text(value),
            Command::Cas { key, from, to } => out.tag(2).text(key).text(from).text(to),
            Command::Get(key) => out.tag(3).text(key),
        };
        out.seal()
    }

    pub(super) fn table(store: &Store) -> Record {
        let mut out = Writer(alloc::vec![TABLE]);
        out.number(store.lsn).number(store.sessions.len() as u64);
        for (id, answer) in &store.sessions {
            // Only writes have sessions, so the answer never carries a value.
            out.id(*id).tag(if let Answer::Swapped(yes) = answer { u8::from(*yes) } else { 2 });
        }
        for (key, value) in store.values.pairs() {
            out.text(key).text(value);
        }
        out.seal()
    }

    /// The same record with the lowest bit of its last byte flipped.
    pub(super) fn flipped(&self) -> Record {
        let mut bytes = self.0.to_vec();
        if let Some(last) = bytes.last_mut() {
            *last ^= 1;
        }
        Record(bytes.into())
    }

    /// Whether the stored checksum and length match the rest.
    pub(super) fn is_intact(&self) -> bool {
        self.0.split_at_checked(HEADER_BYTES).is_some_and(|(stored, rest)| stored == header(rest))
    }

    pub(super) fn is_table(&self) -> bool {
        self.0.get(HEADER_BYTES) == Some(&TABLE)
    }

    /// Decodes the record without verifying its checksum.
    pub(super) fn content(&self) -> Option<Content> {
        let mut data = Reader(self.0.get(HEADER_BYTES..)?);
        match data.tag()? {
            LOG => data.entry().map(Content::Log),
            TABLE => data.store().map(Content::Table),
            _ => None,
        }
    }
}

fn header(type_and_data: &[u8]) -> [u8; HEADER_BYTES] {
    let length = type_and_data.len().saturating_sub(1) as u64;
    (length << 32 | u64::from(crc32c(type_and_data))).to_le_bytes()
}

struct Writer(Vec<u8>);

impl Writer {
    fn tag(&mut self, tag: u8) -> &mut Self {
        self.0.push(tag);
        self
    }

    fn number(&mut self, number: u64) -> &mut Self {
        self.0.extend_from_slice(&number.to_le_bytes());
        self
    }

    fn id(&mut self, id: RequestId) -> &mut Self {
        self.number(id.client.0.into()).number(id.number)
    }

    fn text(&mut self, text: &str) -> &mut Self {
        self.number(text.len() as u64).0.extend_from_slice(text.as_bytes());
        self
    }

    fn seal(self) -> Record {
        Record([&header(&self.0)[..], &self.0].concat().into())
    }
}

struct Reader<'a>(&'a [u8]);

impl Reader<'_> {
    fn tag(&mut self) -> Option<u8> {
        self.0.split_off_first().copied()
    }

    fn number(&mut self) -> Option<u64> {
        Some(u64::from_le_bytes(self.0.split_off(..8)?.try_into().ok()?))
    }

    fn id(&mut self) -> Option<RequestId> {
        Some(RequestId { client: NodeId(self.number()?.try_into().ok()?), number: self.number()? })
    }

    fn text(&mut self) -> Option<Text> {
        let length = usize::try_from(self.number()?).ok()?;
        Some(core::str::from_utf8(self.0.split_off(..length)?).ok()?.into())
    }

    fn entry(&mut self) -> Option<Entry> {
        let (lsn, id, tag, key) = (self.number()?, self.id()?, self.tag()?, self.text()?);
        let command = match tag {
            0 => Command::Put(key, self.text()?),
            1 => Command::Append(key, self.text()?),
            2 => Command::Cas { key, from: self.text()?, to: self.text()? },
            3 => Command::Get(key),
            _ => return None,
        };
        Some(Entry { lsn, id, command })
    }

    fn store(&mut self) -> Option<Store> {
        let mut store = Store { lsn: self.number()?, ..Store::default() };
        for _ in 0..self.number()? {
            let (id, tag) = (self.id()?, self.tag()?);
            let answer = if tag == 2 { Answer::Done } else { Answer::Swapped(tag == 1) };
            store.sessions.push((id, answer));
        }
        while !self.0.is_empty() {
            store.values.apply(&Command::Put(self.text()?, self.text()?));
        }
        Some(store)
    }
}
