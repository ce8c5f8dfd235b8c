//! Serves the playground, by default on a loopback port, with the files that it is to show.

pub use super::server::Served;

use super::output::{out_line, plain};
use super::server::{Files, Server};
use super::status::Status;
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};
use std::io::IsTerminal;
use std::path::{Path, PathBuf};

/// The port of `npm start` too, and the one that links use when no site is configured.
const PORT: u16 = 5173;
/// The launchers of the npm and Python packages set this.
const PLAYGROUND: &str = "HAPPENS_BEFORE_PLAYGROUND";

const NO_PLAYGROUND: &str = "\
error: this command was installed without the playground, so it has no page to serve.
To get one, do either of these:
  - Install the npm or the Python package of Happens-Before. Both carry the page and this command.
  - Run `npm run build` in a clone, then pass `--playground CLONE/dist` or set
    HAPPENS_BEFORE_PLAYGROUND to that folder.
You can also run `npm start` in a clone and drop the file on the page.";

/// Where to serve the playground.
#[derive(clap::Args)]
pub struct Serving {
    /// The address or host name to listen on. With any but a loopback address, whoever can reach
    /// this machine can read what is served [default: 127.0.0.1]
    #[arg(long, short = 'b')]
    host: Option<String>,
    /// The port; 0 picks a free one. The default is 5173, or a free one if that is
    /// taken.
    #[arg(long, short)]
    port: Option<u16>,
    /// Only print the address. This is also the behaviour when the output is not a terminal.
    #[arg(long)]
    no_browser: bool,
    /// The folder that contains the built site. Overrides HAPPENS_BEFORE_PLAYGROUND.
    #[arg(long, value_name = "FOLDER")]
    playground: Option<PathBuf>,
}

/// Serves the playground and these files until the process is stopped. The page opens the file
/// `first`, or else its first scenario.
pub fn serve(first: Option<&str>, files: Files, arguments: &Serving) -> Status {
    let Some(site) = site(arguments) else { return Status::Unreadable };
    let bind = |port| Server::bind(arguments.host.as_deref(), port);
    let listening = arguments.port.map_or_else(|| bind(PORT).or_else(|_| bind(0)), bind);
    let server = match listening {
        Ok(server) => server,
        Err(why) => {
            eprintln!("error: {}", plain(&why));
            return Status::Unreadable;
        }
    };

    if !server.is_private() {
        eprintln!("warning: whoever can reach this port can read the files that are served.");
    }
    let mut address = server.address();
    if let Some(name) = first {
        address += &format!("#open={}", utf8_percent_encode(name, NON_ALPHANUMERIC));
    }
    out_line!("{address}");
    eprintln!("Serving the playground. Press Ctrl+C to stop.");
    let wants_browser = !arguments.no_browser && std::io::stdout().is_terminal();
    if wants_browser && ::open::that_detached(&address).is_err() {
        eprintln!("No browser could be started; open the address above yourself.");
    }
    server.serve(&site, files);
    Status::Done
}

/// The folder that an option names as the built site, or else the one that a launcher does.
pub fn configured_site(option: Option<&Path>) -> Option<PathBuf> {
    let configured = std::env::var_os(PLAYGROUND).filter(|folder| !folder.is_empty());
    option.map(Path::to_path_buf).or(configured.map(PathBuf::from))
}

/// The folder of the built site; a complaint on standard error if there is none.
fn site(arguments: &Serving) -> Option<PathBuf> {
    let Some(folder) = configured_site(arguments.playground.as_deref()) else {
        eprintln!("{NO_PLAYGROUND}");
        return None;
    };
    if !folder.join("index.html").is_file() {
        eprintln!(
            "error: {} has no index.html, so it is not the built site. `npm run build` in a clone \
             makes that, in dist/.",
            folder.display()
        );
        return None;
    }
    Some(folder)
}
