//! What the protocol declares: parameters, states, events, commands, bugs, checks and promises.

use super::message::Kind;
use crate::kit::Field::{From, Index, Node, To};
use crate::kit::Synchrony::Asynchronous;
use crate::kit::*;

choices! {
    /// How two parties agree on a session key.
    pub enum Handshake {
        DiffieHellman = "diffie-hellman",
        NeedhamSchroeder = "needham-schroeder",
        None = "none",
    }
}

choices! {
    /// What the intruder does with a message unless it is given a command.
    pub enum Strategy {
        Relays = "relays",
        Holds = "holds",
        Intercepts = "intercepts",
    }
}

config! {
    /// The parameters and rules of a run.
    #[derive(Clone, Debug, Hash)]
    pub struct Config {
        pub(super) rules: Rules<Rule>,
        pub(super) handshake: Handshake = choice("handshake", Handshake::TABLE,
            "How Alice and Bob agree on a session key. With `none`, they send records in clear."),
        pub(super) strategy: Strategy = choice("intruder", Strategy::TABLE,
            "What Mallory does with each message: she relays it, holds it until you give her a \
             command, or rewrites it as a man in the middle."),
        pub(super) window: u64 = count("replay-window", 8_128, 0..=1_000_000,
            "How far below the highest accepted counter a record's counter may be.")
            .sampled_from(&[0, 2, 64, 8_128]),
        pub(super) lifetime_us: u64 = duration(
            "certificate-lifetime", secs(3_600), ms(1)..=secs(3_600), Scale::Fixed,
            "How long after the start of the run a node's certificate expires."),
        pub(super) timeout_us: u64 = duration(
            "handshake-timeout", secs(1), ms(1)..=secs(3_600), Scale::MaxLatencies(12),
            "How long a caller waits for the welcome before it starts a new handshake."),
        pub(super) tries: u64 = count("handshake-tries", 5, 1..=1_000,
            "How many handshakes a caller starts before it abandons the call."),
    }
}

rules! {
    /// A rule that a scenario can switch off.
    pub enum Rule {
        ResponderName = bug(
            "no-responder-name",
            "Name the responder",
            "Needham-Schroeder's second message does not say who sent it, so the intruder can \
             present Bob's challenge as its own.",
            "Lowe, 1996",
        ),
        SignTranscript = bug(
            "unsigned-key-exchange",
            "Sign the transcript",
            "In Diffie-Hellman, each side shows its certificate but signs nothing, so the intruder \
             can replace the key shares.",
            "RFC 8446, Certificate Verify",
        ),
        CheckCertificate = bug(
            "any-certificate",
            "Check the certificate",
            "In Diffie-Hellman, nobody checks the issuer, the name or the expiry of a certificate.",
            "",
        ),
        IntegrityTag = bug(
            "no-integrity-tag",
            "Tag every record",
            "Records are encrypted but have no integrity tag, so a flipped bit goes unnoticed.",
            "",
        ),
        ReplayWindow = bug(
            "no-replay-window",
            "Keep a replay window",
            "The receiver does not remember counters, so it accepts a copy of a record again.",
            "",
        ),
    }
}

states! {
    pub enum State {
        Party = state("party", Family::Store),
        Intruder = state("intruder", Family::Store).labelled(),
    }
}

events! {
    pub enum Event {
        Call = event("call", &[Node, To], "A party starts a handshake, if it uses one.", ""),
        Respond = event("respond", &[Node, From],
            "A party replies to the first message of a handshake.", ""),
        Establish = event("establish", &[Node, To],
            "A party completes a handshake, and believes that it knows its peer.", ""),
        LogIn = event("log-in", &[Node, To], "A caller sends its password.", ""),
        Pay = event("pay", &[Node, To, Index], "A party sends a payment with this counter.", ""),
        Accept = event("accept", &[Node, From, Index],
            "A party accepts a record with this counter.", ""),
        Credit = event("credit", &[Node, From, Index],
            "A party accepts a payment of this amount.", ""),
        Retry = event("retry", &[Node, To], "A caller times out and starts a new handshake.", ""),
        Abandon = event("abandon", &[Node, To], "A caller times out for the last time.", ""),
        Unreadable = event("unreadable", &[Node],
            "A party discards a message for which it does not have the key.", ""),
        Unexpected = event("unexpected", &[Node],
            "A party discards a message that fits none of its handshakes or sessions.", ""),
        WrongName = event("wrong-name", &[Node],
            "A party discards a challenge or a certificate that does not name its peer.", ""),
        Untrusted = event("untrusted", &[Node],
            "A party discards a certificate that the authority has not issued.", ""),
        Expired = event("expired", &[Node],
            "A party discards a certificate that has expired by its own clock.", ""),
        BadSignature = event("bad-signature", &[Node],
            "A party discards a signature that does not cover its own transcript.", ""),
        BadTag = event("bad-tag", &[Node, Index],
            "A party discards a record that does not match its integrity tag.", ""),
        Repeat = event("repeat", &[Node, Index],
            "A party discards a record whose counter it has accepted before.", ""),
        TooOld = event("too-old", &[Node, Index],
            "A party discards a record whose counter is below its replay window.", ""),
        Leak = event("leak", &[Node], "A party's private key leaks.", ""),
        Steal = event("steal", &[Node, From], "The intruder obtains a leaked private key.", ""),
        Read = event("read", &[Node, From],
            "The intruder reads a password or a payment as it passes.", ""),
        Hold = event("hold", &[Node, From], "The intruder holds a message back.", ""),
        Forward = event("forward", &[Node, To], "The intruder passes a message on unchanged.", ""),
        ReEncrypt = event("re-encrypt", &[Node, To],
            "The intruder opens a message and encrypts it again with another key.", ""),
        SwapShare = event("swap-share", &[Node, To],
            "The intruder puts its own key share into a handshake.", ""),
        Alter = event("alter", &[Node, To],
            "The intruder changes a message, and keeps its tag or signature.", ""),
        Pose = event("pose", &[Node, To],
            "The intruder itself replies, as the node that the message was for.", ""),
        Replay = event("replay", &[Node, To], "The intruder sends a recorded message.", ""),
        Forge = event("forge", &[Node, To], "The intruder makes up a payment.", ""),
        Invite = event("invite", &[Node, To], "A node asks a party to call it.", ""),
        Flood = event("flood", &[Node],
            "The intruder starts to send every message that it can build.", ""),
        TooHigh = event("too-high", &[Node, Index],
            "A party discards a record whose counter has reached the limit of a session.", ""),
    }
}

commands! {
    pub enum Admin {
        CallAlice = command("call-alice", &[], "Call Alice",
            "Bob starts a session with Alice, and then sends his password for her."),
        CallBob = command("call-bob", &[], "Call Bob",
            "Alice starts a session with Bob, and then sends her password for him."),
        CallMallory = command("call-mallory", &[], "Call Mallory",
            "A party starts a session with Mallory, who is a legitimate user too."),
        Pay = command("pay", &[], "Send a payment of 10",
            "A party sends its peer a payment of 10."),
        PayNumbered = command("pay-numbered", &[CommandArgument::Number], "",
            "The same with this counter, which tests the peer's replay window."),
        LeakKey = command("leak-key", &[], "Leak the private key",
            "A party's long-term private key falls into Mallory's hands."),
        Forward = command("forward", &[], "Pass the message on",
            "Mallory sends the latest message, unchanged, to the party that did not send it."),
        ReEncrypt = command("re-encrypt", &[], "Re-encrypt it and pass it on",
            "Mallory opens the latest message, and encrypts it again for the other party."),
        SwapShare = command("swap-share", &[], "Swap in my key share and pass it on",
            "Mallory puts her own key share into the latest message. She signs with a leaked key \
             if she has the right one, and otherwise with her own and a home-made certificate."),
        Alter = command("alter", &[], "Alter it and pass it on",
            "Mallory flips a bit of the latest record, or replaces the key share in the latest \
             reply. She keeps the tag or the signature."),
        Pose = command("pose", &[], "Reply to it myself",
            "Mallory replies to the latest handshake message, as the node that it was for."),
        Replay = command("replay", &[], "Replay the last payment",
            "Mallory sends a copy of the latest payment that she has recorded."),
        Resend = command("resend", &[CommandArgument::Number], "",
            "Mallory sends the message with this number, counted from 1 among those that she has \
             received, to the party that did not send it."),
        Forge = command("forge", &[], "Send Bob a payment in Alice's name",
            "Mallory makes up a payment of 1,000 from Alice to Bob."),
        Invite = command("invite", &[], "Invite Alice to call me",
            "Mallory asks Alice to start a session with her."),
        Hold = command("hold", &[], "From now on, hold every message",
            "Mallory keeps each message until she is given a command."),
        Relay = command("relay", &[], "From now on, relay every message",
            "Mallory passes each message on, and replies to those that are for her."),
        Intercept = command("intercept", &[], "From now on, be the man in the middle",
            "Mallory swaps key shares and re-encrypts whatever she can, and passes the rest on."),
    }
}

checks! {
    pub enum Invariant {
        Secrecy = invariant("Secrets stay secret", "Secrecy"),
        Agreement = invariant("Both sides agree on who is talking", "Agreement"),
        Integrity = invariant("Accepted records come from the peer", "Integrity"),
        NoReplay = invariant("No record is accepted twice", "Replay protection"),
        ForwardSecrecy = invariant("Old traffic stays secret after a leak", "Forward secrecy"),
    }
}

const DIFFIE_HELLMAN: Given = &[("handshake", "diffie-hellman")];
const NEEDHAM_SCHROEDER: Given = &[("handshake", "needham-schroeder")];
const REUSES_VALUES: &str = "A party that loses its counter uses its nonces and key shares again.";

pub(super) const DECLARATION: Declaration = Declaration {
    title: "Secure channels",
    source: "Lowe, Breaking and Fixing the Needham-Schroeder Public-Key Protocol Using FDR, 1996; \
             RFC 8446 (TLS 1.3)",
    roles: &[NodeKind { prefix: 'n', name: "node" }, NodeKind { prefix: 'c', name: "client" }],
    nodes: (3, 3),
    states: State::TABLE,
    events: Event::TABLE,
    parameters: Config::TABLE,
    operations: &[],
    orders: Admin::TABLE,
    bugs: Rule::TABLE,
    checks: Invariant::TABLE,
    promises: &[
        Invariant::Secrecy.promised(DIFFIE_HELLMAN, Asynchronous),
        Invariant::Secrecy.promised(NEEDHAM_SCHROEDER, Asynchronous),
        Invariant::Agreement.promised(DIFFIE_HELLMAN, Asynchronous),
        Invariant::Agreement.promised(NEEDHAM_SCHROEDER, Asynchronous),
        Invariant::Integrity.promised(DIFFIE_HELLMAN, Asynchronous),
        Invariant::Integrity.promised(NEEDHAM_SCHROEDER, Asynchronous),
        Invariant::NoReplay.promised(DIFFIE_HELLMAN, Asynchronous),
        Invariant::NoReplay.promised(NEEDHAM_SCHROEDER, Asynchronous),
        Invariant::ForwardSecrecy.promised(DIFFIE_HELLMAN, Asynchronous),
        Invariant::Assertions.promised(&[], Asynchronous),
    ],
    faults: FaultModel {
        beyond: &[untolerated("wipe", REUSES_VALUES), untolerated("disk lies", REUSES_VALUES)],
        live_while: "The intruder relays, all three nodes are up and connected, and no certificate \
                     has expired.",
    },
    ..Declaration::minimal("handshake", Kind::TABLE)
};
