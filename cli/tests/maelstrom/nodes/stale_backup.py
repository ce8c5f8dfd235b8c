"""WRONG: n0 acknowledges writes before its backups have them, and backups answer reads themselves.

For the first three seconds they forward reads too, so that the test begins correctly."""

import time

import lib

data: dict[int, int] = {}
start = 0.0
for message, body, kind in lib.messages():
    start = start or time.monotonic()
    if kind == "copy":
        data[body["key"]] = body["value"]
    elif kind == "answer":
        lib.reply(body["request"], **body["result"])
    elif kind == "read" and (lib.me == "n0" or time.monotonic() - start > 3):
        if body["key"] in data:
            lib.reply(message, value=data[body["key"]])
        else:
            lib.reply(message, type="error", code=20)
    elif lib.me != "n0":
        lib.send("n0", type="forward", request=message)
    else:
        request = body["request"] if kind == "forward" else message
        asked, result = request["body"], {}
        key = asked["key"]
        if asked["type"] == "read":
            result = {"value": data[key]} if key in data else {"type": "error", "code": 20}
        elif asked["type"] == "cas" and data.get(key) != asked["from"]:
            result = {"type": "error", "code": 22 if key in data else 20}
        else:
            data[key] = asked.get("to", asked.get("value"))
            for peer in lib.peers:
                lib.send(peer, type="copy", key=key, value=data[key])
        if kind == "forward":
            lib.send(message["src"], type="answer", request=request, result=result)
        else:
            lib.reply(request, **result)
