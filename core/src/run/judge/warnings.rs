//! Warnings that change no result: parameters that need another, hidden captions, and mistakes in
//! comments about the picture. A line that keeps a run from passing is in `effects`.

use super::effects::NO_CLIENT;
use crate::language::{Action, CAPTIONS_MAX, Kind, Name, RUN_WORDS, Value};
use crate::run::Run;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use happens_before_primitives::order::CompactSort;

/// The node, the parameter and the value, if a line or its action sets one.
pub(super) fn setting_of(kind: &Kind) -> Option<(Option<Name>, &str, &Value)> {
    let (Kind::Set { node, name, value }
    | Kind::At { action: Action::Set { node, name, value }, .. }
    | Kind::When { then: Action::Set { node, name, value }, .. }) = kind
    else {
        return None;
    };
    Some((*node, name, value))
}

#[doc(hidden)]
impl Run {
    /// Lines that do less than they seem to, as (line, why), in order of lines and as far as is known
    /// at the cursor. Unlike those of [`without_effect`](Run::without_effect), they fail nothing.
    pub fn warnings(&self) -> Vec<(u32, String)> {
        let idle = |(line, kind)| Some((line, self.idle_parameter(kind)?));
        let mut warnings = Vec::from_iter(self.scenario.lines().filter_map(idle));
        warnings.extend(self.default_load_without_client());
        warnings.extend(self.design_warnings());
        warnings.extend(self.too_many_captions());
        let hidden = self.index.captions.hidden(self.world.kernel.events, self.now_us);
        warnings.extend(hidden.map(|line| (line, "written for another run".to_string())));
        for (line, statement) in (1..).zip(&self.scenario.statements) {
            if statement.written_run_note().is_some() && statement.run_note().is_none() {
                let words = RUN_WORDS.map(|(word, ..)| word).join(", ");
                warnings.push((line, format!("“run:” is ignored here; it needs one of {words}")));
            }
        }
        warnings.extend(self.picture_warnings());
        warnings.order_by_key(|(line, _)| *line);
        warnings
    }

    /// Only clients generate the load that a protocol has by default.
    fn default_load_without_client(&self) -> Option<(u32, String)> {
        let declaration = self.declaration();
        let rate = declaration.parameters.iter().find(|parameter| parameter.name == "rate")?;
        let has_default = rate.default.0 > 0 && self.scenario.parameter(rate.name).is_none();
        let lacks_client =
            declaration.roles.len() >= 2 && self.scenario.client_names(declaration).is_empty();
        let (line, _) = self.scenario.protocol_line().filter(|_| has_default && lacks_client)?;
        Some((line, NO_CLIENT.into()))
    }

    fn too_many_captions(&self) -> Option<(u32, String)> {
        let repeats =
            |kind: &Kind| matches!(kind, Kind::When { again: true, then: Action::Say(_), .. });
        let (line, _) = self.scenario.lines().find(|(_, kind)| repeats(kind))?;
        self.index.captions.is_full(self.world.kernel.events).then(|| {
            (line, format!("the limit of {CAPTIONS_MAX} captions is reached, so no more are shown"))
        })
    }

    /// Why a parameter that a line changes does nothing.
    fn idle_parameter(&self, kind: &Kind) -> Option<String> {
        let (_, name, value) = setting_of(kind)?;
        let parameter = self.declaration().parameters.iter().find(|known| known.name == name)?;
        self.unmet_prerequisite(name).filter(|_| value.numbers(parameter) != parameter.default)
    }
}
