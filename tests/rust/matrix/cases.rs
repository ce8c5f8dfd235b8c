//! Generates the cases of the matrix: each fault of the language on each role, with what comes before
//! and after it, under each setting and each bug.

use super::subjects::Subject;
use happens_before::declare::{Declaration, Unit};
use happens_before::draw::Purpose;
use happens_before::faults::FAULTS;
use happens_before::process::Role;
use happens_before::rng::Rng;
use happens_before::run::Run;
use happens_before::world::TraceEventKind;

/// When the run under test ends, and the audit begins.
pub const END_MS: u64 = 6000;
/// The clients' requests are spread over this time.
const WORK_MS: (u64, u64) = (1000, 3400);
/// The auditors are the clients after c1. Each asks another server first.
const AUDITORS: usize = 3;
const READ_GAP_MS: u64 = 600;

/// The faults that stop a process or lose what it has written. Only these are combined with other
/// settings and with an earlier cut, which leaves the node with the only copy of its data.
const DESTRUCTIVE: &[&str] =
    &["crash", "kill", "wipe", "disk lies", "disk fails", "disk tears", "disk corrupts"];

/// What happens to the nodes after their fault has begun.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Aftermath {
    Nothing,
    Crash,
    Restart,
}

/// One cell of the matrix. A seed decides its times and amounts.
#[derive(Clone, Debug)]
pub struct Case {
    /// A `set` line, the end of the `protocol` line that names a bug, or nothing.
    pub variant: String,
    pub fault: &'static str,
    targets: Vec<String>,
    is_cut_off: bool,
    aftermath: Aftermath,
}

/// A protocol's nodes and messages, as a run without faults shows them.
pub struct Cluster {
    subject: &'static Subject,
    declaration: &'static Declaration,
    names: Vec<String>,
    servers: Vec<String>,
    /// The servers and the services.
    machines: Vec<String>,
    /// Each message that was sent during the work: its sender, and how a scenario names it.
    messages: Vec<(String, String)>,
}

/// The scenario of a case, and the lines that continue it with an audit.
pub struct Texts {
    pub scenario: String,
    pub audited: String,
    /// The lines that inject faults, counted from 1, each with the fault's name.
    pub faults: Vec<(u32, &'static str)>,
}

impl Cluster {
    /// Returns `None` if the protocol refuses this variant.
    pub fn new(subject: &'static Subject, variant: &str) -> Option<Cluster> {
        let mut run = Run::new(&format!("{}end {END_MS}ms\n", header(subject, variant, 0))).ok()?;
        run.finish();
        let (names, declaration) = (run.names().to_vec(), run.declaration());
        let with_role = |roles: &[Role]| -> Vec<String> {
            let nodes = names.iter().zip(&run.world().kernel.nodes);
            nodes.filter(|(_, node)| roles.contains(&node.role)).map(|it| it.0.clone()).collect()
        };
        let sends = run.events().iter().filter(|it| it.what == TraceEventKind::Send);
        let messages = sends.filter(|it| it.time_us < WORK_MS.1 * 1000).map(|send| {
            let (from, to) = (&names[send.node.index()], &names[send.peer.index()]);
            let kind = declaration.messages[usize::from(send.sub)].name;
            (from.clone(), format!("{from}->{to} {kind} #{}", send.c))
        });
        Some(Cluster {
            subject,
            declaration,
            servers: with_role(&[Role::Server]),
            machines: with_role(&[Role::Server, Role::Service]),
            messages: messages.collect(),
            names,
        })
    }

    /// The default settings, then every other value of each choice, and every bug.
    pub fn variants(&self) -> Vec<String> {
        let choices = self.declaration.parameters.iter().flat_map(|parameter| {
            let words = if let Unit::Choice(words) = parameter.unit { words } else { &[] };
            let others = (0..).zip(words).filter(|(index, _)| *index != parameter.default.0);
            others.map(|(_, word)| format!("\nset {} {word}", parameter.name))
        });
        let bugs = self.declaration.bugs.iter().map(|bug| format!(" with bug {}", bug.name));
        let own = self.subject.variants.iter().map(|lines| format!("\n{lines}"));
        let others = choices.chain(bugs).chain(own).filter(|_| self.subject.audit.is_some());
        [String::new()].into_iter().chain(others).collect()
    }

    /// Each machine alone, the two ends of the servers, all servers, all machines, and the client.
    fn targets(&self) -> Vec<Vec<String>> {
        let (servers, most) = (&self.servers, self.servers.len() / 2 + 1);
        let mut targets: Vec<Vec<String>> =
            self.machines.iter().map(|it| vec![it.clone()]).collect();
        targets.push(servers[..most.min(servers.len())].to_vec());
        targets.push(servers[servers.len().saturating_sub(most)..].to_vec());
        targets.extend([servers.clone(), self.machines.clone()]);
        targets.extend(self.names.iter().find(|name| *name == "c1").map(|it| vec![it.clone()]));
        targets.sort();
        targets.dedup();
        targets.retain(|it| !it.is_empty());
        targets
    }

    pub fn cases(&self, variant: &str) -> Vec<Case> {
        let mut cases = Vec::new();
        for fault in FAULTS.iter().map(|it| it.word) {
            let is_destructive = DESTRUCTIVE.contains(&fault);
            if !is_destructive && !variant.is_empty() {
                continue;
            }
            let aftermaths: &[_] = if is_destructive && !stops(fault) {
                &[Aftermath::Nothing, Aftermath::Crash, Aftermath::Restart]
            } else {
                &[Aftermath::Nothing, Aftermath::Restart]
            };
            let cuts: &[_] = if is_destructive { &[false, true] } else { &[false] };
            for targets in self.targets() {
                for (&aftermath, &is_cut_off) in
                    aftermaths.iter().flat_map(|it| cuts.iter().map(move |cut| (it, cut)))
                {
                    let (variant, targets) = (variant.to_string(), targets.clone());
                    cases.push(Case { variant, fault, targets, is_cut_off, aftermath });
                }
            }
        }
        cases
    }

    pub fn texts(&self, case: &Case, seed: u64) -> Texts {
        let rng = &mut Rng::new(seed, Purpose::Generate, 0);
        let mut scenario = header(self.subject, &case.variant, seed);
        let mut faults = Vec::new();
        let mut add = |fault: Option<&'static str>, line: String| {
            scenario += &(line + "\n");
            faults.extend(fault.map(|fault| (scenario.lines().count() as u32, fault)));
        };
        // A disk fault must begin before a write to matter, and a wipe after one.
        let latest_ms = if case.fault.starts_with("disk") { WORK_MS.1 } else { WORK_MS.1 + 1000 };
        let fault_ms = rng.between(WORK_MS.0 + 200, latest_ms);
        let (targets, after_ms) = (case.targets.join(" "), fault_ms + rng.between(200, 1200));
        if case.is_cut_off {
            let cut_ms = fault_ms.saturating_sub(rng.between(200, 1500));
            for link in self.links(&case.targets, &self.machines) {
                add(Some("cut"), format!("at {cut_ms}ms cut {}", link.replace("->", "--")));
            }
        }
        let actions = self.actions(case, rng);
        for action in &actions {
            let is_message = matches!(case.fault, "drop" | "hold" | "delay");
            let when = if is_message { String::new() } else { format!("at {fault_ms}ms ") };
            add(Some(case.fault), when + action);
        }
        if case.aftermath != Aftermath::Nothing && !stops(case.fault) {
            add(Some("crash"), format!("at {after_ms}ms crash {targets}"));
        }
        if case.aftermath == Aftermath::Restart {
            add(None, format!("at {}ms restart {targets}", after_ms + 200));
        }
        let audited = format!("{scenario}{}", self.audit_lines(case, &actions));
        Texts { scenario: format!("{scenario}end {END_MS}ms\n"), audited, faults }
    }

    /// The links from the targets to the other nodes among `peers`.
    fn links(&self, targets: &[String], peers: &[String]) -> Vec<String> {
        let others = || peers.iter().filter(|it| !targets.contains(it));
        targets.iter().flat_map(|from| others().map(move |to| format!("{from}->{to}"))).collect()
    }

    fn actions(&self, case: &Case, rng: &mut Rng) -> Vec<String> {
        let targets = case.targets.join(" ");
        let on_links = |word: &str, value: &str| {
            let links = self.links(&case.targets, &self.names).into_iter();
            links.map(|link| format!("{word} {link} {value}").trim_end().to_string()).collect()
        };
        let sent = self.messages.iter().filter(|(from, _)| case.targets.contains(from));
        let sent: Vec<&String> = sent.map(|(_, message)| message).collect();
        let sign = rng.pick(&["", "-"]);
        vec![match case.fault {
            "crash" | "kill" | "wipe" => format!("{} {targets}", case.fault),
            "pause" | "suspend" => format!("{} {targets} for 1500ms", case.fault),
            "slow" => format!("slow {targets} by 100ms for 1500ms"),
            "drift" => format!("drift {targets} {sign}200000ppm"),
            "step" => format!("step {targets} by {sign}5s"),
            "slew" => format!("slew {targets} by {sign}20ms"),
            "disk slow" => format!("disk {targets} slow by 400ms"),
            "disk corrupts" => {
                format!("disk {targets} corrupts {}", rng.pick(&["last", "last", "1", "2"]))
            }
            "disk lies" | "disk fails" | "disk full" | "disk tears" => {
                case.fault.replace(' ', &format!(" {targets} "))
            }
            "partition" => {
                let others = self.machines.iter().filter(|it| !case.targets.contains(it));
                let others: Vec<&str> = others.map(String::as_str).collect();
                if others.is_empty() {
                    return Vec::new();
                }
                format!("partition {targets} | {}", others.join(" "))
            }
            "cut" => return on_links("cut", ""),
            "clog" => return on_links("clog", "for 1500ms"),
            "latency" => return on_links("latency", "400ms"),
            "loss" | "duplicate" | "reorder" => return on_links(case.fault, "40%"),
            "bandwidth" => return on_links("bandwidth", "2KB/s"),
            "order" => return on_links("order", "fifo"),
            "drop" | "hold" | "delay" if sent.is_empty() => return Vec::new(),
            "drop" | "hold" => format!("{} {}", case.fault, rng.pick(&sent)),
            "delay" => format!("delay {} by 900ms", rng.pick(&sent)),
            other => panic!("the matrix has no case for the fault “{other}”"),
        }]
    }

    /// Repairs everything, waits, and lets each auditor make the subject's reads.
    fn audit_lines(&self, case: &Case, actions: &[String]) -> String {
        let everyone = self.names.join(" ");
        let mut repairs = vec!["heal".to_string(), format!("disk {everyone} sound")];
        let on_links = |word: &str, value: &str| {
            let links = self.links(&case.targets, &self.names).into_iter();
            links.map(|link| format!("{word} {link} {value}")).collect()
        };
        repairs.extend::<Vec<String>>(match case.fault {
            "latency" => on_links("latency", "20ms..40ms"),
            "loss" | "duplicate" | "reorder" => on_links(case.fault, "0%"),
            "bandwidth" => on_links("bandwidth", "none"),
            "drift" => vec![format!("drift {everyone} 0ppm")],
            "hold" => actions.iter().map(|it| it.replacen("hold", "deliver", 1)).collect(),
            _ => Vec::new(),
        });
        repairs.push(format!("restart {everyone}"));
        let mut lines: String =
            repairs.iter().map(|it| format!("at {}ms {it}\n", END_MS + 1)).collect();
        let mut time_ms = END_MS + self.subject.settle_ms;
        for read in self.subject.reads {
            for auditor in 0..auditors(self.subject) {
                lines += &format!("at {time_ms}ms c{} {read}\n", auditor + 2);
            }
            time_ms += READ_GAP_MS;
        }
        lines + &format!("end {}ms\n", time_ms + self.subject.settle_ms)
    }
}

fn stops(fault: &str) -> bool {
    matches!(fault, "crash" | "kill" | "wipe")
}

fn auditors(subject: &Subject) -> usize {
    match subject.reads {
        [] => 0,
        _ if subject.has_one_auditor => 1,
        _ => AUDITORS,
    }
}

/// The lines before the faults: the settings, the clients and c1's requests.
fn header(subject: &Subject, variant: &str, seed: u64) -> String {
    let is_set = |line: &&str| {
        line.rsplit_once(' ').is_some_and(|it| variant.contains(&format!("\n{} ", it.0)))
    };
    let lines: String =
        subject.lines.lines().filter(|it| !is_set(it)).map(|it| format!("{it}\n")).collect();
    let mut text = format!("protocol {}{variant}\nseed {seed}\n{lines}", subject.protocol);
    if !subject.requests.is_empty() {
        text += "client c1\n";
    }
    for auditor in 0..auditors(subject) {
        let first =
            if subject.has_one_auditor { String::new() } else { format!(" at n{}", auditor + 1) };
        text += &format!("client c{}{first}\n", auditor + 2);
    }
    let gap_ms = (WORK_MS.1 - WORK_MS.0) / subject.requests.len().max(1) as u64;
    for (index, request) in (0..).zip(subject.requests) {
        text += &format!("at {}ms c1 {request}\n", WORK_MS.0 + index * gap_ms);
    }
    text
}
