//! `embed FILE`: writes a scenario as an HTML block, with a static picture for readers without
//! JavaScript. It can also convert every block of a Markdown page.

use crate::docs::include::{Expanded, Origin, expand};
use crate::shared::errors;
use crate::shared::file::{Limit, TextFile, is_standard};
use crate::shared::guests::{self, Unrunnable};
use crate::shared::input;
use crate::shared::markdown::{Fenced, try_blocks};
use crate::shared::output::{out, out_line};
use crate::shared::play;
use crate::shared::progress;
use crate::shared::status::Status;
use happens_before::export::{BlockError, block_among, block_scenario_among};
use happens_before::language::{Diagnostic, span_us};
use happens_before::picture::sequence::is_diagram;
use std::path::{Path, PathBuf};

/// How many errors of one block are printed.
const ERRORS_MAX: usize = 20;

/// What to write.
#[derive(clap::Args)]
pub struct Arguments {
    /// A scenario file, a Mermaid sequence diagram, the name of a built-in scenario, or - for standard input.
    file: PathBuf,
    /// Treat the file as a Markdown page, and replace its fenced happens-before blocks.
    #[arg(long)]
    markdown: bool,
    /// Also replace the page's mermaid blocks that have a sequence diagram.
    #[arg(long, requires = "markdown")]
    mermaid: bool,
    /// The file that the page on standard input came from. Errors refer to it, and includes are
    /// resolved relative to it.
    #[arg(long, value_name = "FILE", requires = "markdown", conflicts_with = "options")]
    source: Option<PathBuf>,
    /// The tag's attributes, written as on a fenced block: "at=900ms view=stage,script".
    #[arg(long, value_name = "WORDS", default_value = "", conflicts_with = "markdown")]
    options: String,
    /// The address of a Happens-Before playground. Adds a link that opens the run there.
    #[arg(long, value_name = "URL", default_value = "")]
    lab: String,
}

/// A Markdown page in which each of our blocks has been replaced by one line of HTML.
pub struct Embedded {
    pub page: String,
    pub blocks: usize,
    /// `Unknown` if a run reached the limit on events before the instant of its picture.
    pub status: Status,
}

/// Prints the block as one line of HTML, or prints the converted page.
pub fn run(arguments: &Arguments) -> Status {
    let Arguments { file, markdown, mermaid, source, options, lab } = arguments;
    if source.is_some() && !is_standard(file) {
        eprintln!("error: --source applies only to a page on standard input");
        return Status::Unreadable;
    }
    let text = match markdown {
        true => input::open(file, Limit::MARKDOWN).map(|file| file.content),
        false => input::read_scenario(file),
    };
    let Some(text) = text else { return Status::Unreadable };
    let name = file.display().to_string();
    if *markdown {
        match embedded(&text, source.as_ref().unwrap_or(file), lab, *mermaid) {
            Ok(Embedded { page, status, .. }) => {
                out!("{page}");
                return status;
            }
            Err(why) => eprintln!("{}", why.trim_end()),
        }
    } else {
        progress::begin("Drawing the block");
        match html(&text, options, lab, &name) {
            Ok((html, status)) => {
                out_line!("{html}");
                return status;
            }
            Err(BlockError::Text(wrong)) => errors::complain(&wrong, &text, &name),
            Err(wrong) => eprintln!("{}", wrong.render(&text, &name).trim_end()),
        }
    }
    Status::Unreadable
}

/// A scenario as HTML, and whether its run gets as far as the picture needs.
fn html(text: &str, options: &str, lab: &str, name: &str) -> Result<(String, Status), BlockError> {
    if is_diagram(text) {
        return Ok((block_among(text, options, lab, &[])?, Status::Done));
    } else if let Some((line, _)) = guests::module_in(text) {
        let message = "a page cannot run a module.".to_string();
        let hint = "Show a recording or a picture of it: see `export` and `render`.".to_string();
        return Err(BlockError::Text(vec![Diagnostic {
            line,
            column: 1,
            length: 1,
            message,
            hint,
        }]));
    }
    let prepared = guests::prepare(text, name.as_ref());
    let mut html = block_among(text, options, lab, guests::protocols_for(text))?;
    if let Err(Unrunnable::NoEngine(why)) = prepared
        && let Some((before, rest)) = html.split_once("<picture>")
        && let Some((_, after)) = rest.split_once("</picture>")
    {
        eprintln!("warning: {name}: the block has no picture, because its run is {why}");
        html = [before, after].concat();
    }
    let at = options.split_whitespace().rev().find_map(|word| word.strip_prefix("at="));
    let at_us = at.and_then(|time| span_us(time.trim_matches(['"', '\''])));
    let seeded = block_scenario_among(text, options, guests::protocols_for(text))?;
    let mut run = guests::run(&seeded).map_err(BlockError::Text)?;
    Ok((html, play::seek(&mut run, at_us, name)))
}

/// The HTML of a block of the page at `path`, or its errors with file and line.
fn block_html(found: &Fenced, path: &Path, lab: &str) -> Result<(String, Status), String> {
    let place = |line: u32| format!("{}:{line}", path.display());
    let scenario = expand(&found.content, path, found.first())
        .map_err(|wrong| format!("error: {}\n --> {}\n", wrong.why, place(wrong.line)))?;
    html(&scenario.text, &found.options, lab, &place(found.first())).map_err(|wrong| {
        let (fence, scenario) =
            in_file(path, found, &scenario.text).unwrap_or((*found.lines.start(), scenario));
        match wrong {
            BlockError::Text(all) => {
                all.iter().take(ERRORS_MAX).map(|one| placed(one, &scenario, path)).collect()
            }
            wrong => wrong.render("", &place(fence)),
        }
    })
}

/// The same block as it is in the file: the line of its fence, and its text. Tools remove front
/// matter and expand includes before they hand over a page, which moves its lines.
fn in_file(path: &Path, found: &Fenced, text: &str) -> Option<(u32, Expanded)> {
    let is_file = !is_standard(path) && path.is_file();
    let file = is_file.then(|| TextFile::open(path, Limit::MARKDOWN))?.ok()?;
    try_blocks(&file.content).ok()?.into_iter().find_map(|block| {
        let scenario = expand(&block.content, path, block.first()).ok()?;
        let is_same = scenario.text.split_whitespace().eq(text.split_whitespace())
            && (&block.options, block.is_shown) == (&found.options, found.is_shown);
        is_same.then(|| (*block.lines.start(), scenario))
    })
}

/// A diagnostic with the file and line that it is about.
fn placed(wrong: &Diagnostic, scenario: &Expanded, page: &Path) -> String {
    let Origin { line, included } = scenario.origin(wrong.line);
    let (file, line) = included.unwrap_or((page.into(), line));
    let source = scenario.text.lines().nth(wrong.line.saturating_sub(1) as usize);
    let text = "\n".repeat(line as usize - 1) + source.unwrap_or_default();
    Diagnostic { line, ..wrong.clone() }.render(&text, &file.display().to_string()) + "\n"
}

/// Replaces the blocks of a page that came from `path`, and with `takes_mermaid` its Mermaid sequence diagrams.
///
/// # Errors
/// What is wrong with a block, and where.
pub fn embedded(
    page: &str,
    path: &Path,
    lab: &str,
    takes_mermaid: bool,
) -> Result<Embedded, String> {
    let blocks = try_blocks(page).map_err(|why| format!("error: {}:{why}\n", path.display()))?;
    let lines: Vec<&str> = page.split_inclusive('\n').collect();
    let (mut out, mut taken, mut count) = (String::new(), 0, 0);
    let mut worst = Status::Done;
    for found in
        blocks.iter().filter(|found| !found.is_shown && (takes_mermaid || !found.is_mermaid))
    {
        progress::begin(format_args!("Drawing the block at line {}", found.first()));
        let (html, status) = block_html(found, path, lab)?;
        worst = worst.max(status);
        let opening = *found.lines.start() as usize - 1;
        out.extend(lines[taken..opening].iter().copied());
        // Keep the list or blockquote prefix of the opening fence.
        let before = lines[opening].split(['`', '~']).next().unwrap_or_default();
        let blank: String =
            before.chars().map(|it| if "\t>".contains(it) { it } else { ' ' }).collect();
        // A `<div>` starts an HTML block even inside a paragraph, and an empty line ends it.
        out += &format!("{before}<div>{html}</div>\n{}\n", blank.trim_end());
        (taken, count) = (*found.lines.end() as usize, count + 1);
    }
    Ok(Embedded { page: out + &lines[taken..].concat(), blocks: count, status: worst })
}
