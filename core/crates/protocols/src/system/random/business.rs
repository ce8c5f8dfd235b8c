//! Random designs with tables: a shop with a stock, a counter, and links that requests create.

use super::{Designer, Invariant};
use crate::kit::{String, Vec};
use alloc::format;
use happens_before_sim::design::PartKind;

impl Designer<'_> {
    pub(super) fn add_business(&mut self) {
        let mut path = self.shared("app", PartKind::Service);
        if self.rng.percent(40) {
            path = format!("{} -> {path}", self.add(PartKind::Balancer));
        }
        self.shared("users", PartKind::Users);
        self.shared("db", PartKind::Database);
        self.shared("cache", PartKind::Cache);
        let is_careful =
            [Invariant::Updates, Invariant::Stock].iter().any(|it| self.promises.contains(it));
        for (table, most) in [("stock", 12), ("likes", 0)] {
            let changes = *self
                .rng
                .pick(&["atomic", "conditional", "plain"][..if is_careful { 2 } else { 3 }]);
            let (keys, initially) = (self.rng.between(1, 3), self.rng.between(most.min(1), most));
            self.draft.put(format!(
                "table {table} in db keys {keys} initially {initially} changes {changes}"
            ));
        }
        self.draft.put("table orders in db");
        self.draft.put("table links in db keys 4");
        let requests = [
            ("buy 45%", "stock"),
            ("restock 10%", "stock"),
            ("like 20%", "likes"),
            ("shorten 10%", "new links"),
            ("visit 15%", "links"),
        ];
        for (request, keys) in requests {
            self.draft.put(format!("request users {request} -> {path} for {keys}"));
        }
        let share = *self.rng.pick(&["", " for 50%"]);
        let buy = self.purchase();
        self.draft.put(format!("on app buy: {buy}"));
        self.draft.put("on app restock: add stock");
        self.draft.put(format!("on app like: add likes{share}"));
        self.draft.put("on app shorten: put links, put cache");
        self.draft.put("on app visit: get cache, else get links replica, fill cache");
    }

    /// Only one commit, with workers that retry all the rest, makes parts agree under every fault.
    fn purchase(&mut self) -> String {
        let is_atomic = self.promises.contains(&Invariant::Agreement);
        match self.rng.between(0, if is_atomic { 3 } else { 6 }) {
            0 => "take stock".into(),
            1 => "take stock with insert orders".into(),
            2 => format!("take stock with insert orders with publish {}", self.add_jobs("work")),
            3 => format!("take stock with publish {}", self.add_jobs("insert orders")),
            4 => format!("take stock, insert orders, publish {}", self.add_jobs("work")),
            _ => {
                let undone =
                    ["orders", "bank", "stock"].into_iter().filter(|_| self.rng.percent(80));
                let undone = Vec::from_iter(undone.map(|it| format!("undo {it}")));
                if !undone.is_empty() {
                    self.draft.put(format!("on app buy failure: {}", undone.join(", ")));
                }
                format!("take stock, {}, insert orders", self.charge())
            }
        }
    }

    fn add_jobs(&mut self, step: &str) -> String {
        let (queue, charge) = (self.add(PartKind::Queue), self.charge());
        let lines = if self.rng.percent(50) {
            [format!("{charge}, {step}")].into()
        } else {
            Vec::from([charge, step.into()])
        };
        for steps in lines {
            let worker = self.add(PartKind::Worker);
            self.draft.put(format!("on {worker} {queue}: {steps}"));
        }
        queue
    }
}
