#!/usr/bin/env python3
"""Checks a receipt without Allod, from section 32 of docs/protocol/terms.md.

    allod loans receipt GRANT --format iso27560 | receipt.py

Exits 1 unless both sides signed the terms and the loan that the receipt shows.
"""

import datetime
import json
import sys

sys.dont_write_bytecode = True

from primitives import sha256, verifies
from sealing import u32

# For each order of verbs that ends in an agreement: the round in which the accepted text was offered.
OFFERED_IN = {(0, 2): 0, (0, 1, 2): 1, (0, 1, 3, 2): 0}
# How long a card stands for the company's acceptance, in milliseconds.
CARD_LIFETIME = 14 * 86_400_000


def text_hash(salt, clauses):
    """A clause is (machine line, [(language, sentence)])."""
    def string(text):
        return u32(len(text.encode())) + text.encode()
    each = (string(machine) + u32(len(sentences)) + b"".join(string(tag) + string(said) for tag, said in sentences)
            for machine, sentences in clauses)
    return sha256(b"allod/terms-text/1", salt, u32(len(clauses)), *each)


def clauses_hash(clauses):
    """How a card names clauses: sorted, each once, and with a salt of zeros."""
    return text_hash(bytes(16), sorted({(machine, tuple(sentences)) for machine, sentences in clauses}))


def require(what, holds):
    if not holds:
        sys.exit(f"does not hold: {what}")


def check(receipt):
    agreement, (process,), company = receipt["agreement"], receipt["dpv:hasProcess"], receipt["dpv:hasDataController"]
    keys = [bytes.fromhex(party["key"]) for party in (receipt["dpv:hasDataSubject"], company)]
    steps, cards, loans, vouched = [], [], {}, {}
    for one in receipt["signatures"]:
        key, message, signature = (bytes.fromhex(one[part]) for part in ("key", "message", "signature"))
        domain, signed = message[1:1 + message[0]], message[1 + message[0]:]
        require("a signature", verifies(key, domain, signed, signature))
        if domain == b"allod/terms/1":
            before = sha256(steps[-1]) if steps else bytes(32)
            require("the order of steps", (key, signed[33], signed[67:99]) == (keys[len(steps) % 2], len(steps), before))
            steps.append(signed)
        elif domain == b"allod/terms-card/1":
            require("the card's key", signed[:32] == key and len(signed) == 72)
            cards.append(signed)
        elif domain == b"allod/loan/1":
            loans[key] = signed.decode()
        elif domain in (b"allod/terms-domain/1", b"allod/terms-card-domain/1"):
            vouched[domain, signed] = key
    verbs = tuple(step[34] for step in steps)
    clauses = [(clause["machine"], [(one["dct:language"], one["dct:description"]) for one in clause["sentences"]])
               for clause in agreement["clauses"]]
    if cards:
        # The company's lasting key accepted the clauses in advance. Its signature of the loan adopts that.
        require("an acceptance", verbs == (0,) and len(cards) == 1)
        offered, accepted = steps[0], cards[0]
        require("the card's text", accepted[32:64] == clauses_hash(clauses))
        age = int.from_bytes(offered[107:115], "little") - int.from_bytes(accepted[64:], "little")
        require("the card's date", age <= CARD_LIFETIME)
        by_domain = b"allod/terms-card-domain/1", accepted
    else:
        require("an acceptance", verbs in OFFERED_IN)
        offered, accepted = steps[OFFERED_IN[verbs]], steps[-1]
        require("the accepted text", offered[35:67] == accepted[35:67])
        by_domain = b"allod/terms-domain/1", steps[1::2][-1] + keys[0] + keys[1]
    require("the text", offered[35:67] == text_hash(bytes.fromhex(agreement["salt"]), clauses))
    require("the agreement's hash", sha256(b"allod/agreement/2", offered, accepted).hex() == agreement["hash"])
    require("both signed one loan", set(loans) == set(keys) and loans[keys[0]] == loans[keys[1]])
    shown = [("agreement", agreement["hash"]), ("grant", receipt["dct:identifier"])]
    shown += [("purpose", one["@id"].removeprefix("dpv:")) for one in process["dpv:hasPurpose"]] + [("mode", process["mode"])]
    shown += [(end, process[end]["@value"][:19]) for end in ("from", "until") if end in process]
    shown += [("selector", one["dct:identifier"]) for one in process["dpv:hasPersonalData"]]
    lent = [one["dct:identifier"] for one in process["dpv:hasPersonalData"]]
    for other in process["dpv:hasRecipient"][1:]:
        places = ",".join(str(lent.index(one["dct:identifier"])) for one in other["dpv:hasPersonalData"])
        shown.append(("recipient", f"{other['domain']} {places} {other['dpv:hasName']}"))
    signed = []
    for word, value in (line.split(" ", 1) for line in loans[keys[0]].split("\n")):
        if word in ("from", "until"):
            value = datetime.datetime.fromtimestamp(int(value) // 1000, datetime.timezone.utc).isoformat()[:19]
        signed.append((word, value))
    require("the loan", shown == signed)
    if "domain" not in company:
        return "The signatures hold. Nobody can tell who signed."
    key = vouched.get((by_domain[0], by_domain[1] + company["domain"].encode()))
    require("the domain's signature", key)
    return f"The signatures hold. {company['domain']} signed if its file names the key {key.hex()}."


if __name__ == "__main__":
    print(check(json.load(sys.stdin)))
