//! Maelstrom's messages and the logs of its Go nodes.

use super::{edn, judged, refused, verdict};
use crate::{Files, Options, check_files};

/// A request and its reply.
fn exchange(client: &str, id: u8, request: &str, reply: &str) -> String {
    format!(
        "{{\"src\":\"{client}\",\"dest\":\"n0\",\"body\":{{\"msg_id\":{id},\"type\":{request}}}}}\n\
         {{\"src\":\"n0\",\"dest\":\"{client}\",\"body\":{{\"in_reply_to\":{id},\"type\":{reply}}}}}\n"
    )
}

/// Writes the log of a Go node. Each exchange has a time in seconds, a request and a reply.
fn node_log(node: &str, exchanges: &[(u8, &str, &str)]) -> String {
    let init = (0, r#""init","node_ids":["n0","n1"]"#, r#""init_ok""#);
    let lines = |(id, (second, request, reply)): (u8, &(u8, &str, &str))| {
        let time = format!("2031/02/03 10:20:{second:02}");
        let client = node.replace('n', "c");
        format!(
            "{time} Received {{{client} {node} {{\"msg_id\":{id},\"type\":{request}}}}}\n\
             {time} my own {{remark}}\n\
             {time} Sent {{\"src\":\"{node}\",\"dest\":\"{client}\",\"body\":{{\"in_reply_to\":{id},\"type\":{reply}}}}}\n"
        )
    };
    (1..).zip([&init].into_iter().chain(exchanges)).map(lines).collect()
}

#[test]
fn an_echo_must_repeat_its_request() {
    let history =
        |echo: &str| edn(&[(0, "echo", "\"hi\"", &format!("{{:type \"echo_ok\", :echo {echo}}}"))]);
    assert_eq!((verdict(&history("\"hi\"")), verdict(&history("\"ho\""))), ("ok", "violated"));
    for client in ["c1", "alice"] {
        let messages = |echo| {
            exchange(client, 1, r#""echo","echo":1"#, &format!(r#""echo_ok","echo":{echo}"#))
        };
        assert_eq!((verdict(&messages(1)), verdict(&messages(2))), ("ok", "violated"));
    }
}

#[test]
fn a_poll_begins_where_it_was_asked_to() {
    let sends = exchange("c1", 1, r#""send","key":"k","msg":7"#, r#""send_ok","offset":0"#)
        + &exchange("c1", 2, r#""send","key":"k","msg":8"#, r#""send_ok","offset":1"#);
    let poll = |id, from: u8, messages: &str| {
        let reply = format!(r#""poll_ok","msgs":{{"k":[{messages}]}}"#);
        exchange("c2", id, &format!(r#""poll","offsets":{{"k":{from}}}"#), &reply)
    };
    let all = sends + &poll(1, 0, "[0,7],[1,8]");
    assert_eq!(verdict(&(all.clone() + &poll(2, 1, "[1,8]"))), "ok");
    assert_eq!(judged(&(all + &poll(2, 0, "[1,8]"))).unwrap().anomalies, ["poll-skip"]);
}

#[test]
fn committed_offsets_are_not_judged_and_the_report_says_so() {
    let log = exchange("c1", 1, r#""send","key":"k","msg":7"#, r#""send_ok","offset":0"#)
        + &exchange("c1", 2, r#""poll","offsets":{"k":0}"#, r#""poll_ok","msgs":{"k":[[0,7]]}"#);
    let commits = |listed: &str| {
        let reply = format!(r#""list_committed_offsets_ok"{listed}"#);
        exchange("c1", 3, r#""commit_offsets","offsets":{"k":0}"#, r#""commit_offsets_ok""#)
            + &exchange("c1", 4, r#""list_committed_offsets","keys":["k"]"#, &reply)
    };
    for offsets in [r#"{"k":0}"#, r#"{"k":9}"#, "{}", "null"] {
        let report =
            judged(&(log.clone() + &commits(&format!(r#","offsets":{offsets}"#)))).unwrap();
        assert_eq!(report.verdict, "ok");
        assert!(report.explanation[0].contains("not checked: 2;"), "{:?}", report.explanation);
    }
    for listed in ["", r#","offsets":[0]"#, r#","offsets":{"k":"0"}"#] {
        refused(&(log.clone() + &commits(listed)), 8, "a map from keys to integer offsets");
    }
    assert_eq!(verdict(&commits(r#","offsets":{"k":0}"#)), "unknown");
}

#[test]
fn messages_that_do_not_fit_together_are_refused() {
    let read = |reply| exchange("c1", 1, r#""read""#, reply);
    let good = read(r#""read_ok","value":1"#);
    refused(&read(r#""write_ok""#), 2, "must be read_ok or error");
    refused(&read(r#""read_ok","val":1"#), 2, "has no field \"value\"");
    refused(&good.replace("to\":1", "to\":2"), 2, "never sent");
    refused(&good.replace("\"in_reply_to\":1,", ""), 2, "has no \"in_reply_to\"");
    refused(&(good.clone() + &read(r#""read_ok","value":2"#)), 4, "two different replies");
    refused(&good.replace("c1", "n1"), 1, "no operation");
}

#[test]
fn node_logs_are_merged_by_time() {
    let first = node_log("n0", &[(5, r#""write","key":0,"value":4"#, r#""write_ok""#)]);
    let second = |time, value: &str| {
        node_log("n1", &[(time, r#""read","key":0"#, &format!(r#""read_ok","value":{value}"#))])
    };
    let together = |time, value| {
        let mut files = Files::default();
        files.add("n0.log", first.clone().into_bytes()).unwrap();
        files.add("n1.log", second(time, value).into_bytes()).unwrap();
        check_files(&files, &Options::default(), None).unwrap().verdict
    };
    assert_eq!([together(6, "4"), together(5, "4"), together(5, "null")], ["ok"; 3]);
    assert_eq!([together(4, "4"), together(6, "null")], ["violated"; 2]);
    let alone = judged(&second(6, "4")).unwrap();
    assert_eq!(alone.verdict, "unknown");
    assert!(alone.reason.starts_with("the logs of n0 are missing"), "{}", alone.reason);
    refused(&(first.clone() + &second(6, "4")), 1, "separate files");
}

#[test]
fn one_node_log_can_show_a_lost_message() {
    let sent = (1, r#""broadcast","message":4"#, r#""broadcast_ok""#);
    let read = |reply| verdict(&node_log("n0", &[sent, (9, r#""read""#, reply)]));
    assert_eq!(read(r#""read_ok","messages":[4]"#), "unknown", "the log of n1 is missing");
    assert_eq!(read(r#""read_ok","messages":[]"#), "violated");
    assert_eq!(read(r#""read_ok","messages":[4,5]"#), "unknown");
}
