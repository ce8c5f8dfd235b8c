//! Names a scenario's services, the nodes that are neither servers nor clients. A declared service
//! exists once, unless the protocol has a count parameter with its plural name: `set consumers 3`
//! gives three of the service `consumer`.

use super::tree::{Kind, Name, NodeName, Scenario, Value};
use crate::declare::{Declaration, NodeKind, Unit};
use alloc::vec::Vec;

/// The index in [`Declaration::parameters`] of the parameter that sets how many nodes this service
/// has, such as `consumers` for the service `consumer`.
pub fn counting_parameter(declaration: &Declaration, service: &NodeKind) -> Option<usize> {
    declaration.parameters.iter().position(|parameter| {
        let singular = parameter.name.strip_suffix('s');
        let is_named = singular.is_some_and(|it| it.split('-').eq(service.name.split(' ')));
        is_named && parameter.unit == Unit::Count
    })
}

/// The names of the services that these lines give a run, in the order of their IDs.
pub(crate) fn names<'a>(
    declaration: &Declaration,
    lines: impl Iterator<Item = &'a Kind> + Clone,
) -> Vec<NodeName> {
    let mut names: Vec<Name> = Vec::new();
    for service in declaration.services {
        let count = counting_parameter(declaration, service).map_or(1, |index| {
            let parameter = &declaration.parameters[index];
            let set = lines.clone().find_map(|line| match line {
                Kind::Set { node: None, name, value: Value::Count(count) }
                    if name == parameter.name =>
                {
                    Some(*count)
                }
                _ => None,
            });
            set.unwrap_or(parameter.default.0).min(parameter.range.1)
        });
        let prefix = service.prefix;
        let before = names.iter().filter(|name| name.prefix == prefix).count() as u16;
        names.extend((1..=count as u16).map(|number| Name { prefix, number: before + number }));
    }
    names.into_iter().map(NodeName::from).collect()
}

impl Scenario {
    /// The names of the run's services, in the order of their IDs.
    pub fn services(&self, declaration: &Declaration) -> Vec<NodeName> {
        names(declaration, self.statements.iter().map(|statement| &statement.kind))
    }
}

#[cfg(test)]
mod tests {
    use super::super::{parse, sample::RAFT};
    use super::*;
    use crate::declare::parameter;
    use alloc::string::ToString;

    const COUNTED: Declaration = Declaration {
        services: &[
            NodeKind { prefix: 'b', name: "broker" },
            NodeKind { prefix: 'k', name: "consumer" },
        ],
        parameters: &[parameter("consumers", Unit::Count, (2, 2), (0, 5), "")],
        ..RAFT
    };

    #[test]
    fn a_parameter_counts_a_service() {
        let names = |text| {
            let services = parse(text, &[&COUNTED]).expect("parses").services(&COUNTED);
            services.iter().map(ToString::to_string).collect::<Vec<_>>().join(" ")
        };
        assert_eq!(names("protocol raft"), "b1 k1 k2");
        assert_eq!(names("protocol raft\nset consumers 3\nat 1s crash k3"), "b1 k1 k2 k3");
        let errors = parse("protocol raft\nat 1s crash k3", &[&COUNTED]).expect_err("only two");
        assert_eq!(errors[0].message, "there is no k3.");
    }

    #[test]
    fn a_wildcard_selects_one_kind_of_service() {
        let text = "protocol raft\nat 1s partition k* | n1 b1\n";
        assert_eq!(parse(text, &[&COUNTED]).expect("parses").to_string(), text);
        assert!(parse("protocol raft\nat 1s crash n*", &[&COUNTED]).is_err());
    }
}
