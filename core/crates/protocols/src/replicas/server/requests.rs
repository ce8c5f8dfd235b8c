//! Clients' reads and writes: session tokens, read concerns and write concerns.

use super::{Duty, Server, send};
use crate::common::parts::epoch_log::Entry;
use crate::kit::*;
use crate::machine::{Answer, Command};
use crate::replicas::Node;
use crate::replicas::declare::{Event, ReadConcern, Rule, WriteConcern};
use crate::replicas::message::{Message, Position, Request, Token, Version};

/// Why a request cannot be served now.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Obstacle {
    /// The server does not yet have the writes that the token names.
    Behind,
    /// No server will ever have this one of them.
    RolledBack(Position),
    /// The write is in the log, but not yet on a majority.
    Uncommitted,
}

impl Server {
    pub(super) fn on_client_request(&mut self, request: &Request, cx: &mut Context<Node>) {
        let RequestId { client, number } = request.id;
        if self.waiting.iter().any(|it| it.id.client == client && it.id.number >= number) {
            return;
        }
        self.waiting.retain(|it| it.id.client != client);
        if self.serve(request, cx) == Some(Obstacle::Behind) {
            cx.event(Event::Wait).peer(client).epoch(self.term).index(request.token.index()).emit();
        }
    }

    pub(super) fn serve_waiting(&mut self, cx: &mut Context<Node>) {
        for request in core::mem::take(&mut self.waiting) {
            self.serve(&request, cx);
        }
    }

    /// Answers a request, refuses it, or lets it wait.
    fn serve(&mut self, request: &Request, cx: &mut Context<Node>) -> Option<Obstacle> {
        let id = request.id;
        let served = match &request.command {
            Command::Get(key) => self.read(request, key, cx),
            _ => self.write(request, cx),
        };
        match served {
            Ok(()) => {}
            Err(Obstacle::RolledBack(position)) => {
                cx.event(Event::Refuse)
                    .peer(id.client)
                    .epoch(position.term)
                    .index(position.index)
                    .emit();
                send(id.client, Message::Refusal { id }, cx);
            }
            Err(Obstacle::Behind | Obstacle::Uncommitted) => self.waiting.push(request.clone()),
        }
        served.err()
    }

    /// Checks that the log up to an index has the writes that a token names. An index alone cannot
    /// tell such a write from another that has taken its place after a failover.
    fn check_token(&self, token: &Token, upto: u64) -> Result<(), Obstacle> {
        if !self.config.tokens_have_terms {
            return if token.index() <= upto { Ok(()) } else { Err(Obstacle::Behind) };
        }
        let (commit, mut result) = (self.position(self.commit()), Ok(()));
        for &position in token.0.iter().filter(|it| it.index > upto || !self.has(**it)) {
            let is_rolled_back = position.index <= commit.index || position.term < commit.term;
            if !is_rolled_back {
                result = Err(Obstacle::Behind);
            } else if self.config.rules.is_on(Rule::DetectRollback) {
                return Err(Obstacle::RolledBack(position));
            }
        }
        result
    }

    fn read(
        &mut self,
        request: &Request,
        key: &Text,
        cx: &mut Context<Node>,
    ) -> Result<(), Obstacle> {
        self.pad_log(request.token.index(), cx);
        let snapshot = match self.config.read_concern {
            ReadConcern::Majority => &self.committed,
            ReadConcern::Local => &self.local,
        };
        self.check_token(&request.token, snapshot.index)?;
        let position = self.position(snapshot.by_key.get(key).copied().unwrap_or(0));
        let write = self.write_at(position.index);
        let answer = Answer::Value(write.map(|(_, value)| value.clone()));
        let (id, version) = (request.id, write.map(|(writer, _)| Version { position, writer }));
        cx.event(Event::Read).peer(id.client).epoch(self.term).index(snapshot.index).emit();
        cx.tagged(position.term, position.index, id);
        send(id.client, Message::Reply { id, answer, version }, cx);
        Ok(())
    }

    /// After a rollback, a token's index may lie beyond the end of every log. The primary appends
    /// no-ops so that the read need not wait for other clients to write.
    fn pad_log(&mut self, upto: u64, cx: &mut Context<Node>) {
        if self.is_primary() && !self.config.tokens_have_terms && self.log.last_index() < upto {
            for _ in self.log.last_index()..upto {
                self.push(Entry { epoch: self.term, command: None }, cx);
            }
            self.replicate(cx);
        }
    }

    fn write(&mut self, request: &Request, cx: &mut Context<Node>) -> Result<(), Obstacle> {
        let id = request.id;
        if !self.is_primary() {
            let primary = if let Duty::Secondary(primary) = self.duty { primary } else { None };
            send(id.client, Message::Redirect { id, primary }, cx);
            return Ok(());
        }
        let latest = self.local.by_client.get(&id.client).copied().unwrap_or(0);
        let index = match self.write_at(latest) {
            // The client has moved on, and this copy of the request was delayed.
            Some((known, _)) if known.number > id.number => return Ok(()),
            Some((known, _)) if known == id => latest,
            _ => self.append_write(request, cx)?,
        };
        if self.config.write_concern == WriteConcern::Majority && index > self.commit() {
            return Err(Obstacle::Uncommitted);
        }
        let version = Some(Version { position: self.position(index), writer: id });
        send(id.client, Message::Reply { id, answer: Answer::Done, version }, cx);
        Ok(())
    }

    /// Returns the new entry's index. Only a token with terms can hold a write back: a write comes
    /// after everything in the primary's log, and a longer log would not bring a lost write back.
    fn append_write(&mut self, request: &Request, cx: &mut Context<Node>) -> Result<u64, Obstacle> {
        if self.config.tokens_have_terms {
            self.check_token(&request.token, self.log.last_index())?;
        }
        let command = Some((request.id, request.command.clone()));
        self.push(Entry { epoch: self.term, command }, cx);
        let index = self.log.last_index();
        cx.event(Event::Write).peer(request.id.client).epoch(self.term).index(index).emit();
        cx.tagged(self.term, index, request.id);
        self.replicate(cx);
        Ok(index)
    }
}
