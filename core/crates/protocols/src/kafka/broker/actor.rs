//! Connects a broker to the simulator, and says how it is shown.

use super::{Broker, Role};
use crate::kafka::declare::State;
use crate::kafka::{Config, Message, Node, Record, Timer};
use crate::kit::*;

impl Actor<Node> for Broker {
    fn boot(
        config: &Rc<Config>,
        disk: Disk<Record>,
        cx: &mut Context<Node>,
    ) -> Result<Self, BootError> {
        Broker::boot(config, disk, cx)
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context<Node>) {
        Broker::on_message(self, from, message, cx);
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context<Node>) {
        Broker::on_timer(self, timer, cx);
    }

    fn on_synced(&mut self, upto: WriteId, cx: &mut Context<Node>) {
        self.on_durable(upto, cx);
    }

    fn status(&self) -> NodeStatus {
        self.state().in_epoch(self.partition.epoch)
    }

    fn inspect(&self) -> Inspection<Timer> {
        let mut shown = self
            .partition
            .inspect(self.replica.machine.short())
            .field("state", self.state().row().name)
            .field("log", self.log.epochs())
            .field("end", self.log.last_index())
            .field("commit", self.mark);
        shown.fields.extend(self.replica.machine.entries());
        let follows = matches!(self.role, Role::Following | Role::Truncating(_));
        Inspection { arc: follows.then_some(Timer::Fetch), ..shown }
    }

    fn stored_value(&self, key: &str) -> Option<Text> {
        self.replica.machine.get(key).cloned()
    }

    fn cells(&self, most: usize) -> Cells {
        self.log.cells(most, self.mark, self.durable)
    }

    fn share_with(&mut self, earlier: &Self) {
        self.log.share(&earlier.log);
    }

    fn heap_size(&self, later: Option<&Self>) -> usize {
        let role = if let Role::Leader(leading) = &self.role { leading.weight() } else { 0 };
        self.log.weight(later.map(|later| &later.log)) + role + self.replica.weight()
    }
}

impl Broker {
    fn state(&self) -> State {
        match self.role {
            Role::Waiting => State::Waiting,
            Role::Truncating(_) => State::Truncating,
            Role::Following => State::Following,
            Role::Leader(_) => State::Leader,
        }
    }
}
