//! Renames or removes the nodes that a scenario's lines mention. The matches over lines and actions
//! are exhaustive on purpose, so that a new kind of line must say here which nodes it names.

use crate::scenario::ast::*;
use crate::scenario::split_parameter;
use alloc::vec::Vec;

/// The selector of an action that applies to each selected node. A partition has none, because its
/// selectors are groups, and neither has a setting for all nodes.
pub fn selector_mut(action: &mut Action) -> Option<&mut Selector> {
    if action.design_setting().is_some() || matches!(action.setting(), Some((None, ..))) {
        return None;
    }
    match action {
        Action::Crash(selector)
        | Action::Kill(selector)
        | Action::Restart(selector)
        | Action::Pause(selector, _)
        | Action::Suspend(selector, _)
        | Action::Resume(selector)
        | Action::Slow(selector, ..)
        | Action::Wipe(selector)
        | Action::Disk(selector, ..)
        | Action::Drift(selector, _)
        | Action::Step(selector, _)
        | Action::Slew(selector, ..)
        | Action::Tell(selector, _)
        | Action::Timeout(selector) => Some(selector),
        Action::Cut { .. }
        | Action::Clog { .. }
        | Action::Network(..)
        | Action::Heal(_)
        | Action::HealCore
        | Action::Adversary(_)
        | Action::Partition(_)
        | Action::Request(..)
        | Action::Fate(..)
        | Action::Deliver(_)
        | Action::Say(..) => None,
    }
}

/// The line with its nodes renamed, or `None` if it needs a node that was removed. `to` gives a
/// node's new name, or `None` for a removed node.
pub fn renamed(kind: &Kind, to: &impl Fn(Name) -> Option<Name>) -> Option<Kind> {
    let mut kind = kind.clone();
    let is_kept = match &mut kind {
        Kind::Network { link, .. } => link.as_mut().is_none_or(|link| rename_link(link, to)),
        Kind::Client { name, at, .. } => {
            *at = at.and_then(to);
            rename(name, to)
        }
        Kind::Log { node, .. } => rename(node, to),
        Kind::Set { name, .. } => {
            if let (Some(node), parameter) = split_parameter(name) {
                *name = alloc::format!("{} {parameter}", to(node)?);
            }
            true
        }
        Kind::At { action, .. } => rename_action(action, to),
        Kind::Fate { message, .. } => rename_link(&mut message.link, to),
        Kind::When { event, then, .. } => {
            event.of.as_mut().is_none_or(|of| rename(of, to)) && rename_action(then, to)
        }
        Kind::Expect(expectation) => match expectation {
            Expectation::Finally(property) | Expectation::At(property, _) => {
                rename_property(property, to)
            }
            Expectation::Within(property, _, event) => {
                event.of.as_mut().is_none_or(|of| rename(of, to)) && rename_property(property, to)
            }
            Expectation::Violated(..) => true,
        },
        Kind::Goal(Goal { reached, .. }) => match reached {
            Reached::Violated(_) => true,
            Reached::Holds(property, after) => {
                let of = after.as_mut().and_then(|(_, event)| event.of.as_mut());
                of.is_none_or(|of| rename(of, to)) && rename_property(property, to)
            }
        },
        Kind::Always(property) | Kind::Never(property) => rename_property(property, to),
        Kind::Blank
        | Kind::Title(_)
        | Kind::Protocol { .. }
        | Kind::Nodes(_)
        | Kind::Seed(_)
        | Kind::Disk(_)
        | Kind::Timing(_)
        | Kind::Failures(_)
        | Kind::Chaos(_)
        | Kind::End(_) => true,
    };
    is_kept.then_some(kind)
}

/// Returns false if the node was removed. The functions below return false if their part of the
/// line can no longer be kept.
fn rename(name: &mut Name, to: &impl Fn(Name) -> Option<Name>) -> bool {
    let new = to(*name);
    *name = new.unwrap_or(*name);
    new.is_some()
}

fn rename_link(link: &mut Link, to: &impl Fn(Name) -> Option<Name>) -> bool {
    rename(&mut link.from, to) && rename(&mut link.to, to)
}

/// A selector by role, such as `leader`, is left unchanged.
fn rename_selector(selector: &mut Selector, to: &impl Fn(Name) -> Option<Name>) -> bool {
    let Selector::Names(names) = selector else { return true };
    *names = names.iter().filter_map(|&name| to(name)).collect();
    !names.is_empty()
}

fn rename_action(action: &mut Action, to: &impl Fn(Name) -> Option<Name>) -> bool {
    if let Some(selector) = selector_mut(action) {
        return rename_selector(selector, to);
    }
    match action {
        Action::Cut { a, b, .. } | Action::Clog { a, b, .. } | Action::Heal(Some((a, b))) => {
            rename(a, to) && rename(b, to)
        }
        Action::Network(link, _) => link.as_mut().is_none_or(|link| rename_link(link, to)),
        Action::Partition(groups) => {
            groups.retain_mut(|group| rename_selector(group, to));
            groups.len() > 1
        }
        Action::Request(name, _) => rename(name, to),
        Action::Fate(_, message) | Action::Deliver(message) => rename_link(&mut message.link, to),
        _ => true,
    }
}

fn rename_property(property: &mut Property, to: &impl Fn(Name) -> Option<Name>) -> bool {
    match property {
        Property::Leader(Some(node)) | Property::Field { node, .. } => rename(node, to),
        _ => true,
    }
}

/// Removes a server and the lines that depend on it, and renumbers the servers after it.
pub fn without_server(scenario: &Scenario, removed: Name) -> Scenario {
    let to = |name: Name| match name.prefix == removed.prefix {
        true if name.number == removed.number => None,
        true if name.number > removed.number => Some(Name { number: name.number - 1, ..name }),
        _ => Some(name),
    };
    let server_count = scenario.nodes().saturating_sub(1);
    let mut smaller = with_names(scenario, &to);
    for statement in &mut smaller.statements {
        if let Kind::Nodes(nodes) = &mut statement.kind {
            *nodes = server_count;
        }
    }
    smaller
}

/// Removes a client and the lines that depend on it.
pub fn without_client(scenario: &Scenario, removed: Name) -> Scenario {
    with_names(scenario, &|name| (name != removed).then_some(name))
}

fn with_names(scenario: &Scenario, to: &impl Fn(Name) -> Option<Name>) -> Scenario {
    let kept = scenario.statements.iter().filter_map(|statement| {
        let kind = renamed(&statement.kind, to)?;
        Some(Statement { kind, comment: statement.comment.clone() })
    });
    Scenario { statements: kept.collect::<Vec<_>>() }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::protocols::DECLARATIONS;
    use crate::scenario::{name, parse};
    use alloc::string::ToString;

    #[test]
    fn removing_a_node_removes_the_lines_that_depend_on_it() {
        let text = "protocol raft\nnodes 4\nclient c1 at n2\nclient c2\nlatency n2->n3 5ms\n\
                    log n3 1 1\ndrop n2->n1 append #4\nat 1s crash n2 n4\nat 2s kill n2\n\
                    at 3s partition n2 | n3 | n1 c2\nat 4s partition n2 | n1\nat 5s cut n3--n4\n";
        let scenario = parse(text, DECLARATIONS).expect("parses");
        let smaller = without_server(&scenario, name("n2").expect("a name")).to_string();
        let expected = "protocol raft\nnodes 3\nclient c1\nclient c2\nlog n2 1 1\nat 1s crash n3\n\
                    at 3s partition n2 | n1 c2\nat 5s cut n2--n3\n";
        assert_eq!(smaller, expected);
        let smaller = without_client(&scenario, name("c2").expect("a name")).to_string();
        assert_eq!(
            smaller,
            text.replace("client c2\n", "").replace("n1 c2\n", "n1\n"),
            "only the client's own lines and mentions are removed"
        );
    }
}
