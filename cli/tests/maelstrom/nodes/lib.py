"""The least that a node needs. The other files import it."""

import itertools
import json
import sys
from collections.abc import Callable, Iterator
from typing import Any

Json = dict[str, Any]

me = ""
peers: list[str] = []
_ids = itertools.count(1)


def send(dest: str, **body: Any) -> int:
    """Returns the message's msg_id."""
    msg_id = next(_ids)
    print(json.dumps({"src": me, "dest": dest, "body": {"msg_id": msg_id, **body}}), flush=True)
    return msg_id


def reply(request: Json, **body: Any) -> None:
    body.setdefault("type", request["body"]["type"] + "_ok")
    send(request["src"], in_reply_to=request["body"]["msg_id"], **body)


def messages(before_init_ok: Callable[[], None] = lambda: None) -> Iterator[tuple[Json, Json, str]]:
    """Yields (message, body, type) for everything but init and topology."""
    global me
    for line in sys.stdin:
        message = json.loads(line)
        body = message["body"]
        if body["type"] == "init":
            me = body["node_id"]
            peers.extend(it for it in body["node_ids"] if it != me)
            before_init_ok()
        if body["type"] in ("init", "topology"):
            reply(message)
        else:
            yield message, body, body["type"]
