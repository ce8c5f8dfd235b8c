"""WRONG in the usual way of challenge 4: a read trusts what seq-kv says about the other nodes."""

import lib

mine = 0
waiting: dict[int, lib.Json] = {}
for message, body, kind in lib.messages():
    if kind == "add":
        mine += body["delta"]
        lib.send("seq-kv", type="write", key=lib.me, value=mine)
        lib.reply(message)
    elif kind == "read":
        state = {"request": message, "sum": mine, "left": len(lib.peers)}
        for peer in lib.peers:
            waiting[lib.send("seq-kv", type="read", key=peer)] = state
    elif state := waiting.pop(body.get("in_reply_to"), None):
        state["sum"] += body.get("value", 0)
        state["left"] -= 1
        if not state["left"]:
            lib.reply(state["request"], value=state["sum"])
