//! The scenario language's reference matches what the protocols and the parser really do.

use happens_before::language::reference::STATEMENTS;
use happens_before::protocols::DECLARATIONS;
use happens_before::run::Run;

/// Writing out a statement's documented default does not change the run.
#[test]
fn documented_defaults_are_the_real_defaults() {
    let digest = |line: &str| {
        let text = format!("protocol raft\nclient c1 every 50ms put x\nend 2s\n{line}\n");
        let mut run = Run::new(&text).unwrap_or_else(|wrong| panic!("{}", wrong[0].message));
        run.finish();
        run.digest()
    };
    let bare = digest("");
    assert_ne!(bare, digest("nodes 4"), "a line that says something else makes another run");
    for meaning in STATEMENTS.iter().filter(|meaning| !meaning.unless.is_empty()) {
        assert_eq!(bare, digest(meaning.unless), "{}", meaning.unless);
    }
}

#[test]
fn every_name_of_a_protocol_has_one_meaning() {
    let own = DECLARATIONS.iter().flat_map(|it| it.names.all().chain([it.name]));
    let mut related: Vec<&str> =
        DECLARATIONS.iter().flat_map(|it| it.names.related).copied().collect();
    related.sort_unstable();
    related.dedup();
    let mut names: Vec<&str> = own.chain(related).collect();
    names.sort_unstable();
    assert_eq!(names.array_windows().find(|[a, b]| a == b), None);
}
