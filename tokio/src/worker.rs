//! The simulator's handle on a node's program, which runs only while the simulator waits for it.

use crate::app::{App, Response};
use crate::machine::{Clocks, Ending, Machine};
use crate::net::{Packet, host_of};
use crate::panics::Panic;
use crate::runtime::{self, Call, Output, Parts};
use crate::{Disk, Network, Tokio, services};
use happens_before_test::library::{WriteId, give_up, resume_panic};
use happens_before_test::{Io, NodeId};
use std::fmt::{self, Debug};
use std::sync::{Arc, mpsc};
use std::time::Duration;
use tokio::sync::mpsc::{UnboundedReceiver, UnboundedSender, unbounded_channel};
use tokio::sync::oneshot;

pub struct Worker<A: App> {
    pub machine: Arc<Machine>,
    pub network: Network,
    pub calls: UnboundedSender<Call>,
    outputs: mpsc::Receiver<Output<A>>,
    responses: UnboundedReceiver<Response>,
    /// The program ends when this is dropped.
    power: Option<oneshot::Sender<()>>,
    /// The method of the program that has been called and has not returned.
    open_method: Option<&'static str>,
    is_stuck: bool,
    disk: Disk,
    /// The ID before that of the first record since the start.
    first_write: WriteId,
}

/// A text whose `Debug` output is the text itself.
#[derive(Clone)]
struct Verbatim(String);

impl Debug for Verbatim {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl<A: App> Worker<A> {
    pub fn spawn(io: &mut Io<Tokio<A>>) -> Worker<A> {
        let programs = services::programs_of(io);
        let names = programs.as_ref().map_or_default(|it| it.names());
        let machine = Machine::new(io, &names, A::CONNECTION_TIMEOUT);
        let (network, disk) = (Network::new(io, machine.clone(), programs), Disk::open(io));
        let ((calls, its_calls), (its_responses, responses)) =
            (unbounded_channel(), unbounded_channel());
        let ((its_outputs, outputs), (power, its_power)) = (mpsc::channel(), oneshot::channel());
        let parts = Parts {
            network: network.clone(),
            disk: disk.clone(),
            calls: its_calls,
            responses: its_responses,
            outputs: its_outputs,
            power: its_power,
        };
        runtime::spawn::<A>(machine.add_thread(), io.random(0..=u64::MAX), parts);
        Worker {
            machine,
            network,
            calls,
            outputs,
            responses,
            power: Some(power),
            open_method: Some("start"),
            is_stuck: false,
            disk,
            first_write: WriteId::NONE,
        }
    }

    /// Lets the program run until it is idle, and passes on all that it has done. Returns its new state, if it has run.
    pub fn run(&mut self, io: &mut Io<Tokio<A>>) -> Option<A::State> {
        self.machine.lock().clocks = Clocks::of(io);
        // A connection that times out now must wake its reader.
        self.send_packets(io);
        if let Ending::Stuck(place) = self.machine.step() {
            self.is_stuck = true;
            let name = self.machine.lock().sockets.addresses.names.get(io.id().index()).cloned();
            give_up(format!("{} {place}", name.unwrap_or_else(|| host_of(io.id()))));
        }
        self.report_news(io);
        self.send_packets(io);
        while let Ok(response) = self.responses.try_recv() {
            match response {
                Response::Reply(request, reply) => io.reply_at_once(request, reply),
                Response::Redirect(request, to) => io.redirect(request, to),
            }
        }
        self.first_write = self.disk.flush(io).unwrap_or(self.first_write);
        self.take_state()
    }

    /// When the program or one of its connections next has something to do by itself.
    pub fn deadline(&self) -> Option<Duration> {
        let kernel = self.machine.lock();
        kernel.threads.deadline().into_iter().chain(kernel.sockets.deadline()).min()
    }

    pub fn receive(&self, from: NodeId, packet: Packet, io: &Io<Tokio<A>>) {
        self.machine.lock().sockets.origins.step = io.step();
        match packet.into_portless() {
            Ok(bytes) => self.network.deliver(from, bytes),
            Err(packet) => self.machine.lock().sockets.receive(from, &packet, io.now()),
        }
    }

    pub fn set_synced(&self, upto: WriteId) {
        self.disk.set_synced(upto.0 - self.first_write.0);
    }

    /// Nothing waits for the disk: the program decides that, with [`Disk::sync`].
    fn send_packets(&self, io: &mut Io<Tokio<A>>) {
        let datagrams = self
            .network
            .take_datagrams()
            .into_iter()
            .map(|(to, it)| (to, Packet::without_ports(it)));
        let packets = self.machine.lock().sockets.take_packets(io.now());
        datagrams.chain(packets).for_each(|(to, packet)| io.send_datagram(to, packet));
    }

    fn report_news(&self, io: &Io<Tokio<A>>) {
        let mut kernel = self.machine.lock();
        let (mut news, mistake) = (std::mem::take(&mut kernel.news), kernel.sockets.mistake.take());
        news.descriptions.append(&mut kernel.sockets.descriptions);
        io.link_step(std::mem::take(&mut kernel.sockets.origins.earlier).into_iter().collect());
        drop(kernel);
        for (name, values) in news.settings {
            io.setting(&name, &Vec::from_iter(values.into_iter().map(Verbatim)));
        }
        String::from_utf8_lossy(&news.log).lines().for_each(|line| io.log(line.trim()));
        if !news.descriptions.is_empty() {
            io.describe_step(news.descriptions.join(" "));
        }
        // The program may have panicked only because of the mistake.
        let mistake = mistake.map(|message| Panic { location: None, message: Some(message) });
        if let Some(Panic { location, message }) = mistake.or(news.failure) {
            resume_panic(location, message.as_deref());
        }
    }

    fn take_state(&mut self) -> Option<A::State> {
        let mut state = None;
        for output in self.outputs.try_iter() {
            match output {
                Output::Asked => self.open_method = Some("state"),
                Output::State(new) => (self.open_method, state) = (None, Some(new)),
            }
        }
        if let Some(method) = self.open_method {
            let message = format!(
                "`App::{method}` waits for a timer, for another node, for the disk or for a lock. Spawn a task \
                 for that, or do it in `operate` or `serve`"
            );
            resume_panic(None, Some(&message));
        }
        state
    }
}

/// A crash. The runtime drops all its tasks, and whatever they send then is lost.
impl<A: App> Drop for Worker<A> {
    fn drop(&mut self) {
        self.machine.lock().threads.are_ending = true;
        self.power = None;
        if !self.is_stuck {
            self.machine.end();
        }
    }
}
