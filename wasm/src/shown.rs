//! What the page has of the picture, so that it is given only what looks otherwise.

use crate::objects::object;
use happens_before::declare::Declaration;
use happens_before::draw::StableHasher;
use happens_before::picture::{self, Group, Picture, Places, Shape};
use happens_before::view::StageView;
use std::hash::Hasher;
use wasm_bindgen::prelude::JsValue;

/// See the file's head.
#[derive(Default)]
pub struct Shown {
    /// The stage that was drawn last.
    stage: Option<StageView>,
    /// By key, the hash of each group.
    groups: Vec<(String, u64)>,
    /// The geometry of the last whole picture.
    places: Option<Places>,
}

impl Shown {
    /// The page takes a whole picture.
    pub fn takes(
        &mut self,
        picture: &Picture,
        stage: StageView,
        declaration: &Declaration,
        shape: Shape,
    ) {
        self.places = Some(picture::places(&stage, declaration, shape));
        let known = |group: &Group| (group.key.to_string(), hash(group));
        self.groups = picture.groups.iter().map(known).collect();
        self.stage = Some(stage);
    }

    /// Groups of this stage that are not what the page has of them; from now on it has these.
    pub fn changes(
        &mut self,
        stage: StageView,
        declaration: &'static Declaration,
        shape: Shape,
    ) -> JsValue {
        let mut groups = match &self.stage {
            Some(before) => picture::changes(before, &stage, declaration, shape),
            None => picture::groups(&stage, declaration, shape),
        };
        self.stage = Some(stage);
        groups.retain(|group| self.is_news(group));
        object(&groups)
    }

    /// Whether the stage that was drawn last has other places or sizes than the last whole picture.
    pub fn is_rearranged(&self, declaration: &Declaration, shape: Shape) -> bool {
        self.stage.as_ref().map(|stage| picture::places(stage, declaration, shape)) != self.places
    }

    fn is_news(&mut self, group: &Group) -> bool {
        let now = hash(group);
        match self.groups.iter_mut().find(|(key, _)| *key == group.key) {
            Some((_, known)) => std::mem::replace(known, now) != now,
            None => {
                self.groups.push((group.key.to_string(), now));
                true
            }
        }
    }
}

fn hash(group: &Group) -> u64 {
    let mut hasher = StableHasher::default();
    hasher.write(group.svg.as_bytes());
    hasher.write(group.label.as_bytes());
    hasher.finish()
}
