//! The page that `--help` prints: examples first, then the subcommands grouped by job.

use std::fmt::Write;

const EXAMPLES: &str = "\
Examples:
  happens-before run leader-dies                  Play a built-in scenario
  happens-before catalogue leader-dies > my.hb    Copy it, and change it with any editor
  happens-before check history.edn                Check a history from Jepsen or Maelstrom";

const GROUPS: &[(&str, &[&str])] = &[
    ("Play and write scenarios", &["run", "open", "catalogue", "reference", "fmt", "digest"]),
    ("Search for failures", &["sweep", "explore", "compare", "models"]),
    ("Test your own system", &["design", "maelstrom", "check", "causal", "quorum"]),
    ("Put runs in your docs", &["test", "render", "embed", "export", "mdbook"]),
    ("Teach with the course", &["grade"]),
];

const EXIT_CODES: &str = "\
Exit codes:
  0  Nothing is violated, except what the scenario expects. A check may be not judged
  1  A check is violated, or an expectation is not met
  2  Unknown: a limit was reached, or the question could not be judged
  3  The input or an option is refused";

/// Gives the command this page. clap by itself lists all subcommands under one heading.
pub fn with_page(command: clap::Command) -> clap::Command {
    let mut page = format!("{{about}}\n\n{EXAMPLES}\n\n{{usage-heading}} {{usage}}\n");
    for (heading, names) in GROUPS {
        let _ = writeln!(page, "\n{heading}:");
        for subcommand in names.iter().filter_map(|name| command.find_subcommand(name)) {
            let about = subcommand.get_about().map(ToString::to_string).unwrap_or_default();
            let _ = writeln!(page, "  {:<10} {about}", subcommand.get_name());
        }
    }
    let more = "Add --help after a subcommand to see its options.";
    command.help_template(format!("{page}\nOptions:\n{{options}}\n\n{EXIT_CODES}\n\n{more}\n"))
}

#[cfg(test)]
mod tests {
    use super::GROUPS;
    use clap::CommandFactory;

    #[test]
    fn every_subcommand_is_in_one_group() {
        let mut grouped: Vec<&str> = GROUPS.iter().flat_map(|group| group.1).copied().collect();
        let command = crate::Cli::command();
        let mut all: Vec<&str> = command.get_subcommands().map(|it| it.get_name()).collect();
        grouped.sort_unstable();
        all.sort_unstable();
        assert_eq!(grouped, all);
    }
}
