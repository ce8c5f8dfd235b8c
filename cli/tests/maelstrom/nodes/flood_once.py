"""Passes each new value to everybody, once. Correct without faults; WRONG under a partition."""

import lib

seen: set[int] = set()
for message, body, kind in lib.messages():
    if kind == "read":
        lib.reply(message, messages=sorted(seen))
        continue
    if body["message"] not in seen:
        seen.add(body["message"])
        for peer in lib.peers:
            lib.send(peer, type="gossip", message=body["message"])
    if kind == "broadcast":
        lib.reply(message)
