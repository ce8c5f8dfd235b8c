//! Follows the include directives of documentation tools inside a scenario, and remembers where each
//! line came from. Knows mdBook's `{{#include}}`, MkDocs' `--8<--` and VitePress' `<!--@include:-->`.

use crate::shared::file::{Limit, TextFile};
use happens_before::language::SCENARIO_LINES_MAX;
use std::path::{Path, PathBuf};
use std::rc::Rc;

/// How deeply includes may nest. mdBook has the same limit.
const DEPTH_MAX: usize = 10;
/// How many includes one scenario may have in all.
const INCLUDES_MAX: usize = 100;
const SNIPPET: &str = "--8<--";

/// Where a line of a scenario is written.
#[derive(Clone)]
pub struct Origin {
    /// The line of the page that holds it, or that includes it.
    pub line: u32,
    /// The included file and the line in it.
    pub included: Option<(Rc<Path>, u32)>,
}

/// A scenario with its includes replaced by what they name.
pub struct Expanded {
    pub text: String,
    first: u32,
    origins: Vec<Origin>,
}

/// An include that was not followed.
pub struct Unresolved {
    /// The line of the page.
    pub line: u32,
    pub why: String,
}

impl Expanded {
    /// A scenario that begins on line `first` of its file, taken as it is.
    pub fn plain(text: String, first: u32) -> Expanded {
        Expanded { text, first, origins: Vec::new() }
    }

    /// The file in which the `module` line is written: an included one, or else the page.
    pub fn module_source<'a>(&'a self, page: &'a Path) -> &'a Path {
        let module = crate::shared::guests::module_in(&self.text);
        let origin = module.and_then(|(line, _)| self.origins.get(line as usize - 1));
        origin.and_then(|it| it.included.as_ref()).map_or(page, |(file, _)| file)
    }

    /// Where a line of the text, from 1, is written.
    pub fn origin(&self, line: u32) -> Origin {
        let index = line.saturating_sub(1);
        let known = self.origins.get(index as usize).or(self.origins.last());
        known.cloned().unwrap_or(Origin { line: self.first + index, included: None })
    }
}

/// Expands a scenario that begins on line `first` of `page`.
pub fn expand(text: &str, page: &Path, first: u32) -> Result<Expanded, Unresolved> {
    let mut expander =
        Expander { out: Expanded::plain(String::new(), first), includes: 0, bytes: 0 };
    let lines: Vec<(u32, &str)> =
        (first..).zip(text.lines()).take(SCENARIO_LINES_MAX + 1).collect();
    expander.add(&lines, page, None, 0)?;
    Ok(if expander.includes == 0 { Expanded::plain(text.into(), first) } else { expander.out })
}

struct Expander {
    out: Expanded,
    includes: usize,
    bytes: usize,
}

impl Expander {
    /// Adds numbered lines of `file`, which line `via` of the page includes.
    fn add(
        &mut self,
        lines: &[(u32, &str)],
        file: &Path,
        via: Option<u32>,
        depth: usize,
    ) -> Result<(), Unresolved> {
        let shared: Rc<Path> = file.into();
        let mut is_in_list = false;
        for &(number, text) in lines {
            let line = via.unwrap_or(number);
            let trimmed = text.trim();
            // MkDocs also takes a list of files between two markers.
            let is_comment = is_in_list && (trimmed.is_empty() || trimmed.starts_with(';'));
            if trimmed == SNIPPET {
                is_in_list = !is_in_list;
            } else if is_comment || depth > 0 && is_section_marker(trimmed) {
                continue;
            } else if is_in_list {
                self.follow(&Include::new(Tool::MkDocs, trimmed), file, line, depth)?;
            } else if let Some(include) = Include::of(trimmed) {
                self.follow(&include, file, line, depth)?;
            } else if trimmed.starts_with("{%") && trimmed.contains("include") {
                let why = "only the site's template engine can resolve this include, so the block cannot be \
                           tested. Use another kind of include, or test the built page".into();
                return Err(Unresolved { line, why });
            } else {
                self.out.text.extend([text, "\n"]);
                let included = via.map(|_| (shared.clone(), number));
                self.out.origins.push(Origin { line, included });
            }
        }
        Ok(())
    }

    fn follow(
        &mut self,
        include: &Include,
        from: &Path,
        line: u32,
        depth: usize,
    ) -> Result<(), Unresolved> {
        let error = |why: String| Unresolved {
            line,
            why: format!("cannot include {}: {why}", include.path),
        };
        self.includes += 1;
        if depth == DEPTH_MAX || self.includes > INCLUDES_MAX {
            return Err(error(format!(
                "a scenario may have {INCLUDES_MAX} includes, nested {DEPTH_MAX} deep; does a file \
                 include itself?"
            )));
        }
        let path = include.find(from).ok_or_else(|| error("no such file was found".into()))?;
        let file = TextFile::open(&path, Limit::SCENARIO).map_err(|why| error(why.to_string()))?;
        self.bytes += file.content.len();
        Limit::SCENARIO.check(self.bytes).map_err(|why| error(why.to_string()))?;
        let lines = include.select(&file.content);
        let lines = lines.ok_or_else(|| error(format!("it has no part “{}”", include.part)))?;
        self.add(&lines, &path, Some(line), depth + 1)
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Tool {
    MdBook,
    MkDocs,
    VitePress,
}

struct Include<'a> {
    tool: Tool,
    path: &'a str,
    /// A section's name or a range of lines; empty for the whole file.
    part: &'a str,
}

impl<'a> Include<'a> {
    /// The directive that fills this line, if there is one.
    fn of(line: &'a str) -> Option<Include<'a>> {
        let between = |open: &str, word: &str, close: &str| {
            line.strip_prefix(open)?.trim_start().strip_circumfix(word, close)
        };
        let snippet = ["\"", "'"].iter().find_map(|quote| between(SNIPPET, quote, quote));
        (between("{{", "#include", "}}").map(|target| Include::new(Tool::MdBook, target)))
            .or(between("<!--", "@include:", "-->").map(|it| Include::new(Tool::VitePress, it)))
            .or(snippet.map(|target| Include::new(Tool::MkDocs, target)))
    }

    fn new(tool: Tool, target: &'a str) -> Include<'a> {
        let target = target.trim();
        let separators: &[char] = if tool == Tool::VitePress { &['#', '{'] } else { &[':'] };
        let split = target.split_once(separators).filter(|_| !target.contains("://"));
        let (path, part) = split.unwrap_or((target, ""));
        Include { tool, path, part: part.trim_end_matches('}') }
    }

    /// Whether the path starts from a folder that only the site's configuration names.
    fn depends_on_site(&self) -> bool {
        self.tool == Tool::MkDocs || self.tool == Tool::VitePress && self.path.starts_with('@')
    }

    /// The file. For a path that depends on the site, tries the working directory, which is MkDocs'
    /// default, and then each folder from that of the including file upwards.
    fn find(&self, from: &Path) -> Option<PathBuf> {
        if !self.depends_on_site() {
            let beside = from.parent()?.join(self.path.trim_start_matches("./"));
            return Some(beside).filter(|path| path.is_file());
        }
        let path = self.path.trim_start_matches("@/");
        let folders = [Path::new("")].into_iter().chain(from.ancestors().skip(1));
        folders.map(|folder| folder.join(path)).find(|path| path.is_file())
    }

    /// The numbered lines that are included; none if the file has no such part.
    fn select<'t>(&self, text: &'t str) -> Option<Vec<(u32, &'t str)>> {
        let mut lines = (1u32..).zip(text.lines());
        let most = SCENARIO_LINES_MAX + 1;
        if self.part.contains(char::is_alphabetic) {
            let (start, end) = self.section_markers();
            let has = |line: &str, marker: &str| {
                line.split_whitespace().collect::<String>().ends_with(marker)
            };
            lines.find(|(_, line)| has(line, &start))?;
            return Some(lines.take_while(|(_, line)| !has(line, &end)).take(most).collect());
        }
        let separator = if self.tool == Tool::VitePress { ',' } else { ':' };
        // A single number is one line to mdBook, and the first of the remaining lines to MkDocs.
        let last = if self.tool == Tool::MdBook { self.part } else { "" };
        let (from, to) = self.part.split_once(separator).unwrap_or((self.part, last));
        let number =
            |word: &str, open| if word.is_empty() { Some(open) } else { word.parse().ok() };
        let range = number(from, 1)?..=number(to, u32::MAX)?;
        Some(lines.filter(|(number, _)| range.contains(number)).take(most).collect())
    }

    /// What ends the lines before and after a named section, without spaces.
    fn section_markers(&self) -> (String, String) {
        let name = self.part;
        match self.tool {
            Tool::MdBook => (format!("ANCHOR:{name}"), format!("ANCHOR_END:{name}")),
            Tool::MkDocs => (format!("[start:{name}]"), format!("[end:{name}]")),
            Tool::VitePress => (format!("#region{name}"), format!("#endregion{name}")),
        }
    }
}

/// MkDocs drops these lines from what it includes.
fn is_section_marker(line: &str) -> bool {
    line.split_once(SNIPPET).is_some_and(|(_, rest)| rest.trim_start().starts_with('['))
}
