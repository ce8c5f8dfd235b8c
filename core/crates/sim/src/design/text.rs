//! Writes a design's values, steps and subjects as a scenario spells them.

use super::{Design, PartId, PartKind, Setting, Subject, Unit};
use crate::values::{Percent, Span};
use alloc::format;
use alloc::string::{String, ToString};

impl Unit {
    /// A value with its unit: `3`, `600/s`, `200ms`, `99.9%` or `lifo`. Only
    /// [`Design::setting_text`] knows the name of a region.
    pub fn text(self, value: u64) -> String {
        match self {
            Unit::Rate => format!("{value}/s"),
            Unit::Duration => Span(value).to_string(),
            Unit::Share => Percent(value.try_into().unwrap_or(u32::MAX)).to_string(),
            Unit::Choice(words) if let Some(word) = words.get(value as usize) => word.to_string(),
            _ => value.to_string(),
        }
    }
}

impl Setting {
    /// A value other than a region, as a `set` line has it. Zero is `off` where it switches
    /// something off.
    pub(crate) fn text(self, value: u64) -> String {
        let is_optional = self.default_for(PartKind::Service) == 0
            && !matches!(self, Setting::Replicas | Setting::Errors);
        match self.unit() {
            unit @ Unit::Choice(_) => unit.text(value),
            _ if value == 0 && is_optional => "off".into(),
            Unit::Rate => value.to_string(),
            unit => unit.text(value),
        }
    }
}

impl Design {
    /// A setting's value as a `set` line has it.
    pub fn setting_text(&self, setting: Setting, value: u64) -> String {
        let region = value.checked_sub(1).filter(|_| setting.unit() == Unit::Region);
        let region = region.and_then(|id| self.parts.get(id as usize));
        region.map_or_else(|| setting.text(value), |region| region.name.clone())
    }

    /// A subject as an `expect` line has it, such as `app->db replica`. It is empty for the whole
    /// system.
    pub fn subject_name(&self, subject: Subject) -> String {
        let name = |id: PartId| &self.parts[id].name;
        match subject {
            Subject::Whole => String::new(),
            Subject::Part(part) => name(part).clone(),
            Subject::Replicas(part) => format!("{} replica", name(part)),
            Subject::Call(from, to) => format!("{}->{}", name(from), name(to)),
            Subject::ReplicaCall(from, to) => format!("{}->{} replica", name(from), name(to)),
            Subject::Requests(request_type) => self.types[request_type].clone(),
        }
    }
}
