//! The catalogue of faults: each one's name in scenarios, what it models in the real world, and
//! whether a protocol tolerates it. Their effects are implemented in [`world`](crate::world).

use crate::declare::Declaration;
use crate::language::{Action, Adversary, ChaosKind, DiskFault, Fate, Kind, LinkSetting, Scenario};

/// One kind of fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Fault {
    /// Its name in scenarios: `pause`, `disk lies`.
    pub word: &'static str,
    /// What it models in the real world.
    pub models: &'static str,
    /// The group that it belongs to in a `chaos` line.
    pub kind: ChaosKind,
}

const fn fault(word: &'static str, kind: ChaosKind, models: &'static str) -> Fault {
    Fault { word, models, kind }
}

/// All kinds of fault.
pub const FAULTS: &[Fault] = &[
    fault(
        "crash",
        ChaosKind::Crash,
        "The machine loses power: a pulled plug, a reset or a kernel panic.",
    ),
    fault(
        "kill",
        ChaosKind::Crash,
        "The process dies but the machine stays up: kill -9, the out-of-memory killer or a bug.",
    ),
    fault(
        "wipe",
        ChaosKind::Crash,
        "The machine comes back with an empty disk: replaced hardware, or a container without \
         its volume.",
    ),
    fault(
        "pause",
        ChaosKind::Pause,
        "The process stops while its clock keeps running: a long garbage collection pause, kill \
         -STOP or CPU starvation.",
    ),
    fault(
        "suspend",
        ChaosKind::Pause,
        "The machine stops, and so do its clocks: a suspended or migrated virtual machine, or a \
         closed laptop.",
    ),
    fault(
        "slow",
        ChaosKind::Pause,
        "Everything takes longer: a noisy neighbour, a throttled CPU or swapping.",
    ),
    fault(
        "partition",
        ChaosKind::Partition,
        "The network splits into groups: a failed switch, a lost route or a broken link between \
         data centres.",
    ),
    fault(
        "cut",
        ChaosKind::Link,
        "A link delivers nothing: an unplugged cable or, in one direction only, a bad firewall \
         rule.",
    ),
    fault(
        "clog",
        ChaosKind::Link,
        "Packets queue up and then arrive all at once: a full buffer, a stalled proxy or TCP \
         after an outage.",
    ),
    fault(
        "latency",
        ChaosKind::Link,
        "Packets take longer: a longer route, a congested link or another continent.",
    ),
    fault(
        "loss",
        ChaosKind::Link,
        "Packets are lost: an overflowing queue, a dirty optical connector or radio interference.",
    ),
    fault(
        "duplicate",
        ChaosKind::Link,
        "A packet arrives twice, because it was retransmitted although the first copy had arrived.",
    ),
    fault(
        "reorder",
        ChaosKind::Link,
        "Packets overtake each other, because of retries or because they take different paths.",
    ),
    fault(
        "bandwidth",
        ChaosKind::Link,
        "A link has low bandwidth, so a large message holds up those behind it.",
    ),
    fault(
        "order",
        ChaosKind::Link,
        "The transport either keeps messages in order, like TCP, or does not, like UDP.",
    ),
    fault("drop", ChaosKind::Link, "This one packet is lost."),
    fault(
        "hold",
        ChaosKind::Link,
        "This one packet is stuck in the network for as long as you like.",
    ),
    fault(
        "delay",
        ChaosKind::Link,
        "This one packet is late, because it is retransmitted or takes a longer route.",
    ),
    fault(
        "drift",
        ChaosKind::Clock,
        "A quartz clock runs fast or slow: by about 50 ppm normally, and by far more when it is \
         hot or emulated.",
    ),
    fault(
        "step",
        ChaosKind::Clock,
        "The wall clock jumps: NTP after an outage, a leap second or someone setting it by hand.",
    ),
    fault("slew", ChaosKind::Clock, "NTP adjusts the wall clock gradually, as adjtime does."),
    fault(
        "disk lies",
        ChaosKind::Disk,
        "The disk reports a sync while the data is still in its cache: a drive without \
         power-loss protection, or a host that ignores flushes.",
    ),
    fault(
        "disk fails",
        ChaosKind::Disk,
        "fsync returns an error and the data is lost: a failing drive or a lost volume.",
    ),
    fault(
        "disk full",
        ChaosKind::Disk,
        "The disk runs out of space: growing logs, another tenant or an overcommitted volume.",
    ),
    fault(
        "disk tears",
        ChaosKind::Disk,
        "A torn write: power fails while a record is half written.",
    ),
    fault(
        "disk slow",
        ChaosKind::Disk,
        "Syncs are slow: a drive that is retrying or collecting garbage, or a throttled volume.",
    ),
    fault(
        "disk corrupts",
        ChaosKind::Disk,
        "A stored record is corrupted: a bad cell, a misdirected write or a firmware bug. Its \
         checksum reveals the damage.",
    ),
];

fn named(word: &str) -> Option<&'static Fault> {
    FAULTS.iter().find(|fault| fault.word == word)
}

/// The name of the fault that a link setting injects, or `None` if the setting switches one off.
fn setting_name(setting: &LinkSetting) -> Option<&'static str> {
    Some(match setting {
        LinkSetting::Loss(0)
        | LinkSetting::Duplicate(0)
        | LinkSetting::Reorder(0)
        | LinkSetting::Bandwidth(0) => return None,
        LinkSetting::Latency(..) => "latency",
        LinkSetting::Loss(_) => "loss",
        LinkSetting::Duplicate(_) => "duplicate",
        LinkSetting::Reorder(_) => "reorder",
        LinkSetting::Bandwidth(_) => "bandwidth",
        LinkSetting::Fifo(_) => "order",
    })
}

fn fate_name(fate: Fate) -> &'static str {
    match fate {
        Fate::Drop => "drop",
        Fate::Hold => "hold",
        Fate::Duplicate => "duplicate",
        Fate::Delay(_) => "delay",
    }
}

impl Action {
    /// The fault that this action injects. Repairs, requests and captions inject none.
    pub fn fault(&self) -> Option<&'static Fault> {
        named(match self {
            Action::Crash(_) => "crash",
            Action::Kill(_) => "kill",
            Action::Wipe(_) => "wipe",
            Action::Pause(..) => "pause",
            Action::Suspend(..) => "suspend",
            Action::Slow(_, by_us, _) if *by_us > 0 => "slow",
            Action::Cut { .. } | Action::CutMessages(..) => "cut",
            Action::Partition(_) | Action::Isolate(_) => "partition",
            Action::Clog { .. } => "clog",
            Action::Drift(_, ppm) if *ppm != 0 => "drift",
            Action::Step(..) => "step",
            Action::Slew(..) => "slew",
            Action::Network(_, setting) => setting_name(setting)?,
            Action::Fate(fate, _) => fate_name(*fate),
            Action::HoldCopy(_) => "duplicate",
            Action::Disk(_, fault, _) => match fault {
                DiskFault::Lies => "disk lies",
                DiskFault::Fails => "disk fails",
                DiskFault::Full => "disk full",
                DiskFault::Tears => "disk tears",
                DiskFault::Slow(_) => "disk slow",
                DiskFault::Corrupts(_) => "disk corrupts",
                DiskFault::Sound => return None,
            },
            _ => return None,
        })
    }
}

impl Kind {
    /// The fault that this line injects, whenever it acts.
    pub fn fault(&self) -> Option<&'static Fault> {
        match self {
            Kind::At { action, .. } | Kind::When { then: action, .. } => action.fault(),
            Kind::Fate { fate, .. } => named(fate_name(*fate)),
            // The initial latency is not a fault.
            Kind::Network { setting: LinkSetting::Latency(..), .. } => None,
            Kind::Network { setting, .. } => named(setting_name(setting)?),
            _ => None,
        }
    }
}

impl Scenario {
    /// Whether one of its lines only makes things harder for the nodes. Unlike [`Kind::fault`], this
    /// is false for a line that restores a link's initial setting, which is a repair.
    pub fn is_fault(&self, kind: &Kind) -> bool {
        match kind {
            Kind::At { action, .. } | Kind::When { then: action, .. } => match action {
                Action::Network(_, LinkSetting::Fifo(true)) => false,
                Action::Network(link, setting) => {
                    action.fault().is_some()
                        && *setting != self.initial_link_setting(link.as_ref(), *setting)
                }
                Action::Adversary(adversary) => *adversary != Adversary::Off,
                Action::Timeout(_) => true,
                _ => action.fault().is_some(),
            },
            Kind::Network { setting: LinkSetting::Fifo(_), .. } => false,
            Kind::Chaos(_) => true,
            _ => kind.fault().is_some(),
        }
    }
}

impl Fault {
    /// Whether a protocol tolerates this fault with the scenario's settings.
    pub fn is_tolerated(&self, declaration: &Declaration, scenario: &Scenario) -> bool {
        self.why_untolerated(declaration, scenario).is_none()
    }

    /// Why a protocol does not tolerate this fault with the scenario's settings, if it does not.
    pub fn why_untolerated(
        &self,
        declaration: &Declaration,
        scenario: &Scenario,
    ) -> Option<&'static str> {
        let mut beyond = declaration.faults.beyond.iter().filter(|it| it.fault == self.word);
        beyond.find(|it| scenario.meets(it.given, declaration)).map(|it| it.because)
    }
}
