//! The lab as the simulator sees it. Most of it is the protocol `maelstrom`.

use super::declare::DECLARATION;
use super::faults::Fault;
use super::judge::Judge;
use crate::declare::{Config, Workload};
use crate::message::Message;
use crate::process::{Maelstrom, Member, Unmodelled};
use crate::request::Request;
use happens_before::check::{Judgement, Violation};
use happens_before::declare::Declaration;
use happens_before::diagram::Chip;
use happens_before::language::OperationCall;
use happens_before::language::Scenario;
use happens_before::process::{Cells, NodeId};
use happens_before::world::{Activity, Cause, Kernel, Protocol, Setup, TraceEvent, WorldView};
use std::rc::Rc;

pub struct RaftLab;

impl Protocol for RaftLab {
    type Process = Member;
    type Machine = Unmodelled;
    type Check = Judge;
    const DECLARATION: &'static Declaration = &DECLARATION;

    fn config(setup: &Setup) -> Config {
        let [
            _clients,
            (time_limit_us, _),
            (replication, _),
            (lone_leader, _),
            (calm_us, _),
            (load, _),
        ] = setup.parameters[..]
        else {
            unreachable!("the lab declares six parameters")
        };
        let parameters = crate::DECLARATION.parameters.iter().map(|it| it.default).collect();
        Config {
            workload: Workload::LinKv,
            time_limit_us,
            is_lab: true,
            needs_replication: replication == 0,
            needs_lone_leader: lone_leader == 0,
            calm_us,
            varies_load: load == 1,
            ..Config::new(&Setup { parameters, ..setup.clone() })
        }
    }

    fn load(config: &mut Config, scenario: &Scenario, kernel: &mut Kernel) {
        Maelstrom::load(config, scenario, kernel);
        kernel.links.spare_held_messages();
    }

    fn request(call: &OperationCall, fresh: u64) -> Option<Rc<Request>> {
        Maelstrom::request(call, fresh)
    }

    fn ignores_command(member: &Member, command: u8, _: &[u64]) -> Option<&'static str> {
        let Member::Node(node) = member else { return None };
        let fault = Fault::ALL[usize::from(command)];
        let is_late = node.reports.is_test_over.then_some("has already finished the test");
        is_late.or(fault.misfit(node.config.nodes))
    }

    fn coordinate(id: NodeId, member: &mut Member, judge: &mut Judge, kernel: &mut Kernel) {
        if let Member::Node(_) = member {
            Maelstrom::coordinate(id, member, &mut judge.base, kernel);
        }
        judge.coordinate(id, member, kernel);
    }

    fn prepare(id: NodeId, member: &mut Member, kernel: &Kernel) {
        Maelstrom::prepare(id, member, kernel);
    }

    fn before_stop(id: NodeId, lost: &[Rc<str>], judge: &mut Judge, kernel: &Kernel) {
        judge.trail.note_stop(id, lost.len(), kernel);
        Maelstrom::before_stop(id, lost, &mut judge.base, kernel);
    }

    fn judgement(view: &WorldView<'_, RaftLab>, check: u8) -> Judgement {
        view.checker().judgement(check)
    }

    fn activity(member: &mut Member) -> Activity<RaftLab> {
        member.activity()
    }

    fn body(message: &Message) -> Option<Rc<str>> {
        Maelstrom::body(message)
    }

    fn explain(violation: &Violation, trace: &[TraceEvent], names: &[String]) -> Cause {
        Maelstrom::explain(violation, trace, names)
    }

    fn cells_while_down(judge: &Judge, node: NodeId, count_max: usize) -> Option<Cells> {
        Some(judge.safety.state(node)?.cells(count_max))
    }

    fn label(message: &Message) -> Option<Chip> {
        Maelstrom::label(message)
    }

    fn narration() -> &'static str {
        include_str!("narration.txt")
    }
}
