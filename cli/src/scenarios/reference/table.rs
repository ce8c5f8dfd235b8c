//! Builds Markdown tables, and inserts them between the markers in a document.

/// The marker before a table. The table's name follows it.
const BEGINS: &str = "<!-- table: ";
/// The marker after a table.
const ENDS: &str = "<!-- end -->";

/// A table; nothing when it has no rows. Cells are Markdown.
pub fn table<const N: usize>(
    head: [&str; N],
    rows: impl IntoIterator<Item = [String; N]>,
) -> String {
    let line = |cells: &[String]| format!("| {} |\n", cells.join(" | "));
    let rows: String = rows.into_iter().map(|row| line(&row)).collect();
    if rows.is_empty() {
        return rows;
    }
    format!("{}|{}\n{rows}", line(&head.map(String::from)), "---|".repeat(N))
}

/// Inline code for a cell. A `|` is escaped, because it ends the cell even inside code.
pub fn code(text: &str) -> String {
    format!("`{}`", text.replace('|', "\\|"))
}

/// Escapes plain text for a cell.
pub fn plain(text: &str) -> String {
    text.replace('|', "\\|").replace('<', "&lt;")
}

/// Replaces the table between each pair of markers. An error begins with its line number.
pub fn replaced(text: &str, table: impl Fn(&str) -> Option<String>) -> Result<String, String> {
    let mut out = String::new();
    let mut open: Option<(usize, String)> = None;
    for (number, line) in (1..).zip(text.split_inclusive('\n')) {
        if let Some(name) = line.strip_prefix(BEGINS).and_then(|rest| rest.split(" -->").next()) {
            if let Some((first, _)) = open {
                return Err(format!(
                    "{number}: the table that begins on line {first} is not closed by “{ENDS}”"
                ));
            }
            let new = table(name).ok_or_else(|| format!("{number}: unknown table “{name}”"))?;
            out += line;
            open = Some((number, new));
        } else if line.trim_end() == ENDS {
            let (_, new) = open
                .take()
                .ok_or_else(|| format!("{number}: this end marker does not close any table"))?;
            out += &new;
            out += line;
        } else if open.is_none() {
            out += line;
        }
    }
    match open {
        Some((first, _)) => Err(format!("{first}: this table is not closed by “{ENDS}”")),
        None => Ok(out),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn letters(name: &str) -> Option<String> {
        (name == "letters").then(|| table(["Letter"], [[code("a|b")]]))
    }

    #[test]
    fn a_table_stands_between_its_marks() {
        let old = "a\n<!-- table: letters -->\nold\n<!-- end -->\nb\n";
        let new = replaced(old, letters).expect("it has marks");
        let table = "| Letter |\n|---|\n| `a\\|b` |\n";
        assert_eq!(new, format!("a\n<!-- table: letters -->\n{table}<!-- end -->\nb\n"));
        assert_eq!(replaced(&new, letters), Ok(new.clone()), "again changes nothing");
        assert_eq!(table.lines().count(), 3);
    }

    #[test]
    fn marks_that_fit_nothing_are_told_with_their_line() {
        for (text, line) in [
            ("\n<!-- table: numbers -->\n<!-- end -->\n", "2: unknown table “numbers”"),
            ("<!-- table: letters -->\n", "1: this table is not closed"),
            ("\n\n<!-- end -->\n", "3: this end marker does not close any table"),
            (
                "<!-- table: letters -->\n<!-- table: letters -->\n",
                "2: the table that begins on line 1",
            ),
        ] {
            let why = replaced(text, letters).expect_err(text);
            assert!(why.starts_with(line), "{why}");
        }
    }
}
