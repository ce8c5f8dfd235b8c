//! The names that earlier releases used, so that programs written against them still compile. The
//! constants are those that the kit's enums have replaced, and their values are frozen.

use crate::kit::client::{Client, ClientReply, RetryPolicy, Served};
use crate::kit::{Context, NodeId, RequestId};

#[doc(hidden)]
impl<P: Served> Client<P> {
    #[deprecated(note = "renamed to `sticky`")]
    pub fn faithful(target: NodeId, policy: RetryPolicy) -> Client<P> {
        Client::sticky(target, policy)
    }

    #[deprecated(note = "renamed to `is_sticky`")]
    pub fn is_faithful(&self) -> bool {
        self.is_sticky()
    }

    #[deprecated(note = "renamed to `on_reply`")]
    pub fn on_said(
        &mut self,
        from: NodeId,
        id: RequestId,
        reply: &ClientReply<P::Response>,
        cx: &mut Context<P>,
    ) {
        self.on_reply(from, id, reply, cx);
    }
}

#[cfg(protocol = "commitwait")]
pub(crate) mod commitwait {
    /// The former name of the checker.
    #[deprecated(note = "renamed to `Invariants`")]
    pub type Checks = crate::commitwait::Invariants;
}

#[cfg(protocol = "generals")]
pub(crate) mod generals {
    /// The former name of the checker.
    #[deprecated(note = "renamed to `Invariants`")]
    pub type Together = crate::generals::Invariants;
}

/// Defines each name as the next bit, on the protocol's `Rules`.
macro_rules! rule_masks {
    ($protocol:ident: $($name:ident)*) => {
        const _: () = {
            #[allow(non_camel_case_types, clippy::upper_case_acronyms)]
            enum Bit { $($name),* }

            #[doc(hidden)]
            impl crate::kit::Rules<crate::$protocol::Rule> {
                $(pub const $name: u32 = 1 << Bit::$name as u32;)*
            }
        };
    };
}

/// Defines a module in which each name is the next number.
macro_rules! kind_numbers {
    ($module:ident from $first:literal: $($name:ident)* $(; $extra:item)?) => {
        #[doc(hidden)]
        pub mod $module {
            #[allow(non_camel_case_types, clippy::upper_case_acronyms)]
            enum Position { $($name),* }

            $(pub const $name: u8 = $first + Position::$name as u8;)*
            $($extra)?
        }
    };
}

#[cfg(protocol = "abd")]
rule_masks! { abd:
    WRITE_BACK SYNC_BEFORE_ACK WRITER_IN_TAG HIGHEST_TAG MAJORITY QUERY_FIRST KEEP_NEWER
    PERSIST_NUMBER A_SET OWN_ROUND
}
#[cfg(protocol = "backup")]
rule_masks! { backup:
    COMPARE_LOGS SYNC_BEFORE_ACK COMPARE_EPOCHS PERSIST_EPOCH FENCE STEP_DOWN READ_IN_LOG
    HIDE_UNACKNOWLEDGED DEDUPLICATE REJOIN_FIRST UNIQUE_EPOCHS
}
#[cfg(protocol = "broadcast")]
rule_masks! { broadcast:
    IN_SEQUENCE AFTER_CAUSES HEAR_ALL TIES KEEP_SEQUENCE ONCE SYNC_BEFORE_ACK
}
#[cfg(protocol = "commitwait")]
rule_masks! { commitwait:
    COMMIT_WAIT WAIT_OUT_UNCERTAINTY STAMP_LATEST SAFE_TIME READ_AT_TIMESTAMP REMEMBER_HIGHEST
    SYNC_BEFORE_ANSWER ONCE
}
#[cfg(protocol = "detector")]
rule_masks! { detector:
    REFUTE DEAD_IS_FINAL SUSPECT_INCARNATION MAJORITY
}
#[cfg(protocol = "dynamo")]
rule_masks! { dynamo:
    SYNC_BEFORE_ACK SYNC_BEFORE_SEND ONLY_WHAT_WAS_SEEN KEEP_HINTS MERGE A_SET TOTAL_ORDER
}
#[cfg(protocol = "gossip")]
rule_masks! { gossip:
    DEATH_CERTIFICATE KEEP_CERTIFICATE NEWER_WINS STAMPS_ON_DISK
}
#[cfg(protocol = "kafka")]
rule_masks! { kafka:
    LEADER_EPOCH EPOCH_LINEAGE CONFIRM_ISR READ_AFTER_MARK DEDUPLICATE
}
#[cfg(protocol = "lock")]
rule_masks! { lock:
    CHECK_TOKENS KEEP_HIGHEST FENCE_READS EQUAL_IS_WELCOME LOWER_IS_REFUSED TOKENS_REPLICATED
    MONOTONIC_LEASE LEASE_FROM_ASKING RATE_MARGIN OWNER_RELEASES RENEW_CONFIRMED
    LEASES_OUTLIVE_LEADERS FRESH_EDGES
}
#[cfg(protocol = "multipaxos")]
rule_masks! { multipaxos:
    PERSIST_PROMISE PERSIST_ACCEPTED SYNC_BEFORE_ANSWER TAKE_OVER HIGHEST_BALLOT NO_OP_IN_GAPS
    IN_ORDER SAME_BALLOT DEDUPLICATE QUORUMS_MEET KEEP_PROMISE OWN_BALLOT LEASE_FROM_SENDING
    KEEP_LEASE CLOCK_BOUND LEASE_OVER_RESTART READ_AFTER_TAKING_OVER
}
#[cfg(protocol = "mutex")]
rule_masks! { mutex:
    TIES QUEUE_BY_STAMP HEAR_ALL IN_ORDER DEFER ADVANCE
}
#[cfg(protocol = "ntp")]
rule_masks! { ntp:
    MONOTONIC_DURATION ONLY_LEAD CLOCK_FILTER BOTH_SOURCE_STAMPS ORIGIN_CHECK MAJORITY
    MONOTONIC_EXCHANGE
}
#[cfg(protocol = "paxos")]
rule_masks! { paxos:
    PERSIST_PROMISE PERSIST_ACCEPTED SYNC_BEFORE_ANSWER TAKE_OVER HIGHEST_BALLOT DISJOINT_BALLOTS
    PERSIST_TRIED KEEP_PROMISE ACCEPT_IS_A_PROMISE MAJORITY OWN_BALLOT_PROMISES A_SET ONE_BALLOT
}
#[cfg(protocol = "raft")]
rule_masks! { raft:
    PERSIST_VOTE PERSIST_TERM UP_TO_DATE COMMIT_OWN_TERM TRUNCATE_ON_CONFLICT SYNC_BEFORE_ACK
    CHECK_PREV_TERM DEDUPLICATE VOTES_ARE_A_SET MAJORITY CLAMP_COMMIT LEADER_APPEND_ONLY
    LAST_TERM_FIRST KEEP_VOTE OWN_TERM_ACKS FAILED_SYNC_ENDS ROT_IS_NOT_A_TORN_END READ_CONFIRMED
    READ_OWN_TERM READ_ROUNDS LEASE_DRIFT_BOUND LEASE_FROM_START TRANSFER_ENDS_LEASE
    RESTART_KEEPS_PROMISE SNAPSHOT_SESSIONS SNAPSHOT_CONFIGURATION KEEP_MATCHING SNAPSHOT_FORWARD
    SNAPSHOT_ATOMIC JOINT_BOTH ONE_CHANGE OWN_TERM_CHANGE
}
#[cfg(protocol = "redlock")]
rule_masks! { redlock:
    MAJORITY ELAPSED OWN_VALUE KEEP_LOCKS
}
#[cfg(protocol = "rpc")]
rule_masks! { rpc:
    KEY_PER_OPERATION KEY_NAMES_CLIENT TABLE_ON_DISK ONE_RECORD KEEP_UNTIL_NEXT SYNC_BEFORE_ANSWER
}
#[cfg(protocol = "snapshot")]
rule_masks! { snapshot:
    MARKER_FIRST RECORD_CHANNELS IN_ORDER MARKERS RECORD_AT_ONCE
}

kind_numbers! { abd_kind from 0:
    QUERY VALUE UPDATE ACK
}
kind_numbers! { backup_kind from 0:
    APPEND STORED REFUSED FENCED HEARTBEAT BEAT POLL STATUS APPOINT REQUEST REPLY REDIRECT
}
kind_numbers! { dynamo_kind from 0:
    PUT GET WRITTEN FOUND STORE TAKEN FETCH HAVE COMPARE DIFFER
}
kind_numbers! { lock_kind from 18:
    ACQUIRE GRANT WAIT DEADLOCK RENEW RENEWED GONE RELEASE RELEASED ELSEWHERE CLAIM CLAIMED FETCH
    FETCHED WRITE WRITTEN REJECTED CONFLICT READ CONTENT; pub const FIRST: u8 = 18;
}
kind_numbers! { multipaxos_kind from 0:
    PREPARE PROMISE ACCEPT ACCEPTED NACK HEARTBEAT BEAT MISSING CHOSEN REQUEST REPLY REDIRECT
}
kind_numbers! { paxos_kind from 0:
    PREPARE PROMISE ACCEPT ACCEPTED NACK CHOSEN REQUEST REPLY
}
kind_numbers! { raft_kind from 0:
    VOTE_REQUEST VOTE_GRANTED VOTE_REFUSED APPEND STORED REFUSED HEARTBEAT BEAT REQUEST REPLY
    REDIRECT PRE_VOTE_REQUEST PRE_VOTE_GRANTED PRE_VOTE_REFUSED TIMEOUT_NOW SNAPSHOT RECEIVED
    INSTALLED
}

#[doc(hidden)]
impl crate::kit::Services {
    #[deprecated(note = "renamed to `index_of`")]
    pub fn place(&self, letter: char, node: crate::kit::NodeId) -> Option<usize> {
        self.index_of(letter, node)
    }
}
