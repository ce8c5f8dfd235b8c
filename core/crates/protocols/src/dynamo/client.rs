//! A client, which sends one operation at a time to a coordinator. It remembers the versions that
//! it has seen of each key, and sends them as the context of its next write (§4.3). By default it
//! does not retry, because a retry at another coordinator may write twice.

use super::declare::State;
use super::message::{Message, Record};
use super::object::{Dot, Object, Seen};
use super::{Config, Node, Timer};
use crate::kit::*;
use crate::machine::{Answer, Command};
use litemap::LiteMap;

type Context<'a> = crate::kit::Context<'a, Node>;

/// A client's state, all of which is lost in a crash.
#[derive(Clone, Debug, Hash)]
pub struct Client {
    pub(super) config: Rc<Config>,
    /// The coordinator that it currently uses.
    pub(super) target: NodeId,
    /// The context for its next write of each key.
    pub(super) seen: LiteMap<Text, Seen>,
    pub(super) open: Option<(RequestId, Command)>,
    /// The last reply: the write's dot if it was a write, and the object that was returned.
    pub(super) told: Option<(Option<Dot>, Object)>,
    /// The result of its last operation, or `None` while one is in progress.
    answer: Option<Answer>,
    tries: u32,
    queue: Vec<(RequestId, Command)>,
}

impl Actor<Node> for Client {
    const ROLE: Role = Role::Client;

    fn boot(config: &Rc<Config>, _: Disk<Record>, cx: &mut Context) -> Result<Self, BootError> {
        let (config, target) = (config.clone(), first_server(cx, &config.first_servers, 0));
        let (seen, queue) = (LiteMap::new(), Vec::new());
        Ok(Client { config, target, seen, open: None, told: None, answer: None, tries: 0, queue })
    }

    /// Queues an operation, and starts it if the client is idle.
    fn on_request(&mut self, id: RequestId, command: &Command, cx: &mut Context) {
        self.queue.push((id, command.clone()));
        if self.open.is_none() {
            self.start_next(cx);
        }
    }

    /// Completes the current operation when the coordinator's reply arrives.
    fn on_message(&mut self, _from: NodeId, message: &Message, cx: &mut Context) {
        let (id, dot, object) = match message {
            Message::Written(id, dot, object) => (id, Some(*dot), object),
            Message::Found(id, object) => (id, None, object),
            _ => return,
        };
        let Some((_, command)) = self.open.take_if(|(open, _)| open == id) else { return };
        self.update_context(command.key(), object);
        self.told = Some((dot, object.clone()));
        let answer = match (&command, message) {
            (Command::Get(_), Message::Found(..)) => Answer::Value(object.answer()),
            _ => Answer::Done,
        };
        self.answer = Some(answer.clone());
        cx.reply(*id, answer, WriteId::NONE);
        cx.cancel_timer(Timer::Retry);
        self.start_next(cx);
    }

    /// Retries at the next server, or gives up with an unknown outcome. Either way the client
    /// switches coordinator, because the silent one may be down.
    fn on_timer(&mut self, _timer: Timer, cx: &mut Context) {
        let Some((id, _)) = &self.open else { return };
        self.target = NodeId((self.target.0 + 1) % cx.servers().max(1));
        if self.tries >= self.config.tries {
            cx.give_up(*id);
            self.open = None;
            self.start_next(cx);
            return;
        }
        self.ask(cx);
    }

    fn status(&self) -> NodeStatus {
        State::Client.status()
    }

    fn inspect(&self) -> Inspection<Timer> {
        let answer = self.answer.as_ref().map_or("none".to_string(), Answer::to_string);
        Inspection::default().field("speaks to", server_name(self.target)).field("answer", answer)
    }

    fn heap_size(&self, _later: Option<&Self>) -> usize {
        let told = self.told.as_ref().map_or_default(|(_, object)| object.bytes());
        size_of_val(&*self.queue) + self.seen.len() * size_of::<(Text, Seen)>() + told
    }
}

impl Client {
    /// Adds the object's versions to the key's context, so that the next write supersedes them.
    fn update_context(&mut self, key: &Text, object: &Object) {
        match self.seen.get_mut(key) {
            Some(seen) => seen.merge(&object.context()),
            None => drop(self.seen.insert(key.clone(), object.context())),
        }
    }

    fn start_next(&mut self, cx: &mut Context) {
        if self.queue.is_empty() {
            return;
        }
        self.open = Some(self.queue.remove(0));
        (self.answer, self.tries) = (None, 0);
        self.ask(cx);
    }

    fn ask(&mut self, cx: &mut Context) {
        let Some((id, command)) = &self.open else { return };
        let message = match command {
            Command::Put(key, value) => {
                let seen = self.seen.get(key).cloned().unwrap_or_default();
                Message::Put(*id, key.clone(), value.clone(), seen)
            }
            command => Message::Get(*id, command.key().clone()),
        };
        self.tries += 1;
        cx.send(self.target, message, WriteId::NONE);
        cx.set_timer(Timer::Retry, self.config.retry_us);
    }
}
