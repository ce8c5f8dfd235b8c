//! Prints a scenario in the canonical form that `fmt` and all edits write. Parsing the output
//! gives the same tree again.

use super::action::DEFAULT_SLEW_PPM;
use super::tree::*;
use super::words::CHAOS;
use super::{Percent, ProtocolLine, Span};
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use core::fmt::{Display, Formatter, Result, Write};

/// A string that prints in quotes and with escapes.
pub(crate) struct Quoted<'a>(pub &'a str);

impl Display for Quoted<'_> {
    fn fmt(&self, f: &mut Formatter) -> Result {
        f.write_char('"')?;
        for c in self.0.chars() {
            match c {
                '"' | '\\' => write!(f, "\\{c}")?,
                c if c.is_control() => f.write_char(' ')?,
                c => f.write_char(c)?,
            }
        }
        f.write_char('"')
    }
}

/// Whether an operation's argument needs no quotes.
pub(crate) fn is_plain_argument(word: &str) -> bool {
    let is_plain = |c: char| super::is_letter_or_digit(c) || c == '_' || c == '-';
    !word.is_empty() && word != "or" && !word.contains("--") && word.chars().all(is_plain)
}

/// Writes each item with a space before it.
fn words<T: Display>(f: &mut Formatter, items: &[T]) -> Result {
    items.iter().try_for_each(|item| write!(f, " {item}"))
}

/// Items in a sentence: "a", "a and b", "a, b and c".
pub fn listed<T: Display>(items: impl IntoIterator<Item = T>) -> String {
    let mut words: Vec<String> = items.into_iter().map(|item| item.to_string()).collect();
    match words.pop() {
        Some(last) if !words.is_empty() => format!("{} and {last}", words.join(", ")),
        last => last.unwrap_or_default(),
    }
}

/// Writes the items with a separator between them.
fn joined<T: Display>(f: &mut Formatter, items: &[T], separator: &str) -> Result {
    for (k, item) in items.iter().enumerate() {
        if k > 0 {
            f.write_str(separator)?;
        }
        write!(f, "{item}")?;
    }
    Ok(())
}

impl Display for Scenario {
    fn fmt(&self, f: &mut Formatter) -> Result {
        self.statements.iter().try_for_each(|statement| writeln!(f, "{statement}"))
    }
}

impl Display for Statement {
    fn fmt(&self, f: &mut Formatter) -> Result {
        write!(f, "{}", self.kind)?;
        let Some(comment) = &self.comment else { return Ok(()) };
        if self.kind != Kind::Blank {
            f.write_char(' ')?;
        }
        f.write_char('#')?;
        if comment.is_empty() { Ok(()) } else { write!(f, " {comment}") }
    }
}

impl Display for Kind {
    fn fmt(&self, f: &mut Formatter) -> Result {
        match self {
            Kind::Blank => Ok(()),
            Kind::Title(title) => write!(f, "scenario {}", Quoted(title)),
            Kind::Protocol(ProtocolLine { name, bugs, mode, .. }) => {
                write!(f, "protocol {}", mode.as_ref().map_or(name, |it| &it.mode))?;
                if !bugs.is_empty() {
                    f.write_str(" with bug ")?;
                }
                joined(f, bugs, ", ")
            }
            Kind::Nodes(nodes) => write!(f, "nodes {nodes}"),
            Kind::Seed(seed) => write!(f, "seed {seed}"),
            Kind::Network { link, setting } => link_setting(f, link, setting),
            Kind::Chaos(chaos) => write!(f, "{chaos}"),
            Kind::Disk(range) => write!(f, "disk {range}"),
            Kind::Timing(timing) => write!(f, "timing {timing}"),
            Kind::Failures(failures) => write!(f, "failures {failures}"),
            Kind::Set { node, name, value } => set(f, *node, name, value),
            Kind::Design(line) => write!(f, "{} {}", line.head(), line.rest()),
            Kind::Program(code) => write!(f, "|{}{code}", if code.is_empty() { "" } else { " " }),
            Kind::Module(module) => write!(f, "{module}"),
            Kind::Client { name, at, every_us, operations } => {
                write!(f, "client {name}")?;
                if let Some(at) = at {
                    write!(f, " at {at}")?;
                }
                if let Some(us) = every_us {
                    write!(f, " every {}", Span(*us))?;
                }
                if !operations.is_empty() {
                    f.write_char(' ')?;
                }
                joined(f, operations, " or ")
            }
            Kind::Log { node, terms } => {
                write!(f, "log {node}")?;
                words(f, terms)
            }
            Kind::At { time_us, action } => write!(f, "at {} {action}", Span(*time_us)),
            Kind::Fate { fate, message } => message_fate(f, *fate, message),
            Kind::When { event, again, by_us, then } => when(f, event, *again, *by_us, then),
            Kind::Expect(expectation) => write!(f, "expect {expectation}"),
            Kind::Goal(goal) => write!(f, "goal {goal}"),
            Kind::Always(property) => write!(f, "always {property}"),
            Kind::Never(property) => write!(f, "never {property}"),
            Kind::End(us) => write!(f, "end {}", Span(*us)),
        }
    }
}

/// Writes a parameter's value, for all nodes or for one.
fn set(f: &mut Formatter, node: Option<Name>, name: &str, value: &Value) -> Result {
    f.write_str("set")?;
    words(f, node.as_slice())?;
    write!(f, " {name} {value}")
}

/// Writes a link setting, for all links or for one.
fn link_setting(f: &mut Formatter, link: &Option<Link>, setting: &LinkSetting) -> Result {
    f.write_str(match setting {
        LinkSetting::Latency(..) => "latency ",
        LinkSetting::Loss(_) => "loss ",
        LinkSetting::Duplicate(_) => "duplicate ",
        LinkSetting::Reorder(_) => "reorder ",
        LinkSetting::Bandwidth(_) => "bandwidth ",
        LinkSetting::Fifo(_) => "order ",
    })?;
    if let Some(link) = link {
        write!(f, "{link} ")?;
    }
    match setting {
        LinkSetting::Latency(range, spread) => {
            write!(f, "{range}")?;
            f.write_str(match spread {
                Spread::Uniform => "",
                Spread::Normal => " normal",
                Spread::Heavy => " heavy",
            })
        }
        LinkSetting::Loss(ppm) | LinkSetting::Duplicate(ppm) | LinkSetting::Reorder(ppm) => {
            write!(f, "{}", Percent(*ppm))
        }
        LinkSetting::Bandwidth(0) => f.write_str("none"),
        LinkSetting::Bandwidth(bytes) if bytes % 1_000_000 == 0 => {
            write!(f, "{}MB/s", bytes / 1_000_000)
        }
        LinkSetting::Bandwidth(bytes) if bytes % 1_000 == 0 => write!(f, "{}KB/s", bytes / 1_000),
        LinkSetting::Bandwidth(bytes) => write!(f, "{bytes}B/s"),
        LinkSetting::Fifo(fifo) => f.write_str(if *fifo { "fifo" } else { "datagram" }),
    }
}

impl Display for Chaos {
    fn fmt(&self, f: &mut Formatter) -> Result {
        f.write_str("chaos")?;
        if let Some(seed) = self.seed {
            write!(f, " seed={seed}")?;
        }
        write!(f, " intensity={}", self.intensity)?;
        for (word, kind) in CHAOS {
            if self.kinds.contains(kind) {
                write!(f, " {word}")?;
            }
        }
        if self.keep_majority {
            f.write_str(" keep-majority")?;
        }
        if self.beyond_model {
            f.write_str(" beyond-model")?;
        }
        if self.from_us > 0 {
            write!(f, " from {}", Span(self.from_us))?;
        }
        self.until_us.map_or(Ok(()), |us| write!(f, " until {}", Span(us)))
    }
}

/// Writes ` for 2s` if there is a duration.
fn optional_duration(f: &mut Formatter, span_us: Option<u64>) -> Result {
    span_us.map_or(Ok(()), |us| write!(f, " for {}", Span(us)))
}

fn disk(f: &mut Formatter, target: &Selector, fault: DiskFault, span_us: Option<u64>) -> Result {
    write!(f, "disk {target} ")?;
    match fault {
        DiskFault::Lies => f.write_str("lies")?,
        DiskFault::Fails => f.write_str("fails")?,
        DiskFault::Full => f.write_str("full")?,
        DiskFault::Tears => f.write_str("tears")?,
        DiskFault::Slow(us) => write!(f, "slow by {}", Span(us))?,
        DiskFault::Corrupts(0) => f.write_str("corrupts last")?,
        DiskFault::Corrupts(record) => write!(f, "corrupts {record}")?,
        DiskFault::Sound => f.write_str("sound")?,
    }
    optional_duration(f, span_us)
}

fn signed_offset(f: &mut Formatter, us: i64) -> Result {
    let sign = if us < 0 { "-" } else { "" };
    write!(f, " by {sign}{}", Span(us.unsigned_abs()))
}

fn when(
    f: &mut Formatter,
    event: &EventName,
    again: bool,
    by_us: Option<u64>,
    then: &Action,
) -> Result {
    write!(f, "when {event}")?;
    if again {
        f.write_str(" again")?;
    }
    if let Some(us) = by_us {
        write!(f, " by {}", Span(us))?;
    }
    let colon = if matches!(then, Action::Say(..)) { "" } else { ":" };
    write!(f, "{colon} {then}")
}

fn message_fate(f: &mut Formatter, fate: Fate, message: &MessageName) -> Result {
    match fate {
        Fate::Drop => write!(f, "drop {message}"),
        Fate::Hold => write!(f, "hold {message}"),
        Fate::Duplicate => write!(f, "duplicate {message}"),
        Fate::Delay(us) => write!(f, "delay {message} by {}", Span(us)),
    }
}

impl Display for Action {
    fn fmt(&self, f: &mut Formatter) -> Result {
        match self {
            Action::Crash(target) => write!(f, "crash {target}"),
            Action::Kill(target) => write!(f, "kill {target}"),
            Action::Restart(target) => write!(f, "restart {target}"),
            Action::Pause(target, span_us) => {
                write!(f, "pause {target}")?;
                optional_duration(f, *span_us)
            }
            Action::Suspend(target, span_us) => {
                write!(f, "suspend {target}")?;
                optional_duration(f, *span_us)
            }
            Action::Slow(target, by_us, span_us) => {
                write!(f, "slow {target} by {}", Span(*by_us))?;
                optional_duration(f, *span_us)
            }
            Action::Wipe(target) => write!(f, "wipe {target}"),
            Action::Disk(target, fault, span_us) => disk(f, target, *fault, *span_us),
            Action::Network(link, setting) => link_setting(f, link, setting),
            Action::Clog { a, b, both, span_us } => {
                write!(f, "clog {a}{}{b}", if *both { "--" } else { "->" })?;
                optional_duration(f, *span_us)
            }
            Action::Step(target, us) => {
                write!(f, "step {target}")?;
                signed_offset(f, *us)
            }
            Action::Slew(target, us, ppm) => {
                write!(f, "slew {target}")?;
                signed_offset(f, *us)?;
                if *ppm == DEFAULT_SLEW_PPM { Ok(()) } else { write!(f, " at {ppm}ppm") }
            }
            Action::Resume(target) => write!(f, "resume {target}"),
            Action::Cut { a, b, both } => {
                write!(f, "cut {a}{}{b}", if *both { "--" } else { "->" })
            }
            Action::Heal(None) => f.write_str("heal"),
            Action::HealCore => f.write_str("heal core"),
            Action::Heal(Some((a, b))) => write!(f, "heal {a}--{b}"),
            Action::Partition(groups) => {
                f.write_str("partition ")?;
                joined(f, groups, " | ")
            }
            Action::Isolate(target) => write!(f, "isolate {target}"),
            Action::CutMessages(link, kind) => write!(f, "cut {link} {kind}"),
            Action::Drift(target, ppm) => write!(f, "drift {target} {ppm}ppm"),
            Action::Timeout(target) => write!(f, "timeout {target}"),
            Action::Adversary(Adversary::Off) => write!(f, "adversary off"),
            Action::Adversary(Adversary::Patient) => write!(f, "adversary"),
            Action::Adversary(Adversary::Within(us)) => {
                write!(f, "adversary within {}", Span(*us))
            }
            Action::Set { node, name, value } => set(f, *node, name, value),
            Action::ChangeDesign(assignment) => write!(f, "set {assignment}"),
            Action::Tell(target, call) => match call.name.strip_prefix(super::TRAITOR) {
                Some(behaviour) if !behaviour.is_empty() => {
                    write!(
                        f,
                        "traitor {target} {}",
                        CommandCall { name: behaviour.into(), ..call.clone() }
                    )
                }
                _ => write!(f, "tell {target} {call}"),
            },
            Action::Request(client, call) => write!(f, "{client} {call}"),
            Action::Fate(fate, message) => message_fate(f, *fate, message),
            Action::HoldCopy(message) => write!(f, "hold copy of {message}"),
            Action::Deliver(message) => write!(f, "deliver {message}"),
            Action::Say(caption) => write!(f, "say {caption}"),
        }
    }
}

impl Display for Caption {
    fn fmt(&self, f: &mut Formatter) -> Result {
        write!(f, "{}", Quoted(&self.text))?;
        if let Some(under) = &self.under {
            write!(f, " {}", Quoted(under))?;
        }
        if let Some(Question { text, answers }) = &self.question {
            write!(f, " ask {}", Quoted(text))?;
            answers.iter().try_for_each(|answer| write!(f, " {}", Quoted(answer)))?;
        }
        match &self.bears_out {
            Some(answer) => write!(f, " bears out {}", Quoted(answer)),
            None => Ok(()),
        }
    }
}

impl Display for Goal {
    fn fmt(&self, f: &mut Formatter) -> Result {
        write!(f, "{} ", Quoted(&self.text))?;
        match &self.reached {
            Reached::Violated(check) => write!(f, "violated {check}"),
            Reached::Holds(property, None) => write!(f, "{property}"),
            Reached::After(count, event) => {
                write!(f, "after {count} {event}")
            }
            Reached::Holds(property, Some((count, event))) => {
                write!(f, "{property} after {count} {event}")
            }
        }
    }
}

impl Display for Range {
    fn fmt(&self, f: &mut Formatter) -> Result {
        if self.low == self.high {
            return write!(f, "{}", Span(self.low));
        }
        write!(f, "{}..{}", Span(self.low), Span(self.high))
    }
}

impl Display for Timing {
    fn fmt(&self, f: &mut Formatter) -> Result {
        match self {
            Timing::Asynchronous => f.write_str("asynchronous"),
            Timing::Partial { bound_us, gst_us } => {
                write!(f, "partial {} gst {}", Span(*bound_us), Span(*gst_us))
            }
            Timing::Synchronous { bound_us } => write!(f, "synchronous {}", Span(*bound_us)),
        }
    }
}

impl Display for Failures {
    fn fmt(&self, f: &mut Formatter) -> Result {
        f.write_str(match self {
            Failures::CrashStop => "crash-stop",
            Failures::CrashRecovery => "crash-recovery",
        })
    }
}

impl Display for Value {
    fn fmt(&self, f: &mut Formatter) -> Result {
        match self {
            Value::Count(count) => write!(f, "{count}"),
            Value::Duration(range) => write!(f, "{range}"),
            Value::Word(word) => f.write_str(word),
        }
    }
}

impl Display for CommandCall {
    fn fmt(&self, f: &mut Formatter) -> Result {
        f.write_str(&self.name)?;
        for argument in &self.arguments {
            match argument {
                CommandValue::Node(name) => write!(f, " {name}")?,
                CommandValue::Number(number) => write!(f, " {number}")?,
            }
        }
        Ok(())
    }
}

impl Display for Link {
    fn fmt(&self, f: &mut Formatter) -> Result {
        write!(f, "{}->{}", self.from, self.to)
    }
}

impl Display for OperationCall {
    fn fmt(&self, f: &mut Formatter) -> Result {
        f.write_str(&self.name)?;
        self.arguments.iter().try_for_each(|argument| match is_plain_argument(argument) {
            true => write!(f, " {argument}"),
            false => write!(f, " {}", Quoted(argument)),
        })
    }
}

impl Display for Selector {
    fn fmt(&self, f: &mut Formatter) -> Result {
        match self {
            Selector::Names(names) => joined(f, names, " "),
            Selector::Leader => f.write_str("leader"),
            Selector::OldLeader => f.write_str("old-leader"),
            Selector::Follower => f.write_str("follower"),
            Selector::Majority => f.write_str("majority"),
            Selector::Random => f.write_str("random"),
            Selector::All => f.write_str("all"),
        }
    }
}

impl Display for MessageName {
    fn fmt(&self, f: &mut Formatter) -> Result {
        write!(f, "{} {} #{}", self.link, self.kind, self.count)
    }
}

impl Display for EventName {
    fn fmt(&self, f: &mut Formatter) -> Result {
        f.write_str(&self.name)?;
        self.of.as_ref().map_or(Ok(()), |node| write!(f, " of {node}"))
    }
}

impl Display for Expectation {
    fn fmt(&self, f: &mut Formatter) -> Result {
        match self {
            Expectation::Finally(property) => write!(f, "{property}"),
            Expectation::At(property, us) => write!(f, "{property} at {}", Span(*us)),
            Expectation::Within(property, us, event) => {
                write!(f, "{property} within {} of {event}", Span(*us))
            }
            Expectation::Violated(check, None) => write!(f, "violated {check}"),
            Expectation::Violated(check, Some(us)) => {
                write!(f, "violated {check} by {}", Span(*us))
            }
        }
    }
}

impl Display for Property {
    fn fmt(&self, f: &mut Formatter) -> Result {
        match self {
            Property::Check(name) => f.write_str(name),
            Property::Total(total, comparison) => write!(f, "{} {comparison}", total.word()),
            Property::Messages(None, comparison) => write!(f, "messages {comparison}"),
            Property::Messages(Some(kind), comparison) => write!(f, "messages {kind} {comparison}"),
            Property::Threshold(threshold) => write!(f, "{threshold}"),
            Property::Leader(None) => f.write_str("leader"),
            Property::Leader(Some(node)) => write!(f, "leader {node}"),
            Property::NoLeader => f.write_str("no leader"),
            Property::Progress => f.write_str("progress"),
            Property::Committed(min) => write!(f, "committed {min}"),
            Property::Answered(min) => write!(f, "answered {min}"),
            Property::Field { node, field, value } => {
                let has_operator = field.contains(super::comparison::OPERATOR_CHARS);
                let is_plain = !matches!(node, NodeName::Part(_))
                    || crate::language::design_lines::is_plain_field(field);
                match super::lex::is_word(field) && !has_operator && is_plain {
                    true => write!(f, "{node} {field} {value}"),
                    false => write!(f, "{node} {} {value}", Quoted(field)),
                }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use alloc::string::ToString;

    #[test]
    fn the_largest_exact_unit() {
        let cases = [
            (0, "0s"),
            (250, "250us"),
            (1_000, "1ms"),
            (1_050, "1.05ms"),
            (900_000, "900ms"),
            (1_234_568, "1234.568ms"),
            (1_500_000, "1500ms"),
            (4_000_000, "4s"),
        ];
        for (us, text) in cases {
            assert_eq!(Span(us).to_string(), text);
        }
        for (ppm, text) in [(0, "0%"), (1, "0.0001%"), (5_000, "0.5%"), (1_000_000, "100%")] {
            assert_eq!(Percent(ppm).to_string(), text);
        }
    }
}
