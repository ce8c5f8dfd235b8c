"""A correct but slow log on one node. It refuses to poll a key that nobody has sent to."""

import time

import lib

logs: dict[str, list[int]] = {}
for message, body, kind in lib.messages():
    time.sleep(0.005)
    if kind == "send":
        logs.setdefault(body["key"], []).append(body["msg"])
        lib.reply(message, offset=len(logs[body["key"]]) - 1)
    elif kind == "poll" and any(key not in logs for key in body["offsets"]):
        lib.reply(message, type="error", code=20, text="no such key")
    elif kind == "poll":
        lib.reply(
            message, msgs={k: list(enumerate(logs[k]))[at:] for k, at in body["offsets"].items()}
        )
    elif kind == "list_committed_offsets":
        lib.reply(message, offsets={})
    else:
        lib.reply(message)
