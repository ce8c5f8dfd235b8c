//! A file server for one person on this machine: the built site, and the one file that was opened.

use percent_encoding::percent_decode_str;
use std::fs::File;
use std::net::Ipv4Addr;
use std::path::{Component, Path};
use tiny_http::{Header, Method, Request, Response, ResponseBox};

/// A browser downloads several files at once.
const THREADS: usize = 4;

/// The file that the page shows.
pub struct Opened {
    pub name: String,
    pub text: String,
}

/// A server that listens on a loopback port.
pub struct Server(tiny_http::Server);

impl Server {
    /// Listens on 127.0.0.1; port 0 picks a free one.
    pub fn bind(port: u16) -> Result<Server, String> {
        // `npm start` may listen on IPv6 alone, and `localhost` would then lead to it.
        if port != 0 && std::net::TcpStream::connect(("localhost", port)).is_ok() {
            return Err(format!("cannot listen on port {port}: it is in use"));
        }
        let server = tiny_http::Server::http((Ipv4Addr::LOCALHOST, port));
        server.map(Server).map_err(|error| format!("cannot listen on port {port}: {error}"))
    }

    pub fn port(&self) -> u16 {
        self.0.server_addr().to_ip().map_or(0, |address| address.port())
    }

    /// Answers requests until the process ends.
    pub fn serve(&self, site: &Path, opened: Option<&Opened>) {
        std::thread::scope(|scope| {
            for _ in 0..THREADS {
                scope.spawn(|| {
                    for request in self.0.incoming_requests() {
                        let response = answer(&request, site, opened);
                        // The browser may have stopped waiting.
                        let _ = request.respond(response);
                    }
                });
            }
        });
    }
}

fn answer(request: &Request, site: &Path, opened: Option<&Opened>) -> ResponseBox {
    if !is_for_loopback(request) {
        return refusal(403, "This server answers only to localhost.");
    }
    if !matches!(request.method(), Method::Get | Method::Head) {
        return refusal(405, "This server only serves files.");
    }
    let path = request.url().split(['?', '#']).next().unwrap_or_default();
    let path = percent_decode_str(path).decode_utf8_lossy();
    let path = path.trim_start_matches('/');
    if let Some(Opened { name, text }) = opened
        && path.strip_prefix("opened/") == Some(name)
    {
        let response =
            Response::from_string(text).with_header(header("x-happens-before", "opened"));
        return typed(response.boxed(), "text/plain; charset=utf-8");
    }
    site_file(site, path).unwrap_or_else(|| refusal(404, "There is no such file."))
}

/// A web page can point its own host name at 127.0.0.1. It must not get to read the user's file.
fn is_for_loopback(request: &Request) -> bool {
    let host = request.headers().iter().find(|header| header.field.equiv("host"));
    let name = host.and_then(|host| host.value.as_str().split(':').next());
    matches!(name, Some("localhost" | "127.0.0.1"))
}

fn site_file(site: &Path, path: &str) -> Option<ResponseBox> {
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
        "txt" => "text/plain; charset=utf-8",
        _ => "application/octet-stream",
    };
    Some(typed(Response::from_file(File::open(path).ok()?).boxed(), kind))
}

fn refusal(status: u16, why: &str) -> ResponseBox {
    Response::from_string(why).with_status_code(status).boxed()
}

fn typed(response: ResponseBox, kind: &str) -> ResponseBox {
    response
        .with_header(header("content-type", kind))
        .with_header(header("x-content-type-options", "nosniff"))
        .with_header(header("cache-control", "no-cache"))
}

fn header(name: &str, value: &str) -> Header {
    Header::from_bytes(name, value).expect("headers are written in ASCII")
}
