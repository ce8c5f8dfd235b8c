//! Every public path of release 0.1.0. This file compiles only while all of them resolve.
#![allow(unused_imports, deprecated)]

mod catalogue {
    use happens_before::catalogue::{CATALOGUE, Entry, FOLDER, digests, find};
}
mod check {
    use happens_before::check::{Check, Tag, Tags, Verdict, Violation, Witness, search};
}
mod check_causal {
    use happens_before::check::causal::{
        Action, Convergence, History, Model, Op, Pattern, Report, Verdict, Violation, WrittenTwice,
        check, converged,
    };
}
mod check_linear {
    use happens_before::check::linear::{
        Access, Budget, Datum, Decided, Effect, Effects, History, HistoryError, JustInTime, Map,
        MapAction, MapInput, MapOutput, MultiRegister, Mutex, MutexInput, MutexOutput, Operation,
        Outcomes, Passage, Progress, Queue, QueueInput, QueueOutput, Register, RegisterInput,
        RegisterOutput, Return, Search, Set, SetInput, SetOutput, Specification, Stack, StackInput,
        StackOutput, Value, Verdict, Violation, check,
    };
}
mod check_tallies {
    use happens_before::check::tallies::{
        Add, CounterOp, Duplicate, Gap, Imbalance, OutOfBounds, Outcome, QueueTally, SetRead,
        SetTally, Sightings, bank, comments, counter, set, set_full, total_queue, unique_ids,
        unordered,
    };
}
mod check_transactions {
    use happens_before::check::transactions::{
        Anomaly, Because, Broken, EXAMPLES_MAX, Finding, History, Model, Op, Order, Outcome,
        Report, Rule, Shape, Shown, Step, Transaction, check, weakest,
    };
}
mod chunks {
    use happens_before::chunks::{Chunked, text_weight};
}
mod clocks {
    use happens_before::clocks::{
        Dot, DottedVersion, Exchange, Hlc, Interval, Lamport, Reading, Siblings, Stamp,
        TooFarAhead, VectorClock, VersionVector, berkeley, cristian, marzullo,
    };
}
mod declare {
    use happens_before::declare::{
        Argument, Beyond, Bug, COMMON_BEYOND, CUT, Check, Conditional, Declaration, EventKind,
        Family, FaultModel, Field, Given, KEY_VALUE_OPERATIONS, LEAVES, LOG_CELLS, MessageKind,
        OFF_ON, Operation, Order, OrderArgument, Parameter, Promise, REGISTER_CELLS,
        REGISTER_OPERATIONS, Role, Sign, State, TAKEN, TRUNCATE, Unit, WORLD_EVENTS, beyond,
        choice, conditional, event, message, parameter, promise, prose,
    };
}
mod detect {
    use happens_before::detect::{PhiAccrual, Timeout};
}
mod draw {
    use happens_before::draw::{
        Apart, Draws, HashedOnce, Purpose, StableHasher, below, between, chance, draw, mix,
    };
}
mod explore {
    use happens_before::explore::{
        Column, Count, Counter, Extent, Frozen, HEADINGS, Hit, Kept, NoShrink, PROGRESS, Progress,
        Proposal, Report, Row, STEPS_MAX, SYSTEMS, Shrink, Size, System, Tally, Trial, Twin, Words,
        chaos_scenario, chaos_text, demand_progress, freeze, is_promised, judge_run,
        promised_under, random_scenario, random_scenario_of, random_text, random_text_of,
        side_by_side, some_bugs, survey, system_text, violates_under,
    };
}
mod explore_exhaust {
    use happens_before::explore::exhaust::{
        Begun, Bounds, CommandOf, ConfigOf, Count, Ends, Explored, Explorer, Move, NoSearch,
        Outcome, Search, Sent, Syncing, Unfit, Way, begin, explorer, retell,
    };
}
mod export {
    use happens_before::export::{
        LINES_MAX, Still, View, Wrong, block, jepsen, mermaid, options, played, shiviz, still,
        telling, telling_instant,
    };
}
mod faults {
    use happens_before::faults::{FAULTS, Fault, beyond, of_action, of_line, tolerated};
}
mod fencing {
    use happens_before::fencing::{Held, Lease, Lock, NotHeld, Rates, Stale, Store, Token, Tokens};
}
mod host {
    use happens_before::host::Host;
}
mod machine {
    use happens_before::machine::{Answer, Command, Edit, KeyValue, Machine, Replicated, Text};
}
mod order {
    use happens_before::order::{border, sort_by_key};
}
mod picture {
    use happens_before::picture::{
        COLUMNS, DOWN, FRAME_HEADER, Group, HELD, LOST, Layer, LinkPlace, MESSAGE_STRIDE,
        NodePlace, PAUSED, Paint, Picture, Shape, SignDrawing, Size, TIMER_STRIDE, Theme, Words,
        changes, document, first_column, frame, groups, legend, picture, poster, signs, style,
    };
}
mod picture_spacetime {
    use happens_before::picture::spacetime::{
        Ailment, Bar, CutLine, Flying, MEASURES, Measures, RECORD, Scene, Shape, Span, Trouble,
        Window, ailment, answers, document, record, records, shape_of, troubles,
    };
}
mod process {
    use happens_before::process::{
        Cells, Context, DiskEvent, Effect, EffectOf, Face, Inspection, Mark, NodeId, Process,
        Refusal, RequestId, Role, Stored, Wire, WriteId,
    };
}
mod protocols {
    use happens_before::protocols::{EXPLORERS, Registered, find};
}
mod protocols_abd {
    use happens_before::protocols::abd::{
        Abd, Client, Config, Content, Invariants, Message, Node, Open, Phase, Record, Register,
        Replica, Round, Rules, Tag, Timer,
    };
}
mod protocols_abd_kind {
    use happens_before::protocols::abd::kind::{ACK, QUERY, UPDATE, VALUE};
}
mod protocols_backup {
    use happens_before::protocols::backup::{
        Append, Appended, Config, Invariants, Message, Mode, Node, Outcome, PrimaryBackup,
        Progress, Record, Role, Rules, Server, Status, Timer,
    };
}
mod protocols_backup_kind {
    use happens_before::protocols::backup::kind::{
        APPEND, APPOINT, BEAT, FENCED, HEARTBEAT, POLL, REDIRECT, REFUSED, REPLY, REQUEST, STATUS,
        STORED,
    };
}
mod protocols_broadcast {
    use happens_before::protocols::broadcast::{
        Broadcast, Config, Delivered, Group, Invariants, Item, Message, Node, Order, Post, Record,
        Rules, Server, Timer,
    };
}
mod protocols_channel {
    use happens_before::protocols::channel::Channels;
}
mod protocols_client {
    use happens_before::protocols::client::{Client, Patience, Said, Served, first_server};
}
mod protocols_clocks {
    use happens_before::protocols::clocks::{
        Chatter, ClockKind, Clocks, Conclusion, Config, Message, NoMachine, Node, Nothing, Record,
        Stamp,
    };
}
mod protocols_commitwait {
    use happens_before::protocols::commitwait::{
        Answer, Anything, Checks, Client, Commit, CommitWait, Config, Found, Message, Node, Record,
        Rules, Server, Timer, Transaction, Version, Wish, owner,
    };
}
mod protocols_detector {
    use happens_before::protocols::detector::{
        Config, Detector, Kind, Member, Message, Nothing, Order, Record, Rules, Standing, Timer,
        Verdict, View,
    };
}
mod protocols_dynamo {
    use happens_before::protocols::dynamo::{
        Client, Config, Dot, Dynamo, Hint, Invariants, Kept, Kind, Message, Node, Object, Objects,
        Op, Pending, Quorum, Record, Rules, Seen, Server, Timer, Version,
    };
}
mod protocols_dynamo_kind {
    use happens_before::protocols::dynamo::kind::{
        COMPARE, DIFFER, FETCH, FOUND, GET, HAVE, PUT, STORE, TAKEN, WRITTEN,
    };
}
mod protocols_echo {
    use happens_before::protocols::echo::{Config, Echo, Message, Mirror, Node, Retry, Shout};
}
mod protocols_epoch_log {
    use happens_before::protocols::epoch_log::{Change, Entry, Log, OnDisk, Replica, chain};
}
mod protocols_errand {
    use happens_before::protocols::errand::{Done, Errand, Errands};
}
mod protocols_files {
    use happens_before::protocols::files::{
        Answer, Ask, Command, File, Files, Found, Guard, OPERATIONS, Outcome, Record, Storage,
        Told, Watch, Write,
    };
}
mod protocols_generals {
    use happens_before::protocols::generals::{
        Config, Decision, General, Messenger, Nothing, Order, Timer, Together, TwoGenerals,
    };
}
mod protocols_gossip {
    use happens_before::protocols::gossip::{
        Call, Config, Configs, Exchange, Gossip, Heard, Message, Node, Record, Rules, Stamp, Stop,
        Timer, Town, Update,
    };
}
mod protocols_kafka {
    use happens_before::protocols::kafka::{
        Broker, Brokers, Config, Controller, EpochEnd, EpochRequest, Fetch, Fetched, Invariants,
        Kafka, Message, Node, Partition, Record, Role, Rules, Timer,
    };
}
mod protocols_lock {
    use happens_before::protocols::lock::{
        Ask, Client, Config, Held, Holding, Invariants, LockService, Message, Node, Phase, Record,
        Rules, Server, Timer, Told, Turn, Waiter,
    };
}
mod protocols_lock_kind {
    use happens_before::protocols::lock::kind::{
        ACQUIRE, CLAIM, CLAIMED, CONFLICT, CONTENT, DEADLOCK, ELSEWHERE, FETCH, FETCHED, FIRST,
        GONE, GRANT, READ, REJECTED, RELEASE, RELEASED, RENEW, RENEWED, WAIT, WRITE, WRITTEN,
    };
}
mod protocols_lww {
    use happens_before::protocols::lww::{
        Answer, Anything, Config, Context, Kind, LastWriteWins, Message, Node, Outcome, Record,
        Register, Replica, Taken, Timer, Write,
    };
}
mod protocols_multipaxos {
    use happens_before::protocols::multipaxos::{
        Accept, Ballot, Config, Invariants, Leading, Log, Message, MultiPaxos, Node, Preparing,
        Proposal, Record, Role, Rules, Server, Slot, Timer, Value, Vote,
    };
}
mod protocols_multipaxos_kind {
    use happens_before::protocols::multipaxos::kind::{
        ACCEPT, ACCEPTED, BEAT, CHOSEN, HEARTBEAT, MISSING, NACK, PREPARE, PROMISE, REDIRECT,
        REPLY, REQUEST,
    };
}
mod protocols_mutex {
    use happens_before::protocols::mutex::{
        Algorithm, Body, Config, Invariants, Message, Mutex, Node, Rules, Server, Stamp, Started,
        Timer, Want,
    };
}
mod protocols_ntp {
    use happens_before::protocols::ntp::{
        Answer, Association, Call, Config, Correction, Duty, Filter, Host, Measured, Message,
        Midnight, NetworkTime, Node, Rules, STAGES, Sample, Server, Source, Taken, Timer,
    };
}
mod protocols_paxos {
    use happens_before::protocols::paxos::{
        Attempt, Ballot, Chosen, Config, Decree, Invariants, Message, Node, Paxos, Proposal,
        Propose, Record, Rules, Server, Timer, Value, Vote,
    };
}
mod protocols_paxos_kind {
    use happens_before::protocols::paxos::kind::{
        ACCEPT, ACCEPTED, CHOSEN, NACK, PREPARE, PROMISE, REPLY, REQUEST,
    };
}
mod protocols_raft {
    use happens_before::protocols::raft::{
        AppendEntries, Appended, Compacted, Config, Configuration, Content, Entries, Entry,
        InstallSnapshot, Installed, Invariants, Item, Later, Log, Message, Node, Outcome, Partial,
        Progress, Raft, ReadMode, Record, RequestVote, Role, Rules, Sending, Server, Sessions,
        Snapshot, Timer, Vote,
    };
}
mod protocols_raft_kind {
    use happens_before::protocols::raft::kind::{
        APPEND, BEAT, HEARTBEAT, INSTALLED, PRE_VOTE_GRANTED, PRE_VOTE_REFUSED, PRE_VOTE_REQUEST,
        RECEIVED, REDIRECT, REFUSED, REPLY, REQUEST, SNAPSHOT, STORED, TIMEOUT_NOW, VOTE_GRANTED,
        VOTE_REFUSED, VOTE_REQUEST,
    };
}
mod protocols_redlock {
    use happens_before::protocols::redlock::{
        Client, Config, Instance, Invariants, Message, Mine, Node, Phase, Record, Redlock, Rules,
        Timer,
    };
}
mod protocols_rpc {
    use happens_before::protocols::rpc::{
        Call, Config, Configs, Counter, Key, Message, Node, Record, Rpc, Rules, Timer, Total,
    };
}
mod protocols_snapshot {
    use happens_before::protocols::snapshot::{
        Body, Branch, Channel, Collected, Config, Invariants, Message, Node, Opened, Recording,
        Report, Rules, Snapshot, Timer,
    };
}
mod quorum {
    use happens_before::quorum::{
        Members, Outcome, Phases, Quorums, Replication, Take, fewest_that_meet, majority, overlap,
    };
}
mod recorded {
    use happens_before::recorded::{
        Extra, FORMAT, Line, Recorded, VERSION, Value, Violated, Wrong, record,
    };
}
mod renaming {
    use happens_before::renaming::{Beside, PerNode, hash_set};
}
mod run {
    use happens_before::run::{
        Account, ActionView, AilNote, BYTES_MAX, Beat, Before, Choice, Chronicle, Counts, Cut,
        Deed, EVENTS_MAX, Edit, FieldChange, Fired, FlagView, GoalView, Handled, KindCount,
        LineState, LineView, Link, OperationState, OperationView, Order, Outcome, PLAY_US, Parting,
        Path, Run, STEPS_PER_CALL, StateChange, Stop, Verdict, compare, names_of, seconds,
        why_unjudged, words, words_of, world_among,
    };
}
mod scenario {
    use happens_before::scenario::{
        Action, Adversary, Aside, CHAOS, Caption, Chaos, ChaosKind, ClientLine, Completion,
        Completions, Diagnostic, DiskFault, EventName, Expectation, Failures, Fate, Goal, Kind,
        LINEARIZABLE, LINES_MOST, Law, Link, MessageName, NEVER_DRAWN, Name, OperationCall,
        OrderCall, OrderWord, Property, Question, Range, Reached, SPOKEN_MOST, Scenario, Selector,
        Shift, Span, Spread, Statement, Switched, Timing, Value, check_called, check_index,
        check_words, comment_out, completions, event, expand, freeze_chaos, insert_action, name,
        parse, parse_action, remove_bug, remove_line, set_chaos, set_seed, set_time, span_us,
        suggest, switch,
    };
}
mod scenario_ast {
    use happens_before::scenario::ast::{
        Action, Adversary, Caption, Chaos, ChaosKind, DiskFault, EventName, Expectation, Failures,
        Fate, Goal, Kind, Law, Link, MessageName, Name, OperationCall, OrderCall, OrderWord,
        Property, Question, Range, Reached, Scenario, Selector, Spread, Statement, Timing, Value,
    };
}
mod scenario_reference {
    use happens_before::scenario::reference::{
        ACTIONS, Limit, Meaning, PROPERTIES, SELECTORS, STATEMENTS, limits,
    };
}
mod segments {
    use happens_before::segments::{Batch, Shared, Stretch};
}
mod stamps {
    use happens_before::stamps::{Hop, Relation, StampKind, Stamps, WIDE, wall_text};
}
mod view {
    use happens_before::view::{
        Accused, Ail, Cell, Flight, Ghost, Gone, MessageView, MovedNode, NodeView, OwnLaw, Safety,
        StageView, Status, TimerView, Votes,
    };
}
mod world {
    use happens_before::world::{
        Because, Cast, Cause, Clock, Coming, DiskState, Event, EventId, Exchange, Flight,
        FlightFace, Guard, Held, INBOX_MAX, Input, Judged, Kernel, Laws, LineClass, Links, Loss,
        MachineOf, Members, Model, NO_NODE, NONE, Node, Operation, Pending, Place, PlannedFate,
        Printed, Protocol, Question, Raised, Scene, Script, Seen, Setup, Silence, Skip, TimerSlot,
        VERSION, WALL_START_US, Wall, What, WhenLine, WhyNot, Workload, World, find, law_code,
        raised_by, role_at,
    };
}
