//! The rules that choose the steps of a failure. The first rule to choose an event gives it its words.
//!
//! A rule stays only if a score falls without it, which `cli/tests/steps` measures.
//!
//! A check of the clients' history cites the smallest part of the history that still fails, and the
//! writes whose values it saw. The steps end with the last event that contributed to the violation,
//! even if the check noticed it much later. With fewer than two steps, none is numbered, and the
//! sequence view opens on the failure's causal past.

use super::choice::{Chooser, Step};
use super::faults::{Fault, Need};
use super::{changes, instants, values};
use crate::declare::Field;
use crate::process::NodeId;
use crate::world::{EventId, TraceEvent, TraceEventKind as Kind};
use alloc::format;
use alloc::string::String;
use core::ops::Range;

/// The most faults that are steps although no check cites them.
const FAULTS_MAX: usize = 5;
/// If more are necessary, most only shift the timing, so just this many are steps.
const LATEST_FAULTS: usize = 2;
/// The most of them that no replay has shown to be necessary.
const UNTESTED_MAX: usize = 2;
/// The most steps that are shown only because a node has described them.
const DESCRIBED_MAX: usize = 4;

macro_rules! rules {
    ($($rule:ident),* $(,)?) => { &[$((stringify!($rule), $rule)),*] };
}

/// A rule's name, and the function that adds its steps.
type Rule = (&'static str, fn(&mut Chooser));

pub(super) const RULES: &[Rule] = rules![
    described_by_check,
    marked_as_bug,
    cited_by_check,
    instants_in_explanation,
    lost_or_late_messages,
    way_of_wrong_value,
    replies_that_change_state,
    change_before_last_reply,
    revealing_step,
    rival_state,
    earlier_change,
    necessary_faults,
    end_of_partition,
    reaction_to_outage,
    state_lost_in_restart,
    named_nodes,
    first_difference,
];

/// The events for which the check has sentences of its own, and the last for which the nodes have.
fn described_by_check(chooser: &mut Chooser) {
    for (id, sentence) in chooser.failure.told.iter().filter(|it| !it.1.is_empty()) {
        chooser.add_as(*id, sentence.clone(), String::new());
    }
    let run = chooser.run;
    // A command is shown if it was necessary.
    let is_command = |id: EventId| run.trace.get(id).is_some_and(|it| it.what == Kind::Told);
    let described = run.described_steps.range(..=chooser.failure.last_cause).map(|it| *it.0);
    for id in described.rev().filter(|id| !is_command(*id)).take(DESCRIBED_MAX) {
        chooser.add(id);
    }
}

/// The event at which a bug acted, if the protocol's narration names any. Of those after its first
/// effect, it is the one that has most in common with the evidence, and
/// then the latest.
fn marked_as_bug(chooser: &mut Chooser) {
    let (failure, past) = (chooser.failure, chooser.past);
    let first_effect = chooser.parting.as_ref().map_or_default(|it| it.first_effect);
    let fit = |(id, mark): &&(EventId, TraceEvent)| {
        let is_witness = [mark.node, mark.peer].iter().any(|it| failure.nodes.contains(it));
        let is_onset = Some(mark.time_us) == failure.onset_us;
        let shared = shared_with_evidence(chooser, mark);
        let is_cited = failure.cited.contains(id) && !failure.has_sentence_for(*id);
        let is_onset = is_onset && !failure.has_sentence_for(*id);
        (*id >= first_effect, is_cited, is_onset, shared + usize::from(is_witness), *id)
    };
    let marks = past.events.iter().filter(|(_, mark)| chooser.phrases.is_about_bug(mark));
    if let Some((id, mark)) = marks.max_by_key(fit)
        && let Some((text, under)) = chooser.phrases.event(*id, mark)
    {
        chooser.position(*id).into_iter().for_each(|known| _ = chooser.steps.remove(known));
        chooser.steps.push(Step {
            event: Some(*id),
            node: Some(mark.node),
            text,
            under,
            fault: None,
        });
    }
}

/// How many of the evidence's keys, values and numbers an event names.
fn shared_with_evidence(chooser: &Chooser, event: &TraceEvent) -> usize {
    if event.what == Kind::Mark {
        let kind = chooser.run.declaration().events.get(usize::from(event.sub));
        let has = |field: Field| kind.is_some_and(|it| it.fields.contains(&field));
        let own = [(event.a, has(Field::Term) || has(Field::Value)), (event.b, has(Field::Index))];
        let is_named =
            |(it, has): &&(u32, bool)| *has && chooser.failure.numbers.contains(&u64::from(*it));
        return own.iter().filter(is_named).count();
    }
    let operation = chooser.run.world().members.operation_data(event.a as usize);
    let arguments = operation.iter().flat_map(|it| it.key.iter().chain(&it.values));
    arguments.filter(|word| chooser.failure.names.iter().any(|name| **name == ***word)).count()
}

/// The check's other evidence. One step stands for a whole operation.
fn cited_by_check(chooser: &mut Chooser) {
    let (run, failure) = (chooser.run, chooser.failure);
    for &id in failure.cited.iter().filter(|&&id| !failure.has_sentence_for(id)) {
        let id = chooser.most_telling(id);
        let end = run.trace.get(id).filter(|it| it.what == Kind::Request).and_then(|request| {
            let mut later = run.trace.known(id..failure.event);
            later
                .find(|(_, it)| matches!(it.what, Kind::Answer | Kind::GiveUp) && it.a == request.a)
        });
        chooser.add(end.map(|it| it.0).filter(|&end| end <= failure.last_cause).unwrap_or(id));
    }
}

/// The events whose times the explanation gives, except a fault that a replay has shown to be needless.
fn instants_in_explanation(chooser: &mut Chooser) {
    let cited = instants::cited(chooser.run, &chooser.phrases, chooser.failure, chooser.past);
    for &id in &cited {
        let id = chooser.most_telling(id);
        let fault = chooser.run.trace.get(id).and_then(|event| chooser.fault_of(id, &event));
        if fault.is_none_or(|it| it.need != Need::Needless) {
            chooser.add(id);
        }
    }
    // One step may do two things that it names, such as to end a timeout and to deliver again.
    for &id in &cited {
        let mark = chooser.run.trace.get(id).filter(|it| it.what == Kind::Mark);
        if let Some((text, _)) = mark.and_then(|it| chooser.phrases.event(id, &it))
            && let Some(step) = chooser.position(id).map(|at| &mut chooser.steps[at])
            && step.event.is_some_and(|shown| id < shown && cited.contains(&shown))
        {
            step.text = alloc::format!("{text} {}", step.text);
        }
    }
}

fn lost_or_late_messages(chooser: &mut Chooser) {
    for (id, sentence) in chooser.operations.fates(&chooser.phrases) {
        chooser.add_as(id, sentence, String::new());
    }
}

fn way_of_wrong_value(chooser: &mut Chooser) {
    let run = chooser.run;
    for (id, sentence) in values::steps(run, chooser.failure, &chooser.operations, &chooser.phrases)
    {
        let arrival = run.trace.get(id).filter(|it| it.what == Kind::Receive);
        chooser.add_as(id, sentence, arrival.map_or_default(|it| changes::of(run, id, &it)));
    }
}

fn replies_that_change_state(chooser: &mut Chooser) {
    for (_, reply, _) in alloc::vec::Vec::from_iter(chooser.operations.replies()) {
        chooser.add_if_it_changes(chooser.run.start_of_step(reply));
    }
}

fn change_before_last_reply(chooser: &mut Chooser) {
    let server = chooser.operations.last_server();
    if let Some(id) = server.and_then(|(node, during)| chooser.fields.latest(node, during)) {
        chooser.add(id);
    }
}

fn revealing_step(chooser: &mut Chooser) {
    let revealing = chooser.failure.revealing.map(|id| chooser.most_telling(id));
    if let Some(id) = revealing.filter(|&id| chooser.is_telling(id)) {
        chooser.add(id);
    }
}

/// Where a node reaches a state that another is in, such as being the leader: the other's step, and
/// those that have let the two.
fn rival_state(chooser: &mut Chooser) {
    let Some(revealing) = chooser.failure.revealing else { return };
    let Some(rival) = chooser.fields.rival_of(revealing) else { return };
    chooser.add(rival);
    for id in [revealing, rival] {
        if let Some(receipt) = chooser.run.trace.get(id).filter(|it| it.what == Kind::Receive) {
            chooser.add_if_it_changes(chooser.run.start_of_step(receipt.cause));
        }
    }
}

/// Without a rival, the previous change of a field that the revealing step has changed.
fn earlier_change(chooser: &mut Chooser) {
    let revealing = chooser.failure.revealing.filter(|&id| chooser.fields.rival_of(id).is_none());
    if let Some(id) = revealing.and_then(|id| chooser.fields.before(id)) {
        chooser.add(id);
    }
}

fn necessary_faults(chooser: &mut Chooser) {
    let is_at_step = |steps: &[Step], fault: &Fault| {
        fault.nodes.iter().any(|node| steps.iter().any(|it| it.node == Some(*node)))
    };
    let necessary = chooser.faults.iter().filter(|it| it.need == Need::Necessary).count();
    let most = if necessary > FAULTS_MAX { LATEST_FAULTS } else { FAULTS_MAX };
    let (mut added, mut untested) = (0, 0);
    for fault in chooser.faults.iter().filter(|it| !it.is_staged()) {
        let is_wanted = match fault.need {
            Need::Necessary => true,
            Need::Changes => fault.is_related && is_at_step(&chooser.steps, fault),
            Need::Untested => fault.is_related && untested < UNTESTED_MAX,
            Need::Needless => false,
        };
        let before = chooser.steps.len();
        if is_wanted && added < most {
            chooser.add_fault(fault);
        }
        if chooser.steps.len() > before {
            (added, untested) = (added + 1, untested + usize::from(fault.need == Need::Untested));
        }
    }
}

/// The end of a partition that is a step, if an operation or a message after it is one too.
/// Otherwise the check would seem to demand agreement during the partition.
fn end_of_partition(chooser: &mut Chooser) {
    let own =
        chooser.steps.iter().filter_map(|it| Some((it.event?, chooser.run.trace.get(it.event?)?)));
    let with_effects = own.clone().flat_map(|it| chooser.run.effects_of(it.0).chain([it]));
    let split = with_effects.filter(|it| matches!(it.1.what, Kind::Partition | Kind::Cut));
    let arrivals = own.filter(|it| matches!(it.1.what, Kind::Answer | Kind::Receive));
    let answer = arrivals.map(|it| it.0).max();
    let Some((split, answer)) = split.map(|it| it.0).max().zip(answer).filter(|it| it.0 < it.1)
    else {
        return;
    };
    let is_of_network =
        |it: &TraceEvent| matches!(it.what, Kind::Partition | Kind::Cut | Kind::Heal);
    let last = chooser.run.trace.known(split..answer).filter(|it| is_of_network(&it.1)).last();
    last.filter(|it| it.1.what == Kind::Heal).into_iter().for_each(|it| chooser.add(it.0));
}

/// The latest outage among the steps.
struct Outage {
    node: NodeId,
    /// From the event that stops the node to the one that ends the outage, or else to the failure.
    events: Range<EventId>,
}

fn last_outage(chooser: &Chooser) -> Option<Outage> {
    let (run, last) = (chooser.run, chooser.failure.last_cause);
    let own = chooser.steps.iter().filter_map(|it| it.event);
    let events = own.flat_map(|id| run.effects_of(id).chain(run.trace.get(id).map(|it| (id, it))));
    let stops = events.filter(|(_, it)| {
        matches!(it.what, Kind::Crash | Kind::Kill | Kind::Exit | Kind::Pause | Kind::Suspend)
    });
    let (id, node) = stops.map(|(id, it)| (id, it.node)).max()?;
    let mut later = run.trace.known(id..last);
    let end = later.find(|(_, it)| matches!(it.what, Kind::Boot | Kind::Resume) && it.node == node);
    Some(Outage { node, events: id..end.map_or(last, |it| it.0) })
}

/// The last thing that others did about a node while it was away.
fn reaction_to_outage(chooser: &mut Chooser) {
    let Some(Outage { node, events }) = last_outage(chooser) else { return };
    let is_about = |(id, it): &&(EventId, TraceEvent)| {
        events.contains(id) && it.peer == node && chooser.phrases.is_narrated(it)
    };
    if let Some(&(id, _)) = chooser.past.events.iter().rfind(is_about) {
        chooser.add(id);
    }
}

/// What a node without captions has lost in its restart and where that came from, unless a history
/// says more.
fn state_lost_in_restart(chooser: &mut Chooser) {
    let Some(Outage { node, events }) = last_outage(chooser) else { return };
    let boot = events.end;
    if let Some(event) = chooser.run.trace.get(boot).filter(|it| it.what == Kind::Boot)
        && chooser.operations.is_empty()
        && !changes::of(chooser.run, boot, &event).is_empty()
    {
        for id in chooser.fields.around_loss(node, events).into_iter().chain([boot]) {
            chooser.add(id);
        }
    }
}

/// The latest deed of each node that the explanation names and that no step has.
fn named_nodes(chooser: &mut Chooser) {
    for node in instants::nodes_in(chooser.run, &chooser.failure.explanation) {
        let is_its = |it: &TraceEvent| it.node == node || it.peer == node;
        let mut shown = chooser.steps.iter().filter_map(|it| chooser.run.trace.get(it.event?));
        if !shown.any(|it| is_its(&it)) && chooser.steps.iter().all(|it| it.node != Some(node)) {
            let deed =
                chooser.past.events.iter().find(|(id, it)| is_its(it) && chooser.is_telling(*id));
            deed.into_iter().for_each(|it| chooser.add(it.0));
        }
    }
}

/// If no step shows the scenario's bug, the one at which the run parts from the correct one.
fn first_difference(chooser: &mut Chooser) {
    let is_bug = |it: &Step| {
        let event = it.event.and_then(|id| chooser.run.trace.get(id));
        !it.under.is_empty() && event.is_some_and(|it| chooser.phrases.is_about_bug(&it))
    };
    let Some(parting) = chooser.parting.as_ref().filter(|_| !chooser.steps.iter().any(is_bug))
    else {
        return;
    };
    let (id, bug) = (chooser.most_telling(parting.event), parting.bug);
    if chooser.position(id).is_none() {
        chooser.add(id);
    }
    if let Some(step) = chooser.position(id).map(|it| &mut chooser.steps[it]) {
        let sentence = format!(
            "Here the run first differs from one without the bug “{}”. What it does: {}",
            bug.name, bug.about
        );
        step.under = format!("{} {sentence}", step.under).trim().into();
    }
}
