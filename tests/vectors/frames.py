"""Section 28 of docs/protocol/reach.md: the frames that carry a link through a relay."""

from codec import ID, U64, VERSION, Enum, Reader, Struct
from primitives import Refused

HEAD = Struct(**{"to": ID, "from": ID, "reply": ID})
PART = Enum(Open=None, Opened=None, PairRequest=U64, SessionRequest=U64, Answer=U64, Refuse=U64, Close=None, Ping=None,
            Pong=None)
BODY_CAPS = {"PairRequest": 16384, "SessionRequest": 1052672, "Answer": 1052672}
NO_END = bytes(16)


def write(head, part, body):
    return VERSION + HEAD.write(head) + PART.write(part) + body


def read(data):
    reader = Reader(data)
    version = reader.take(2)
    if version != VERSION:
        raise Refused("newer" if any(version) else "malformed")
    head, part = HEAD.read(reader), PART.read(reader)
    name, body = part if isinstance(part, str) else next(iter(part)), data[reader.place:]
    if write(head, part, body) != data:
        raise Refused("malformed")
    if len(body) > BODY_CAPS.get(name, 0):
        raise Refused("too_large")
    if (head["to"] == NO_END) != (name == "Open") or head["from"] == NO_END and name != "Close":
        raise Refused("malformed")
    return head, part, body
