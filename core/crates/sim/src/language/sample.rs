//! Fixtures for the tests of the language: a declaration with Raft's vocabulary but no behaviour,
//! and sample scenarios.

use crate::declare::*;

const NODE: &[Field] = &[Field::Node, Field::Term];
const KEY: &[Argument] = &[Argument::Key];
const KEY_VALUE: &[Argument] = &[Argument::Key, Argument::Value];
const FROM_TO: &[Argument] = &[Argument::Key, Argument::Value, Argument::Value];

const fn message(name: &'static str, sign: Symbol) -> MessageKind {
    MessageKind { name, sign, label: "" }
}

const fn event_kind(name: &'static str, fields: &'static [Field]) -> EventKind {
    EventKind { name, fields, about: "", source: "", only_with: "" }
}

const fn operation(name: &'static str, arguments: &'static [Argument]) -> Operation {
    Operation { name, arguments, about: "" }
}

const fn command(name: &'static str, arguments: &'static [CommandArgument]) -> AdminCommand {
    AdminCommand { name, arguments, label: "", about: "" }
}

const fn bug(name: &'static str, rule: u32) -> Bug {
    Bug { name, rule, repair: "", about: "", source: "" }
}

const fn check(plain: &'static str, formal: &'static str) -> CheckInfo {
    CheckInfo { plain, formal }
}

const fn parameter(name: &'static str, unit: Unit, low: u64, high: u64) -> Parameter {
    crate::declare::parameter(name, unit, (low, high), (1_000, 10_000_000), "")
}

const RATE: Parameter =
    crate::declare::parameter("rate", Unit::Count, (5, 5), (0, 500), "").per_second();
const SERVICE_TIME: Parameter = parameter("service-time", Unit::Duration, 5_000, 5_000);

/// Like [`RAFT`], but with two parameters that can change during a run and some that cannot.
pub static LOADED: Declaration = Declaration {
    parameters: &[
        RATE,
        SERVICE_TIME,
        Parameter { name: "keys", suffix: None, ..RATE },
        Parameter { name: "error-rate", range: (0, 100), ..RATE }.percent(),
        choice("control", Unit::Choice(&["locking", "read-committed"]), ""),
    ],
    orders: &[AdminCommand::setting(&RATE), AdminCommand::setting(&SERVICE_TIME)],
    ..RAFT
};

/// The names that a Raft scenario can use.
pub static RAFT: Declaration = Declaration {
    name: "raft",
    names: crate::declare::Names::NONE,
    title: "Raft",
    version: 1,
    source: "",
    epoch: "term",
    counted: &[],
    service_epoch: "",
    rack: "Logs",
    cells: crate::declare::LOG_CELLS,
    roles: &[NodeKind { prefix: 'n', name: "server" }, NodeKind { prefix: 'c', name: "client" }],
    services: &[],
    nodes: (1, 9),
    states: &[
        StateKind { name: "follower", family: Family::Follows, shown: false },
        StateKind { name: "leader", family: Family::Leads, shown: true },
    ],
    messages: &[
        message("vote-request", Symbol::Ask),
        message("vote-granted", Symbol::Grant),
        message("vote-refused", Symbol::Refuse),
        message("append", Symbol::Carry),
        message("heartbeat", Symbol::Pulse),
        message("stored", Symbol::Stored),
        message("refused", Symbol::Refuse),
        message("beat", Symbol::Pulse),
        message("request", Symbol::Request),
        message("reply", Symbol::Reply),
    ],
    events: &[
        event_kind("election", NODE),
        event_kind("vote", &[Field::Node, Field::Term, Field::To]),
        event_kind("leader", NODE),
        event_kind("step-down", NODE),
        event_kind("append", &[Field::Node, Field::Term, Field::Index]),
        event_kind("truncate", &[Field::Node, Field::Index]),
        event_kind("commit", &[Field::Node, Field::Index]),
        event_kind("refuse", NODE),
    ],
    parameters: &[
        parameter("heartbeat", Unit::Duration, 75_000, 75_000),
        parameter("election-timeout", Unit::DurationRange, 150_000, 300_000),
        parameter("client-timeout", Unit::Duration, 500_000, 500_000),
        crate::declare::parameter("batch", Unit::Count, (64, 64), (1, 1_000), ""),
        choice("pre-vote", OFF_ON, ""),
    ],
    operations: &[
        operation("put", KEY_VALUE),
        operation("get", KEY),
        operation("cas", FROM_TO),
        operation("append", KEY_VALUE),
    ],
    orders: &[
        AdminCommand { name: "traitor-lies", arguments: &[], label: "", about: "" },
        command("transfer", &[CommandArgument::Node]),
        command("members", &[CommandArgument::Nodes]),
        command("snapshot", &[]),
    ],
    bugs: &[bug("forget-vote", 1), bug("forget-term", 2), bug("commit-earlier-term", 4)],
    checks: &[
        check("One leader per term", "Election safety"),
        check("A leader never rewrites its log", "Leader append-only"),
        check("Same index, same term: same log", "Log matching"),
        check("Committed entries survive", "Leader completeness"),
        check("All servers apply the same commands", "State machine safety"),
        check("Acknowledged writes are on disk", "Durability"),
        check("Clients see one copy", "Linearizable"),
    ],
    conditional: &[],
    promises: &[],
    starting_log: true,
    faults: FaultModel { beyond: &[], live_while: "" },
};

/// Valid scenarios that use each kind of line at least once, and an empty one.
pub const SCENARIOS: &[&str] = &[
    "scenario \"The leader dies mid-write\"\nprotocol raft\nnodes 5\nseed 42\n\
     latency 20ms..40ms\nclient c1 every 100ms put x\n\n\
     when crash say \"{node} is dead. Nobody knows yet.\"\n\
     when leader say \"{node} leads term {term}.\"\nat 900ms  crash leader\n\
     at 1500ms partition n1 n2 | n3 n4 n5\nat 2500ms heal\nat 2800ms restart all\nend 4s\n\n\
     expect linearizable\nexpect leader within 1s of crash\n",
    "protocol raft with bug forget-vote, forget-term\nnodes 3\nset heartbeat 50ms\n\
     set election-timeout 150ms..300ms\nset batch 8\ndisk 1ms..3ms\nloss 1%\nloss n1->n2 0.5%\n\
     duplicate 2%\nduplicate n2->n3 0.25%\nlatency n1->n2 5ms\n\
     expect violated one leader per term by 2s\n",
    "protocol raft\nnodes 4\nlog n1 1 1 4\nlog n2 1 1 2 2\nclient c1\n\
     client c2 at n3 every 250ms put x or get x or cas x 1 2\nat 1s c1 put x 100\n\
     at 1234.568ms c2 get x\nend 3600s\n",
    "protocol raft # the real one\n# drop one\ndrop n3->n1 append #4 # the fourth\n\
     hold n1->n2 vote-request #1\ndelay n1->n2 append #2 by 50ms\nduplicate n1->n2 append #3\n\
     at 300ms hold n1->n3 heartbeat #9\nat 900ms deliver n1->n3 heartbeat #9\n\
     at 900ms hold copy of n1->n3 append #2\n\
     at 901ms drop n1->n3 append #1\nat 902ms delay n2->n1 stored #1 by 1ms\n",
    "protocol raft\nat 250us pause n1 for 300ms\nat 1ms pause n1 n2 20ms\nat 2ms pause leader\n\
     at 3ms resume all\nat 4ms kill random\nat 5ms restart n1\nat 6ms cut n1->n2\n\
     at 7ms cut n2--n3\nat 8ms heal n2--n3\nat 9ms heal\nat 10ms drift n2 -500ppm\n\
     at 11ms timeout follower\nat 12ms partition leader | majority\nat 13ms crash old-leader\n",
    "protocol raft\nlatency 20ms..40ms heavy\nreorder 5%\nbandwidth 100KB/s\norder n1->n2 fifo\n\
     chaos seed=7 intensity=5 crash pause keep-majority from 1s until 3s\n\
     at 1ms suspend n1 for 2s\nat 2ms slow leader by 5ms for 1s\nat 3ms slow n1 by 0s\n\
     at 4ms wipe n2\nat 5ms disk n1 lies for 2s\nat 6ms disk n2 slow by 20ms\n\
     at 7ms disk all corrupts last\nat 8ms disk n3 corrupts 4\nat 9ms disk n1 sound\n\
     at 10ms disk n1 tears\nat 11ms disk n1 full\nat 12ms disk n1 fails for 1s\n\
     at 13ms clog n1->n2 for 500ms\nat 14ms clog n1--n3\nat 15ms latency n1->n2 200ms\n\
     at 16ms loss 10%\nat 17ms duplicate n1->n2 5%\nat 18ms bandwidth none\n\
     at 19ms order datagram\nat 20ms step n2 by -5s\nat 21ms slew n2 by 20ms\n\
     at 22ms slew n2 by -20ms at 5000ppm\nat 23ms reorder n2->n3 1%\n",
    "protocol raft\nchaos intensity=3\n",
    "protocol raft\nchaos intensity=10 clock disk link partition beyond-model\n",
    "protocol raft\nclient c1\nwhen leader of n1: pause n1 for 300ms\n\
     when leader again by 2s: crash leader\n\
     when commit of n2 again say \"index {index} at {node}\" \"under\"\nwhen request: c1 put y\n\
     at 0s say \"It begins \\\"now\\\".\" \"And: # is no comment.\"\n",
    "protocol raft\nexpect leader\nexpect leader n2 at 3s\nexpect no leader at 10ms\n\
     expect committed 5\nexpect answered 10 at 4s\nexpect n1 term 2\nexpect n1 log 1 1 2 at 2s\n\
     expect one leader per term within 1s of heal\nalways same index, same term: same log\n\
     never n3 state leader\nalways acknowledged writes are on disk\n",
    "protocol raft\nclient c1 every 1s put \"*.a.#\" \"or\" or get \"x\"\nexpect n1 zxid 1:1\n\
     expect n1 isr != \"n1, n2\" at 1s\nnever n2 \"in flight\" > 50%\nexpect messages <= 10\n\
     always messages append < 5\nexpect success-rate > 99%\n",
    "\u{feff}scenario “Typographic”\r\nprotocol\u{a0}raft\r\nat 1s cut n1→n2\r\n\
     at 2s cut n1—n3\r\nlatency 1ms…2ms\r\n",
    "",
    "\n\n   # only a comment\n#\nprotocol raft\n\n",
];
