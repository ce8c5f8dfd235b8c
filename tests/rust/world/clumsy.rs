//! A protocol with a beginner's mistakes: too many timers, timers that never fire, messages to
//! nodes that do not exist, and servers that answer the workload themselves.

use happens_before::declare::{Declaration, MessageKind, Symbol};
use happens_before::language::OperationCall;
use happens_before::machine::{Answer, Command, KeyValue};
use happens_before::process::{
    BootError, Context, NodeId, Process, RequestId, Role, Stored, Wire, WriteId,
};
use happens_before::protocols::Registered;
use happens_before::run::Run;
use happens_before::world::{Protocol, Setup, TraceEventKind};
use std::rc::Rc;
use std::string::String;

#[derive(Clone, Debug, Hash)]
struct Ask(RequestId);

impl Wire for Ask {
    fn kind(&self) -> u8 {
        0
    }
}

#[derive(Clone, Debug)]
struct Clumsy;

impl Process for Clumsy {
    type Message = Ask;
    type Record = ();
    type Request = Command;
    type Response = Answer;
    type Timer = u64;
    type Config = ();

    fn boot(
        cx: &mut Context<Self>,
        _: &Rc<()>,
        _: &mut dyn Iterator<Item = Stored<'_, ()>>,
    ) -> Result<Self, BootError> {
        if cx.role() == Role::Server {
            cx.set_timer(u64::MAX, u64::MAX);
            cx.set_timer(1, 1_000);
        }
        Ok(Clumsy)
    }
    fn on_message(&mut self, _: NodeId, &Ask(id): &Ask, cx: &mut Context<Self>) {
        cx.reply(id, Answer::Done, WriteId::NONE);
    }
    /// Sets one timer after another, each with a new name. The 400th sets 300 at once.
    fn on_timer(&mut self, timer: u64, cx: &mut Context<Self>) {
        let many = if timer == 400 { 300 } else { 1 };
        (1..=many).for_each(|next| cx.set_timer(timer + next, 1_000));
    }
    fn on_request(&mut self, id: RequestId, request: &Command, cx: &mut Context<Self>) {
        let to = if **request.key() == *"nobody" { NodeId(77) } else { NodeId(0) };
        cx.send(to, Ask(id), WriteId::NONE);
    }
}

struct Clumsies;

impl Protocol for Clumsies {
    type Process = Clumsy;
    type Machine = KeyValue;
    type Check = ();
    const DECLARATION: &'static Declaration = &Declaration::minimal(
        "clumsy",
        &[MessageKind { name: "ask", sign: Symbol::Carry, label: "ask" }],
    );
    fn config(_: &Setup) {}
    fn request(call: &OperationCall, fresh: u64) -> Option<Command> {
        Command::parse(&call.name, &call.arguments, fresh)
    }
}

const KNOWN: &[Registered] = &[Registered::of::<Clumsies>()];

/// Returns the run, and the statement of its first violation if it has one.
fn play(lines: &str) -> (Run, String) {
    let text = std::format!("protocol clumsy\nnodes 1\n{lines}");
    let mut run = Run::among(&text, KNOWN).unwrap_or_else(|wrong| panic!("{wrong:#?}"));
    run.finish();
    let wrong = run.violations().first().map(|violation| violation.statement.clone());
    (run, wrong.unwrap_or_default())
}

#[test]
fn timer_names_are_unlimited_but_active_timers_are_limited() {
    let (run, wrong) = play("end 390ms\n");
    assert_eq!(wrong, "");
    let timers = run.events().iter().filter(|event| event.what == TraceEventKind::Timer);
    assert_eq!(timers.count(), 390, "each has run out, and the one that never does has not");
    let (_, wrong) = play("end 1s\n");
    assert!(wrong.contains("more than 256 timers are set at once"), "{wrong}");
}

#[test]
fn suspending_a_node_with_all_256_timer_slots_delays_its_timers() {
    let (run, wrong) = play("at 300500us suspend n1 for 50ms\nend 390ms\n");
    assert_eq!(wrong, "");
    let timers = run.events().iter().filter(|event| event.what == TraceEventKind::Timer);
    let times_us: std::vec::Vec<u64> = timers.map(|event| event.time_us).collect();
    assert_eq!(times_us[299..302], [300_000, 351_000, 352_000]);
}

#[test]
fn a_message_to_a_missing_node_is_a_violation() {
    let (_, wrong) = play("client c1 every 10ms put nobody\nend 100ms\n");
    assert!(wrong.contains("it sends to node 77, which does not exist"), "{wrong}");
}

#[test]
fn a_client_continues_whichever_node_answers() {
    let (run, _) = play("client c1 every 10ms put x\nend 300ms\n");
    let answers = run.events().iter().filter(|event| event.what == TraceEventKind::Answer).count();
    assert!(answers > 5, "{answers} answers");
}
