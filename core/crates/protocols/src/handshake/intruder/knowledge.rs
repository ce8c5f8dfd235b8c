//! What the intruder knows, and what it can build from that: the Dolev-Yao rules.
//!
//! It can open what is encrypted for a key that it has, and copy anything else. It cannot guess a
//! nonce, an exponent, a key or a password. Names and amounts are public.

use crate::handshake::MALLORY;
use crate::handshake::message::{Body, Content, Letter, Record};
use crate::handshake::symbols::{Certificate, Fresh, Issuer, Key, Proof, Signature};
use crate::kit::*;
use alloc::collections::{BTreeMap, BTreeSet};

/// Everything that follows from the messages heard so far, whatever their order. It only grows.
#[derive(Clone, Debug, Hash)]
pub(in crate::handshake) struct Knowledge {
    /// The nodes whose private keys it has.
    private_keys: BTreeSet<NodeId>,
    /// The nonces that it has read, and its own value.
    secrets: BTreeSet<Fresh>,
    /// The exponents x for which it has seen g^x.
    shares: BTreeSet<Fresh>,
    /// The passwords and payments that it has read.
    contents: BTreeSet<Content>,
    /// The authority's certificates, its own among them.
    certificates: BTreeSet<Certificate>,
    signatures: BTreeSet<Signature>,
    /// The letters that it cannot open, each with its reader.
    sealed: BTreeSet<(NodeId, Letter)>,
    records: BTreeSet<Record>,
    /// The contents that it cannot read yet, filed under both values of their key.
    unread: BTreeMap<Fresh, BTreeSet<(Key, Content)>>,
}

impl Default for Knowledge {
    /// At first it has only its own key pair and its own fresh value.
    fn default() -> Knowledge {
        Knowledge {
            private_keys: [MALLORY].into(),
            secrets: [Fresh::MALLORYS].into(),
            shares: [Fresh::MALLORYS].into(),
            contents: BTreeSet::new(),
            certificates: BTreeSet::new(),
            signatures: BTreeSet::new(),
            sealed: BTreeSet::new(),
            records: BTreeSet::new(),
            unread: BTreeMap::new(),
        }
    }
}

/// Taking messages apart.
impl Knowledge {
    /// The knowledge of an intruder that is also a legitimate user, with this certificate.
    pub fn with_certificate(certificate: Certificate) -> Knowledge {
        Knowledge { certificates: [certificate].into(), ..Knowledge::default() }
    }

    /// Takes in a message, and returns the nonces that are no longer secret because of it.
    pub fn learn(&mut self, body: Body) -> Vec<Fresh> {
        let mut opened = Vec::new();
        match body {
            Body::Sealed { reader, letter } if self.has_private_key(reader) => opened.push(letter),
            Body::Sealed { reader, letter } => _ = self.sealed.insert((reader, letter)),
            Body::Offer { share, .. } => self.see_share(share),
            Body::Signed { transcript, proof, .. } => {
                self.see_share(transcript.first);
                self.see_share(transcript.second);
                self.certificates.insert(proof.certificate);
                self.signatures.extend(proof.signature);
            }
            Body::Record(record) => self.see_record(record),
            Body::Invite(_) => {}
            Body::Leak(owner) if self.private_keys.insert(owner) => {
                let for_owner = self.sealed.iter().filter(|(reader, _)| *reader == owner);
                opened.extend(for_owner.map(|(_, letter)| letter));
                self.sealed.retain(|(reader, _)| *reader != owner);
            }
            Body::Leak(_) => {}
        }
        let nonces = opened.into_iter().flat_map(Letter::nonces);
        let learned: Vec<Fresh> = nonces.filter(|&nonce| self.secrets.insert(nonce)).collect();
        learned.iter().for_each(|&nonce| self.read_old_records(nonce));
        learned
    }

    fn see_share(&mut self, share: Fresh) {
        if self.shares.insert(share) {
            self.read_old_records(share);
        }
    }

    fn see_record(&mut self, record: Record) {
        self.records.insert(record);
        match record.key.filter(|&key| !self.has_key(key)) {
            None => _ = self.contents.insert(record.content),
            Some(key) => {
                for value in key.values {
                    self.unread.entry(value).or_default().insert((key, record.content));
                }
            }
        }
    }

    /// Reads the records whose key this newly learned value has completed.
    fn read_old_records(&mut self, value: Fresh) {
        for (key, content) in self.unread.remove(&value).unwrap_or_default() {
            if self.has_key(key) {
                self.contents.insert(content);
            }
        }
    }
}

/// What it knows.
impl Knowledge {
    pub fn has_private_key(&self, owner: NodeId) -> bool {
        self.private_keys.contains(&owner)
    }

    pub fn has_secret(&self, value: Fresh) -> bool {
        self.secrets.contains(&value)
    }

    /// A Diffie-Hellman key takes one exponent and the other share. Two shares are not enough.
    pub fn has_key(&self, Key { is_diffie_hellman, values: [x, y] }: Key) -> bool {
        let raises = |exponent, share| self.has_secret(exponent) && self.shares.contains(&share);
        match is_diffie_hellman {
            true => raises(x, y) || raises(y, x),
            false => self.has_secret(x) && self.has_secret(y),
        }
    }

    /// Whether it can see what a message says.
    pub fn can_read(&self, body: Body) -> bool {
        match body {
            Body::Sealed { reader, .. } => self.has_private_key(reader),
            Body::Record(record) => record.key.is_none_or(|key| self.has_key(key)),
            _ => true,
        }
    }

    /// The nonces of the honest parties that it has read.
    pub fn nonces(&self) -> impl DoubleEndedIterator<Item = Fresh> {
        self.secrets.range(..Fresh::MALLORYS).copied()
    }

    pub fn contents(&self) -> impl Iterator<Item = Content> {
        self.contents.iter().copied()
    }

    pub fn certificates(&self) -> impl Iterator<Item = Certificate> {
        self.certificates.iter().copied()
    }

    pub fn has_recorded(&self, record: Record) -> bool {
        self.records.contains(&record)
    }

    pub fn records(&self) -> impl DoubleEndedIterator<Item = Record> {
        self.records.iter().copied()
    }

    /// Roughly how many heap bytes it takes.
    pub fn heap_size(&self) -> usize {
        (self.records.len() + self.sealed.len() + self.signatures.len() + self.unread.len())
            * size_of::<Record>()
    }
}

/// Putting messages together.
impl Knowledge {
    /// Whether it can derive this message. The intruder sends nothing else.
    pub fn can_build(&self, body: Body) -> bool {
        match body {
            // Public keys are public, so it can encrypt for anyone.
            Body::Sealed { reader, letter } => {
                letter.nonces().iter().all(|&nonce| self.has_secret(nonce))
                    || self.sealed.contains(&(reader, letter))
            }
            Body::Offer { share, .. } => self.shares.contains(&share),
            Body::Signed { transcript, proof, .. } => {
                [transcript.first, transcript.second].iter().all(|it| self.shares.contains(it))
                    && self.can_prove(proof)
            }
            Body::Record(record) => self.can_write(record),
            Body::Invite(_) => true,
            Body::Leak(owner) => self.has_private_key(owner),
        }
    }

    fn can_prove(&self, Proof { certificate, signature }: Proof) -> bool {
        let has_certificate = match certificate.issuer {
            Issuer::Authority => self.certificates.contains(&certificate),
            Issuer::Node(issuer) => self.has_private_key(issuer),
        };
        let has_signature =
            |it: Signature| self.has_private_key(it.key) || self.signatures.contains(&it);
        has_certificate && signature.is_none_or(has_signature)
    }

    fn can_write(&self, record: Record) -> bool {
        let has_content = match record.content {
            Content::Password { .. } => self.contents.contains(&record.content),
            Content::Welcome | Content::Payment(_) | Content::Garbage => true,
        };
        // A copy, flipped or not, has the header of its original, and records are sorted by header.
        let before = Record::new(record.key, record.sender, record.counter, Content::Welcome);
        let mut alike = self.records.range(before..).take_while(|it| {
            (it.key, it.sender, it.counter) == (record.key, record.sender, record.counter)
        });
        has_content && self.can_read(Body::Record(record))
            || alike.any(|&seen| seen == record || seen.flipped() == record)
    }
}
