//! How things stand: how many files there are, and whether their blocks can be read.

use super::FileSystem;
use crate::common::explain::situation::{have, number_of, stopped};
use crate::kit::*;
use alloc::format;

pub(super) fn of(view: &WorldView<FileSystem>) -> Situation {
    let disks = &view.checker().disks;
    let namespace = &disks.namespace;
    let serving =
        || namespace.complete_blocks().map(|(id, _)| disks.serving(id, view.kernel()).len());
    let missing = serving().filter(|count| *count == 0).count() as u64;
    let files = format!(
        "the file system has {} in {}",
        number_of(namespace.files.len() as u64, "file"),
        number_of(namespace.blocks.len() as u64, "block")
    );
    let situation = match serving().min() {
        _ if namespace.files.is_empty() => Situation::new("the file system has no files"),
        None => Situation::new(files),
        Some(0) => {
            Situation::new(format!("{} no replica that can be read", have(missing, "block")))
                .and(files)
        }
        Some(least) => Situation::new(files).and(format!(
            "every complete block has at least {}",
            number_of(least as u64, "readable replica")
        )),
    };
    situation.stuck("no file can be opened", view.services().find_map(|id| stopped(view, id)))
}
