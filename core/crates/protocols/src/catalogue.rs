//! The scenarios in the protocols' folders, which the build script collects. There are none
//! without the feature `catalogue`.

/// One scenario of the catalogue.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct Entry {
    /// Under which heading it is offered.
    pub tab: &'static str,
    /// In links and on command lines; also the name of its file.
    pub name: &'static str,
    /// What a person reads first.
    pub title: &'static str,
    /// What one understands after it, in one sentence.
    pub about: &'static str,
    /// The scenario.
    pub text: &'static str,
    /// The one that plays when nothing was asked for; there is exactly one.
    pub hero: bool,
}

/// What a scenario's file has beyond its [`Entry`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct File {
    /// The scenario's name.
    pub name: &'static str,
    /// The protocol's folder. The file is `FOLDER/scenarios/NAME.hb`.
    pub folder: &'static str,
    /// Terms that a search finds it by, separated by commas.
    pub keywords: &'static str,
    /// The digest that its run must have.
    pub digest: &'static str,
}

/// All scenarios, in the order in which they are offered.
pub const CATALOGUE: &[Entry] = &include!(concat!(env!("OUT_DIR"), "/entries.rs"));

/// Their files, in the same order.
pub const FILES: &[File] = &include!(concat!(env!("OUT_DIR"), "/files.rs"));
