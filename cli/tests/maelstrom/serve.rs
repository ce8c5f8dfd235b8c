//! `maelstrom serve`: the test results and files that it serves to the page.

use super::{ECHO, Place};
use serde_json::Value;
use std::io::{BufRead, BufReader, Read, Write};
use std::net::TcpStream;
use std::process::Child;

struct Server(Child);

impl Drop for Server {
    fn drop(&mut self) {
        self.0.kill().and_then(|()| self.0.wait()).expect("the command ends");
    }
}

#[test]
fn it_serves_every_test_and_begins_at_the_latest_failure() {
    let place = Place::new();
    place.test(ECHO, 0, &[]);
    place.test("same-ids -w unique-ids --node-count 2 --time-limit 1 --rate 50", 1, &[]);
    let (passed, failed) = (place.results("echo"), place.results("unique-ids"));
    for file in ["index.html", &format!("{failed}/private.txt")] {
        std::fs::write(place.0.path().join(file), "text").expect("a file");
    }
    let mut command = place.command("maelstrom serve --port 0 --playground .");
    let mut server = Server(command.spawn().expect("the command starts"));
    let mut line = String::new();
    BufReader::new(server.0.stdout.take().expect("a pipe")).read_line(&mut line).expect("a line");
    let address = line.trim().strip_prefix("http://localhost:");
    let (port, first) = address.and_then(|it| it.split_once("/#open=")).expect(&line);
    let get = |name: &str| {
        let mut stream = TcpStream::connect(format!("127.0.0.1:{port}")).expect("a connection");
        let request = format!("GET /opened/{name} HTTP/1.1\r\nHost: localhost\r\n\r\n");
        let mut response = String::new();
        stream
            .write_all(request.as_bytes())
            .and_then(|()| stream.read_to_string(&mut response))
            .expect("a response");
        response
    };
    let last_line = |name: &str| -> Value {
        serde_json::from_str(get(name).lines().last().expect("a line")).expect("JSON")
    };

    // The recording shows the violation when the ID is repeated, and not when the test ends.
    let end = last_line(first);
    let violation = &end["violations"][0];
    assert!(
        violation["t"] == violation["cause_t"] && violation["t"].as_u64() < end["end"].as_u64()
    );

    let tests = last_line("store/tests.json");
    let listed = |place: usize| [&tests[place]["folder"], &tests[place]["status"]];
    assert_eq!([listed(0), listed(1)], [[failed.as_str(), "violated"], [passed.as_str(), "holds"]]);
    assert!(tests[2].is_null());
    for plot in ["latency-raw.svg", "rate.svg"] {
        let response = get(&format!("{passed}/{plot}"));
        assert!(response.contains("image/svg+xml") && response.contains(">echo ok<"), "{response}");
    }
    assert!(get(&format!("{failed}/report.json")).contains("both got the ID"));
    assert!(get(&format!("{failed}/node-logs/n1.log")).contains("text/plain"));
    for name in ["private.txt", "../../../index.html"] {
        assert!(get(&format!("{failed}/{name}")).starts_with("HTTP/1.1 404"), "{name}");
    }
}
