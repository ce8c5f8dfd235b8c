//! The former names of items in [`crate::scenario`], so that older programs still compile.
#![allow(deprecated)]

use crate::scenario::{Link, LinkSetting, Scenario};

#[doc(hidden)]
pub(crate) mod ast {
    use crate::scenario::ast::CommandCall;
    #[doc(hidden)]
    pub use crate::scenario::ast::{CommandValue as OrderWord, LinkSetting as Law};

    #[doc(hidden)]
    #[deprecated(note = "renamed to `CommandCall`")]
    pub type OrderCall = CommandCall;
}

#[doc(hidden)]
pub(crate) mod scenario {
    use crate::scenario::{CAPTIONS_MAX, DisabledLine};

    #[deprecated(note = "renamed to `DisabledLine`")]
    pub type Aside = DisabledLine;
    #[deprecated(note = "renamed to `CAPTIONS_MAX`")]
    pub const SPOKEN_MAX: usize = CAPTIONS_MAX;
}

#[doc(hidden)]
impl Scenario {
    #[deprecated(note = "renamed to `initial_link_setting`")]
    pub fn law_at_start(&self, link: Option<Link>, kind: LinkSetting) -> LinkSetting {
        self.initial_link_setting(link, kind)
    }
}
