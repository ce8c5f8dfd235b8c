//! `render FILE...`: draws instants of runs and recordings, or written diagrams, as SVG, or describes them in words.

mod subject;

use crate::shared::arguments::time_of;
use crate::shared::file::is_standard;
use crate::shared::output::out;
use crate::shared::play;
use crate::shared::progress;
use crate::shared::saving::Output;
use crate::shared::status::{Status, refuse_flag};
use happens_before::picture::Size;
use happens_before::run::Presentation;
use std::borrow::Cow;
use std::path::{Path, PathBuf};
use subject::Subject;

/// The extensions of picture formats other than SVG.
const OTHER_FORMATS: &[&str] =
    &["png", "jpg", "jpeg", "gif", "webp", "avif", "bmp", "tif", "tiff", "pdf", "eps", "svgz"];

/// What to draw.
#[derive(Clone, Copy, Debug, clap::ValueEnum)]
enum View {
    /// The protocol's picture, as in the playground.
    Stage,
    /// A space-time diagram: each node's events, and the messages between them.
    Spacetime,
    /// A sequence diagram: the steps that led to a violation, or else the latest messages.
    Sequence,
    /// The rows of that diagram as sentences.
    SequenceWords,
    /// The steps that led to a violation, as the table that a failing test prints.
    Steps,
    /// A description in sentences instead of a picture.
    Words,
}

impl View {
    fn is_sequence(self) -> bool {
        matches!(self, View::Sequence | View::SequenceWords | View::Steps)
    }

    fn is_text(self) -> bool {
        matches!(self, View::Words | View::SequenceWords | View::Steps)
    }
}

/// The colour theme.
#[derive(Clone, Copy, Debug, clap::ValueEnum)]
enum Theme {
    /// Follow the reader's light or dark preference.
    Auto,
    /// A light background.
    Light,
    /// A dark background.
    Dark,
}

/// What to play, how far, and how to draw it.
#[derive(clap::Args)]
pub struct Arguments {
    /// Scenario files, names of built-in scenarios, recordings, Mermaid sequence diagrams, or - for
    /// standard input.
    #[arg(required = true)]
    files: Vec<PathBuf>,
    /// The time to draw, such as 1500ms. Can be repeated. The default is the first violation, or
    /// else the middle caption. A sequence goes on to the end.
    #[arg(long, value_name = "TIME", value_parser = instant_of)]
    at: Vec<Instant>,
    /// What to draw [default: stage, or sequence for a recording, a diagram, --animated and --each-step]
    #[arg(long, value_enum)]
    view: Option<View>,
    /// The time at which the space-time diagram begins. The default is a few message delays before
    /// --at.
    #[arg(long, value_name = "TIME", value_parser = time_of)]
    since: Option<u64>,
    /// Show only the rows of the sequence that have this node, key or word.
    #[arg(long, value_name = "WORDS")]
    find: Option<String>,
    /// Draw one picture that goes through the steps of the sequence by itself, as for a README.
    #[arg(long, conflicts_with = "each_step")]
    animated: bool,
    /// Draw one picture for each step of the sequence, as for slides. They need a folder.
    #[arg(long)]
    each_step: bool,
    /// The colour theme [default: auto]
    #[arg(long, value_enum)]
    theme: Option<Theme>,
    /// Lay the picture out for a narrow column, as on a phone.
    #[arg(long)]
    narrow: bool,
    /// Draw the figure as a block in your docs shows it: names without identifiers, no seed, and
    /// none of the parts that `# hide:` lists.
    #[arg(long)]
    plain: bool,
    /// The size to lay the picture out for, in px and without its caption, such as 1280x620.
    #[arg(long, value_name = "WIDTHxHEIGHT", value_parser = size_of)]
    size: Option<Size>,
    /// The file to write, or - for standard output. A folder gets one file per picture, and is
    /// created if necessary. Only earlier output of this command is replaced.
    #[arg(short, long, value_name = "PATH", default_value = "-")]
    output: PathBuf,
}

/// A value of `--at`. Its original spelling is used in the name of the output file.
#[derive(Clone, Debug)]
struct Instant {
    time_us: u64,
    word: String,
}

fn instant_of(word: &str) -> Result<Instant, String> {
    time_of(word).map(|time_us| Instant { time_us, word: word.to_string() })
}

fn size_of(word: &str) -> Result<Size, String> {
    let length = |digits: &str, least: u16| {
        digits.trim().parse().ok().filter(|px| (least..=4_000).contains(px)).map(f64::from)
    };
    let size = word.split_once(['x', 'X', '×']).and_then(|(width, height)| {
        Some(Size { width: length(width, 320)?, height: length(height, 120)? })
    });
    size.ok_or_else(|| "expected a size from 320x120 to 4000x4000, such as 1280x620".to_string())
}

/// Plays each scenario and draws the requested instants.
pub fn run(arguments: &Arguments) -> Status {
    let Arguments { files, at, output, .. } = arguments;
    let extension = output.extension().map(|it| it.to_string_lossy().to_ascii_lowercase());
    if let Some(format) = extension.filter(|it| OTHER_FORMATS.contains(&&**it) && !output.is_dir())
    {
        eprintln!(
            "error: render draws SVG, and cannot write a .{format} file. Write {} instead, and \
             convert it with a tool such as rsvg-convert.",
            output.with_extension("svg").display()
        );
        return Status::Unreadable;
    }
    let several = files.len() * at.len().max(1) > 1 || arguments.each_step;
    let folder = output.is_dir() || is_of_folder(output, several);
    if several && !folder {
        eprintln!("error: several pictures need a folder: --output PATH");
        return Status::Unreadable;
    }
    if let Some((first, second)) = namesakes(files) {
        let (first, second, folder) = (first.display(), second.display(), output.display());
        eprintln!(
            "error: the pictures of {first} and {second} would have the same name in {folder}: \
             draw them into two folders"
        );
        return Status::Unreadable;
    }
    let draw_all = |file: &PathBuf| draw(file, arguments, folder).unwrap_or_else(|status| status);
    files.iter().map(draw_all).max().unwrap_or(Status::Done)
}

/// Draws the requested instants of one file.
fn draw(file: &Path, arguments: &Arguments, is_to_folder: bool) -> Result<Status, Status> {
    let Arguments { files, at, output, .. } = arguments;
    let mut subject = Subject::load(file)?;
    let asked =
        arguments.view.or((arguments.animated || arguments.each_step).then_some(View::Sequence));
    let view = subject.view(asked, file).ok_or(Status::Unreadable)?;
    if let Some((flag, why)) = misplaced_flag(arguments, view) {
        return Err(refuse_flag(flag, why));
    }
    let of_runs = [("--at", !at.is_empty()), ("--find", arguments.find.is_some())]
        .into_iter()
        .find(|it| it.1);
    if let (Subject::Diagram(_), Some((flag, _))) = (&subject, of_runs) {
        return Err(refuse_flag(
            flag,
            "it applies only to a simulated run, and this is a written diagram",
        ));
    }
    for instant in at {
        play::check_within("--at", instant.time_us, subject.end_us(), file.display())?;
    }
    if let (Subject::Run(run), true) = (&mut subject, arguments.plain) {
        run.set_presentation(Presentation::Plain);
    }
    let (kind, extension) =
        if view.is_text() { (Output::Description, "txt") } else { (Output::Picture, "svg") };
    let mut worst = Status::Done;
    for instant in at.iter().map(Some).chain(at.is_empty().then_some(None)) {
        worst = worst.max(subject.seek(instant.map(|it| it.time_us), view, file));
        progress::begin("Drawing the picture");
        let mut texts = subject.drawn(view, arguments)?;
        if is_to_folder {
            let when =
                instant.filter(|_| at.len() > 1).map_or_default(|it| format!("-{}", it.word));
            let digits = texts.len().to_string().len().max(2);
            let named = |(number, text): (usize, String)| {
                let step =
                    if arguments.each_step { format!("-{number:0digits$}") } else { String::new() };
                (output.join(format!("{}{when}{step}.{extension}", name_of(file))), text)
            };
            kind.save(&Vec::from_iter((1..).zip(texts).map(named)), files)?;
        } else if is_standard(output) {
            out!("{}", texts.remove(0));
        } else {
            kind.save(&[(output.clone(), texts.remove(0))], files)?;
        }
    }
    Ok(worst)
}

/// A flag that cannot apply to this view, and why.
fn misplaced_flag(arguments: &Arguments, view: View) -> Option<(&'static str, &'static str)> {
    let Arguments { since, find, theme, narrow, plain, size, animated, each_step, .. } = arguments;
    let (is_drawn_sequence, needs_steps) =
        (matches!(view, View::Sequence), "it applies only to --view sequence");
    let has_width = matches!(view, View::Stage | View::Sequence);
    let has_rows = matches!(view, View::Sequence | View::SequenceWords);
    let needs_width = "it applies only to --view stage and --view sequence";
    let flags = [
        (find.is_some() && !has_rows, "--find", needs_steps),
        (*animated && !is_drawn_sequence, "--animated", needs_steps),
        (*each_step && !is_drawn_sequence, "--each-step", needs_steps),
        (
            since.is_some() && !matches!(view, View::Spacetime),
            "--since",
            "it applies only to --view spacetime",
        ),
        (*plain && !matches!(view, View::Stage), "--plain", "it applies only to --view stage"),
        (*narrow && !has_width, "--narrow", needs_width),
        (*narrow && size.is_some(), "--narrow", "--size gives the width"),
        (size.is_some() && !has_width, "--size", needs_width),
        (theme.is_some() && view.is_text(), "--theme", "a view in words has no colours"),
    ];
    flags.into_iter().find(|it| it.0).map(|(_, flag, why)| (flag, why))
}

/// Whether a path that does not exist yet means a folder: it ends with a separator, or it has no
/// extension and must hold several pictures.
fn is_of_folder(path: &Path, several: bool) -> bool {
    let ends_like_one = path.as_os_str().to_string_lossy().ends_with(std::path::is_separator);
    ends_like_one || several && !is_standard(path) && path.extension().is_none()
}

/// The base name of the pictures drawn from a scenario file.
fn name_of(file: &Path) -> Cow<'_, str> {
    file.file_stem().unwrap_or_default().to_string_lossy()
}

/// Finds two files whose pictures would have the same name.
fn namesakes(files: &[PathBuf]) -> Option<(&Path, &Path)> {
    files.iter().enumerate().find_map(|(place, second)| {
        let first = files[..place].iter().find(|first| name_of(first) == name_of(second))?;
        Some((first.as_path(), second.as_path()))
    })
}
