//! Generates random scenarios and random mutations of their source, for the tests of the language.
//! The generator is SplitMix64 (Steele, Lea and Flood 2014), so the printed seed reproduces a
//! failure.

use super::sample::RAFT;
use super::*;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec;
use alloc::vec::Vec;

pub(crate) struct Random(pub u64);

impl Random {
    pub(crate) fn next(&mut self) -> u64 {
        self.0 = self.0.wrapping_add(0x9E37_79B9_7F4A_7C15);
        let mut z = self.0;
        z = (z ^ (z >> 30)).wrapping_mul(0xBF58_476D_1CE4_E5B9);
        z = (z ^ (z >> 27)).wrapping_mul(0x94D0_49BB_1331_11EB);
        z ^ (z >> 31)
    }

    /// A number in `0..bound`.
    pub(crate) fn below(&mut self, bound: usize) -> usize {
        (self.next() % bound as u64) as usize
    }

    pub(crate) fn coin(&mut self) -> bool {
        self.below(2) == 0
    }

    pub(crate) fn pick<'a, T>(&mut self, items: &'a [T]) -> &'a T {
        &items[self.below(items.len())]
    }

    fn maybe<T>(&mut self, make: impl FnOnce(&mut Self) -> T) -> Option<T> {
        if self.coin() { Some(make(self)) } else { None }
    }

    /// A time with a few digits in one of the units.
    fn us(&mut self) -> u64 {
        let unit = *self.pick(&[1, 10, 1_000, 1_000_000]);
        (1 + self.below(3_000) as u64) * unit
    }

    fn range(&mut self) -> Range {
        let (a, b) = (self.us(), self.us());
        Range { low: a.min(b), high: if self.coin() { a.max(b) } else { a.min(b) } }
    }

    fn ppm(&mut self) -> u32 {
        self.below(1_000_001) as u32
    }

    fn server(&mut self) -> Name {
        Name { prefix: 'n', number: 1 + self.below(9) as u16 }
    }

    fn client(&mut self) -> Name {
        Name { prefix: 'c', number: 1 + self.below(3) as u16 }
    }

    fn node(&mut self) -> NodeName {
        if self.below(4) == 0 { self.client() } else { self.server() }.into()
    }

    fn link(&mut self) -> Link {
        let (a, b) = self.ends();
        Link { from: a, to: b }
    }

    fn ends(&mut self) -> (NodeName, NodeName) {
        let a = self.node();
        loop {
            let b = self.node();
            if a != b {
                return (a, b);
            }
        }
    }

    fn message(&mut self) -> MessageName {
        let kind = self.pick(RAFT.messages).name.to_string();
        MessageName { link: self.link(), kind, count: 1 + self.below(1_000_000) as u32 }
    }

    fn fate(&mut self) -> Fate {
        match self.below(4) {
            0 => Fate::Drop,
            1 => Fate::Hold,
            2 => Fate::Duplicate,
            _ => Fate::Delay(self.us()),
        }
    }

    fn call(&mut self) -> OperationCall {
        let operation = self.pick(RAFT.operations);
        let count = 1 + self.below(operation.arguments.len());
        let words = ["x", "y", "100", "-3", "long_key", "at"];
        let arguments = (0..count).map(|_| self.pick(&words).to_string()).collect();
        OperationCall { name: operation.name.to_string(), arguments }
    }

    fn selector(&mut self) -> Selector {
        match self.below(9) {
            0 => Selector::Leader,
            1 => Selector::OldLeader,
            2 => Selector::Follower,
            3 => Selector::Majority,
            4 => Selector::Random,
            5 => Selector::All,
            _ => {
                let (a, b) = self.ends();
                Selector::Names(if self.coin() { vec![a] } else { vec![a, b] })
            }
        }
    }

    /// A short string of characters that are awkward for the lexer.
    fn text(&mut self) -> String {
        let letters = ['a', 'B', ' ', '#', '"', '\\', '“', '”', '→', 'ß', '|', '-', '>', '🜁', '\''];
        (0..self.below(12)).map(|_| *self.pick(&letters)).collect()
    }

    fn event(&mut self) -> EventName {
        let own = self.pick(RAFT.events).name;
        let name = self.pick(&[own, "crash", "heal", "give-up"]).to_string();
        EventName { name, of: self.maybe(Self::server).map(Into::into) }
    }

    fn check(&mut self) -> String {
        if self.below(8) == 0 {
            return "linearizable".to_string();
        }
        check_words(self.pick(RAFT.checks).plain)
    }

    fn property(&mut self) -> Property {
        match self.below(7) {
            0 => Property::Check(self.check()),
            1 => Property::Leader(self.maybe(Self::server).map(Into::into)),
            2 => Property::NoLeader,
            3 => Property::Committed(self.below(1_000) as u64),
            4 => Property::Progress,
            // In a goal, `answered 0` is read as no property at all.
            5 => Property::Answered(1 + self.below(1_000) as u64),
            _ => Property::Field {
                node: self.node(),
                field: self.pick(&["term", "log", "role"]).to_string(),
                value: FieldValue::Is(Literal::parse(
                    self.pick::<&str>(&["2", "1 1 2", "leader", "-", "at large", "1 | 2"]),
                )),
            },
        }
    }

    fn expectation(&mut self) -> Expectation {
        match self.below(4) {
            0 => Expectation::Finally(self.property()),
            1 => Expectation::At(self.property(), self.us()),
            2 => Expectation::Within(self.property(), self.us(), self.event()),
            _ => Expectation::Violated(self.check(), self.maybe(Self::us)),
        }
    }

    pub(crate) fn action(&mut self) -> Action {
        match self.below(29) {
            0 => Action::Crash(self.selector()),
            1 => Action::Kill(self.selector()),
            2 => Action::Restart(self.selector()),
            3 => Action::Pause(self.selector(), self.maybe(Self::us)),
            4 => Action::Resume(self.selector()),
            5 => {
                let (a, b) = self.ends();
                Action::Cut { a, b, both: self.coin() }
            }
            6 => Action::Heal(self.maybe(Self::ends)),
            7 => Action::Partition(vec![
                Selector::of([Name { prefix: 'n', number: 1 }]),
                Selector::Majority,
            ]),
            8 => Action::Partition(vec![self.selector(), Selector::Leader]),
            9 => Action::Drift(self.selector(), self.below(1_000_001) as i32 - 500_000),
            10 => Action::Timeout(self.selector()),
            11 => Action::Request(self.client(), self.call()),
            12 | 13 => Action::Fate(self.fate(), self.message()),
            14 => Action::Deliver(self.message()),
            15 => Action::Say(self.caption()),
            16 => Action::Suspend(self.selector(), self.maybe(Self::us)),
            17 => Action::Slow(self.selector(), self.us(), self.maybe(Self::us)),
            18 => Action::Wipe(self.selector()),
            19 => self.disk(),
            20 => {
                let (a, b) = self.ends();
                Action::Clog { a, b, both: self.coin(), span_us: self.maybe(Self::us) }
            }
            21 => Action::Network(self.maybe(Self::link), self.link_setting()),
            22 => Action::Step(self.selector(), self.signed()),
            23 => Action::Slew(self.selector(), self.signed(), 1 + self.below(500_000) as u32),
            24 => Action::Slew(self.selector(), self.signed(), 500),
            25 => Action::Tell(self.selector(), self.command("transfer", 1)),
            26 => {
                let count = self.below(3);
                Action::Tell(self.selector(), self.command("members", 1 + count))
            }
            27 => Action::HealCore,
            _ => match self.below(3) {
                0 => Action::Adversary(Adversary::Off),
                1 => Action::Adversary(Adversary::Patient),
                _ => Action::Adversary(Adversary::Within(1 + self.us())),
            },
        }
    }

    fn caption(&mut self) -> Caption {
        let (text, under) = (self.text(), self.maybe(Self::text));
        if under.is_some() || self.coin() {
            return Caption { text, under, ..Caption::default() };
        }
        let answers: Vec<String> =
            (0..2 + self.below(2)).map(|k| format!("{k} {}", self.text())).collect();
        let bears_out = answers.last().cloned();
        let question = Some(Question { text: self.text(), answers });
        Caption { text, under, question, bears_out }
    }

    fn goal(&mut self) -> Goal {
        let text = self.text();
        let reached = match self.expectation() {
            Expectation::Violated(check, _) => Reached::Violated(check),
            Expectation::Finally(property) | Expectation::At(property, _) => {
                Reached::Holds(property, None)
            }
            Expectation::Within(property, _, event) => {
                Reached::Holds(property, Some((1 + self.below(9) as u32, event)))
            }
        };
        Goal { text, reached }
    }

    fn command(&mut self, name: &str, count: usize) -> CommandCall {
        let arguments = (0..count).map(|_| CommandValue::Node(self.server())).collect();
        CommandCall { name: name.to_string(), arguments }
    }

    fn timing(&mut self) -> Timing {
        match self.below(3) {
            0 => Timing::Asynchronous,
            1 => Timing::Partial { bound_us: 1 + self.us(), gst_us: self.us() },
            _ => Timing::Synchronous { bound_us: 1 + self.us() },
        }
    }

    fn signed(&mut self) -> i64 {
        let us = self.us() as i64;
        if self.coin() { -us } else { us }
    }

    fn disk(&mut self) -> Action {
        let fault = match self.below(8) {
            0 => DiskFault::Lies,
            1 => DiskFault::Fails,
            2 => DiskFault::Full,
            3 => DiskFault::Tears,
            4 => DiskFault::Slow(self.us()),
            5 => DiskFault::Corrupts(0),
            6 => DiskFault::Corrupts(1 + self.below(1_000_000) as u64),
            _ => DiskFault::Sound,
        };
        let is_instant = matches!(fault, DiskFault::Corrupts(_) | DiskFault::Sound);
        let span_us = if is_instant { None } else { self.maybe(Self::us) };
        Action::Disk(self.selector(), fault, span_us)
    }

    fn link_setting(&mut self) -> LinkSetting {
        match self.below(6) {
            0 => {
                let spread = *self.pick(&[Spread::Uniform, Spread::Normal, Spread::Heavy]);
                LinkSetting::Latency(self.range(), spread)
            }
            1 => LinkSetting::Loss(self.ppm()),
            2 => LinkSetting::Duplicate(self.ppm()),
            3 => LinkSetting::Reorder(self.ppm()),
            4 => LinkSetting::Bandwidth(
                *self.pick(&[0, 1, 999, 1_000, 64_000, 1_500_000, 3_000_000]),
            ),
            _ => LinkSetting::Fifo(self.coin()),
        }
    }

    fn chaos(&mut self) -> Chaos {
        let mut kinds: Vec<ChaosKind> = CHAOS.iter().map(|(_, kind)| *kind).collect();
        kinds.retain(|_| self.coin());
        let (one, other) = (self.us(), self.us());
        Chaos {
            seed: self.maybe(Self::next),
            intensity: 1 + self.below(10) as u8,
            kinds,
            keep_majority: self.coin(),
            beyond_model: self.coin(),
            from_us: if self.coin() { one.min(other) } else { 0 },
            until_us: self.coin().then_some(one.max(other) + 1),
        }
    }

    /// A line that a scenario may have more than once.
    fn kind(&mut self) -> Kind {
        match self.below(8) {
            0 => Kind::Blank,
            1 => Kind::Fate { fate: self.fate(), message: self.message() },
            2 => Kind::When {
                event: self.event(),
                again: self.coin(),
                by_us: self.maybe(Self::us),
                then: self.action(),
            },
            3 => Kind::Expect(self.expectation()),
            4 => Kind::Always(self.property()),
            5 => Kind::Never(self.property()),
            6 => Kind::Goal(self.goal()),
            _ => Kind::At { time_us: self.us(), action: self.action() },
        }
    }

    /// The lines that a scenario may have only once. Each optional one is left out half of the
    /// time.
    fn header(&mut self) -> Vec<Kind> {
        let bug = |random: &mut Self| random.pick(RAFT.bugs).name.to_string();
        let mut kinds = vec![
            Kind::Protocol(ProtocolLine::new("raft", self.maybe(bug).as_slice())),
            Kind::Nodes(9),
        ];
        for number in 1..=3 {
            let every_us = self.maybe(|random| 1_000 + random.us());
            let count = if every_us.is_some() { 1 + self.below(3) } else { 0 };
            kinds.push(Kind::Client {
                name: Name { prefix: 'c', number },
                at: self.maybe(Self::server),
                every_us,
                operations: (0..count).map(|_| self.call()).collect(),
            });
        }
        let mut optional = vec![
            Kind::Title(self.text()),
            Kind::Seed(self.next()),
            Kind::Network {
                link: None,
                setting: LinkSetting::Latency(self.range(), Spread::Uniform),
            },
            Kind::Network { link: Some(self.link()), setting: self.link_setting() },
            Kind::Network { link: None, setting: LinkSetting::Loss(self.ppm()) },
            Kind::Network { link: None, setting: LinkSetting::Duplicate(self.ppm()) },
            Kind::Network {
                link: None,
                setting: LinkSetting::Bandwidth(1 + self.below(10_000) as u64),
            },
            Kind::Network { link: None, setting: LinkSetting::Fifo(true) },
            Kind::Chaos(self.chaos()),
            Kind::Disk(self.range()),
            Kind::Timing(self.timing()),
            Kind::Failures(if self.coin() { Failures::CrashStop } else { Failures::CrashRecovery }),
            Kind::Set {
                node: None,
                name: "batch".to_string(),
                value: Value::Count(1 + self.next() % 1_000),
            },
            Kind::Set {
                node: None,
                name: "election-timeout".to_string(),
                value: Value::Duration(Range { low: 1_000 + self.us() / 1_000, high: 10_000_000 }),
            },
            Kind::Set {
                node: None,
                name: "pre-vote".to_string(),
                value: Value::Word("on".to_string()),
            },
            Kind::Log { node: self.server(), terms: vec![1, 1, 4] },
            Kind::End(self.us()),
        ];
        optional.retain(|_| self.coin());
        kinds.extend(optional);
        kinds
    }

    /// A scenario that the parser must accept.
    pub(crate) fn scenario(&mut self) -> Scenario {
        let mut kinds = self.header();
        for _ in 0..self.below(30) {
            let at = self.below(kinds.len() + 1);
            let kind = self.kind();
            kinds.insert(at, kind);
        }
        let comment = |random: &mut Self| match random.below(6) {
            0 => Some(random.text().trim().to_string()),
            1 => Some(format!("{} times", random.below(9))),
            _ => None,
        };
        let statements =
            kinds.into_iter().map(|kind| Statement { kind, comment: comment(self) }).collect();
        Scenario { statements }
    }

    /// Applies one to six small mutations to the text.
    pub(crate) fn mutate(&mut self, text: &str) -> String {
        let mut chars: Vec<char> = text.chars().collect();
        for _ in 0..1 + self.below(6) {
            self.mutate_once(&mut chars);
        }
        chars.into_iter().collect()
    }

    fn mutate_once(&mut self, chars: &mut Vec<char>) {
        const CHARACTERS: &[char] = &[
            ' ', '\n', '\r', '\t', '"', '“', '”', '\\', '#', '|', ':', ',', '-', '>', '→', '—',
            '.', '…', '{', '}', '0', '9', 'n', 'c', '1', '%', 'é', '🜁', '\u{0}', '\u{a0}',
            '\u{feff}', '\u{301}', 'İ',
        ];
        const WORDS: &[&str] = &[
            "at",
            "n1",
            "->",
            "--",
            "20ms..",
            "99999999999999999999",
            "when",
            "say \"",
            "#4",
            "or",
            "by",
            "0",
            "expect",
            "1e9ms",
            "-1ppm",
            "leader",
            "client c1",
            "protocol",
            "nodes 0",
            "\r\n",
            "within 1s of",
        ];
        let at = self.below(chars.len() + 1);
        let end = (at + self.below(12)).min(chars.len());
        match self.below(8) {
            0 => drop(chars.drain(at..end)),
            1 => chars.insert(at, *self.pick(CHARACTERS)),
            2 => {
                let again: Vec<char> = chars[at..end].to_vec();
                chars.splice(at..at, again);
            }
            3 if at + 1 < chars.len() => chars.swap(at, at + 1),
            4 => drop(chars.splice(at..at, self.pick(WORDS).chars())),
            5 => self.move_line(chars),
            6 if at < chars.len() => chars[at] = *self.pick(CHARACTERS),
            _ => chars.truncate(at.max(chars.len() / 2)),
        }
    }

    /// Copies or moves a random line to a random position.
    fn move_line(&mut self, chars: &mut Vec<char>) {
        let text: String = chars.iter().collect();
        let mut lines: Vec<&str> = text.split('\n').collect();
        let from = self.below(lines.len());
        let line = if self.coin() { lines[from] } else { lines.remove(from) };
        let to = self.below(lines.len() + 1);
        lines.insert(to, line);
        *chars = lines.join("\n").chars().collect();
    }
}
