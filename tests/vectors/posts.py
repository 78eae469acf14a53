"""Section 24 of docs/protocol/offers.md: the posts that carry quote requests, offers, quotes and choices."""

import re

from codec import (ANSWER, AREA, CATEGORY, HASH, ID, OFFER, OPEN, SCALAR, STRING, U16, U64, VERSION, Enum, Many, Maybe, Reader, Struct, Text, Tuple,
                   _ascends, _fits, _read_canonical, has_control, is_offer)
from primitives import Refused, hmac, sha256, verifies, xwing_decapsulate
from sealing import aad, unseal


def _is_relay(url):
    parts = re.fullmatch(r"(https?)://([a-z0-9-]+(?:\.[a-z0-9-]+)*)(?::([1-9][0-9]*))?", url)
    if not parts or len(url) > 100 or int(parts[3] or 1) > 65_535:
        return False
    return parts[3] != "443" if parts[1] == "https" else parts[2] in ("localhost", "127.0.0.1")


NEED = Struct(category=CATEGORY, area=AREA, last_day=U16, tells=Many(Tuple(ANSWER, SCALAR)), says=STRING)
INBOX = Struct(receiver=OPEN, mailboxes=Many(Struct(relay=Text(_is_relay), name=ID)))
SELLER = Struct(domain=STRING, key=HASH, signature=OPEN)
ENVELOPE = Struct(ciphertext=OPEN, sealed=OPEN)
SIGNED_OFFER = Struct(offer=OFFER, inbox=INBOX, quote_request=Maybe(HASH), seller=SELLER)
WITHDRAWAL = Struct(name=STRING, category=CATEGORY, countries=Many(AREA), at=U64, until=U64, seller=SELLER)
QUOTE = Struct(quote_request=HASH, envelope=ENVELOPE, seller=SELLER)
CHOICE = Struct(offer=HASH, invitation=OPEN)
HEAD = Enum(QuoteRequest=Struct(need=NEED, inbox=INBOX), Offer=SIGNED_OFFER, Withdrawal=WITHDRAWAL, Quote=QUOTE, Choice=ENVELOPE)
SIZES = {"QuoteRequest": 2048, "Quote": 8192, "Choice": 4096}


def post_hash(data):
    return sha256(b"allod/post/1", data)


def mailbox_name(seed, relay):
    return sha256(b"allod/box/1", hmac(seed, b"allod/box-secret/1", relay.encode()))[:16]


def _is_domain(name):
    labels = name.split(".")
    return (len(name) <= 253 and len(labels) > 1 and labels[-1][:1].isalpha()
            and all(re.fullmatch(r"[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?", label) for label in labels))


def _is_signed(kind, message, signed_as):
    """Whether the seller signed its domain and all parts of the message that stand before itself."""
    seller = message["seller"]
    parts = b"".join(part.write(message[name]) for name, part in kind.parts.items() if name != "seller")
    return (_is_domain(seller["domain"]) and len(seller["signature"]) == 64
            and verifies(seller["key"], signed_as, STRING.write(seller["domain"]) + parts, seller["signature"]))


def _is_inbox(inbox):
    relays = [one["relay"] for one in inbox["mailboxes"]]
    return len(inbox["receiver"]) == 1216 and 1 <= len(relays) <= 3 and _ascends(relays)


def _is_told(scalar):
    (case, value), = scalar.items()
    return case == "Boolean" or case == "Integer" and 0 <= value < 65_536 or case == "Text" and _fits(value, 12) and not has_control(value)


def _is_need(need):
    answers = [list(ANSWER.cases).index(answer) for answer, _ in need["tells"]]
    return (len(answers) <= 3 and _ascends(answers) and all(answer != "IncomeMonthly" and _is_told(value) for answer, value in need["tells"])
            and _fits(need["says"], 400) and not has_control(need["says"]))


def _is_signed_offer(signed):
    return is_offer(signed["offer"]) and _is_inbox(signed["inbox"]) and _is_signed(SIGNED_OFFER, signed, b"allod/offer/1")


VALID = {
    "QuoteRequest": lambda quote_request: _is_need(quote_request["need"]) and _is_inbox(quote_request["inbox"]),
    "Offer": lambda signed: _is_signed_offer(signed) and signed["quote_request"] is None and signed["offer"]["areas"],
    "Withdrawal": lambda gone: (_fits(gone["name"], 64) and 1 <= len(gone["countries"]) <= 32 and gone["until"] - gone["at"] <= 366 * 86_400_000
                                and _is_signed(WITHDRAWAL, gone, b"allod/withdrawal/1")),
    "Quote": lambda quote: _is_signed(QUOTE, quote, b"allod/quote/1"),
    "Choice": lambda envelope: True,
}


def read_post(data):
    """Returns the head's case and its parts."""
    if len(data) < 2 or data[:2] != VERSION:
        raise Refused("newer" if len(data) >= 2 and any(data[:2]) else "malformed")
    reader = Reader(data[2:])
    (case, parts), = _read_canonical(HEAD, reader).items()
    tail = reader.data[reader.place:]
    is_sized = len(data) == SIZES[case] and not any(tail) if case in SIZES else not tail and len(data) <= 6144
    if not (is_sized and VALID[case](parts)):
        raise Refused("malformed")
    return case, parts


def _opened(envelope, seed, what, size, kind):
    try:
        key = xwing_decapsulate(seed, envelope["ciphertext"])
        reader = Reader(unseal(key, "allod/market-message/1", aad(what), envelope["sealed"], "none"))
        inside = _read_canonical(kind, reader)
    except Refused:
        raise Refused("does_not_open") from None
    if len(reader.data) != size or any(reader.data[reader.place:]):
        raise Refused("does_not_open")
    return inside


def open_quote(quote, seed):
    inside = _opened(quote["envelope"], seed, b"quote", 6400, SIGNED_OFFER)
    is_same_seller = all(inside["seller"][part] == quote["seller"][part] for part in ("domain", "key"))
    if not (_is_signed_offer(inside) and inside["quote_request"] == quote["quote_request"] and is_same_seller):
        raise Refused("does_not_open")
    return inside


def open_choice(envelope, seed):
    return _opened(envelope, seed, b"choice", 2048, CHOICE)
