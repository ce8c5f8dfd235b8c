//! Runs the quorum test tables of etcd's raft (`quorum/testdata`). Each case is a `committed` or
//! `vote` command with a simple or joint configuration and the members' responses. The result is
//! recomputed with this project's quorums and compared with the expected output.

use crate::datadriven::{self, Case};
use crate::formats::Unreadable;
use happens_before_primitives::quorum::{Members, Outcome, Quorums};
use serde::Serialize;
use std::collections::BTreeMap;

/// The maximum number of voters in a case.
const VOTERS_MAX: usize = 64;

/// The maximum size of a table, in bytes.
const BYTES_MAX: usize = 16 << 20;

/// A case whose computed output differs from the expected output.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Mismatch {
    /// The 1-based number of the first output line that differs.
    pub line: usize,
    /// The expected line, or empty if the table's output ends earlier.
    pub table: String,
    /// The computed line.
    pub computed: String,
}

/// The result of running a table.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Report {
    /// The total number of cases.
    pub cases: usize,
    /// The number of `committed` cases.
    pub committed: usize,
    /// The number of `vote` cases.
    pub votes: usize,
    /// The cases whose output differs.
    pub mismatches: Vec<Mismatch>,
}

/// Runs every case of a table and compares its output.
///
/// # Errors
/// Fails if the table is malformed or has an unknown command.
pub fn table(text: &str) -> Result<Report, Unreadable> {
    if text.len() > BYTES_MAX {
        let reason = format!("the table is larger than the limit of {} MiB", BYTES_MAX >> 20);
        return Err(Unreadable::new(1, reason));
    }
    let text = &crate::text::plain(text);
    let mut report = Report { cases: 0, committed: 0, votes: 0, mismatches: Vec::new() };
    for case in datadriven::read(text)? {
        let question = Question::of(&case)?;
        let computed = question.answer();
        report.cases += 1;
        match question.indexes {
            Some(_) => report.committed += 1,
            None => report.votes += 1,
        }
        let mut given = case.output.iter();
        let mut computed = computed.lines();
        loop {
            let (table, computed) = (given.next(), computed.next());
            if table.is_none() && computed.is_none() {
                break;
            }
            let text = table.map_or_default(|(_, text)| text.trim_end());
            if without_bar(text) != without_bar(computed.unwrap_or_default()) {
                let last = case.output.last().map_or(case.line, |(line, _)| *line);
                report.mismatches.push(Mismatch {
                    line: table.map_or(last, |(line, _)| *line),
                    table: text.to_string(),
                    computed: computed.unwrap_or_default().to_string(),
                });
                break;
            }
        }
    }
    Ok(report)
}

/// Strips the bar from an output line. Its length is not compared, because some etcd versions draw
/// it only for the first of several voters with the same index.
fn without_bar(line: &str) -> (bool, &str) {
    (line.starts_with('?'), line.trim_start_matches(['x', '>', '?', ' ']))
}

/// A parsed case.
struct Question {
    /// The voters of the configuration: one set, or two for a joint configuration.
    halves: Vec<Vec<u64>>,
    /// Each voter's acknowledged log index, or `None` for a `vote` case.
    indexes: Option<BTreeMap<u64, u64>>,
    votes: BTreeMap<u64, bool>,
    /// The error to print if the number of responses differs from the number of voters.
    mismatch: Option<String>,
}

impl Question {
    fn of(case: &Case) -> Result<Question, Unreadable> {
        let wrong = |reason: String| Unreadable::new(case.line, reason);
        let is_vote = match case.command {
            "vote" => true,
            "committed" => false,
            other => {
                return Err(wrong(format!("unknown command {other}; use committed or vote")));
            }
        };
        if let Some(line) = case.input {
            let reason = format!("the command on line {} must be followed by ----", case.line);
            return Err(Unreadable::new(line, reason));
        }
        let (mut first, mut second, mut given) = (Vec::new(), None, Vec::new());
        for (key, values) in &case.arguments {
            let ids = || {
                let number = |id: &&str| {
                    id.parse::<u64>().map_err(|_| wrong(format!("{id} is not a voter id")))
                };
                values.iter().map(number).collect::<Result<Vec<u64>, _>>()
            };
            match *key {
                "cfg" => first = ids()?,
                "cfgj" if *values == ["zero"] => second = Some(Vec::new()),
                "cfgj" => second = Some(ids()?),
                "idx" if !is_vote => given.clone_from(values),
                "votes" if is_vote => given.clone_from(values),
                key => return Err(wrong(format!("{} has no argument {key}", case.command))),
            }
        }
        let mut voters: Vec<u64> = Vec::new();
        for &id in first.iter().chain(second.iter().flatten()) {
            if !voters.contains(&id) {
                voters.push(id);
            }
            if voters.len() > VOTERS_MAX {
                return Err(wrong(format!("there are more than {VOTERS_MAX} voters")));
            }
        }
        let (mut indexes, mut votes) = (BTreeMap::new(), BTreeMap::new());
        for (&voter, &word) in voters.iter().zip(&given).filter(|(_, word)| **word != "_") {
            match (is_vote, word, word.parse()) {
                (true, "y", _) => drop(votes.insert(voter, true)),
                (true, "n", _) => drop(votes.insert(voter, false)),
                (false, _, Ok(index @ 1..)) => drop(indexes.insert(voter, index)),
                (true, ..) => return Err(wrong(format!("{word} is not a vote; use y, n or _"))),
                _ => {
                    return Err(wrong(format!(
                        "{word} is not an index; use a number from 1 up, or _"
                    )));
                }
            }
        }
        let mismatch = (voters.len() != given.len()).then(|| {
            let numbers: Vec<String> = voters.iter().map(u64::to_string).collect();
            let (voters, given) = (numbers.join(" "), given.join(" "));
            format!("error: mismatched input (explicit or _) for voters ({voters}): [{given}]")
        });
        let halves = [Some(first), second].into_iter().flatten().map(|mut half| {
            half.sort_unstable();
            half.dedup();
            half
        });
        let indexes = (!is_vote).then_some(indexes);
        Ok(Question { halves: halves.collect(), indexes, votes, mismatch })
    }

    /// Computes the output of the case, in etcd's format.
    fn answer(&self) -> String {
        if let Some(mismatch) = &self.mismatch {
            return mismatch.clone();
        }
        let Some(indexes) = &self.indexes else {
            return format!("{}\n", self.outcome());
        };
        let halves = self.halves.iter().filter(|half| !half.is_empty());
        // A joint configuration commits the minimum of its halves. An empty half imposes no limit.
        let committed = halves.map(|half| {
            let known: Vec<u64> =
                half.iter().map(|id| indexes.get(id).copied().unwrap_or(0)).collect();
            Quorums::majority(half.len() as u16).committed(&known)
        });
        let committed = committed.min().map_or("∞".to_string(), |index| index.to_string());
        format!("{}{committed}\n", self.bars(indexes))
    }

    fn outcome(&self) -> &'static str {
        let outcomes = self.halves.iter().filter(|half| !half.is_empty()).map(|half| {
            let who = |granted: bool| -> Members {
                let given = |id: &u64| self.votes.get(id) == Some(&granted);
                let members = half.iter().enumerate().filter(|(_, id)| given(id));
                members.map(|(index, _)| index as u16).collect()
            };
            Quorums::majority(half.len() as u16).outcome(who(true), who(false))
        });
        let outcomes: Vec<Outcome> = outcomes.collect();
        if outcomes.contains(&Outcome::Lost) {
            "VoteLost"
        } else if outcomes.contains(&Outcome::Pending) {
            "VotePending"
        } else {
            "VoteWon"
        }
    }

    /// Draws a bar and the index for each voter. The bar shows how many voters have a lower index.
    fn bars(&self, indexes: &BTreeMap<u64, u64>) -> String {
        let mut voters: Vec<u64> = self.halves.concat();
        voters.sort_unstable();
        voters.dedup();
        let width = voters.len();
        if width == 0 {
            return "<empty majority quorum>".to_string();
        }
        let index_of = |id: &u64| indexes.get(id).copied().unwrap_or(0);
        let bar_of = |id: &u64| voters.iter().filter(|it| index_of(it) < index_of(id)).count();
        let mut out = format!("{:width$}    idx\n", "");
        for id in &voters {
            let bar = bar_of(id);
            let head = match indexes.get(id) {
                Some(_) => format!("{}>{:rest$}", "x".repeat(bar), "", rest = width - bar),
                None => format!("?{:width$}", ""),
            };
            out += &format!("{head} {:>5}    (id={id})\n", index_of(id));
        }
        out
    }
}

#[cfg(test)]
mod tests {
    use super::{Mismatch, Report, table};

    #[track_caller]
    fn agrees(text: &str, cases: usize) -> Report {
        let report = table(text).unwrap();
        assert_eq!((report.cases, report.mismatches.as_slice()), (cases, [].as_slice()));
        report
    }

    #[track_caller]
    fn unreadable(text: &str, line: usize, reason: &str) {
        let wrong = table(text).unwrap_err();
        assert_eq!((wrong.line, wrong.reason.as_str()), (line, reason));
    }

    #[test]
    fn votes_in_simple_and_joint_configurations() {
        let report = agrees(
            "# nobody is asked\nvote\n----\nVoteWon\n\n\n\
             vote cfg=(5,6,7) votes=(n,_,y)\n----\nVotePending\n\
             \nvote cfg=(5, 6, 7) cfgj=(7,8) votes=(y,y,n,_)\n----\nVoteLost\n\
             \nvote cfg=(5,6) cfgj=zero votes=(y,y)\n----\nVoteWon\n\
             \nvote cfg=(99) votes=(n)\n----\n----\nVoteLost\n----\n----\n",
            5,
        );
        assert_eq!((report.votes, report.committed), (5, 0));
    }

    #[test]
    fn committed_indexes_and_their_bars() {
        let text = "committed cfg=(1,2,9) idx=(40,_,7)\n----\n       idx\n\
            xx>     40    (id=1)\n?        0    (id=2)\nx>       7    (id=9)\n7\n\n\
            committed\n----\n<empty majority quorum>∞\n\n\
            committed cfg=(3,1) cfgj=(4) idx=(8,9,5)\n----\n       idx\n\
            xx>      9    (id=1)\nx>       8    (id=3)\n>        5    (id=4)\n5\n";
        agrees(text, 3);
        let wrong =
            table(&text.replace("40    (id", "41    (id").replace("\n5\n", "\n8\n")).unwrap();
        let of = |line, table: &str, computed: &str| Mismatch {
            line,
            table: table.to_string(),
            computed: computed.to_string(),
        };
        let expected = [of(4, "xx>     41    (id=1)", "xx>     40    (id=1)"), of(19, "8", "5")];
        assert_eq!(wrong.mismatches, expected);
        let short = table("vote cfg=(1) votes=(y)\n----\n").unwrap();
        assert_eq!(short.mismatches, [of(1, "", "VoteWon")]);
    }

    #[test]
    fn malformed_tables_are_rejected() {
        unreadable(
            "vote cfg=(1)\nVoteWon\n",
            1,
            "the command vote must be followed by ---- and its output",
        );
        unreadable("\nelect\n----\nok\n", 2, "unknown command elect; use committed or vote");
        unreadable("vote cfg=(1\n----\nx\n", 1, "the list for cfg is never closed");
        unreadable("vote cfg=(a)\n----\nx\n", 1, "a is not a voter id");
        unreadable("vote cfg=(1) votes=(x)\n----\nx\n", 1, "x is not a vote; use y, n or _");
        let zero = "committed cfg=(1) idx=(0)\n----\nx\n";
        unreadable(zero, 1, "0 is not an index; use a number from 1 up, or _");
        unreadable("vote idx=(1)\n----\nx\n", 1, "vote has no argument idx");
        let fenced = "\nvote\n----\n----\nVoteWon\n\n----\n";
        unreadable(fenced, 2, "the output of vote is never closed by two ---- lines");
        let many: Vec<String> = (1..=65).map(|id| id.to_string()).collect();
        let many = format!("vote cfg=({})\n----\nx\n", many.join(","));
        unreadable(&many, 1, "there are more than 64 voters");
    }
}
