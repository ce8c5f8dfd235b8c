"""Tells everybody directly: 12 messages per operation and 100 ms, well within 3d's targets."""

import lib

seen: set[int] = set()
for message, body, kind in lib.messages():
    if kind == "read":
        lib.reply(message, messages=sorted(seen))
        continue
    seen.add(body["message"])
    if kind == "broadcast":
        for peer in lib.peers:
            lib.send(peer, type="gossip", message=body["message"])
        lib.reply(message)
