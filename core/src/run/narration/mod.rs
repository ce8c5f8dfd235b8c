//! Narrates a run from its own events, wherever the scenario has no caption that is known to be
//! true. Nothing is computed until a player asks for it.

mod actions;
pub(super) mod caption_pins;
mod circumstances;
pub(super) mod cite;
mod commentary;
pub(super) mod names;
mod narrator;
mod outcome;
#[cfg(test)]
mod outcome_tests;
mod phrases;
mod repeats;
mod sentences;
mod table;
#[cfg(test)]
mod tests;
mod updates;

use super::{Beat, Run};
use crate::declare::CheckKind;
use crate::world::TraceEventKind;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use happens_before_primitives::order::CompactSort;
use happens_before_sim::design::Period;
use names::Roles;
use narrator::Narrator;
pub(super) use phrases::Phrases;
use table::Table;

/// The narration so far. It is dropped when the scenario changes.
#[derive(Default)]
pub(super) struct NarrationCache(Option<Narrator>);

impl Run {
    /// The captions to show up to the cursor. They are the scenario's own [beats](Run::beats) as
    /// long as those are true of this run. After an edit, or if there are none, the run is narrated
    /// from its events. Those captions have the line 0.
    ///
    /// ```
    /// use happens_before::run::Run;
    ///
    /// let mut run = Run::new("protocol raft\nat 50ms crash n2").expect("a valid scenario");
    /// run.seek(50_000);
    /// assert_eq!(run.story().pop().expect("a caption").text, "n2 crashes.");
    /// ```
    #[doc(hidden)]
    pub fn story(&self) -> Vec<Beat> {
        let mut story = self.beats().0;
        story.retain(|beat| beat.line > 0);
        let Some(from_us) = self.narrated_from(&story).filter(|&it| it <= self.now_us) else {
            return story;
        };
        let mut cache = self.narration.borrow_mut();
        cache.0.take_if(|narrator| narrator.from_us != from_us);
        let narrator = cache.0.get_or_insert_with(|| Narrator::new(self, from_us));
        let is_written = |time| story.binary_search_by_key(&time, |beat| beat.time).is_ok();
        let mut narrated: Vec<Beat> =
            narrator.beats(self).filter(|beat| !is_written(beat.time)).cloned().collect();
        if self.ended() && !is_written(self.now_us) {
            narrated.push(beat(self.now_us, 0, narrator.roles.apply(outcome::closing(self))));
        }
        let mut ordered: Vec<(usize, Beat)> =
            story.into_iter().chain(narrated).enumerate().collect();
        ordered.order_by_key(|(index, beat)| (beat.time, *index));
        ordered.into_iter().map(|(_, beat)| beat).collect()
    }

    /// The story for a reader who has no picture. It has the scenario's own captions too, but the
    /// narration goes on between them. Within an instant, a cause comes before its effect. Where a node
    /// repeats itself, the last event of that kind says how many others are left out.
    #[doc(hidden)]
    pub fn whole_story(&self) -> Vec<Beat> {
        use TraceEventKind::{Answer, Exit, GiveUp, Line};
        let mut story = self.beats().0;
        story.retain(|beat| beat.line > 0);
        let [narrated, summaries] = Narrator::whole(self);
        let told = |beat: &Beat| {
            let kind = self.event(beat.event).filter(|_| beat.event > 0).map(|it| it.what);
            match kind {
                // Nothing else gives the reason.
                Some(Exit) => {
                    let text = format!("{} {}", beat.text, beat.under).trim_end().into();
                    Some(Beat { text, under: String::new(), ..beat.clone() })
                }
                // A caption stands for the protocol's events at its instant, but need not say what
                // the scenario has done or what a client has got.
                Some(Line | Answer | GiveUp) => Some(beat.clone()),
                _ => story
                    .binary_search_by_key(&beat.time, |it| it.time)
                    .is_err()
                    .then(|| beat.clone()),
            }
        };
        let narrated: Vec<Beat> = narrated.iter().filter_map(told).chain(summaries).collect();
        let mut ordered: Vec<(usize, Beat)> =
            narrated.into_iter().chain(story).enumerate().collect();
        ordered.order_by_key(|(index, beat)| (beat.time, beat.event, *index));
        ordered.into_iter().map(|(_, beat)| beat).collect()
    }

    /// How things stand at the cursor, in a few sentences.
    #[doc(hidden)]
    pub fn situation(&self) -> String {
        let (text, under) = Roles::new(self, &self.narration_table()).apply(outcome::closing(self));
        format!("{text} {under}").trim_end().into()
    }

    /// A few sentences for the report on a finished run, if a fault keeps it from making progress or
    /// its clients have had no answer for long. A design has [a diagnosis](Run::diagnose_design) instead.
    pub fn stall(&self) -> Option<String> {
        outcome::stall(self).map(|it| self.with_display_names(&it))
    }

    /// Whether the [story](Run::story)'s narrated caption at this time is about a design's damaged data.
    #[doc(hidden)]
    pub fn narrates_damage_at(&self, time_us: u64) -> bool {
        if self.ended() && time_us == self.now_us {
            return self.diagnose_design(Period::Recent).is_some_and(|it| it.damage.is_some());
        }
        let cache = self.narration.borrow();
        let commentary = cache.0.as_ref().and_then(|it| it.commentary.as_ref());
        commentary.is_some_and(|it| it.damage_times_us.contains(&time_us))
    }

    /// When the written captions stop covering the run, given those that have been shown.
    fn narrated_from(&self, shown: &[Beat]) -> Option<u64> {
        self.index.captions.covered_until(|| {
            let is_silent = |time_us: &u64| shown.iter().all(|beat| beat.time != *time_us);
            self.index.lines.fault_times(&self.world).find(is_silent)
        })
    }

    /// What has gone wrong if the check with this plain name is violated, such as "Two leaders
    /// share a term". It has no full stop.
    #[doc(hidden)]
    pub fn failure_of(&self, check: &str) -> String {
        let declared = self.declaration().checks.iter().find(|known| known.plain == check);
        let written = self.narration_table().failures.into_iter().find(|it| it.0 == check);
        match (written, declared.map(|check| check.kind())) {
            (Some((_, failure)), _) => failure.into(),
            (None, Some(CheckKind::Assertions)) => "An assertion has failed".into(),
            (None, Some(CheckKind::Linearizability)) => "The history is not linearizable".into(),
            (None, _) => format!("The check “{check}” has failed"),
        }
    }

    /// The lines of the protocol's [narration](crate::world::Protocol::narration) that cannot be
    /// read and are ignored, as (line, why).
    #[doc(hidden)]
    pub fn narration_mistakes(&self) -> Vec<(u32, String)> {
        self.narration_table().mistakes
    }

    fn narration_table(&self) -> Table {
        Table::parse(self.world.members.narration(), self.declaration())
    }
}

fn beat(time: u64, event: u32, (text, under): sentences::Sentences) -> Beat {
    let (question, answers, bears_out) = Default::default();
    Beat { time, line: 0, text, under, event, question, answers, bears_out }
}
