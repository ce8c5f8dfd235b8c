//! Which function handles what: from each actor's `on_message` and its like, along the branches that
//! name a variant, to the function that such a branch calls.

use super::module::{Branch, Call, Function, Module};
use std::cell::OnceCell;
use std::collections::BTreeMap;
use std::ops::Deref;

/// Calls are followed so deep.
const DEEPEST: usize = 6;

/// A function by its place, and a line of its file, or 0.
pub type Place = (usize, usize);

/// A module, with the indexes for following its calls.
pub struct CallGraph<'a> {
    module: &'a Module,
    /// The functions outside of trait implementations.
    by_name: BTreeMap<&'a str, Vec<usize>>,
    callees: Vec<OnceCell<Vec<usize>>>,
}

impl Deref for CallGraph<'_> {
    type Target = Module;

    fn deref(&self) -> &Module {
        self.module
    }
}

impl CallGraph<'_> {
    pub fn new(module: &Module) -> CallGraph<'_> {
        let mut by_name: BTreeMap<&str, Vec<usize>> = BTreeMap::new();
        for (index, function) in module.functions.iter().enumerate() {
            if function.of_trait.is_empty() {
                by_name.entry(&function.name).or_default().push(index);
            }
        }
        CallGraph { module, by_name, callees: vec![OnceCell::new(); module.functions.len()] }
    }

    /// The functions of these names in `impl Process` and in the actors' `impl Actor`.
    pub fn entries(&self, names: &[&str]) -> Vec<usize> {
        let is_own_actor = |name: &str| {
            self.functions.iter().any(|it| !it.shared && it.of_trait == "Actor" && it.of == name)
        };
        let is_entry = |function: &Function| match function.of_trait.as_str() {
            "Process" | "Actor" if !function.shared => true,
            "Actor" => self.actors.contains(&function.of) && !is_own_actor(&function.of),
            _ => false,
        };
        let all = self.functions.iter().enumerate();
        let found = all.filter(|(_, it)| names.contains(&it.name.as_str()) && is_entry(it));
        found.map(|(place, _)| place).collect()
    }

    /// Who handles the messages of this declared name; empty if that cannot be told.
    pub fn of_message(&self, name: &str, position: usize) -> Vec<Place> {
        let Some(kind) = self.messages.variant(name, position) else { return Vec::new() };
        let message = self.types.get("Message").cloned().unwrap_or_default();
        let own = format!("{message}::");
        let entries = self.entries(&["on_message"]);
        let mut found = Vec::new();
        for (names, _) in self.kinds.iter().filter(|(_, known)| known == kind) {
            let (variants, inner): (Vec<&String>, Vec<&String>) =
                names.iter().partition(|name| name.starts_with(&own));
            let receivers = variants.iter().flat_map(|variant| {
                entries.iter().flat_map(move |&entry| self.receivers(entry, variant))
            });
            // Where the handler looks into the message as the kind's pattern does, take that branch.
            for (function, line) in receivers {
                let places: Vec<Place> =
                    inner.iter().flat_map(|name| self.handlers(function, name)).collect();
                found.extend(if places.is_empty() { vec![(function, line)] } else { places });
            }
        }
        // With one kind of node or one shape of message, a handler need not name a variant.
        let has_one_shape = self.variants.get(&message).is_some_and(|all| all.len() == 1);
        if found.is_empty() && (entries.len() == 1 || has_one_shape) {
            found.extend(entries.iter().map(|&entry| (entry, 0)));
        }
        // A variant that decides no kind itself wraps a message that does.
        if found.is_empty() {
            let variants = self.variants.get(&message).into_iter().flatten();
            let decides = |name: &String| self.kinds.iter().any(|(names, _)| names.contains(name));
            for wrapper in variants.map(|it| format!("{own}{it}")).filter(|it| !decides(it)) {
                found.extend(entries.iter().flat_map(|&entry| self.receivers(entry, &wrapper)));
            }
        }
        once(found)
    }

    /// Like `handlers`, but the kit's client gets whatever `ClientProtocol::reply` or
    /// `stock_client!` names.
    fn receivers(&self, entry: usize, variant: &str) -> Vec<Place> {
        if !self.functions[entry].shared {
            return self.handlers(entry, variant);
        }
        // Any other shared actor passes every message on to its parts.
        if self.functions[entry].of != "Client" {
            return vec![(entry, 0)];
        }
        let is_reply = |it: &Function| it.of_trait == "ClientProtocol" && it.name == "reply";
        let mut branches =
            self.functions.iter().filter(|it| is_reply(it)).flat_map(|it| &it.branches);
        let is_named = branches.any(|branch| branch.names.iter().any(|name| name == variant));
        if is_named || self.client_reply.as_deref() == Some(variant) {
            self.delegates(entry)
        } else {
            Vec::new()
        }
    }

    /// Who handles a timer, such as "Timer::Election": the branches that name it, and actors that
    /// set it and handle their timers without naming them.
    pub fn of_timer(&self, timer: &str) -> Vec<Place> {
        let entries = self.entries(&["on_timer"]);
        let mut found = Vec::new();
        for &entry in &entries {
            let actor = &self.functions[entry].of;
            let methods = self.functions.iter().filter(|it| it.of == *actor);
            let sets_it = methods.flat_map(|it| &it.paths).any(|(path, _)| path == timer)
                || actor == "Client" && self.retry_timer.as_deref() == Some(timer);
            let named = self.handlers(entry, timer);
            found.extend(if named.is_empty() && sets_it { self.delegates(entry) } else { named });
        }
        if found.is_empty() {
            found.extend(entries.iter().flat_map(|&entry| self.delegates(entry)));
        }
        once(found)
    }

    /// Who handles an input that has no variants, given the names that its entry can have.
    pub fn of_input(&self, names: &[&str]) -> Vec<Place> {
        let of_entry = |entry: usize| {
            let durable = self.handlers(entry, "DiskEvent::Durable");
            if durable.is_empty() { self.delegates(entry) } else { durable }
        };
        once(self.entries(names).into_iter().flat_map(of_entry).collect())
    }

    /// The lines that emit the event of this declared name.
    pub fn of_event(&self, name: &str, position: usize) -> Vec<Place> {
        let Some(variant) = self.events.variant(name, position) else { return Vec::new() };
        let event = format!("Event::{variant}");
        let mut found = Vec::new();
        for (place, function) in self.functions.iter().enumerate() {
            let paths = function.paths.iter().filter(|(path, _)| *path == event);
            found.extend(paths.map(|(_, line)| (place, *line)));
        }
        found
    }

    /// Who handles a variant that an entry is given; empty if no branch names it.
    fn handlers(&self, entry: usize, variant: &str) -> Vec<Place> {
        self.follow(entry, variant, DEEPEST, &mut BTreeMap::new())
    }

    /// The same for any function, following at most `depth` calls. Many paths lead to one function,
    /// so `known` keeps the result for each function and depth.
    fn follow(
        &self,
        at: usize,
        variant: &str,
        depth: usize,
        known: &mut BTreeMap<(usize, usize), Vec<Place>>,
    ) -> Vec<Place> {
        if depth == 0 {
            return Vec::new();
        }
        if let Some(found) = known.get(&(at, depth)) {
            return found.clone();
        }
        let names_it = |branch: &&Branch| branch.names.iter().any(|name| name == variant);
        let branches: Vec<&Branch> = self.functions[at].branches.iter().filter(names_it).collect();
        let mut found = Vec::new();
        for branch in &branches {
            let called = branch.only_call.as_ref().map_or_default(|call| self.called(at, call));
            if called.is_empty() {
                found.push((at, branch.line));
            }
            for next in called {
                let inner = self.follow(next, variant, depth - 1, known);
                found.extend(if inner.is_empty() { vec![(next, 0)] } else { inner });
            }
        }
        if branches.is_empty() {
            for &next in self.callees(at) {
                found.extend(self.follow(next, variant, depth - 1, known));
            }
        }
        known.entry((at, depth)).or_insert(once(found)).clone()
    }

    /// All functions that this one may call.
    fn callees(&self, at: usize) -> &[usize] {
        self.callees[at].get_or_init(|| {
            once(self.functions[at].calls.iter().flat_map(|call| self.called(at, call)).collect())
        })
    }

    /// The functions that an entry passes its work to, or else the entry itself. Such a function has
    /// the entry's name, or is all that the entry calls, or belongs to the kit's client.
    fn delegates(&self, entry: usize) -> Vec<Place> {
        let function = &self.functions[entry];
        let is_delegate = |call: &&Call| {
            call.name == function.name
                || function.only_call.as_ref().is_some_and(|only| only.name == call.name)
                || function.shared && call.receiver == "self"
        };
        let calls = function.calls.iter().filter(is_delegate);
        let found: Vec<Place> =
            calls.flat_map(|call| self.called(entry, call)).map(|next| (next, 0)).collect();
        if found.is_empty() { vec![(entry, 0)] } else { found }
    }

    /// Functions of the module that a call may mean: its own before those that it shares, and those
    /// of the receiver's type if its name tells.
    fn called(&self, at: usize, call: &Call) -> Vec<usize> {
        let whose = match call.receiver.as_str() {
            // What a process wants of the world, and what a message says of itself.
            "cx" | "inner" | "message" => return Vec::new(),
            // Of something within: by its name a handler, or a list's `push`.
            "" if !call.name.starts_with("on_") => return Vec::new(),
            "self" | "Self" => self.functions[at].of.to_lowercase(),
            other => other.to_lowercase(),
        };
        let named = self.by_name.get(call.name.as_str()).into_iter().flatten();
        let mut all: Vec<usize> = named.copied().filter(|&index| index != at).collect();
        for better in [&|k: &usize| self.functions[*k].of.to_lowercase() == whose, &|k: &usize| {
            !self.functions[*k].shared
        }] as [&dyn Fn(&usize) -> bool; 2]
        {
            if all.iter().any(better) {
                all.retain(better);
            }
        }
        all
    }
}

/// Each item once, where it first occurs.
fn once<T: PartialEq>(items: Vec<T>) -> Vec<T> {
    let mut found = Vec::new();
    for item in items {
        if !found.contains(&item) {
            found.push(item);
        }
    }
    found
}
