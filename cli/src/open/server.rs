//! A file server for one person on this machine: the built site, and the one file that was opened.

use percent_encoding::percent_decode_str;
use std::io::{self, Read, Write};
use std::net::{Ipv4Addr, TcpListener, TcpStream};
use std::path::{Component, Path};
use std::time::Duration;

/// The longest request that is read. Cookies of other servers on localhost can make one long.
const REQUEST_BYTES: usize = 64 * 1024;
/// How long a connection may stay silent.
const TIMEOUT: Duration = Duration::from_secs(60);
const TEXT: &str = "text/plain; charset=utf-8";

/// The file that the page shows.
pub struct Opened {
    pub name: String,
    pub text: String,
}

/// A server that listens on a loopback port.
pub struct Server(TcpListener);

struct Response {
    status: &'static str,
    kind: &'static str,
    /// Further header lines.
    headers: &'static str,
    body: Vec<u8>,
}

impl Server {
    /// Listens on 127.0.0.1; port 0 picks a free one.
    pub fn bind(port: u16) -> Result<Server, String> {
        // `npm start` may listen on IPv6 alone, and `localhost` would then lead to it.
        if port != 0 && TcpStream::connect(("localhost", port)).is_ok() {
            return Err(format!("cannot listen on port {port}: it is in use"));
        }
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, port));
        listener.map(Server).map_err(|error| format!("cannot listen on port {port}: {error}"))
    }

    pub fn port(&self) -> u16 {
        self.0.local_addr().map_or(0, |address| address.port())
    }

    /// Answers requests until the process ends. Each connection has its own thread, because a
    /// browser opens some that stay idle.
    pub fn serve(&self, site: &Path, opened: Option<&Opened>) {
        std::thread::scope(|scope| {
            for stream in self.0.incoming().flatten() {
                // An error means that the browser has stopped waiting.
                scope.spawn(move || exchange(stream, site, opened));
            }
        });
    }
}

/// Reads one request, answers it and closes the connection.
fn exchange(mut stream: TcpStream, site: &Path, opened: Option<&Opened>) -> io::Result<()> {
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
            Ok(httparse::Status::Complete(_)) => break answer(&request, site, opened),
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

fn answer(request: &httparse::Request, site: &Path, opened: Option<&Opened>) -> Response {
    if !is_for_loopback(request) {
        return refusal("403 Forbidden", "This server answers only to localhost.");
    }
    if request.method != Some("GET") {
        return refusal("405 Method Not Allowed", "This server only serves files.");
    }
    let path = request.path.and_then(|path| path.split(['?', '#']).next()).unwrap_or_default();
    let path = percent_decode_str(path).decode_utf8_lossy();
    let path = path.trim_start_matches('/');
    if let Some(Opened { name, text }) = opened
        && path.strip_prefix("opened/") == Some(name)
    {
        let headers = "x-happens-before: opened\r\n";
        return Response { status: "200 OK", kind: TEXT, headers, body: text.clone().into() };
    }
    site_file(site, path).unwrap_or_else(|| refusal("404 Not Found", "There is no such file."))
}

/// A web page can point its own host name at 127.0.0.1. It must not get to read the user's file.
fn is_for_loopback(request: &httparse::Request) -> bool {
    let host = request.headers.iter().find(|header| header.name.eq_ignore_ascii_case("host"));
    let name = host.and_then(|host| host.value.split(|&byte| byte == b':').next());
    matches!(name, Some(b"localhost" | b"127.0.0.1"))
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
