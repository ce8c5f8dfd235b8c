//! The picture: what each member believes about every other, and how that compares with the real
//! faults over time. Colour tells a suspicion from a verdict.

use super::declare::Invariant;
use super::{Detector, Member, Standing, Verdict};
use crate::kit::*;
use alloc::format;

type View<'a> = WorldView<'a, Detector>;

/// The worst that any other member believes about a member.
const REPUTATION: &str = "reputation";
/// Among more members than this, the table counts beliefs and there are no lanes.
const LISTED_MAX: u16 = 7;

/// What one member believes about another, from best to worst.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Belief {
    Alive,
    Silent,
    Suspect,
    Dead,
}

impl Belief {
    const DOUBTS: [Belief; 3] = [Belief::Silent, Belief::Suspect, Belief::Dead];

    fn of(observer: &Member, subject: NodeId) -> Belief {
        match observer.others.get(subject.index()).map(|it| (it.view.standing, it.view.silent)) {
            Some((Standing::Dead, _)) => Belief::Dead,
            Some((Standing::Suspect, _)) => Belief::Suspect,
            Some((Standing::Alive, true)) => Belief::Silent,
            _ => Belief::Alive,
        }
    }

    fn chip(self, text: impl core::fmt::Display) -> Chip {
        match self {
            Belief::Alive => Chip::outlined(text),
            Belief::Silent => Chip::pending(text).colour(2),
            Belief::Suspect => Chip::held(text).colour(2),
            Belief::Dead => Chip::settled(text).colour(3),
        }
    }

    fn word(self) -> &'static str {
        ["alive", "silent", "suspect", "dead"][self as usize]
    }

    fn symbol(self) -> &'static str {
        ["ok", "-", "?", "×"][self as usize]
    }

    fn participle(self) -> &'static str {
        ["believed alive", "silent", "suspected", "declared dead"][self as usize]
    }
}

/// What the other members that are not down believe about one.
fn beliefs(view: &View, subject: NodeId) -> impl Iterator<Item = (NodeId, Belief)> {
    let others = view.servers().filter(move |&id| id != subject);
    others.filter_map(move |id| Some((id, Belief::of(view.process(id)?, subject))))
}

fn worst(view: &View, subject: NodeId) -> Belief {
    beliefs(view, subject).map(|(_, belief)| belief).max().unwrap_or(Belief::Alive)
}

pub(super) fn observe(view: &View, history: &mut History) {
    if view.kernel().servers > LISTED_MAX {
        return;
    }
    for subject in view.servers() {
        let doubt = Some(worst(view, subject)).filter(|&belief| belief != Belief::Alive);
        history.state(REPUTATION, subject, doubt.map(|belief| belief.chip(belief.participle())));
    }
}

fn look(view: &View, id: NodeId) -> Look {
    let member = view.process(id);
    let incarnation = member.filter(|it| it.tells_incarnations()).map(|it| it.incarnation);
    let worst = worst(view, id);
    let look = Look::new(id, worst.chip(incarnation.map_or(String::new(), |it| format!("#{it}"))));
    match member {
        Some(member) if member.outvoted => look.status("steps down"),
        _ if worst == Belief::Alive => look,
        _ => look.note(worst.participle()),
    }
}

/// Whether a check has failed for this pair, and the belief that failed it is still held.
fn is_wrong(view: &View, observer: NodeId, subject: NodeId, belief: Belief) -> bool {
    let mut own = view.violations().iter().filter(|it| it.nodes.contains(&observer));
    own.any(|violation| {
        let persists = match Invariant::at(violation.check) {
            Some(Invariant::Completeness) => belief == Belief::Alive && !view.is_running(subject),
            Some(Invariant::Accuracy) => belief != Belief::Alive && view.is_running(subject),
            Some(Invariant::NoResurrection) => belief == Belief::Suspect,
            _ => belief == Belief::Dead,
        };
        // Only the statement names the subject.
        let mut words = violation.statement.split(|letter: char| !letter.is_alphanumeric());
        persists && subject != observer && words.any(|word| word == server_name(subject))
    })
}

fn matrix(view: &View) -> Table {
    let has_incarnations = view.config().verdict == Verdict::Refutable;
    let has_words = view.kernel().servers <= if has_incarnations { 4 } else { 5 };
    let row = |id: NodeId| {
        let row = Row::new(view.name(id));
        let Some(member) = view.process(id) else { return row.note("down") };
        row.cells(view.servers().zip(&member.others).map(|(subject, other)| {
            let is_outvoted = subject == id && member.outvoted;
            let belief = if is_outvoted { Belief::Dead } else { Belief::of(member, subject) };
            let word = if has_words { belief.word() } else { belief.symbol() };
            let text = match other.view.incarnation {
                number @ 1.. if has_incarnations => format!("{word} {number}"),
                _ => word.to_string(),
            };
            belief.chip(text).wrong_if(is_wrong(view, id, subject, belief))
        }))
    };
    let subtitle =
        if has_incarnations { "numbers are incarnations" } else { "a row is one member's view" };
    Table::new("Who suspects whom", subtitle)
        .columns(view.servers().map(|id| view.name(id)))
        .rows(view.servers().map(row))
}

/// For a large group: the members that anyone doubts, and how many do.
fn tally(view: &View) -> Table {
    let row = |subject| {
        let mut counts = [0; 4];
        beliefs(view, subject).for_each(|(_, belief)| counts[belief as usize] += 1);
        let cell = |belief: Belief| match counts[belief as usize] {
            0 => Chip::plain(0),
            count => belief.chip(count),
        };
        let note = if view.is_running(subject) { "is running" } else { "is not running" };
        let row = || Row::new(view.name(subject)).cells(Belief::DOUBTS.map(cell)).note(note);
        counts[1..].iter().any(|&count| count > 0).then(row)
    };
    Table::new("Suspects", "how many members hold each belief")
        .columns(Belief::DOUBTS.map(Belief::word))
        .placeholder("No member suspects another.")
        .rows(view.servers().filter_map(row))
}

pub(super) fn diagram(view: &View, past: &Past) -> Diagram {
    let diagram = Diagram::new(Arrangement::Ring)
        .link(view.servers(), view.servers())
        .looks(view.servers().map(|id| look(view, id)))
        .legend([
            Belief::Alive.chip("believed alive"),
            Belief::Silent.chip("silent: not heard within the timeout"),
            Belief::Suspect.chip("suspected"),
            Belief::Dead.chip("declared dead"),
        ]);
    if view.kernel().servers > LISTED_MAX {
        return diagram.panel(tally(view));
    }
    let lane = |id| Lane::of(view, id).spans(past.spans(REPUTATION, id));
    let lanes = Lanes::new("Over time", "the worst that another member believes");
    diagram.panel(matrix(view)).panel(lanes.lanes(view.servers().map(lane))).window(80)
}

#[cfg(test)]
mod tests {
    use super::*;
    use happens_before::run::Run;
    use happens_before_sim::diagram::Panel;

    fn diagram_at(text: &str, time_us: u64) -> (Diagram, Table) {
        let mut run = Run::new(text).unwrap();
        run.seek(time_us);
        let diagram = run.diagram();
        let Panel::Table(table) = diagram.panels[0].clone() else { panic!("not a table") };
        (diagram, table)
    }

    #[test]
    fn only_the_member_that_nobody_hears_is_marked() {
        let (diagram, table) = diagram_at(include_str!("scenarios/not-dead.hb"), 1_400_000);
        for row in &table.rows {
            let beliefs: Vec<_> = row.cells.iter().map(|cell| &*cell[0].text).collect();
            assert_eq!(beliefs, ["dead", "alive", "alive", "alive", "alive"]);
        }
        assert_eq!(diagram.looks[0].status, "steps down");
        assert!(diagram.looks[1..].iter().all(|look| look.value.fill == Fill::Outlined));
    }

    #[test]
    fn a_large_group_lists_only_its_suspects() {
        let text = "protocol detector\nnodes 12\nlatency 10ms\nat 200ms crash n4\nend 1s";
        let (_, table) = diagram_at(text, 1_000_000);
        assert_eq!(table.rows.iter().map(|row| &*row.label).collect::<Vec<_>>(), ["n4"]);
    }
}
