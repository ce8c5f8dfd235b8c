//! A file server for one person: the built site, and the files that were opened.

use percent_encoding::percent_decode_str;
use std::io::{self, ErrorKind, Read, Write};
use std::net::{IpAddr, Ipv4Addr, SocketAddr, TcpListener, TcpStream};
use std::path::{Component, Path};
use std::time::Duration;

/// The longest request that is read. Cookies of other servers on localhost can make one long.
const REQUEST_BYTES: usize = 64 * 1024;
/// How long a connection may stay silent.
const TIMEOUT: Duration = Duration::from_secs(60);
const TEXT: &str = "text/plain; charset=utf-8";

/// Finds a user's file by its name. The page asks for it under `/opened/`.
pub type Files<'a> = &'a (dyn Fn(&str) -> Option<Served> + Sync);

/// The content of such a file.
pub struct Served {
    kind: &'static str,
    body: Vec<u8>,
}

impl Served {
    pub fn text(body: impl Into<Vec<u8>>) -> Served {
        Served { kind: TEXT, body: body.into() }
    }

    pub fn svg(body: Vec<u8>) -> Served {
        Served { kind: "image/svg+xml", body }
    }
}

pub struct Server {
    listener: TcpListener,
    local: SocketAddr,
    /// The name by which it was asked to listen, if that is not an IP address.
    name: Option<String>,
}

struct Response {
    status: &'static str,
    kind: &'static str,
    /// Further header lines.
    headers: &'static str,
    body: Vec<u8>,
}

impl Server {
    /// Listens on this address or name, or else on 127.0.0.1. Port 0 picks a free one.
    pub fn bind(host: Option<&str>, port: u16) -> Result<Server, String> {
        let other_port = |why: &str| {
            format!("cannot listen on port {port}: {why}. Choose another port with --port.")
        };
        // `npm start` may listen on IPv6 alone, and `localhost` would then lead to it.
        if host.is_none() && port != 0 && TcpStream::connect(("localhost", port)).is_ok() {
            return Err(other_port("it is in use"));
        }
        let host = host.unwrap_or("127.0.0.1").trim_start_matches('[').trim_end_matches(']');
        let name = host.parse::<IpAddr>().is_err().then(|| host.to_string());
        let bound = TcpListener::bind((host, port))
            .and_then(|listener| Ok(Server { local: listener.local_addr()?, listener, name }));
        bound.map_err(|error| match error.kind() {
            ErrorKind::AddrInUse | ErrorKind::PermissionDenied => other_port(&error.to_string()),
            _ => format!(
                "cannot listen on “{host}”: {error}. Give --host an address of this machine."
            ),
        })
    }

    /// Whether only this machine can reach it.
    pub fn is_private(&self) -> bool {
        self.local.ip().is_loopback()
    }

    /// The address of the page.
    pub fn address(&self) -> String {
        let (ip, port) = (self.local.ip(), self.local.port());
        match &self.name {
            Some(name) => format!("http://{name}:{port}/"),
            None if ip == Ipv4Addr::LOCALHOST || ip.is_unspecified() => {
                format!("http://localhost:{port}/")
            }
            None => format!("http://{}/", self.local),
        }
    }

    /// Answers requests until the process ends. Each connection has its own thread, because a
    /// browser opens some that stay idle.
    pub fn serve(&self, site: &Path, files: Files) {
        std::thread::scope(|scope| {
            for stream in self.listener.incoming().flatten() {
                // An error means that the browser has stopped waiting.
                scope.spawn(move || exchange(stream, self.name.as_deref(), site, files));
            }
        });
    }
}

/// Reads one request, answers it and closes the connection.
fn exchange(
    mut stream: TcpStream,
    name: Option<&str>,
    site: &Path,
    files: Files,
) -> io::Result<()> {
    stream.set_read_timeout(Some(TIMEOUT))?;
    let (mut buffer, mut length) = (vec![0; REQUEST_BYTES], 0);
    let Response { status, kind, headers, body } = loop {
        match stream.read(&mut buffer[length..])? {
            0 => return Ok(()),
            more => length += more,
        }
        let mut headers = [httparse::EMPTY_HEADER; 100];
        let mut request = httparse::Request::new(&mut headers);
        match request.parse(&buffer[..length]) {
            Ok(httparse::Status::Complete(_)) => break answer(&request, name, site, files),
            Ok(httparse::Status::Partial) => {}
            Err(_) => break refusal("400 Bad Request", "This is not an HTTP request."),
        }
    };
    let head = format!(
        "HTTP/1.1 {status}\r\ncontent-type: {kind}\r\ncontent-length: {}\r\n{headers}\
         x-content-type-options: nosniff\r\ncache-control: no-cache\r\nconnection: close\r\n\r\n",
        body.len()
    );
    stream.write_all(head.as_bytes())?;
    stream.write_all(&body)
}

fn answer(request: &httparse::Request, name: Option<&str>, site: &Path, files: Files) -> Response {
    let host = request.headers.iter().find(|header| header.name.eq_ignore_ascii_case("host"));
    if !host.and_then(|it| str::from_utf8(it.value).ok()).is_some_and(|it| is_ours(it, name)) {
        let why =
            "This server answers only to localhost, to IP addresses and to the name in --host.";
        return refusal("403 Forbidden", why);
    }
    if request.method != Some("GET") {
        return refusal("405 Method Not Allowed", "This server only serves files.");
    }
    let path = request.path.and_then(|path| path.split(['?', '#']).next()).unwrap_or_default();
    let path = percent_decode_str(path).decode_utf8_lossy();
    let path = path.trim_start_matches('/');
    if let Some(Served { kind, body }) = path.strip_prefix("opened/").and_then(files) {
        // No script runs in a user's file, even if it is opened by itself.
        let headers = "x-happens-before: opened\r\ncontent-security-policy: sandbox\r\n";
        return Response { status: "200 OK", kind, headers, body };
    }
    site_file(site, path).unwrap_or_else(|| refusal("404 Not Found", "There is no such file."))
}

/// Whether a request's `Host` is this server. A web page can point its own host name at our
/// address, and must not get to read the user's files. It cannot do that with an IP address.
fn is_ours(host: &str, name: Option<&str>) -> bool {
    let host = match host.strip_prefix('[') {
        Some(rest) => rest.split(']').next(),
        None => host.split(':').next(),
    };
    host.is_some_and(|host| {
        host.parse::<IpAddr>().is_ok()
            || ["localhost"].into_iter().chain(name).any(|it| it.eq_ignore_ascii_case(host))
    })
}

fn site_file(site: &Path, path: &str) -> Option<Response> {
    let stays_inside = Path::new(path).components().all(|it| matches!(it, Component::Normal(_)));
    // The service worker would go on answering on this port after the command has ended.
    if !stays_inside || path == "sw.js" {
        return None;
    }
    let path = site.join(path);
    let path = if path.is_dir() { path.join("index.html") } else { path };
    let kind = match path.extension()?.to_str()? {
        "html" => "text/html; charset=utf-8",
        "js" => "text/javascript",
        "css" => "text/css",
        "wasm" => "application/wasm",
        "svg" => "image/svg+xml",
        "png" => "image/png",
        "woff2" => "font/woff2",
        "json" | "webmanifest" => "application/json",
        "txt" => TEXT,
        _ => "application/octet-stream",
    };
    Some(Response { status: "200 OK", kind, headers: "", body: std::fs::read(path).ok()? })
}

fn refusal(status: &'static str, why: &str) -> Response {
    Response { status, kind: TEXT, headers: "", body: why.into() }
}
