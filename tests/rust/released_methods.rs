//! The simulator still calls a process that implements only the former names of its methods.
#![allow(deprecated)]

use happens_before::declare::{Declaration, Family, Order, State};
use happens_before::machine::{Answer, Command, KeyValue};
use happens_before::process::{
    Context, Face, Inspection, NodeId, Process, Refusal, RequestId, Stored, Wire,
};
use happens_before::run::Run;
use happens_before::scenario::ast::OperationCall;
use happens_before::world::{Cast, Protocol, Registered, Setup};
use std::rc::Rc;

const HEAP_BYTES: usize = 50_000_000;

#[derive(Clone, Debug, Hash)]
struct Unsent;

impl Wire for Unsent {
    fn kind(&self) -> u8 {
        0
    }
}

#[derive(Clone, Default)]
struct Counter {
    count: u64,
    has_shared: bool,
}

impl Process for Counter {
    type Message = Unsent;
    type Record = ();
    type Request = Command;
    type Response = Answer;
    type Timer = ();
    type Config = ();

    fn boot(
        _: &mut Context<Self>,
        _: &Rc<()>,
        _: &mut dyn Iterator<Item = Stored<'_, ()>>,
    ) -> Result<Self, Refusal> {
        Ok(Counter::default())
    }
    fn on_message(&mut self, _: NodeId, _: &Unsent, _: &mut Context<Self>) {}
    fn on_timer(&mut self, (): (), _: &mut Context<Self>) {}
    fn on_request(&mut self, _: RequestId, _: &Command, _: &mut Context<Self>) {}
    fn on_order(&mut self, _: u8, _: &[u64], _: &mut Context<Self>) {
        self.count += 1;
    }
    fn face(&self) -> Face {
        Face { state: 0, epoch: self.count }
    }
    fn glance(&self) -> Inspection<()> {
        Inspection { state: format!("counted {}", self.count), ..Inspection::default() }
    }
    fn share(&mut self, _: &Self) {
        self.has_shared = true;
    }
    fn weight(&self, _: Option<&Self>) -> usize {
        HEAP_BYTES
    }
}

struct Counters;

impl Protocol for Counters {
    type Process = Counter;
    type Machine = KeyValue;
    type Check = ();
    const DECLARATION: &'static Declaration = &Declaration {
        orders: &[Order { name: "count", arguments: &[], label: "", about: "" }],
        states: &[State { name: "server", family: Family::Follows, shown: false }],
        ..Declaration::minimal("counters", &[])
    };
    fn config(_: &Setup) {}
    fn request(_: &OperationCall, _: u64) -> Option<Command> {
        None
    }
}

#[test]
fn a_process_is_reached_under_the_former_names() {
    const KNOWN: &[Registered] = &[Registered::of::<Counters>()];
    let scenario = "protocol counters\nnodes 1\nat 1ms tell n1 count\nat 2ms tell n1 count\nend 1s";
    let mut run = Run::among(scenario, KNOWN).expect("a valid scenario");
    run.finish();
    let (world, n1) = (run.world(), NodeId(0));
    assert_eq!(world.members.face(n1), Some(Face { state: 0, epoch: 2 }));
    assert_eq!(world.members.glance(n1).expect("n1 is up").state, "counted 2");

    let mut copy = world.copy().expect("the process can be cloned");
    assert!(copy.weight(world) >= HEAP_BYTES);
    copy.lean_on(world);
    let cast = copy.members.as_any().downcast_ref::<Cast<Counters>>().expect("its own protocol");
    assert!(cast.process(n1).expect("n1 is up").has_shared);
}
