//! `embed FILE`: a scenario as a block of HTML for a page, with a picture where no script runs; or a
//! page of Markdown with all its blocks so.

use crate::input;
use crate::markdown::blocks;
use crate::output::{out, out_line};
use crate::status::Status;
use happens_before::export::block;
use std::path::PathBuf;

/// What to write.
#[derive(clap::Args)]
pub struct Arguments {
    /// A scenario; - is standard input.
    file: PathBuf,
    /// The file is a page of Markdown: its fenced happens-before blocks are replaced.
    #[arg(long)]
    markdown: bool,
    /// Attributes of the tag, as a fenced block has them: "at=900ms view=stage,script".
    #[arg(long, value_name = "WORDS", default_value = "", conflicts_with = "markdown")]
    options: String,
    /// Address of a page of Happens-Before, for a link that opens the run there.
    #[arg(long, value_name = "URL", default_value = "")]
    lab: String,
}

/// Writes the block in one line, or the page.
pub fn run(arguments: &Arguments) -> Status {
    let Some(text) = input::read(&arguments.file) else { return Status::Unreadable };
    let name = arguments.file.display().to_string();
    let written = if arguments.markdown {
        embedded(&text, &name, &arguments.lab).map(|(page, _)| out!("{page}"))
    } else {
        let block = block(&text, &arguments.options, &arguments.lab);
        block.map(|html| out_line!("{html}")).map_err(|wrong| wrong.render(&text, &name))
    };
    match written {
        Ok(()) => Status::Holds,
        Err(why) => {
            eprint!("{why}");
            Status::Unreadable
        }
    }
}

/// A page of Markdown whose blocks are HTML, each in a line of its own, and how many there are.
///
/// # Errors
/// What is wrong with a block, and where.
pub fn embedded(page: &str, name: &str, lab: &str) -> Result<(String, usize), String> {
    let lines: Vec<&str> = page.split_inclusive('\n').collect();
    let (mut out, mut taken, mut count) = (String::new(), 0, 0);
    for found in blocks(page).iter().filter(|found| !found.is_shown) {
        let html = block(&found.content, &found.options, lab).map_err(|wrong| {
            wrong.render(&found.content, &format!("{name}, block at line {}", found.first()))
        })?;
        let opening = *found.lines.start() as usize - 1;
        out.extend(lines[taken..opening].iter().copied());
        // What puts it into a list or a quotation stays.
        let before = lines[opening].split(['`', '~']).next().unwrap_or_default();
        let blank: String =
            before.chars().map(|it| if "\t>".contains(it) { it } else { ' ' }).collect();
        // A `<div>` begins HTML wherever it stands, and an empty line ends it.
        out += &format!("{before}<div>{html}</div>\n{}\n", blank.trim_end());
        (taken, count) = (*found.lines.end() as usize, count + 1);
    }
    Ok((out + &lines[taken..].concat(), count))
}
