"""Sections 2, 4, 8, 9.3, 9.6, 9.7 and 31.1 of docs/protocol/: the codec, and every type that is written with it.

A type knows how to write a JSON value of a vector, and how to read one back. What must not pass raises Refused with the page's word.
"""

import collections
import re
import datetime
import re
import unicodedata

from primitives import Refused

# 2. The codec: a type knows how to write a JSON value and how to read it back.

VERSION = b"\1\0"


class Reader:
    def __init__(self, data):
        self.data, self.place = data, 0

    def take(self, count):
        if count > len(self.data) - self.place:
            raise Refused("malformed")
        self.place += count
        return self.data[self.place - count:self.place]


def varint(n):
    if n <= 250:
        return bytes([n])
    for tag, width in ((251, 2), (252, 4), (253, 8), (254, 16)):
        if n < 1 << 8 * width:
            return bytes([tag]) + n.to_bytes(width, "little")
    raise Refused("malformed")


class Unsigned:
    def __init__(self, bits):
        self.bits = bits

    def write(self, n):
        if not 0 <= n < 1 << self.bits:
            raise Refused("malformed")
        return bytes([n]) if self.bits == 8 else varint(n)

    def read(self, reader):
        first = reader.take(1)[0]
        if self.bits == 8 or first <= 250:
            return first
        if first == 255:
            raise Refused("malformed")
        n = int.from_bytes(reader.take(2 << (first - 251)), "little")
        if n >= 1 << self.bits:
            raise Refused("malformed")
        return n


class Signed(Unsigned):
    def write(self, n):
        return super().write(2 * n if n >= 0 else -2 * n - 1)

    def read(self, reader):
        n = super().read(reader)
        return -(n // 2) - 1 if n % 2 else n // 2


class Bool:
    def write(self, value):
        return bytes([value])

    def read(self, reader):
        byte = reader.take(1)[0]
        if byte > 1:
            raise Refused("malformed")
        return byte == 1


def raw(value):
    """Bytes of a vector: hexadecimal, or a short list of numbers."""
    return bytes.fromhex(value) if isinstance(value, str) else bytes(value)


class Bytes:
    """Of a fixed length, or with their length in front."""

    def __init__(self, length=None):
        self.length = length

    def write(self, value):
        data = raw(value)
        if self.length is None:
            return varint(len(data)) + data
        if len(data) != self.length:
            raise Refused("malformed")
        return data

    def read(self, reader):
        length = U64.read(reader) if self.length is None else self.length
        return reader.take(length)


class Text:
    def __init__(self, fits=lambda text: True):
        self.fits = fits

    def write(self, text):
        if not self.fits(text):
            raise Refused("malformed")
        return varint(len(text.encode())) + text.encode()

    def read(self, reader):
        try:
            text = reader.take(U64.read(reader)).decode()
        except UnicodeDecodeError:
            raise Refused("malformed") from None
        if not self.fits(text):
            raise Refused("malformed")
        return text


class Maybe:
    def __init__(self, inner):
        self.inner = inner

    def write(self, value):
        return b"\0" if value is None else b"\1" + self.inner.write(value)

    def read(self, reader):
        return self.inner.read(reader) if Bool().read(reader) else None


class Many:
    def __init__(self, inner):
        self.inner = inner

    def write(self, values):
        return varint(len(values)) + b"".join(self.inner.write(value) for value in values)

    def read(self, reader):
        return [self.inner.read(reader) for _ in range(U64.read(reader))]


class Unit:
    """A value without any bytes."""

    def write(self, _):
        return b""

    def read(self, _):
        return None


class Tuple:
    def __init__(self, *inner):
        self.inner = inner

    def write(self, values):
        return b"".join(inner.write(value) for inner, value in zip(self.inner, values))

    def read(self, reader):
        return [inner.read(reader) for inner in self.inner]


class Struct:
    def __init__(self, **parts):
        self.parts = parts

    def write(self, value):
        if set(value) != set(self.parts):
            raise Refused("malformed")
        return b"".join(part.write(value[name]) for name, part in self.parts.items())

    def read(self, reader):
        return {name: part.read(reader) for name, part in self.parts.items()}


class UnknownCase(Refused):
    """An unknown case of an enum. It makes a body unreadable, and anything else malformed."""


class Enum:
    """Cases by name, in order; None where a case has no parts."""

    def __init__(self, **cases):
        self.cases = cases

    def write(self, value):
        name, parts = (value, None) if isinstance(value, str) else next(iter(value.items()))
        inner = self.cases[name]
        return varint(list(self.cases).index(name)) + (inner.write(parts) if inner else b"")

    def read(self, reader):
        number = Unsigned(32).read(reader)
        if number >= len(self.cases):
            raise UnknownCase("malformed")
        name, inner = list(self.cases.items())[number]
        return {name: inner.read(reader)} if inner else name


def encode(kind, value):
    return VERSION + kind.write(value)


def _read_canonical(kind, reader):
    start = reader.place
    value = kind.read(reader)
    if kind.write(value) != reader.data[start:reader.place]:
        raise Refused("malformed")
    return value


def _read_whole(kind, data):
    reader = Reader(data)
    value = _read_canonical(kind, reader)
    if reader.place != len(data):
        raise Refused("malformed")
    return value


def decode(kind, data, cap=512 * 1024):
    if len(data) > cap:
        raise Refused("too_large")
    if len(data) < 2 or data[:2] == b"\0\0":
        raise Refused("malformed")
    if data[:2] != VERSION:
        raise Refused("newer")
    return _read_whole(kind, data[2:])


U8, U16, U32, U64 = Unsigned(8), Unsigned(16), Unsigned(32), Unsigned(64)
ID, HASH, OPEN = Bytes(16), Bytes(32), Bytes()
STRING = Text()

# 4. Names and values


def is_name(text):
    plain = set("abcdefghijklmnopqrstuvwxyz0123456789_.-")
    return 1 <= len(text) <= 64 and set(text) <= plain and "a" <= text[0] <= "z"


def is_record_id(text):
    # White_Space of Unicode; str.isspace has four separators more, which are control characters anyway.
    fits = all(unicodedata.category(c) != "Cc" and not c.isspace() and c not in "/*=" for c in text)
    return fits and 1 <= len(text.encode()) <= 128 and unicodedata.normalize("NFC", text) == text


NAME = Text(is_name)
RECORD = Struct(kind=NAME, id=Text(is_record_id))
SELECTOR = Enum(Field=Struct(record=RECORD, field=NAME), Column=Struct(kind=NAME, field=NAME))
SCALAR = Enum(Text=STRING, Integer=Signed(128), Decimal=Struct(coefficient=Signed(128), scale=U8), Boolean=Bool(),
              Date=Struct(year=Signed(16), month=U8, day=U8), Instant=Signed(64), Bytes=OPEN)
VALUE = Enum(Scalar=SCALAR, List=Many(SCALAR), Map=Many(Tuple(STRING, SCALAR)))


def selector_text(selector):
    (case, parts), = selector.items()
    if case == "Column":
        return f"{parts['kind']}/*/{parts['field']}"
    return f"{parts['record']['kind']}/{parts['record']['id']}/{parts['field']}"


def _is_canonical_scalar(scalar):
    (case, value), = scalar.items()
    if case == "Decimal":
        scale = value["scale"]
        return scale <= 38 and (scale == 0 or value["coefficient"] % 10 != 0)
    if case == "Date":
        # The year 0 is a leap year, which the library does not know; 2000 is one too.
        year = value["year"]
        try:
            datetime.date(year if year else 2000, value["month"], value["day"])
        except (ValueError, OverflowError):
            return False
        return 0 <= year <= 9999
    if case == "Instant":
        return -62_167_219_200_000_000 <= value <= 253_402_300_799_999_999
    return True


def is_canonical(value):
    (case, inner), = value.items()
    if case == "Scalar":
        scalars, names = [inner], []
    elif case == "List":
        scalars, names = inner, []
    else:
        scalars, names = [scalar for _, scalar in inner], [name.encode() for name, _ in inner]
    ordered = all(a < b for a, b in zip(names, names[1:])) and all(1 <= len(name) <= 64 for name in names)
    fits = len(scalars) <= 1024 and len(encode(VALUE, value)) <= 262_144
    return fits and ordered and all(map(_is_canonical_scalar, scalars))


# 8, 9. Messages and bodies

NODE = Enum(Person=None, Company=None, Agent=None)
MODE = Enum(Follow=None, Once=None, Reference=None, Give=None)
ACKNOWLEDGED = Struct(log=ID, sequence=U64, hash=HASH)
HEAD = Struct(head=Struct(log=ID, sequence=U64, hash=HASH, at=U64, until=U64), signature=OPEN)
ENTRY = Struct(header=OPEN, signature=OPEN, body=OPEN, payload=OPEN)
SYNC = Struct(heads=Many(HEAD), have=Many(ACKNOWLEDGED), entries=Many(ENTRY), proof=OPEN)
CARD_ADDRESS = Struct(key=HASH, name=ID)
PAIR_REQUEST = Enum(First=Struct(name=ID, noise=OPEN), Third=Struct(attempt=ID, noise=OPEN),
                    Fifth=Struct(attempt=ID, noise=OPEN, profile=OPEN), Declined=Struct(attempt=ID), Card=CARD_ADDRESS, Opening=OPEN)
PAIR_ANSWER = Enum(Second=Struct(attempt=ID, noise=OPEN), Fourth=Struct(noise=OPEN), Done=Struct(profile=OPEN),
                   Used=None, Expired=None, Failed=None, Card=OPEN, NoCard=None, Opened=None, Busy=None)
SESSION_REQUEST = Enum(Hello=Struct(route=ID, generation=U32, session=ID, noise=OPEN),
                       Sealed=Struct(session=ID, counter=U64, sealed=OPEN), Recall=Struct(recall=OPEN))
SESSION_ANSWER = Enum(Welcome=Struct(noise=OPEN), Sealed=Struct(sealed=OPEN), Unknown=None, Receipt=Struct(sealed=OPEN))
WIRE_BODY = Struct(kind=U16, at=U64, acknowledged=ACKNOWLEDGED, bytes=OPEN)
PROFILE = Struct(name=STRING, kind=NODE, addresses=Many(STRING), hint_topic=U8)
CELL_REF = Struct(selector=U16, record=Maybe(ID), epoch=U32, version=U64, gone=Bool())
KEYS_PAYLOAD = Struct(keys=Many(HASH))
CELLS_PAYLOAD = Struct(cells=Many(OPEN))
SERVED_PAYLOAD = Struct(key=HASH, cell=OPEN)
RIGHT = Enum(Access=None, Erase=None, Port=None, Rectify=None, Restrict=None, Object=None, Review=None, Cancel=None, Undo=None)
TALLIES = Many(Struct(kind=NAME, lent=Bool(), records=U32, fields=Many(NAME)))
CONTENTS = Many(Struct(path=Struct(record=RECORD, field=NAME), pseudonym=Maybe(ID), value=VALUE))
CELL_CONTENT = Struct(at_s=U64, value=VALUE)
GRANTED = Struct(grant=ID, ask=Maybe(ID), selectors=Many(SELECTOR), purpose=STRING, mode=MODE, not_before=U64,
                 not_after=Maybe(U64), lease_ms=Maybe(U64), reads_per_hour=U32, agreement=HASH)
SPEAKS = Struct(kinds=Many(Struct(kind=U16, version=U16, extras=Many(U16))))
RESUMPTION = Struct(offer=Maybe(Struct(log=ID, chain=HASH)), sync=SYNC)
DEVICE_STATE = Struct(details=Many(Struct(field=STRING, value=STRING, at=U64)),
                      loans=Many(Struct(grant=ID, peer=STRING, selectors=Many(SELECTOR), purpose=STRING, until=Maybe(U64))),
                      unlisted=U32)
MIB = 1 << 20
CAPS = {"PairRequest": (PAIR_REQUEST, 16_384), "PairAnswer": (PAIR_ANSWER, 16_384), "Sync": (SYNC, MIB),
        "Resumption": (RESUMPTION, MIB),
        "SessionRequest": (SESSION_REQUEST, MIB), "SessionAnswer": (SESSION_ANSWER, MIB),
        "Value": (VALUE, 262_144 + 64), "Profile": (PROFILE, MIB // 2), "Granted": (GRANTED, MIB // 2),
        "WireBody": (WIRE_BODY, MIB // 2), "KeysPayload": (KEYS_PAYLOAD, MIB // 2),
        "CellsPayload": (CELLS_PAYLOAD, MIB // 2), "ServedPayload": (SERVED_PAYLOAD, MIB // 2),
        "CellContent": (CELL_CONTENT, MIB // 2), "DeviceState": (DEVICE_STATE, 105_472)}

TERMS_TEXT = Struct(salt=ID, clauses=Many(Struct(machine=STRING, sentences=Many(Tuple(STRING, STRING)))))
TERMS_STEP = Struct(verb=Enum(Proffer=None, Counter=None, Accept=None, Decline=None, AcceptByCard=HASH), at=U64, signature=OPEN,
                    domain=Maybe(Struct(domain=STRING, key=HASH, signature=OPEN)))
CATEGORY = Enum(Energy=None, Phone=None, Insurance=None, Bank=None, Home=None, Moving=None, Vehicles=None, Travel=None, Shopping=None,
                Other=None)
AREA = Text(lambda text: re.fullmatch("[A-Z]{2}(-[A-Z0-9]{2})?", text))
DECIMAL = SCALAR.cases["Decimal"]
RATE = Struct(hours=Enum(Between=Struct(from_minute=U16, to_minute=U16), Meter=None), days=U8, kwh=DECIMAL)
OFFER = Struct(name=STRING, category=CATEGORY, areas=Many(AREA), issued=U64, until=U64,
               price=Struct(currency=STRING, once=DECIMAL, monthly=DECIMAL, kwh=Maybe(DECIMAL), zone=STRING, rates=Many(RATE)),
               requires=Many(Struct(answer=STRING, min=Maybe(DECIMAL), max=Maybe(DECIMAL), **{"is": Maybe(SCALAR)})),
               facts=Many(Tuple(STRING, SCALAR)), asks=Many(Struct(record=RECORD, field=NAME)), purpose=STRING, keeps_s=U64,
               terms=Many(STRING))
ANSWER = Enum(Over18=None, AgeBand=None, HomeArea=None, EnergyYearly=None, NightShare=None, SpendMonthly=None, IncomeMonthly=None)
CAPS["Told"] = (Struct(tells=Many(Tuple(ANSWER, SCALAR)), says=STRING), 2048)
BODIES = {
    1: Struct(profile=PROFILE),
    2: PROFILE,
    3: Struct(first=TERMS_TEXT, counter=Maybe(TERMS_TEXT), ask=Maybe(ID), until=Maybe(U64), steps=Many(TERMS_STEP)),
    4: Struct(grant=ID, signature=OPEN),
    5: Struct(ask=ID, required=Many(SELECTOR), optional=Many(SELECTOR), purpose=STRING, reason=STRING,
              benefit=STRING, until=Maybe(U64), mode=MODE),
    6: Struct(ask=ID, end=Enum(Declined=None, Withdrawn=None), reason=STRING),
    7: GRANTED,
    8: Struct(grant=ID, keys=Many(Tuple(U16, U32))),
    9: Struct(grant=ID, cells=Many(CELL_REF)),
    10: Struct(grant=ID, selectors=Many(U16)),
    11: Enum(Selectors=Struct(grant=ID, selectors=Many(U16)), Cells=Struct(grant=ID, cells=Many(CELL_REF))),
    12: Struct(grant=ID, selector=U16, record=Maybe(ID), nonce=ID),
    13: Struct(grant=ID, selector=U16, record=Maybe(ID), nonce=ID,
               outcome=Enum(Value=Struct(version=U64), Nothing=None, Refused=None, TooMany=Struct(refused=U32))),
    14: Struct(lines=Many(Struct(grant=ID, selector=U16, purpose=STRING, count=U64, **{"from": U64}, to=U64))),
    15: Struct(request=ID, right=RIGHT, paths=Many(STRING), text=STRING, asked=U64, received=Maybe(U64),
               extended=Bool()),
    16: Struct(request=ID, step=Enum(Received=None, Extended=None, Done=None, Partly=None, Refused=None, Withdrawn=None, Settled=None),
               at=U64, explanation=Struct(ground=STRING, text=STRING, told=Many(STRING))),
    17: Enum(TooOld=Struct(sequence=U64, kind=U16), Breach=Struct(touched=Many(Tuple(ID, U16)), since=Maybe(U64), text=STRING),
             Dropped=Struct(sequence=U64, kind=U16)),
    18: Struct(generation=U32, step=Enum(Start=Struct(public=OPEN, route=ID), Reply=Struct(ciphertext=OPEN, public=OPEN, route=ID),
                                         Finish=Struct(ciphertext=OPEN), Done=None)),
    20: Struct(),
    21: Struct(open=Many(Struct(case=U16, id=ID, mine=Bool(), state=Many(Tuple(U16, U32))))),
    22: SPEAKS,
    23: Struct(grant=ID),
    27: Struct(grant=ID),
    25: Struct(request=ID, part=U32),
    26: Struct(request=ID, part=U32, gone=Bool()),
    24: Enum(Rival=None, Contested=None),
    28: Struct(quote_request=ID, category=CATEGORY, area=AREA, last_day=U16, terms=TERMS_TEXT.parts["clauses"]),
    29: Struct(quote_request=ID),
    30: Struct(categories=Many(CATEGORY)),
    31: Struct(id=ID, quote_request=Maybe(ID), takes_quote_request_terms=Bool(), offer=OFFER),
    32: Struct(offer=ID),
    33: Struct(offer=ID, stands=Bool()),
    34: Enum(Marked=None, State=None, TakeBack=Struct(grant=ID)),
    35: Struct(),
}
RECIPIENTS = Many(Struct(name=STRING, site=STRING, selectors=Many(U16)))
DOMAIN_PROOF = Struct(domain=STRING, key=HASH, until=U64, signature=OPEN)
COMPANY_PROOF = Struct(key=HASH, signature=OPEN)
MAILBOXES = Many(Struct(relay=STRING, name=ID))
SHOWN_ASK = Enum(Nothing=None, Follows=None,
                 Here=Struct(asked=BODIES[5], lasts_ms=Maybe(U64), terms=Maybe(TERMS_TEXT), recipients=Maybe(RECIPIENTS)))
PREVIEW_BODY = Struct(scanned=ID, at=U64, name=STRING, invitation=Maybe(ID), account=Maybe(STRING), accepted_terms=Many(STRING), ask=SHOWN_ASK,
                      checkout=Bool())
ENTRANCE = Struct(prekey=OPEN, addresses=Many(STRING), mailboxes=MAILBOXES, counter=MAILBOXES, speaks=SPEAKS)
CARD_BODY = Struct(preview=PREVIEW_BODY, proof=COMPANY_PROOF, entrance=Maybe(ENTRANCE))
CARD = Struct(body=CARD_BODY, keys=Many(COMPANY_PROOF), domain=Maybe(DOMAIN_PROOF),
              terms=Many(Struct(clauses=HASH, signature=OPEN, domain_signature=OPEN)))
FILING = Struct(address=CARD_ADDRESS, shard=U8, issued=U64, until=U64, content=Enum(Sealed=OPEN, Full=None, Withdrawn=None))
FILED_CARD = Struct(filing=FILING, signature=OPEN)
GREETING = Struct(code=ID, commitment=HASH, kind=NODE, name=STRING)
OPENING = Struct(header=OPEN, post=OPEN)
BODIES[36] = Struct(preview=PREVIEW_BODY, proof=COMPANY_PROOF, ask=ID, open=Many(U16), nonce=Maybe(HASH))


def _fits(text, most):
    return len(text.encode()) <= most


def _ascends(items):
    return all(a < b for a, b in zip(items, items[1:]))


def _is_path(text):
    """Whether this is the text of a record, a field or a column."""
    parts = text.split("/")
    if len(parts) == 2:
        return is_name(parts[0]) and is_record_id(parts[1])
    return len(parts) == 3 and is_name(parts[0]) and (parts[1] == "*" or is_record_id(parts[1])) and is_name(parts[2])


def _is_explanation(explanation):
    return (_fits(explanation["ground"], 2048) and _fits(explanation["text"], 2048) and len(explanation["told"]) <= 64
            and all(_fits(other, 258) for other in explanation["told"]))


def _is_speaks(speaks):
    kinds = speaks["kinds"]
    return len(kinds) <= 256 and _ascends([one["kind"] for one in kinds]) and all(len(one["extras"]) <= 32 for one in kinds)


def _is_statement(items):
    groups = {}
    for item in items:
        groups.setdefault((item["case"], item["mine"]), []).append(len(item["state"]))
    grants = [item["state"] for item in items if item["case"] == 1]
    return (len(items) <= 8192 and all(grants) and all(epoch <= 1 << 31 for state in grants for _, epoch in state)
            and all(len(pairs) <= 1024 and max(pairs) <= 256 and sum(pairs) <= 16_384 for pairs in groups.values()))


def _is_purpose(text):
    return 1 <= len(text) <= 64 and text.isascii() and text.isalnum()


def _is_profile(profile):
    return (len(profile["name"].encode()) <= 64 and len(profile["addresses"]) <= 8 and profile["hint_topic"] < 64
            and all(len(address.encode()) <= 256 for address in profile["addresses"]))


def _is_selection(selectors):
    texts = [str(selector) for selector in selectors]
    return 1 <= len(texts) <= 256 and len(set(texts)) == len(texts)


def has_control(text):
    return any(unicodedata.category(c) == "Cc" for c in text)


def _is_label(text):
    return text and _fits(text, 64) and not has_control(text)


def _is_amount(decimal):
    scale = decimal["scale"]
    return scale <= 6 and _is_canonical_scalar({"Decimal": decimal}) and 0 <= decimal["coefficient"] < 10 ** (9 + scale)


def _is_short(scalar):
    (case, value), = scalar.items()
    if case == "Text":
        return _fits(value, 128) and not has_control(value)
    return case in ("Boolean", "Integer", "Decimal") and _is_canonical_scalar(scalar)


def _is_price(price):
    def is_rate(rate):
        return (rate["hours"] == "Meter" or max(rate["hours"]["Between"].values()) < 1440) and 1 <= rate["days"] <= 127 and _is_amount(rate["kwh"])
    rates = price["rates"]
    return (re.fullmatch("[A-Z]{3}", price["currency"]) and all(map(_is_amount, filter(None, (price["once"], price["monthly"], price["kwh"]))))
            and (_is_label(price["zone"]) and price["kwh"] if rates else not price["zone"]) and len(rates) <= 32 and all(map(is_rate, rates)))


def _is_criterion(one):
    return (_is_label(one["answer"]) and (one["min"] or one["max"] or one["is"]) and all(map(_is_amount, filter(None, (one["min"], one["max"]))))
            and (not one["is"] or _is_short(one["is"])))


def is_offer(offer):
    asks = [str(path) for path in offer["asks"]]
    return (_is_label(offer["name"]) and all(len(offer[part]) <= 32 for part in ("areas", "requires", "facts", "asks", "terms"))
            and 0 < offer["until"] - offer["issued"] <= 366 * 86_400_000 and _is_price(offer["price"])
            and all(map(_is_criterion, offer["requires"])) and _ascends([name.encode() for name, _ in offer["facts"]])
            and all(_is_label(name) and _is_short(value) for name, value in offer["facts"]) and len(set(asks)) == len(asks)
            and _is_purpose(offer["purpose"]) and 1 <= offer["keeps_s"] <= 3653 * 86_400 and all(map(_is_label, offer["terms"]))
            and len(encode(OFFER, offer)) <= 4096)


def is_preview(body):
    here = body["ask"]["Here"] if isinstance(body["ask"], dict) else None
    is_ask = not here or (_within_limits(5, here["asked"]) and (not here["terms"] or _is_text(here["terms"]))
                          and (here["recipients"] is None or _are_recipients(here["recipients"])))
    return (is_ask and _fits(body["name"], 64) and _fits(body["account"] or "", 128)
            and EXTRAS[5].within_limits(body["accepted_terms"]) and len(encode(PREVIEW_BODY, body)) <= 14_336)


def _is_check_in(body):
    ask = body["preview"]["ask"]
    asked = ask["Here"]["asked"] if isinstance(ask, dict) else {"required": [], "optional": []}
    return (is_preview(body["preview"]) and len(body["proof"]["signature"]) == 64 and _ascends(body["open"])
            and all(index < len(asked["required"] + asked["optional"]) for index in body["open"]))


def _within_limits(kind, body):
    if kind == 36:
        return _is_check_in(body)
    if kind == 1:
        return _is_profile(body["profile"])
    if kind == 2:
        return _is_profile(body)
    if kind == 3:
        return _is_negotiation(body)
    if kind == 4:
        return len(body["signature"]) == 64
    if kind == 5:
        short = all(len(body[text].encode()) <= 2048 for text in ("reason", "benefit"))
        return short and _is_purpose(body["purpose"]) and _is_selection(body["required"] + body["optional"])
    if kind == 6:
        return len(body["reason"].encode()) <= 2048
    if kind == 7:
        return _is_selection(body["selectors"]) and _is_purpose(body["purpose"])
    if kind == 8:
        return 1 <= len(body["keys"]) <= 256 and all(epoch <= 1 << 31 for _, epoch in body["keys"])
    if kind == 9:
        return 1 <= len(body["cells"]) <= 1000
    if kind == 10:
        return 1 <= len(body["selectors"]) <= 256
    if kind == 11:
        (case, parts), = body.items()
        return 1 <= len(parts["selectors"]) <= 256 if case == "Selectors" else 1 <= len(parts["cells"]) <= 1000
    if kind == 14:
        return 1 <= len(body["lines"]) <= 256 and all(_is_purpose(line["purpose"]) for line in body["lines"])
    if kind == 15:
        return len(body["paths"]) <= 256 and all(map(_is_path, body["paths"])) and _fits(body["text"], 2048)
    if kind == 16:
        return _is_explanation(body["explanation"])
    if kind == 17 and "Breach" in body:
        return len(body["Breach"]["touched"]) <= 256 and _fits(body["Breach"]["text"], 2048)
    if kind == 18 and body["step"] != "Done":
        (_, parts), = body["step"].items()
        return len(parts.get("public", bytes(1216))) == 1216 and len(parts.get("ciphertext", bytes(1120))) == 1120
    if kind == 21:
        return _is_statement(body["open"])
    if kind == 22:
        return _is_speaks(body)
    if kind == 28:
        return _is_signable({"clauses": body["terms"]})
    if kind == 30:
        return _ascends([list(CATEGORY.cases).index(one) for one in body["categories"]])
    if kind == 31:
        return is_offer(body["offer"]) and (body["quote_request"] is not None or not body["takes_quote_request_terms"])
    return True


# 9.6, 9.7. Extras, and bodies that cannot be read


def _is_domain_proof(proof):
    letters = set("abcdefghijklmnopqrstuvwxyz0123456789-.")
    return 1 <= len(proof["domain"]) <= 253 and set(proof["domain"]) <= letters and len(proof["signature"]) == 64


def _is_clause(clause):
    sentences = clause["sentences"]
    return (_fits(clause["machine"], 2048) and 1 <= len(sentences) <= 32
            and _ascends([language.encode() for language, _ in sentences])
            and all(_fits(language, 64) and _fits(sentence, 2048) for language, sentence in sentences))


def _is_text(text):
    return 1 <= len(text["clauses"]) <= 64 and all(map(_is_clause, text["clauses"]))


def _is_signable(text):
    def size(clause):
        return 8 + len(clause["machine"].encode()) + sum(8 + len((tag + said).encode()) for tag, said in clause["sentences"])
    return _is_text(text) and 20 + sum(map(size, text["clauses"])) <= 32768


def _is_negotiation(body):
    texts, steps = filter(None, (body["first"], body["counter"])), body["steps"]
    return (all(map(_is_signable, texts)) and 1 <= len(steps) <= 4
            and max(body["until"] or 0, *(step["at"] for step in steps)) < 253_370_764_800_000
            and all(len(step["signature"]) == 64 and (not step["domain"] or _is_domain_proof(step["domain"])) for step in steps))


def _is_covered(covered):
    def fits(system):
        return (_fits(system["name"], 64) and all(len(system[part]) <= 32 for part in ("given", "erased", "kept"))
                and all(_fits(kept["ground"], 256) for kept in system["kept"]))
    systems, tallies = covered["systems"], covered["given_back"]
    return len(systems) <= 32 and all(map(fits, systems)) and len(tallies) <= 256 and all(len(one["fields"]) <= 512 for one in tallies)


SYSTEM_OUTCOME = Struct(name=STRING, given=Many(Tuple(NAME, U32)), erased=Many(Tuple(NAME, U32)),
                        kept=Many(Struct(kind=NAME, records=U32, until=Maybe(U64), ground=STRING)))
def is_relay(url):
    found = re.fullmatch(r"(https?)://([a-z0-9-]+(?:\.[a-z0-9-]+)*)(?::([1-9][0-9]*))?", url)
    if not found or len(url) > 100 or int(found[3] or 1) > 65_535:
        return False
    return found[3] != "443" if found[1] == "https" else found[2] in ("localhost", "127.0.0.1")


def _is_mailbox_list(mailboxes):
    relays = [one["relay"] for one in mailboxes]
    return 1 <= len(mailboxes) <= 6 and _ascends(relays) and all(map(is_relay, relays))


Extra = collections.namedtuple("Extra", "on type within_limits")
SWEEP = Struct(id=ID, at=U64)
EXTRA = Tuple(U16, OPEN)
def _is_recipient_name(name):
    return name != "" and _fits(name, 64) and not any(ord(c) < 32 or 127 <= ord(c) < 160 for c in name)


def _are_recipients(named):
    def fits(one):
        site, places = one["site"], one["selectors"]
        return (_is_recipient_name(one["name"]) and 1 <= len(site) <= 253
                and all(c in "abcdefghijklmnopqrstuvwxyz0123456789-." for c in site)
                and 1 <= len(places) <= 32 and all(a < b for a, b in zip(places, places[1:])))
    names = [one["name"].encode() for one in named]
    return 1 <= len(named) <= 8 and all(a < b for a, b in zip(names, names[1:])) and all(map(fits, named))


EXTRAS = {
    1: Extra((1, 21), SPEAKS, _is_speaks),
    3: Extra((1, 2), DOMAIN_PROOF, _is_domain_proof),
    5: Extra((1, 2), Many(STRING), lambda codes: len(codes) <= 64 and all(_fits(code, 64) for code in codes)),
    7: Extra((2,), STRING, lambda account: _fits(account, 128)),
    9: Extra((5,), TERMS_TEXT, _is_text),
    11: Extra((12,), STRING, lambda reason: _fits(reason, 128)),
    13: Extra((14,), Many(Struct(reason=STRING, kept=Bool())),
              lambda notes: len(notes) <= 256 and all(_fits(note["reason"], 128) for note in notes)),
    15: Extra((15,), OPEN, lambda key: len(key) == 1216),
    17: Extra((16,), Struct(parts=U32, done=TALLIES, kept=TALLIES, until=Maybe(U64)),
              lambda outcome: outcome["parts"] <= 16_384 and all(
                  len(tallies) <= 256 and all(len(one["fields"]) <= 512 for one in tallies) for tallies in (outcome["done"], outcome["kept"]))),
    19: Extra((16,), Struct(systems=Many(SYSTEM_OUTCOME), given_back=TALLIES), _is_covered),
    21: Extra((14,), Many(U16), lambda lines: len(lines) <= 256 and all(one < other for one, other in zip(lines, lines[1:]))),
    23: Extra((1, 2, 21), MAILBOXES, _is_mailbox_list),
    25: Extra((5, 7), RECIPIENTS, _are_recipients),
    27: Extra((14,), STRING, _is_recipient_name),
    29: Extra((21,), Struct(key=HASH, signature=OPEN), lambda proof: len(proof["signature"]) == 64),
    31: Extra((1, 2, 21), HASH, lambda key: True),
    33: Extra((1, 2, 21), MAILBOXES, lambda mailboxes: _is_mailbox_list(mailboxes) and len(mailboxes) <= 3),
    35: Extra((21,), OPEN, lambda signature: len(signature) == 64),
    37: Extra((7, 21), Many(SWEEP), lambda sweeps: 1 <= len(sweeps) <= 8),
    39: Extra((34,), Many(Struct(grant=ID, is_taken_back=Bool(), is_relayed=Bool())), lambda loans: 1 <= len(loans) <= 6_144),
    41: Extra((1, 2), COMPANY_PROOF, lambda proof: len(proof["signature"]) == 64),
    43: Extra((7,), U32, lambda number: number > 0),
    45: Extra((1, 2), COMPANY_PROOF, lambda proof: len(proof["signature"]) == 64),
    47: Extra((1,), Struct(number=U16, salt=HASH), lambda admission: 1000 <= admission["number"] <= 9999),
    49: Extra((7,), Unit(), lambda _: True),
    55: Extra((5,), U16, lambda days: 1 <= days <= 90),
    57: Extra((10, 20, 23), U8, lambda _: True),
    59: Extra((23,), Unit(), lambda _: True),
    51: Extra((5, 14), STRING, lambda number: re.fullmatch(r"[A-Za-z0-9_./-]{1,40}", number) is not None),
}


class Unreadable(Refused):
    """A body that a newer version wrote. In a log it is no fault."""

    def __init__(self):
        super().__init__("unreadable")


def _version(kind, body):
    return b"\2\0" if kind == 15 and body["right"] not in ("Access", "Erase") else VERSION


def write_body(kind, body, extras=None):
    written = (EXTRA.write((number, EXTRAS[number].type.write(extra))) for number, extra in sorted((extras or {}).items()))
    return _version(kind, body) + BODIES[kind].write(body) + b"".join(written)


def read_body(kind, data):
    """Returns a body and its known extras by number, after the five steps of section 9.7."""
    if kind not in BODIES:
        raise Unreadable
    if len(data) < 2 or data[:2] == b"\0\0":
        raise Refused("malformed")
    if data[:2] != VERSION and (kind, data[:2]) != (15, b"\2\0"):
        raise Unreadable
    reader, listed = Reader(data[2:]), []
    try:
        body = _read_canonical(BODIES[kind], reader)
    except UnknownCase:
        raise Unreadable from None
    while reader.place < len(reader.data):
        listed.append(_read_canonical(EXTRA, reader))
    numbers = [number for number, _ in listed]
    if len(numbers) > 32 or not _ascends(numbers):
        raise Refused("malformed")
    known = {number: extra for number, extra in EXTRAS.items() if kind in extra.on}
    if any(number % 2 == 0 and number not in known for number in numbers):
        raise Unreadable
    extras = {number: _read_whole(known[number].type, content) for number, content in listed if number in known}
    if not _within_limits(kind, body) or not all(known[number].within_limits(extra) for number, extra in extras.items()):
        raise Refused("malformed")
    if data[:2] != _version(kind, body):
        raise Refused("malformed")
    return body, extras
