//! Names the paper that a bare section number refers to.

use crate::declare::Declaration;
use alloc::format;
use alloc::string::{String, ToString};

/// The citation to show for the `source` of a protocol's rule, event or bug.
///
/// A source that begins with a section number, such as `§2.2`, refers to the first work in the
/// declaration's own `source`, whose name is put in front. Any other source is returned unchanged.
pub fn cite(declaration: &Declaration, source: &str) -> String {
    let first = declaration.source.split(';').next().unwrap_or_default();
    let paper = first.split(", section").next().unwrap_or_default().trim_end_matches('.');
    if source.starts_with('§') && !paper.is_empty() {
        format!("{paper}, {source}")
    } else {
        source.to_string()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn cited(works: &'static str, source: &str) -> String {
        cite(&Declaration { source: works, ..Declaration::minimal("mine", &[]) }, source)
    }

    #[test]
    fn a_bare_section_is_cited_with_the_first_paper() {
        let works = "Lamport, Paxos Made Simple, 2001, section 3; Flexible Paxos, 2016";
        assert_eq!(cited(works, "§2.2, P1a"), "Lamport, Paxos Made Simple, 2001, §2.2, P1a");
        assert_eq!(cited(works, "Raft §5.2"), "Raft §5.2");
        assert_eq!(cited(works, ""), "");
        assert_eq!(cited("", "§3"), "§3");
    }
}
