//! Encodings, line endings, includes, limits and flags that cannot apply.

use crate::common::{GOOD, HOLDS, Said, UNKNOWN, UNREADABLE, VIOLATED, call, folder};
use std::fs;
use std::path::Path;

/// Reaches the limit on events long before its end.
const ENDLESS: &str = "protocol raft\nnodes 9\nset heartbeat 1ms\nlatency 1ms\nend 3600s\n";

/// Runs a command line in which `@` is the folder.
fn call_in(folder: &Path, line: &str) -> Said {
    let place = format!("{}/", folder.display());
    let words: Vec<String> = line.split(' ').map(|word| word.replace('@', &place)).collect();
    call(&words.iter().map(String::as_str).collect::<Vec<_>>(), "")
}

#[track_caller]
fn assert_says(said: &Said, code: i32, part: &str) {
    let all = format!("{}{}", said.err, said.out);
    assert!(said.code == code && all.contains(part), "{part}: exit {}, {all:.2000}", said.code);
}

fn fenced(content: &str) -> String {
    format!("```happens-before\n{content}\n```\n")
}

/// A text in UTF-8 with and without a byte order mark and in UTF-16 with one, with LF and CRLF.
fn variants(text: &str) -> Vec<Vec<u8>> {
    let mut all = Vec::new();
    for ending in ["\n", "\r\n"] {
        let text = text.replace('\n', ending);
        let marked = format!("\u{feff}{text}");
        all.push(marked.encode_utf16().flat_map(u16::to_le_bytes).collect());
        all.push(marked.encode_utf16().flat_map(u16::to_be_bytes).collect());
        all.extend([marked.into_bytes(), text.into_bytes()]);
    }
    all
}

#[test]
fn fmt_keeps_the_encoding_and_the_line_endings() {
    let canonical = "# Größe 😀\nprotocol raft\nend 100ms\n";
    let digest = call(&["digest", "-"], canonical).out;
    let place = folder("encodings-fmt", &[("a.hb", "")]);
    let crooked = variants(&canonical.replace("100ms", "  0.1s"));
    for (before, after) in crooked.into_iter().zip(variants(canonical)) {
        fs::write(place.join("a.hb"), before).expect("a file");
        assert_eq!(call_in(&place, "digest @a.hb").out, digest);
        assert_eq!(call_in(&place, "fmt --check @a.hb").code, VIOLATED);
        assert_eq!(call_in(&place, "fmt --write @a.hb").code, HOLDS);
        assert_eq!(fs::read(place.join("a.hb")).expect("the file"), after);
        assert_eq!(call_in(&place, "fmt --check @a.hb").code, HOLDS);
    }
}

#[test]
fn update_changes_nothing_but_the_pin() {
    let page = format!("# Größe 😀\n\n{}\nEnd", fenced("protocol raft\n# digest:\nend 100ms"));
    let place = folder("encodings-update", &[("a.md", &page)]);
    assert_says(
        &call_in(&place, "test --update @a.md"),
        HOLDS,
        "a.md:5: note: updated to # digest: ",
    );
    let pinned = fs::read_to_string(place.join("a.md")).expect("the file");
    for (before, after) in variants(&page).into_iter().zip(variants(&pinned)) {
        fs::write(place.join("a.md"), before).expect("a file");
        assert_eq!(call_in(&place, "test --update @a.md").code, HOLDS);
        assert_eq!(fs::read(place.join("a.md")).expect("the file"), after);
    }
}

#[test]
fn updated_tables_have_the_encoding_and_the_line_endings_of_their_page() {
    let page = "# Größe\n<!-- table: values -->\n<!-- end -->\n";
    let place = folder("encodings-tables", &[("a.md", page)]);
    assert_eq!(call_in(&place, "reference --update @a.md").code, HOLDS);
    let filled = fs::read_to_string(place.join("a.md")).expect("the file");
    assert_ne!(filled, page);
    for (before, after) in variants(page).into_iter().zip(variants(&filled)) {
        fs::write(place.join("a.md"), before).expect("a file");
        assert_eq!(call_in(&place, "reference --update @a.md").code, HOLDS);
        assert_eq!(fs::read(place.join("a.md")).expect("the file"), after);
    }
}

#[test]
fn no_line_ending_or_mark_hides_a_failing_block() {
    let block = "```happens-before\nprotocol raft\nend 1s\nexpect answered 5\n```\n";
    for rest in [block.into(), block.replace('\n', "\r"), format!("\u{feff}{block}")] {
        let place = folder("joined", &[("a.md", &format!("# Title\n{rest}"))]);
        assert_says(&call_in(&place, "test @a.md"), VIOLATED, "expect answered 5");
    }
}

#[test]
fn a_file_that_cannot_be_decoded_is_refused_and_left_alone() {
    let place = folder("undecodable", &[("a.hb", "")]);
    let utf8 = "as UTF-8";
    for (bytes, cause, cure) in [
        (&b"protocol  raft\n# Gr\xf6\xdfe\n"[..], "a.hb: line 2: this is not valid UTF-8", utf8),
        (b"\xff\xfe#\0\n\0\x00\xd8a\0", "a.hb: line 2: this is not valid UTF-16", utf8),
        (b"\xff\xfe\0\0#\0\0\0", "a.hb: line 1: the file has NUL characters", utf8),
        (b"#\0a\0\n\0", "UTF-16 without a byte order mark", utf8),
    ] {
        fs::write(place.join("a.hb"), bytes).expect("a file");
        for line in ["fmt --write @a.hb", "test --update @a.hb"] {
            let said = call_in(&place, line);
            assert_says(&said, UNREADABLE, cause);
            assert_says(&said, UNREADABLE, cure);
            assert_eq!(fs::read(place.join("a.hb")).expect("the file"), bytes);
        }
    }
}

#[test]
fn a_resume_file_may_have_a_byte_order_mark_but_must_be_utf8() {
    let place = folder("resume-encodings", &[("a.hb", GOOD), ("notes", "")]);
    let (line, file) = ("sweep @a.hb --seeds 0..2 --resume @notes", place.join("notes"));
    assert_eq!(call_in(&place, line).code, HOLDS);
    let marked = format!("\u{feff}{}", fs::read_to_string(&file).expect("the file"));

    let interrupted = [marked.as_bytes(), b"{\"of\":\"\xe2\x80\n"].concat();
    fs::write(&file, &interrupted).expect("a file");
    assert_eq!(call_in(&place, line).code, HOLDS);
    assert_eq!(fs::read(&file).expect("the file"), interrupted, "no seed is played again");

    let utf16: Vec<u8> = marked.encode_utf16().flat_map(u16::to_le_bytes).collect();
    fs::write(&file, &utf16).expect("a file");
    assert_says(&call_in(&place, line), UNREADABLE, "notes: it is in UTF-16LE; save it as UTF-8");
    assert_eq!(fs::read(&file).expect("the file"), utf16);
}

#[cfg(unix)]
#[test]
fn rewriting_keeps_links_and_permissions() {
    use std::os::unix::fs::{PermissionsExt, symlink};
    let place = folder("symlink", &[("a.hb", "protocol   raft\n")]);
    let (file, link) = (place.join("a.hb"), place.join("link.hb"));
    fs::set_permissions(&file, fs::Permissions::from_mode(0o664)).expect("a mode");
    if !link.is_symlink() {
        symlink(&file, &link).expect("a link");
    }
    assert_eq!(call_in(&place, "fmt --write @link.hb").code, HOLDS);
    assert!(link.is_symlink());
    assert_eq!(fs::read_to_string(&file).expect("the file"), "protocol raft\n");
    assert_eq!(file.metadata().expect("the file").permissions().mode() & 0o777, 0o664);
}

#[test]
fn includes_are_followed() {
    let whole = "protocol raft\nend 100ms\nexpect leader at 1ms\n";
    let parts = "nonsense\n# ANCHOR: a\n# --8<-- [start:b]\n#region c\nprotocol raft\nend 100ms\n\
                 #endregion c\n# --8<-- [end:b]\n# ANCHOR_END: a\nnonsense\n";
    for (line, code, part) in [
        ("{{#include ../whole.hb}}", VIOLATED, "whole.hb, line 3: expect leader"),
        ("{{ #include ../whole.hb::2 }}\nexpect leader at 1ms", VIOLATED, "a.md:3: expect leader"),
        ("{{#include ../whole.hb:1}}\nend 1ms", HOLDS, "1 of 1"),
        ("{{#include ../parts.hb:5:6}}", HOLDS, "1 of 1"),
        ("{{#include ../parts.hb:a}}", HOLDS, "1 of 1"),
        ("--8<-- \"parts.hb:b\"", HOLDS, "1 of 1"),
        ("--8<--\nwhole.hb\n--8<--", VIOLATED, "whole.hb, line 3"),
        ("<!--@include: ../parts.hb#c-->", HOLDS, "1 of 1"),
        ("<!--@include: ../parts.hb{5,6}-->", HOLDS, "1 of 1"),
        ("{{#include ../parts.hb:z}}", UNREADABLE, "no part “z”"),
        ("{{#include missing.hb}}", UNREADABLE, "a.md:2: cannot include missing.hb"),
        ("{{#include a.md}}", UNREADABLE, "include itself"),
        ("--8<-- \"missing.hb\"", UNREADABLE, "a.md:2: cannot include missing.hb"),
        ("{% include 'a.hb' %}", UNREADABLE, "a.md:2: only the site's template engine"),
    ] {
        let page = fenced(line);
        let files = [("whole.hb", whole), ("parts.hb", parts), ("docs/a.md", &page)];
        assert_says(&call_in(&folder("includes", &files), "test @docs"), code, part);
    }
}

#[test]
fn an_error_in_a_block_gives_the_file_and_its_line() {
    let body = format!("Text\n\n{}", fenced("protocol raft\nat 1s crsh n1"));
    let page = format!("---\ntitle: A\n---\n{body}");
    let including = fenced("{{#include bad.hb}}");
    let files = [("a.md", &*page), ("b.md", &including), ("bad.hb", "\n\nprotocol rift\n")];
    let place = folder("block-errors", &files);
    assert_says(&call_in(&place, "embed --markdown @a.md"), UNREADABLE, "a.md:8:7\n");
    assert_says(&call_in(&place, "embed --markdown @b.md"), UNREADABLE, "bad.hb:3:10\n");
    let source = place.join("a.md").display().to_string();
    let without_front_matter = call(&["embed", "--markdown", "--source", &source, "-"], &body);
    assert_says(&without_front_matter, UNREADABLE, "a.md:8:7\n");
}

#[test]
fn deep_or_large_input_gets_a_quick_answer() {
    let nested = |step: &str, levels| -> String {
        (0..levels).map(|level| format!("{}text\n\n", step.repeat(level))).collect()
    };
    let block = fenced("protocol raft\nend 1ms");
    let deepest = format!("{}```happens-before\n", "    ".repeat(50));
    for (page, code, part) in [
        (nested("    ", 500).replace("text", "happens-before") + &block, HOLDS, "1 of 1"),
        (nested(">", 300) + "<happens-before>protocol raft</happens-before>", HOLDS, "1 of 1"),
        (nested("    ", 50) + &deepest, UNREADABLE, "a.md:23: a block is nested in more than 10"),
        (" ".repeat((16 << 20) + 1), UNREADABLE, "larger than 16 MiB"),
    ] {
        assert_says(&call_in(&folder("deep", &[("a.md", &page)]), "test @a.md"), code, part);
    }
    assert_says(&call(&["run", "-"], &"#".repeat(9 << 20)), UNREADABLE, "larger than 8 MiB");
}

#[test]
#[ignore = "plays millions of events"]
fn a_command_that_reaches_a_limit_says_so() {
    let crowd = "protocol raft\nnodes 1000\nend 2s\n";
    let place = folder("limits", &[("a.hb", ENDLESS), ("crowd.hb", crowd)]);
    for (line, part) in [
        ("digest @a.hb", "cut short"),
        ("test @a.hb", "cut short"),
        ("run @a.hb --json", "cut short"),
        ("export @a.hb --as jepsen --until 3000s", "cut short"),
        ("render @a.hb --at 3000s", "cut short"),
        ("embed @a.hb", "cut short"),
        ("compare @a.hb --protocols raft", "reached the limit of 2000000 events"),
        ("explore @a.hb --seeds 0..1", "reached the limit of 5000000 steps"),
        ("export @crowd.hb --as shiviz", "the log is cut at"),
    ] {
        assert_says(&call_in(&place, line), UNKNOWN, part);
    }
}

#[test]
fn a_limit_that_is_not_reached_is_no_failure() {
    for line in
        ["export - --as jepsen --until 50ms", "render - --at 50ms", "embed - --options at=50ms"]
    {
        let said = call(&line.split(' ').collect::<Vec<_>>(), ENDLESS);
        assert_eq!((said.code, said.err.as_str()), (HOLDS, ""), "{line}");
    }
}

#[test]
fn a_flag_that_cannot_apply_to_a_search_is_refused() {
    let place = folder(
        "ignored-flags",
        &[("a.hb", GOOD), ("bad.hb", "protocol raft\nend 1s\nnever leader\n")],
    );
    for (line, flag) in [
        ("sweep --seeds 0..1 --print", "--json"),
        ("sweep --seeds 0..1 --print", "--first"),
        ("sweep --seeds 0..1 --print", "--threads 2"),
        ("sweep --seeds 0..1 --print", "--resume @a.hb"),
        ("sweep --seeds 0..1 --print", "--no-shrink"),
        ("sweep --seeds 0..1 --print --catalogue", "--chaos crash"),
        ("sweep --seeds 0..1 --print --protocol paxos", "--chaos crash"),
        ("sweep @a.hb --seeds 0..1", "--any-rules"),
        ("explore @a.hb --depth 1", "--threads 2"),
        ("explore @a.hb --depth 1", "--any-rules"),
        ("explore @a.hb --seeds 0..1", "--json"),
        ("explore @a.hb --seeds 0..1", "--crashes 0"),
        ("explore @bad.hb --seeds 0..1", "--json"),
        ("sweep --seeds 0..1", "--expect"),
        ("sweep raft --seeds 0..1", "--no-expect"),
        ("sweep --seeds 0..1", "--resume -"),
    ] {
        let said = call_in(&place, &format!("{line} {flag}"));
        assert_says(&said, UNREADABLE, flag.split(' ').next().expect("a flag"));
        assert_eq!(said.out, "", "{line} {flag}");
    }
    let spare = call_in(&place, "sweep @a.hb --seeds 0..1 --shard 2/2");
    assert_says(&spare, UNKNOWN, "gets none of the seeds");
    let models = call(&["models", "raft", "--print", "partial crash-stop", "--json"], "");
    assert_says(&models, UNREADABLE, "--json cannot be used");
}

#[test]
fn a_flag_that_would_destroy_a_file_or_cannot_be_honoured_is_an_error() {
    let place = folder("flags", &[("a.hb", GOOD)]);
    for (line, flag) in [
        ("run @a.hb --trace @a.hb", "is an input"),
        ("render @a.hb -o @a.hb", "is an input"),
        ("sweep --seeds 0..1 --resume @a.hb", "not a sweep's resume file"),
        ("explore @a.hb --seeds 0..1 --crashes 1", "bounds"),
        ("compare @a.hb --seeds 0..18446744073709551615", "seeds"),
        ("embed @a.hb --source @a.hb", "--markdown"),
    ] {
        assert_says(&call_in(&place, line), UNREADABLE, flag);
    }
    assert_eq!(fs::read_to_string(place.join("a.hb")).expect("the file"), GOOD);
}

#[test]
fn control_characters_do_not_reach_the_terminal() {
    let place = folder("control", &[("a.hb", "protocol raft\nend 1ms\n# digest: a\u{1b}[2Jb\n")]);
    assert_says(&call_in(&place, "test @a.hb"), VIOLATED, r"a\u{1b}[2Jb");
}
