"""Section 26 of docs/protocol/relay.md: what markets say to each other. It also checks a company's proof to a relay (section 25)."""

import re

from codec import HASH, ID, OPEN, STRING, U64, Bool, Enum, Many, Maybe, Struct, decode, encode
from primitives import Refused, sha256, sign, verifies, verify_key

CATEGORIES = "energy phone insurance bank home moving vehicles travel shopping other".split()
STATEMENT = Struct(origin=STRING, key=HASH, board=STRING, content=Enum(Post=OPEN, Closing=Struct(quote_request=ID, until=U64)))
NOTICE = Struct(statement=STATEMENT, signature=OPEN)
READ = Struct(after=STRING, origin=Maybe(STRING), countries=Many(STRING), categories=Many(Enum(**dict.fromkeys(CATEGORIES))))
REQUEST = Enum(Read=READ, News=None)
PAGE = Struct(relay=STRING, notices=Many(OPEN), next=STRING, more=Bool())
SIGNED_AS = b"allod/notice/1"


def is_valid(data):
    """All but what lies inside a post, which section 24 has."""
    try:
        notice = decode(NOTICE, data, 6400)
    except Refused:
        return False
    statement = notice["statement"]
    kinds = "wishes" if "Closing" in statement["content"] else "wishes|offers"
    return bool(re.fullmatch(f"({kinds})/({'|'.join(CATEGORIES)})/[A-Z]{{2}}", statement["board"])
                and verifies(statement["key"], SIGNED_AS, encode(STATEMENT, statement), notice["signature"]))


def relay_gossip(check, file, _):
    seed, cases = bytes.fromhex(file["seed"]), file["notices"]
    for case in cases:
        check.same(case["name"], is_valid(bytes.fromhex(case["bytes"])), case["is_valid"])
    post = decode(NOTICE, bytes.fromhex(cases[0]["bytes"]))["statement"]["content"]["Post"]
    closing = {"quote_request": sha256(b"allod/post/1", post)[:16], "until": 20_800 * 86_400_000}
    for case, content in zip(cases, ({"Post": post}, {"Closing": closing})):
        statement = {"origin": "https://one.example", "key": verify_key(seed), "board": "wishes/energy/FR", "content": content}
        signature = sign(seed, SIGNED_AS, encode(STATEMENT, statement))
        check.same(case["name"], encode(NOTICE, {"statement": statement, "signature": signature}), case["bytes"])
    read = {"after": "5.2a", "origin": "https://two.example", "countries": ["FR"], "categories": ["phone"]}
    check.same("a read", encode(REQUEST, {"Read": read}), file["read"])
    check.same("news", encode(REQUEST, "News"), file["news"])
    page = {"relay": "https://one.example", "notices": [bytes.fromhex(cases[1]["bytes"])], "next": "5.2b", "more": True}
    check.same("a page", encode(PAGE, page), file["page"])
    signature = sign(seed, b"allod/market/company/1", (20_800).to_bytes(8, "big") + b"https://two.example")
    check.same("a company's proof", f"20800.{verify_key(seed).hex()}.{signature.hex()}", file["allowance_proof"])
