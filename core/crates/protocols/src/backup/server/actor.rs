//! Connects a server to the simulator, and says how it is shown.

use super::{Role, Server};
use crate::backup::declare::State;
use crate::backup::{Config, Message, Node, Record, Timer};
use crate::kit::*;

impl Actor<Node> for Server {
    fn boot(
        config: &Rc<Config>,
        disk: Disk<Record>,
        cx: &mut Context<Node>,
    ) -> Result<Self, BootError> {
        Server::boot(config, disk, cx)
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context<Node>) {
        Server::on_message(self, from, message, cx);
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context<Node>) {
        Server::on_timer(self, timer, cx);
    }

    fn on_synced(&mut self, upto: WriteId, cx: &mut Context<Node>) {
        self.on_durable(upto, cx);
    }

    fn status(&self) -> NodeStatus {
        let state = match self.role {
            Role::Backup if self.in_sync => State::Backup,
            Role::Backup => State::Behind,
            Role::Asking(_) => State::Asking,
            Role::Primary(_) => State::Primary,
        };
        state.in_epoch(self.epoch)
    }

    fn inspect(&self) -> Inspection<Timer> {
        let (state, arc) = match self.role {
            Role::Backup => (State::Backup, Some(Timer::Patience)),
            Role::Asking(_) => (State::Asking, Some(Timer::Answers)),
            Role::Primary(_) => (State::Primary, None),
        };
        let mut shown = Inspection::showing(self.replica.machine.short())
            .field("state", state.row().name)
            .field("epoch", self.epoch)
            .field("primary", self.primary.map_or("none".to_string(), server_name))
            .field("in-sync", if self.in_sync { "yes" } else { "no" })
            .field("log", self.log.epochs())
            .field("commit", self.commit)
            .field("applied", self.replica.index);
        if let Role::Primary(progress) = &self.role {
            let matched: Vec<String> = progress.iter().map(|p| p.matched.to_string()).collect();
            shown = shown.field("match", matched.join(" "));
        }
        shown.fields.extend(self.replica.machine.entries());
        Inspection { arc, ..shown }
    }

    fn stored_value(&self, key: &str) -> Option<Text> {
        self.replica.machine.get(key).cloned()
    }

    fn cells(&self, most: usize) -> Cells {
        self.log.cells(most, self.commit, self.durable)
    }

    fn share_with(&mut self, earlier: &Self) {
        self.log.share(&earlier.log);
    }

    fn heap_size(&self, later: Option<&Self>) -> usize {
        let role = match &self.role {
            Role::Backup => 0,
            Role::Asking(answers) => size_of_val(&**answers),
            Role::Primary(progress) => size_of_val(&**progress),
        };
        self.log.weight(later.map(|later| &later.log)) + role + self.replica.weight()
    }
}
