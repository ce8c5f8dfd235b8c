//! The latest tokens and what was done with them, in true time. Only the picture reads this.

use super::super::Answer;
use super::super::message::Decision;
use super::super::token::Token;
use crate::kit::*;
use alloc::collections::VecDeque;
use litemap::LiteMap;

const TOKENS_MAX: usize = 4;
/// For each token.
const USES_MAX: usize = 40;

/// A service's decision about a token.
#[derive(Clone, Debug)]
pub struct Use {
    pub time_us: u64,
    pub decision: Decision,
    /// It violated a check.
    pub is_wrong: bool,
}

/// The life of one token.
#[derive(Clone, Debug)]
pub struct Tracked {
    pub token: Token,
    pub issued_us: u64,
    /// It is before the issue if the user's account was already revoked then.
    pub revoked_us: Option<u64>,
    /// Oldest first.
    pub uses: VecDeque<Use>,
}

impl Tracked {
    pub fn expiry_us(&self) -> u64 {
        self.issued_us + self.token.claims.lifetime_us()
    }

    /// The accesses that it allowed after it was revoked.
    pub fn late_uses(&self) -> impl Iterator<Item = &Use> {
        let is_late = |it: &&Use| self.revoked_us.is_some_and(|revoked_us| it.time_us > revoked_us);
        self.uses.iter().filter(is_late).filter(|it| it.decision.answer == Answer::Ok)
    }
}

#[derive(Clone, Debug, Default)]
pub struct Recent {
    /// Oldest first.
    pub tokens: VecDeque<Tracked>,
    /// Each service's latest decision.
    pub latest: LiteMap<NodeId, Use>,
    /// When each user's tokens were last revoked.
    revocations: LiteMap<Text, u64>,
}

impl Recent {
    pub(super) fn issued(&mut self, token: &Token, issued_us: u64, is_disabled: bool) {
        // A crash can take back a token that never left the server.
        self.tokens.retain(|it| it.token.claims.number < token.claims.number);
        if self.tokens.len() == TOKENS_MAX {
            self.tokens.pop_front();
        }
        let revoked_us =
            self.revocations.get(&token.claims.subject).copied().filter(|_| is_disabled);
        let (token, uses) = (token.clone(), VecDeque::new());
        self.tokens.push_back(Tracked { token, issued_us, revoked_us, uses });
    }

    pub(super) fn revoked(&mut self, user: &Text, version: u64, now_us: u64) {
        self.revocations.insert(user.clone(), now_us);
        for tracked in self.tokens.iter_mut().filter(|it| now_us < it.expiry_us()) {
            if tracked.token.claims.subject == *user && tracked.token.claims.version < version {
                tracked.revoked_us.get_or_insert(now_us);
            }
        }
    }

    pub(super) fn decided(
        &mut self,
        service: NodeId,
        decision: &Decision,
        time_us: u64,
        is_wrong: bool,
    ) {
        let new = Use { time_us, decision: decision.clone(), is_wrong };
        let number = decision.call.token.claims.number;
        if let Some(tracked) = self.tokens.iter_mut().find(|it| it.token.claims.number == number) {
            if tracked.uses.len() == USES_MAX {
                tracked.uses.pop_front();
            }
            tracked.uses.push_back(new.clone());
        }
        self.latest.insert(service, new);
    }
}
