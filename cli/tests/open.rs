//! `open`: what it serves, what it refuses, and the errors that it reports.

use std::io::{BufRead, BufReader, Read, Write};
use std::net::{TcpListener, TcpStream};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};

const SCENARIO: &str = "protocol raft\nnodes 3\n";

/// A folder with a stand-in for the site, and some files beside it.
fn folder(name: &str) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("open").join(name);
    for (file, text) in [
        ("site/index.html", "the page"),
        ("site/sw.js", "the worker"),
        ("site/engine.wasm", "the engine"),
        ("private.txt", "not for the page"),
        ("my run.txt", SCENARIO),
        ("latest/history.edn", "{:type :invoke}"),
    ] {
        let path = folder.join(file);
        std::fs::create_dir_all(path.parent().unwrap()).unwrap();
        std::fs::write(path, text).unwrap();
    }
    folder
}

fn open(folder: &Path, arguments: &[&str]) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_happens-before"));
    command.current_dir(folder).env_remove("HAPPENS_BEFORE_PLAYGROUND").arg("open").args(arguments);
    command
}

struct Serving {
    child: Child,
    ip: &'static str,
    port: u16,
    fragment: String,
}

impl Serving {
    fn start(folder: &Path, file: &str) -> Serving {
        let mut command = open(folder, &[file, "--port", "0"]);
        command.env("HAPPENS_BEFORE_PLAYGROUND", "site").stdout(Stdio::piped());
        let mut child = command.stderr(Stdio::null()).spawn().unwrap();
        let mut line = String::new();
        BufReader::new(child.stdout.take().unwrap()).read_line(&mut line).unwrap();
        let rest = line.trim().strip_prefix("http://localhost:").expect(&line);
        let (port, fragment) = rest.split_once('/').unwrap();
        Serving { child, ip: "127.0.0.1", port: port.parse().unwrap(), fragment: fragment.into() }
    }

    fn get(&self, host: &str, path: &str) -> String {
        let mut stream = TcpStream::connect((self.ip, self.port)).unwrap();
        write!(stream, "GET {path} HTTP/1.1\r\nHost: {host}\r\nConnection: close\r\n\r\n").unwrap();
        let mut response = String::new();
        stream.read_to_string(&mut response).unwrap();
        response
    }
}

impl Drop for Serving {
    fn drop(&mut self) {
        self.child.kill().unwrap();
        self.child.wait().unwrap();
    }
}

#[test]
fn serves_the_site_and_the_file_and_nothing_else() {
    let server = Serving::start(&folder("serves"), "my run.txt");
    assert_eq!(server.fragment, "#open=my%20run%2Etxt%2Ehb");
    let get = |path| server.get("localhost:1", path);
    assert!(get("/?query").ends_with("the page"));
    assert!(get("/engine.wasm").contains("application/wasm"));
    assert!(get("/opened/my%20run.txt.hb").ends_with(SCENARIO));
    for path in ["/../private.txt", "/%2e%2e/private.txt", "/opened/private.txt", "/sw.js"] {
        assert!(get(path).starts_with("HTTP/1.1 404"), "{path}");
    }
    assert!(server.get("example.org", "/opened/my%20run.txt.hb").starts_with("HTTP/1.1 403"));
}

#[test]
fn idle_connections_keep_no_request_waiting() {
    let server = Serving::start(&folder("idle"), "my run.txt");
    let connect = |_| TcpStream::connect(("127.0.0.1", server.port)).unwrap();
    let _idle: Vec<TcpStream> = (0..16).map(connect).collect();
    assert!(server.get("localhost", "/").ends_with("the page"));
}

/// Only Linux has further loopback addresses by default.
#[cfg(target_os = "linux")]
#[test]
fn listens_on_the_given_address() {
    let arguments = ["my run.txt", "--host", "127.0.0.2", "--port", "0", "--playground", "site"];
    let mut command = open(&folder("host"), &arguments);
    let mut child = command.stdout(Stdio::piped()).stderr(Stdio::null()).spawn().unwrap();
    let mut line = String::new();
    BufReader::new(child.stdout.take().unwrap()).read_line(&mut line).unwrap();
    let port = line.strip_prefix("http://127.0.0.2:").and_then(|it| it.split('/').next());
    let port = port.and_then(|it| it.parse().ok()).unwrap_or(0);
    let server = Serving { child, ip: "127.0.0.2", port, fragment: String::new() };
    assert_ne!(port, 0, "{line}");
    for host in ["127.0.0.2:1", "[::1]:1", "LOCALHOST"] {
        assert!(server.get(host, "/").ends_with("the page"), "{host}");
    }
    assert!(server.get("127.0.0.2.example.org", "/").starts_with("HTTP/1.1 403"));
}

#[test]
fn open_finds_the_history_in_a_run_folder() {
    let server = Serving::start(&folder("run"), "latest");
    assert!(server.get("127.0.0.1", "/opened/history.edn").ends_with("{:type :invoke}"));
}

#[test]
fn says_why_it_cannot_serve() {
    let folder = folder("refuses");
    let taken = TcpListener::bind("127.0.0.1:0").unwrap();
    let port = taken.local_addr().unwrap().port().to_string();
    for (arguments, cause) in [
        (&["my run.txt"][..], "npm run build"),
        (&["missing.hb", "--playground", "site"], "missing.hb"),
        (&["--playground", "latest"], "no index.html"),
        (&["--playground", "site", "--port", &port], "--port"),
    ] {
        let output = open(&folder, arguments).output().unwrap();
        let said = String::from_utf8_lossy(&output.stderr);
        assert_eq!(output.status.code(), Some(3), "{said}");
        assert!(said.contains(cause), "{said}");
    }
}
