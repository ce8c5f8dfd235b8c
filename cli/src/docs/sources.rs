//! Finds the scenarios below a path: `.hb` files, fenced blocks and `<happens-before>` tags.

use crate::docs::include::{Expanded, Unresolved, expand};
use crate::docs::tags::{Tagged, tagged};
use crate::shared::file::{Limit, TextFile, is_standard};
use crate::shared::input;
use crate::shared::markdown::{self, PageError};
use crate::shared::output::plain;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

/// A scenario and where it is written.
pub struct Found {
    pub file: PathBuf,
    /// Line of the file on which the scenario begins, from 1.
    pub first: u32,
    pub scenario: Result<Expanded, Unresolved>,
    /// The options of its block or tag. A seed among them overrides the scenario's.
    pub options: String,
    /// Whether it is the file in a tag's `src`. Its pins then do not apply, as the seed may differ.
    pub is_named: bool,
}

/// Collects the files below a path, sorted by name. Follows links, but visits no folder twice.
pub fn collect(
    path: &Path,
    files: &mut Vec<PathBuf>,
    seen: &mut BTreeSet<PathBuf>,
) -> std::io::Result<()> {
    if is_standard(path) {
        files.extend(seen.insert(path.to_path_buf()).then(|| path.to_path_buf()));
        return Ok(());
    }
    if !path.is_dir() {
        // A file named on the command line is tested whatever its extension.
        std::fs::metadata(path)?;
        files.push(path.to_path_buf());
        return Ok(());
    }
    if !seen.insert(path.canonicalize()?) {
        return Ok(());
    }
    let entries: std::io::Result<Vec<_>> = std::fs::read_dir(path)?.collect();
    let mut paths: Vec<PathBuf> = entries?.iter().map(std::fs::DirEntry::path).collect();
    paths.sort();
    for path in paths {
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        let skipped = name.starts_with('.') || name == "node_modules" || name == "target";
        if path.is_dir() && !skipped {
            collect(&path, files, seen)?;
        } else if path.is_file() && (is_markdown(&path) || is_html(&path) || is_scenario(&path)) {
            files.push(path);
        }
    }
    Ok(())
}

fn has_extension(path: &Path, wanted: &str) -> bool {
    path.extension().is_some_and(|extension| extension.eq_ignore_ascii_case(wanted))
}

fn is_markdown(path: &Path) -> bool {
    ["md", "mdx", "markdown"].iter().any(|wanted| has_extension(path, wanted))
}

fn is_html(path: &Path) -> bool {
    ["html", "htm"].iter().any(|wanted| has_extension(path, wanted))
}

fn is_scenario(path: &Path) -> bool {
    has_extension(path, "hb")
}

/// Reads a file under the size limit of its kind, or prints an error.
pub fn open(file: &Path) -> Option<TextFile> {
    let limit = match file {
        _ if is_markdown(file) => Limit::MARKDOWN,
        _ if is_html(file) => Limit::HTML,
        _ => Limit::SCENARIO,
    };
    input::open(file, limit)
}

/// The scenarios of a file, in their order. Warns of those that only the site's tool can find.
pub fn scenarios(file: &Path, text: &str) -> Result<Vec<Found>, PageError> {
    let found = |first, scenario, options: &str| {
        let (file, options) = (file.to_path_buf(), options.to_string());
        Found { file, first, scenario, options, is_named: false }
    };
    let in_page = |first, text: &str, options: &str| match expand(text, file, first) {
        Err(Unresolved { line, why, depends_on_site: true }) => {
            warn(file, line, &format!("this scenario is not played: {why}"));
            None
        }
        scenario => Some(found(first, scenario, options)),
    };
    let in_tags = |html: &str| -> Vec<Found> {
        let of = |tag: Tagged| match &tag.file {
            None => in_page(tag.first, &tag.text, &tag.options),
            Some(address) => named(file, &tag, address),
        };
        tagged(html).into_iter().filter_map(of).collect()
    };
    // Standard input has no extension. No line of a scenario begins like a fence.
    let is_fence = |line: &str| ["```", "~~~"].iter().any(|it| line.trim_start().starts_with(it));
    Ok(if is_markdown(file) || is_standard(file) && text.lines().any(is_fence) {
        let blocks = markdown::try_blocks(text)?;
        let has_tags = text.to_ascii_lowercase().contains("<happens-before");
        let mut all = if has_tags { in_tags(&markdown::html(text)) } else { Vec::new() };
        all.extend(blocks.iter().filter_map(|it| in_page(it.first(), &it.content, &it.options)));
        all.sort_by_key(|found| found.first);
        all
    } else if is_html(file) {
        in_tags(text)
    } else {
        vec![found(1, Ok(Expanded::plain(text.to_string(), 1)), "")]
    })
}

/// The scenario file in a tag's `src`, with the tag's options. A path that does not lead from the
/// page to a file is skipped with a warning, because only the site's tool can resolve it.
fn named(page: &Path, tag: &Tagged, address: &str) -> Option<Found> {
    let file = page.parent().unwrap_or(page).join(address);
    if !Path::new(address).is_relative() || !file.is_file() {
        let why =
            format!("this tag is not played, because {address} is not a file next to the page");
        warn(page, tag.first, &why);
        return None;
    }
    let scenario = TextFile::open(&file, Limit::SCENARIO)
        .map(|file| Expanded::plain(file.content, 1))
        .map_err(|error| Unresolved { line: 1, why: error.to_string(), depends_on_site: false });
    Some(Found { file, first: 1, scenario, options: tag.options.clone(), is_named: true })
}

fn warn(page: &Path, line: u32, what: &str) {
    eprintln!("warning: {}", plain(&format!("{}:{line}: {what}", page.display())));
}
