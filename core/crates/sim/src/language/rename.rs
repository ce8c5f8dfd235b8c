//! Renames or removes the nodes that a scenario's lines mention. The matches over lines and actions
//! are exhaustive on purpose, so that a new kind of line must say here which nodes it names.

use super::tree::*;

/// A node's new name, or `None` for a node that is removed.
type Renaming<'a> = &'a dyn Fn(&NodeName) -> Option<NodeName>;

impl Action {
    /// The selector, if this action applies to each selected node. The selectors of a partition or of
    /// `isolate` are groups.
    pub fn selector_mut(&mut self) -> Option<&mut Selector> {
        match self {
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
            | Action::Isolate(_)
            | Action::CutMessages(..)
            | Action::Set { .. }
            | Action::ChangeDesign(_)
            | Action::Request(..)
            | Action::Fate(..)
            | Action::HoldCopy(_)
            | Action::Deliver(_)
            | Action::Say(..) => None,
        }
    }
}

/// The line with its nodes renamed, or `None` if it needs a node that was removed.
pub(super) fn renamed(kind: &Kind, to: Renaming) -> Option<Kind> {
    let mut kind = kind.clone();
    let is_kept = match &mut kind {
        Kind::Network { link, .. } => link.as_mut().is_none_or(|link| rename_link(link, to)),
        Kind::Client { name, at, .. } => {
            at.take_if(|at| !rename_numbered(at, to));
            rename_numbered(name, to)
        }
        Kind::Log { node, .. } => rename_numbered(node, to),
        Kind::Set { node, .. } => node.as_mut().is_none_or(|node| rename_numbered(node, to)),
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
            Reached::After(_, event) => event.of.as_mut().is_none_or(|of| rename(of, to)),
            Reached::Holds(property, after) => {
                let of = after.as_mut().and_then(|(_, event)| event.of.as_mut());
                of.is_none_or(|of| rename(of, to)) && rename_property(property, to)
            }
        },
        Kind::Always(property) | Kind::Never(property) => rename_property(property, to),
        Kind::Blank
        | Kind::Title(_)
        | Kind::Protocol(_)
        | Kind::Design(_)
        | Kind::Program(_)
        | Kind::Module(_)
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
fn rename(name: &mut NodeName, to: Renaming) -> bool {
    to(name).map(|new| *name = new).is_some()
}

fn rename_numbered(name: &mut Name, to: Renaming) -> bool {
    to(&(*name).into()).map(|new| *name = Name::from(&new)).is_some()
}

fn rename_link(link: &mut Link, to: Renaming) -> bool {
    rename(&mut link.from, to) && rename(&mut link.to, to)
}

/// A selector by role, such as `leader`, is left unchanged.
fn rename_selector(selector: &mut Selector, to: Renaming) -> bool {
    let Selector::Names(names) = selector else { return true };
    names.retain_mut(|name| rename(name, to));
    !names.is_empty()
}

pub(super) fn rename_action(action: &mut Action, to: Renaming) -> bool {
    if let Some(selector) = action.selector_mut() {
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
        Action::Isolate(nodes) => rename_selector(nodes, to),
        Action::Request(name, _) | Action::Set { node: Some(name), .. } => {
            rename_numbered(name, to)
        }
        Action::CutMessages(link, _) => rename_link(link, to),
        Action::Fate(_, message) | Action::HoldCopy(message) | Action::Deliver(message) => {
            rename_link(&mut message.link, to)
        }
        _ => true,
    }
}

fn rename_property(property: &mut Property, to: Renaming) -> bool {
    match property {
        Property::Leader(Some(node)) | Property::Field { node, .. } => rename(node, to),
        _ => true,
    }
}

impl Scenario {
    /// This scenario without a server and the lines that depend on it. The servers after it are
    /// renumbered.
    pub fn without_server(&self, removed: Name) -> Scenario {
        let mut smaller = self.renamed(&|name| match name.prefix == removed.prefix {
            true if name.number == removed.number => None,
            true if name.number > removed.number => Some(Name { number: name.number - 1, ..name }),
            _ => Some(name),
        });
        for statement in &mut smaller.statements {
            if let Kind::Nodes(nodes) = &mut statement.kind {
                *nodes = nodes.saturating_sub(1);
            }
        }
        smaller
    }

    /// This scenario without a client and the lines that depend on it.
    pub fn without_client(&self, removed: Name) -> Scenario {
        self.renamed(&|name| (name != removed).then_some(name))
    }

    fn renamed(&self, to: &dyn Fn(Name) -> Option<Name>) -> Scenario {
        let to = &|name: &NodeName| match name {
            NodeName::Numbered(name) => to(*name).map(NodeName::Numbered),
            other => Some(other.clone()),
        };
        let kept = self.statements.iter().filter_map(|statement| {
            Some(Statement {
                kind: renamed(&statement.kind, to)?,
                comment: statement.comment.clone(),
            })
        });
        Scenario::new(kept.collect())
    }
}

#[cfg(test)]
mod tests {
    use super::super::{name, parse, sample::RAFT};
    use alloc::string::ToString;

    #[test]
    fn removing_a_node_removes_the_lines_that_depend_on_it() {
        let text = "protocol raft\nnodes 4\nclient c1 at n2\nclient c2\nlatency n2->n3 5ms\n\
                    log n3 1 1\ndrop n2->n1 append #4\nat 1s crash n2 n4\nat 2s kill n2\n\
                    at 3s partition n2 | n3 | n1 c2\nat 4s partition n2 | n1\nat 5s cut n3--n4\n";
        let scenario = parse(text, &[&RAFT]).expect("parses");
        let smaller = scenario.without_server(name("n2").expect("a name")).to_string();
        let expected = "protocol raft\nnodes 3\nclient c1\nclient c2\nlog n2 1 1\nat 1s crash n3\n\
                    at 3s partition n2 | n1 c2\nat 5s cut n2--n3\n";
        assert_eq!(smaller, expected);
        let smaller = scenario.without_client(name("c2").expect("a name")).to_string();
        assert_eq!(
            smaller,
            text.replace("client c2\n", "").replace("n1 c2\n", "n1\n"),
            "only the client's own lines and mentions are removed"
        );
    }
}
