"""Sections 8, 9, 10, 12, 15 and 17 of docs/protocol/: sessions, what a holder keeps of a lender's log, and hints."""

from codec import (CELL_CONTENT, CELLS_PAYLOAD, KEYS_PAYLOAD, MIB, SERVED_PAYLOAD, SYNC, VERSION, WIRE_BODY, Unreadable, decode,
                   is_canonical, raw, read_body, selector_text)
from primitives import Refused, derive, hmac, sha256, verifies
from sealing import aad, chain_step, u32, u64, unseal

PAIRED, GRANT_KIND, KEYS, CELLS, REVOKED, PURGED, READ, SERVED = 1, 7, 8, 9, 10, 11, 12, 13
RIGHT_REQUESTED, RIGHT_ANSWERED, NOTICE, CLOSED, RESUMED, SPEAKS_KIND, GAVE_BACK = 15, 16, 17, 20, 21, 22, 23

# 9. Logs: the holder's side of one relationship, with what 10 and 12 say of cells and leases

AHEAD_MS = 120_000


def header_hash(header):
    return sha256(b"allod/header/1", header)


def hash_at(headers, sequence):
    """The hash that names a log at this sequence, or None beyond its end."""
    if sequence > len(headers):
        return None
    return header_hash(headers[sequence - 1]) if sequence else bytes(32)


def header_layout(log, sequence, previous, body, payload):
    return b"\2\0" + log + u64(sequence) + previous + sha256(body) + u32(len(body)) + u32(len(payload))


def entry_aad(kind, tag, log, sequence, previous):
    return aad(kind, tag, log, u64(sequence), previous)


def cell_aad(tag, log, grant, selector, record, epoch, version, agreement):
    text = selector.encode()
    return aad(b"cell", tag, log, grant, u32(len(text)), text, record or bytes(16), u32(epoch), u64(version), agreement)


def record_key(field_key, record):
    return field_key if record is None else derive(field_key, b"allod/record-key/1" + record)


def open_cell(field_key, bound_to, record, sealed):
    plain = unseal(record_key(field_key, record), "allod/cell/1", bound_to, sealed, "none" if record else "padme")
    try:
        content = decode(CELL_CONTENT, plain)
    except Refused:
        raise Refused("forged") from None
    if not is_canonical(content["value"]):
        raise Refused("forged")
    return content


class Holder:
    """What a holder keeps of a lender's log."""

    def __init__(self, tag, verify_key, log, chain, own_log):
        self.tag, self.key, self.log, self.chain = tag, verify_key, log, chain
        self.headers, self.grants, self.head, self.state = [], {}, None, "paired"
        self.own_log, self.own_headers, self.acknowledged = own_log, [], 0
        self.live, self.proof, self.speaks, self.notices = None, b"", [], []
        self.first_extras = {}
        # Each rights request by its id, and whether it is open.
        self.requests = {}
        # The ids of the lender's sweeps that have no further effect, and the newest that has acted.
        self.spent_sweeps, self.swept = set(), None
        # The (kind, body) of each entry that we owe in answer to what was received.
        self.owed = []

    def last(self):
        return hash_at(self.headers, len(self.headers))

    def receive(self, now, entry):
        """What becomes of an entry; nothing is kept of one that is refused."""
        header, signature, body, payload = (raw(entry[part]) for part in ("header", "signature", "body", "payload"))
        if (len(header), header[:2]) not in ((98, b"\2\0"), (130, b"\1\0"), (130, b"\2\0")):
            raise Refused("forged")
        if not verifies(self.key, b"allod/entry/1", header, signature):
            raise Refused("forged")
        sequence = int.from_bytes(header[18:26], "little")
        body_bytes, payload_bytes = (int.from_bytes(header[at:at + 4], "little") for at in (90, len(header) - 4))
        if sequence == 0 or body_bytes + payload_bytes > 524_288:
            raise Refused("forged")
        if len(body) != body_bytes or sha256(body) != header[58:90]:
            raise Refused("forged")
        if payload and len(payload) != payload_bytes:
            raise Refused("forged")
        if header[2:18] != self.log:
            raise Refused("not_allowed")
        if sequence <= len(self.headers):
            return "known" if header_hash(self.headers[sequence - 1]) == header_hash(header) else "fork"
        if sequence > len(self.headers) + 1:
            return "too_early"
        if header[26:58] != self.last():
            return "fork"
        chain, body_key, payload_key = chain_step(self.chain, self.log, sequence)
        place = (self.tag, self.log, sequence, header[26:58])
        plain = unseal(body_key, "allod/entry-body/1", entry_aad(b"body", *place), body, "padme")
        try:
            wire = decode(WIRE_BODY, plain)
        except Refused:
            raise Refused("malformed") from None
        written, is_retired = raw(wire["bytes"]), len(header) == 130 and wire["kind"] in (24, 36)
        if is_retired and wire["kind"] == 24 and written[2:3] in (b"\1", b"\3"):
            written, is_retired = written[:2] + bytes([written[2] // 2]) + written[3:], False
        try:
            said, extras = (None, {}) if is_retired else read_body(wire["kind"], written)
        except Unreadable:
            said, extras = None, {}
        if payload:
            payload = unseal(payload_key, "allod/entry-payload/1", entry_aad(b"payload", *place), payload, "padme")
        receipt = wire["acknowledged"]
        if not self.is_ours(receipt) or receipt["sequence"] < self.acknowledged:
            raise Refused("forged")
        outcome = "kept" if is_retired else self._act(now, sequence, wire["kind"], said, extras, payload or None)
        self.headers.append(header)
        self.chain, self.acknowledged, self.proof = chain, receipt["sequence"], header + signature
        return outcome

    def is_ours(self, acknowledged):
        """Whether an acknowledgement names what we really wrote."""
        return acknowledged["log"] == self.own_log and acknowledged["hash"] == hash_at(self.own_headers, acknowledged["sequence"])

    def _act(self, now, sequence, kind, said, extras, payload):
        if said is None:
            if kind != NOTICE:
                self.owed.append((NOTICE, {"TooOld": {"sequence": sequence, "kind": kind}}))
            return "kept"
        # This side lends nothing, and follows no restore.
        if (kind == PAIRED) != (sequence == 1) or kind in (PURGED, READ, GAVE_BACK, RESUMED):
            return "kept"
        if self.state == "closed" and kind not in (REVOKED, CLOSED, NOTICE, SPEAKS_KIND, RIGHT_REQUESTED, RIGHT_ANSWERED):
            return "kept"
        if kind == RIGHT_REQUESTED:
            if said["request"] in self.requests or sum(self.requests.values()) >= 32:
                return "kept"
            self.answer(now, said["request"], "Received")
        if kind == RIGHT_ANSWERED:
            if not self.requests.get(said["request"]) or said["step"] not in ("Withdrawn", "Settled"):
                return "kept"
            self.requests[said["request"]] = False
        if kind == PAIRED:
            self.first_extras = extras
        if kind == PAIRED and 1 in extras:
            self.speaks = extras[1]["kinds"]
        if kind == NOTICE:
            self.notices.append(said)
        if kind == SPEAKS_KIND:
            self.speaks = said["kinds"]
        if kind == REVOKED and self.state == "closed" and said["grant"] not in self.grants:
            self.owed.append((PURGED, {"Selectors": said}))
            return "taken"
        if kind == GRANT_KIND:
            outcome = self._granted(said, payload)
            self._apply_sweeps(self.grants[said["grant"]], {sweep["id"] for sweep in extras.get(37, [])})
            return outcome
        if kind == CLOSED:
            self.state = "closed"
        if kind in (KEYS, CELLS, REVOKED, SERVED):
            grant = self.grants.get(said["grant"])
            if grant is None:
                return "kept"
            {KEYS: self._keys, CELLS: self._cells, REVOKED: self._revoked, SERVED: self._served}[kind](
                grant, said, payload)
        return "taken"

    def answer(self, now, request, step):
        """Takes a company's step that needs no explanation (section 31.1)."""
        self.requests[request] = step == "Received"
        explanation = {"ground": "", "text": "", "told": []}
        self.owed.append((RIGHT_ANSWERED, {"request": request, "step": step, "at": now, "explanation": explanation}))

    def _granted(self, said, payload):
        if said["grant"] in self.grants:
            return "kept"
        keys = {}
        if payload is not None:
            brought = _payload(KEYS_PAYLOAD, payload)["keys"]
            if len(brought) != len(said["selectors"]):
                raise Refused("malformed")
            keys = {(place, 0): key for place, key in enumerate(brought)}
        texts = [selector_text(selector) for selector in said["selectors"]]
        self.grants[said["grant"]] = {**said, "texts": texts, "keys": keys, "cells": {}, "gone": set(),
                                      "epochs": [0] * len(texts)}
        return "taken"

    def _apply_sweeps(self, grant, named):
        """Ends a new grant that a sweep has overtaken (section 15.4)."""
        self.spent_sweeps |= named
        if self.swept and self.swept["id"] not in named and grant["not_before"] < self.swept["at"]:
            self._sweep(grant)

    def _sweep(self, grant):
        if grant["mode"] != "Give":
            self._revoked(grant, {"selectors": range(len(grant["texts"]))}, None)

    def recall(self, now, recall):
        """Applies a verified recall, and returns the outcome for each of its loans (section 15.4)."""
        outcomes = []
        for loan in recall["loans"]:
            grant = self.grants.get(loan["revoked"]["grant"])
            if grant:
                self._revoked(grant, loan["revoked"], None)
            outcomes.append("Purged" if grant else "Unknown")

        sweep = recall["sweep"]
        if sweep and sweep["id"] not in self.spent_sweeps:
            self.spent_sweeps.add(sweep["id"])
            self.swept = {"id": sweep["id"], "at": min(sweep["at"], now)}
            for grant in self.grants.values():
                self._sweep(grant)
        return outcomes

    def _keys(self, grant, said, payload):
        if payload is None:
            return
        brought = _payload(KEYS_PAYLOAD, payload)["keys"]
        if len(brought) != len(said["keys"]) or any(place >= len(grant["texts"]) for place, _ in said["keys"]):
            raise Refused("malformed")
        for (place, epoch), key in zip(said["keys"], brought):
            if place not in grant["gone"] and epoch >= grant["epochs"][place]:
                grant["epochs"][place] = epoch
                grant["keys"].setdefault((place, epoch), key)

    def _cells(self, grant, said, payload):
        if len(grant["gone"]) == len(grant["texts"]):
            return
        brought = iter(())
        if payload is not None:
            cells = _payload(CELLS_PAYLOAD, payload)["cells"]
            if len(cells) != sum(not cell["gone"] for cell in said["cells"]):
                raise Refused("malformed")
            brought = iter(cells)
        # Nothing of the entry is kept if one cell of it is forged.
        keys, held_cells, dropped = dict(grant["keys"]), dict(grant["cells"]), []
        for cell in said["cells"]:
            sealed = None if cell["gone"] else next(brought, None)
            place, record, epoch = cell["selector"], cell["record"], cell["epoch"]
            if place >= len(grant["texts"]) or place in grant["gone"]:
                continue
            if (record is not None) != ("/*/" in grant["texts"][place]):
                continue
            held, age = held_cells.get((place, record)), (epoch, cell["version"])
            if cell["gone"]:
                if held is not None and held[0] <= age:
                    del held_cells[place, record]
                    dropped.append(cell)
                    if record is None:
                        keys = {name: key for name, key in keys.items() if name[0] != place}
                continue
            newer = held is None or held[0][0] < epoch or (grant["mode"] == "Follow" and held[0] < age)
            if sealed is None or not newer or epoch < grant["epochs"][place] or (place, epoch) not in keys:
                continue
            bound_to = cell_aad(self.tag, self.log, grant["grant"], grant["texts"][place], record, epoch,
                                cell["version"], grant["agreement"])
            held_cells[place, record] = (age, open_cell(keys[place, epoch], bound_to, record, sealed)["value"])
            if record is None:
                keys = {name: key for name, key in keys.items() if name[0] != place or name[1] >= epoch}
        grant["keys"], grant["cells"] = keys, held_cells
        if dropped:
            self.owed.append((PURGED, {"Cells": {"grant": grant["grant"], "cells": dropped}}))

    def _revoked(self, grant, said, _):
        places = [place for place in said["selectors"] if place < len(grant["texts"])]
        if not places:
            raise Refused("malformed")
        fresh = sorted(set(places) - grant["gone"])
        if fresh:
            self.owed.append((PURGED, {"Selectors": {"grant": grant["grant"], "selectors": fresh}}))
        grant["gone"].update(places)
        for kept in ("keys", "cells"):
            grant[kept] = {name: value for name, value in grant[kept].items() if name[0] not in places}

    def _served(self, grant, said, payload):
        if payload is None:
            return
        if said["selector"] >= len(grant["texts"]):
            raise Refused("malformed")
        brought = _payload(SERVED_PAYLOAD, payload)
        bound_to = cell_aad(self.tag, self.log, grant["grant"], grant["texts"][said["selector"]], said["record"],
                            2**32 - 1, said["outcome"]["Value"]["version"], grant["agreement"])
        self.live = open_cell(brought["key"], bound_to, said["record"], brought["cell"])["value"]

    def receive_head(self, now, signed):
        head = signed["head"]
        log, digest = raw(head["log"]), raw(head["hash"])
        layout = head_layout(head)
        if not verifies(self.key, b"allod/head/1", layout, raw(signed["signature"])):
            raise Refused("forged")
        if log != self.log:
            raise Refused("not_allowed")
        if head["sequence"] > len(self.headers):
            return "ahead"
        if hash_at(self.headers, head["sequence"]) != digest:
            return "fork"
        if head["at"] > now + AHEAD_MS:
            return "from_the_future"
        age = [(one["sequence"], one["at"], one["until"]) for one in (head, self.head) if one]
        if head["sequence"] < len(self.headers) or (self.head and age[0] <= age[1]):
            return "old"
        self.head = head
        return "level"

    def reads(self, path, record=None):
        """The value held under a selector's text, whatever the time."""
        for grant in self.grants.values():
            for place, text in enumerate(grant["texts"]):
                if text == path and (place, record) in grant["cells"]:
                    return grant["cells"][place, record][1]
        return None

    def may_read(self, now, grant):
        if self.head:
            now = max(now, self.head["at"])
        if grant["not_after"] is not None and now >= grant["not_after"]:
            return "expired"
        if grant["lease_ms"] is not None:
            lease = min(max(grant["lease_ms"], 10_000), 7_776_000_000)
            if not self.head or now > min(self.head["at"] + lease, self.head["until"]):
                return "lease_over"
        return "read"


def _payload(kind, data):
    try:
        return decode(kind, data)
    except Refused:
        raise Refused("malformed") from None


def head_layout(head):
    return VERSION + raw(head["log"]) + u64(head["sequence"]) + raw(head["hash"]) + u64(head["at"]) + u64(head["until"])


# 10.2, 17


def pseudonym(key, kind, record_id):
    return hmac(key, b"allod/pseudonym/1", kind.encode(), b"/", record_id.encode())[:16]


CROCKFORD = "0123456789abcdefghjkmnpqrstvwxyz"


def shown_pseudonym(data):
    number = int.from_bytes(data, "big")
    return "p-" + "".join(CROCKFORD[number >> 5 * place & 31] for place in range(25, -1, -1))


HOUR_MS = 3_600_000


def hint_tag(key, hour, from_inviter):
    return hmac(key, b"allod/hint/1", u64(hour), bytes([from_inviter]))[:16]


def hint_layout(key, hour, from_inviter, expires):
    proved = hint_tag(key, hour, from_inviter) + u64(expires)
    return VERSION + proved + hmac(key, b"allod/hint-proof/1", proved)[:16] + bytes(470)


def takes_hint(key, from_inviter, hint, now):
    """Whether a side that has taken no hint yet takes this one."""
    expires = int.from_bytes(hint[18:26], "little")
    right = [hint_layout(key, now // HOUR_MS + offset, from_inviter, expires) for offset in (-1, 0, 1)]
    return now < expires <= now + 600_000 and hint in right


# 8. Sessions


class Window:
    """Which counters were seen: each once, none 1,024 or more below the newest."""

    def __init__(self):
        self.newest, self.seen = -1, set()

    def accept(self, counter):
        if counter == 2**64 - 1 or counter in self.seen or counter <= self.newest - 1024:
            return False
        self.seen.add(counter)
        self.newest = max(self.newest, counter)
        return True


def answer_hello(noise, generation, first):
    """Refuses a first message that does not prove the relationship's keys."""
    if generation != 0 or len(first) != 48:
        raise Refused("refused")
    try:
        noise.read(first)
    except Refused:
        raise Refused("refused") from None
    return "welcome"


def open_request(window, key, h, counter, sealed):
    bound_to = aad(b"session-message", h, b"\1", u64(counter))
    plain = unseal(key, "allod/session-message/1", bound_to, sealed, "steps")
    if not window.accept(counter):
        raise Refused("forged")
    return plain


OBJECTIONS = {b"allod/objection/1" + bytes([code]): name for code, name in enumerate(("NeedsYes", "NeedsWords", "Replaced"))}


def read_message(plain):
    """Returns a Sync, the name of an objection (section 7.3), or the seconds of a dismissal (section 11.1)."""
    if plain[:-4] == b"allod/dismissal/1":
        return int.from_bytes(plain[-4:], "little")
    if plain in OBJECTIONS:
        return OBJECTIONS[plain]
    if plain[:-8] == b"allod/objection/1\x03":
        return "Paused"
    try:
        sync = decode(SYNC, plain, MIB)
    except Refused:
        raise Refused("malformed") from None
    if len(sync["heads"]) > 16 or len(sync["have"]) > 16 or len(sync["entries"]) > 256:
        raise Refused("malformed")
    return sync
