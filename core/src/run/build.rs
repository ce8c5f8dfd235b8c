//! Builds the world at time 0 from a scenario that has already been validated.

use crate::declare::{Declaration, Parameter};
use crate::language::{Diagnostic, Kind, Name, Scenario, Statement, expand, parse};
use crate::process::{NodeId, Role};
use crate::protocols::Registered;
use crate::view::Status;
use crate::world::{
    Clock, DiskState, Kernel, Links, Model, Node, Plan, Setup, WallClock, World, role_at,
};
use alloc::collections::VecDeque;
use alloc::vec::Vec;

pub(crate) fn declarations(known: &[Registered]) -> Vec<&'static Declaration> {
    known.iter().map(|it| it.declaration).collect()
}

/// Replaces the `chaos` line with the faults that it draws.
pub(crate) fn expand_chaos(scenario: &Scenario, declaration: &Declaration) -> Scenario {
    let Some((line, _)) = scenario.chaos() else { return scenario.clone() };
    let drawn = expand(scenario, declaration).into_iter();
    let lines = drawn.map(|(time_us, action)| Statement::new(Kind::At { time_us, action }));
    let mut frozen = scenario.clone();
    let index = line as usize - 1;
    frozen.statements.splice(index..=index, lines);
    frozen
}

/// Parses a scenario, and finds its protocol.
pub(crate) fn read(
    text: &str,
    known: &[Registered],
) -> Result<(Scenario, Registered), Vec<Diagnostic>> {
    let scenario = parse(text, &declarations(known))?;
    let protocol = known.iter().find(|it| it.declaration.name == scenario.protocol());
    Ok((scenario, *protocol.ok_or_else(Vec::new)?))
}

/// Builds the booted world of a scenario that names one of the `known` protocols. Use it if you
/// only need to step forward; a [`Run`](crate::run::Run) also keeps the trace, judges expectations and
/// rewinds.
///
/// # Errors
/// Returns a diagnostic for each mistake in the scenario.
pub fn world_among(text: &str, known: &[Registered]) -> Result<World, Vec<Diagnostic>> {
    let (scenario, protocol) = read(text, known)?;
    Ok(world_of(&scenario, &protocol))
}

/// Explains an unknown protocol in a build whose features select only some.
pub(in crate::run) fn mention_selection(mut errors: Vec<Diagnostic>) -> Vec<Diagnostic> {
    if happens_before_protocols::IS_SELECTION {
        for error in errors.iter_mut().filter(|it| it.message.starts_with("unknown protocol")) {
            let suggestion = Some(&*error.hint).filter(|it| it.starts_with("Did you mean"));
            let cure = "This build has only some protocols. For another, turn on the feature with \
                        its canonical name in `happens-before`.";
            error.hint = suggestion.map_or(cure.into(), |it| alloc::format!("{it} {cure}"));
        }
    }
    errors
}

/// The booted world of a validated scenario.
pub fn world_of(scenario: &Scenario, protocol: &Registered) -> World {
    let roster = scenario.roster();
    let (names, servers) = match &roster {
        Some(roster) => (roster.node_names(), roster.servers()),
        None => (scenario.node_names(protocol.declaration), scenario.nodes()),
    };
    let find =
        |name: Name| names.iter().position(|it| *it == name.into()).map(|id| NodeId(id as u16));
    let services = scenario.services(protocol.declaration).len() as u16;
    let setup = Setup {
        servers,
        services,
        clients: names.len() as u16 - servers - services,
        parameters: parameters_of(scenario, protocol.declaration),
        rules_off: rules_off(scenario, protocol.declaration),
        first_servers: scenario.clients().map(|client| client.at.and_then(find)).collect(),
    };
    let nodes = names.iter().enumerate().map(|(index, name)| {
        let role = role_at(index, servers, services);
        fresh_node(name.into(), role)
    });
    let links = Links::new(scenario.latency());
    let mut kernel = Kernel::new(scenario.seed(), nodes.collect(), servers, links, scenario.disk());
    kernel.services = services;
    kernel.set_model(Model { timing: scenario.timing(), failures: scenario.failures() });
    let plan = Plan::new(scenario, protocol.declaration, &names);
    let mut logs = Vec::new();
    for id in (0..servers).map(NodeId) {
        let terms = scenario.starting_log(kernel.node(id).name);
        if !terms.is_empty() {
            logs.push((id, terms.to_vec()));
        }
    }
    let mut members = (protocol.members)(&setup);
    if let Some(roster) = roster {
        members.set_design(roster.design().clone());
        kernel.set_roster(roster.into());
    }
    set_up_links(scenario, &mut kernel);
    members.load(scenario, &mut kernel);
    for name in scenario.nodes_with_parameters() {
        let Some(id) = find(name) else { continue };
        let parameters = parameters_at(scenario, protocol.declaration, Some(name));
        members.configure(id, &Setup { parameters, ..setup.clone() });
    }
    let mut world = World::boot(kernel, members, plan, &logs);
    world.set_end(final_judgement_us(scenario, protocol.declaration));
    world
}

/// When the checks make their final judgement. Guest nodes can get input from outside the plan,
/// so their world cannot know which step is the last.
pub(in crate::run) fn final_judgement_us(scenario: &Scenario, declaration: &Declaration) -> u64 {
    if declaration.has_guests() { u64::MAX } else { scenario.length_us() }
}

fn fresh_node(name: Name, role: Role) -> Node {
    Node {
        name,
        role,
        status: Status::Down,
        halted: false,
        incarnation: 0,
        clock: Clock::new(),
        wall: WallClock::default(),
        slow: (0, 0),
        busy_until_us: 0,
        parting: "",
        inbox: VecDeque::new(),
        effects_wait: false,
        face: None,
        pauses: 0,
        timers: Vec::new(),
        disk: DiskState::default(),
    }
}

/// The value of each declared parameter as (lowest, highest), in the order of declaration.
pub fn parameters_of(scenario: &Scenario, declaration: &Declaration) -> Vec<(u64, u64)> {
    parameters_at(scenario, declaration, None)
}

/// Like [`parameters_of`], but the `set` lines for `node` take precedence.
pub(crate) fn parameters_at(
    scenario: &Scenario,
    declaration: &Declaration,
    node: Option<Name>,
) -> Vec<(u64, u64)> {
    let set = |name: &str| {
        node.and_then(|node| scenario.parameter_of(node, name)).or_else(|| scenario.parameter(name))
    };
    let value = |parameter: &Parameter| {
        set(parameter.name).map_or(parameter.default, |value| value.numbers(parameter))
    };
    declaration.parameters.iter().map(value).collect()
}

fn rules_off(scenario: &Scenario, declaration: &Declaration) -> u32 {
    let off = declaration.bugs.iter().filter(|bug| scenario.bugs().iter().any(|b| b == bug.name));
    off.fold(0, |rules, bug| rules | bug.rule)
}

fn set_up_links(scenario: &Scenario, kernel: &mut Kernel) {
    for (link, setting) in scenario.network() {
        let Some(link) = link else {
            kernel.links.set(None, setting);
            continue;
        };
        for ends in kernel.links_between(&link.from, &link.to) {
            kernel.links.set(Some(ends), setting);
        }
    }
}
