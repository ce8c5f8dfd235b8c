//! The protocols' own documentation, from the `README.md` in each folder, and the page that lists
//! them.

use super::table::{plain, table};
use happens_before::protocols::{FOLDERS, Folder};
use happens_before_maelstrom as maelstrom;

/// A protocol's README without its title.
pub struct About {
    /// The first paragraph, on one line.
    pub summary: String,
    /// The rest of the introduction.
    pub introduction: String,
    /// Everything from the first subheading on.
    pub sections: String,
}

fn read(readme: &str) -> About {
    // Links lead from the protocol's folder to the repository's root; the pages are two deep.
    let text = readme.replace("\r\n", "\n").replace("](../../../../../docs/", "](../");
    let text = text.replace("](../../../../../", "](../../");
    let (head, sections) = text.split_at(text.find("\n## ").map_or(text.len(), |at| at + 1));
    let mut paragraphs = head.splitn(3, "\n\n").skip(1).map(str::trim);
    About {
        summary: paragraphs.next().unwrap_or_default().replace('\n', " "),
        introduction: paragraphs.next().unwrap_or_default().to_string(),
        sections: sections.to_string(),
    }
}

/// The documentation of the protocol of this name.
pub fn of(name: &str) -> Option<About> {
    if name == maelstrom::lab::DECLARATION.name {
        return Some(read(maelstrom::lab::README));
    }
    if name == maelstrom::DECLARATION.name {
        return Some(read(&maelstrom::README.replace("](../docs/", "](../")));
    }
    FOLDERS.iter().find(|folder| folder.declaration.name == name).map(|folder| read(folder.readme))
}

/// The page that lists all protocols.
pub fn index() -> String {
    let row = |folder: &Folder| {
        let link = format!("[{}](./{}.md)", folder.declaration.title, folder.declaration.name);
        [link, plain(&read(folder.readme).summary)]
    };
    format!(
        "# Protocols\n\nEach page lists a protocol's parameters, bugs, checks, messages and events, \
         the faults that it tolerates and what it simplifies. Its scenarios play in the page.\n\n{}",
        table(["Protocol", "What it is"], FOLDERS.iter().map(row))
    )
}
