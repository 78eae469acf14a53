"""Sections 5.1, 6.4 and 6.5 of docs/protocol/counter-codes.md: counter codes, cards and openings."""

import base64

from codec import (CARD, CARD_BODY, EXTRAS, FILED_CARD, FILING, GREETING, OPENING, PAIR_ANSWER, PAIR_REQUEST, PREVIEW_BODY, decode, encode,
                   is_preview, is_relay)
from pairing import Dice, is_host_name, read_invitation, read_ways, taker
from primitives import (Refused, derive, hkdf, is_usable_key, sha256, sign, verifies, verify_key, x25519, xwing_decapsulate,
                        xwing_encapsulate, xwing_expand)
from reach import KEPT, POST_OF_RELAYED, named
from sealing import aad, schedule, sealed_with, u64, unseal

SEALED_AS = "allod/pairing-message/1"
POST_OF_OPENING = b"\1\0\7"

# 5.1 Counter code


def text_to_raw(text):
    letters = text.removeprefix("ALLOD:")
    return base64.b32decode(letters + "=" * (-len(letters) % 8))


def read_code(data):
    take, rest = taker(data, "CutShort")
    if take(1) != b"\3":
        raise Refused("Damaged")
    code = {"card_key": take(32), "company": take(16), "id": take(16), "domain": take(take(1)[0]).decode("utf-8", "replace")}
    code.update(read_ways(data, take, rest))
    if not is_usable_key(code["card_key"]) or (code["domain"] and not is_host_name(code["domain"])):
        raise Refused("Damaged")
    return {**code, "name": sha256(b"allod/code/name/2", code["id"])[:16], "secret": sha256(b"allod/card/code/1", code["id"])}


def fingerprint(company_key):
    return sha256(b"allod/code/company/1", company_key)[:16]


# 6.4 Cards


def filing_seed(invitation):
    return derive(invitation["secret"], b"allod/card/filing/1" + invitation["hash"])


def _is_entrance(entrance):
    def is_list(mailboxes):
        relays = [one["relay"] for one in mailboxes]
        return len(relays) <= 3 and relays == sorted(set(relays)) and all(map(is_relay, relays))

    return (len(entrance["addresses"]) <= 8 and all(len(address.encode()) <= 256 for address in entrance["addresses"])
            and is_list(entrance["mailboxes"]) and is_list(entrance["counter"]) and EXTRAS[1].within_limits(entrance["speaks"]))


def _is_proven(card):
    body, site = card["body"], card["domain"]
    of_preview = sha256(b"allod/preview/2", encode(PREVIEW_BODY, body["preview"])) + b"\1"
    of_card = sha256(b"allod/card/1", encode(CARD_BODY, body)) + b"\1"
    return (is_preview(body["preview"]) and (not body["entrance"] or _is_entrance(body["entrance"]))
            and 1 <= len(card["keys"]) <= 4 and len(card["terms"]) <= 17
            and verifies(body["proof"]["key"], b"allod/card-key/1", of_preview, body["proof"]["signature"])
            and all(verifies(one["key"], b"allod/company/1", of_card, one["signature"]) for one in card["keys"])
            and (not site or EXTRAS[3].within_limits(site)
                 and verifies(site["key"], b"allod/domain/1", site["domain"].encode() + of_card + u64(site["until"]), site["signature"])))


def _open_filed(data, key, name, secret):
    try:
        filed = decode(FILED_CARD, data, 16_000)
    except Refused:
        raise Refused("code-not-proved") from None
    filing = filed["filing"]
    if filing["address"] != {"key": key, "name": name} or not verifies(key, b"allod/card/filed/1", FILING.write(filing), filed["signature"]):
        raise Refused("code-not-proved")
    if isinstance(filing["content"], str):
        raise Refused({"Withdrawn": "code-withdrawn", "Full": "code-busy"}[filing["content"]])

    try:
        card = decode(CARD, unseal(secret, SEALED_AS, aad(b"card"), filing["content"]["Sealed"], "padme"), 14_336)
    except Refused:
        raise Refused("code-not-proved") from None
    if not _is_proven(card) or card["body"]["preview"]["scanned"] != name:
        raise Refused("code-not-proved")
    return card


def card_of_code(code, site, filed):
    """`site` is "Unknown", "Missing", or the card key that the domain's file names."""
    if code["domain"] and site == "Missing":
        raise Refused("code-not-of-site")
    key = site if code["domain"] and site != "Unknown" else code["card_key"]
    card = _open_filed(filed, key, code["name"], code["secret"])

    body = card["body"]
    if body["proof"]["key"] != key or body["preview"]["invitation"] or not body["entrance"]:
        raise Refused("code-not-proved")
    if code["company"] not in [fingerprint(proof["key"]) for proof in card["keys"]]:
        raise Refused("code-not-proved")
    if card["domain"] and not (card["domain"]["domain"] == code["domain"] if code["domain"] else site in ("Unknown", key)):
        raise Refused("code-not-of-site")
    return card


def card_of_invitation(invitation, filed):
    secret = derive(invitation["secret"], b"allod/card/invitation/1" + invitation["hash"])
    try:
        card = _open_filed(filed, verify_key(filing_seed(invitation)), invitation["name"], secret)
    except Refused:
        raise Refused("no-preview") from None
    if not invitation["has_card"] or not card["body"]["preview"]["invitation"] or card["body"]["entrance"]:
        raise Refused("no-preview")
    return card


# 6.5 Openings


def prekey_of(seed):
    """The public prekey, and the seed of its X-Wing key."""
    signing, static, xwing = (derive(seed, b"allod/prekey/" + part + b"/1") for part in (b"signing", b"static", b"x-wing"))
    return verify_key(signing) + x25519(static) + xwing_expand(xwing)[0], xwing


def _agreed(c, ciphertext, shared, hello):
    tag = sha256(b"allod/tag/2", c, ciphertext, hello)
    secret = hkdf(tag, shared, b"allod/rs/2")
    ids = hkdf(bytes(32), secret, b"allod/rs/ids/1", 64)
    return {"tag": tag, "keys": schedule(secret), "inviter": {"route": ids[:16], "log": ids[16:32]},
            "scanner": {"route": ids[32:48], "log": ids[48:]}}


def _hello_place(c, ciphertext, shared):
    return hkdf(c, shared, b"allod/hello/1"), SEALED_AS, aad(b"hello", sha256(ciphertext))


def begin_opening(card_key, prekey, hello, draw):
    c = sha256(b"allod/prekey/1", card_key, prekey)
    ciphertext, shared = xwing_encapsulate(prekey[64:], draw(64))
    sealed = sealed_with(draw(32), *_hello_place(c, ciphertext, shared), hello, "padme")
    return c[:16] + ciphertext + sealed, _agreed(c, ciphertext, shared, hello)


def open_header(card_key, seed, header):
    prekey, xwing = prekey_of(seed)
    c, ciphertext = sha256(b"allod/prekey/1", card_key, prekey), header[16:1136]
    if header[:16] != c[:16] or len(ciphertext) != 1120:
        raise Refused("dropped")
    try:
        shared = xwing_decapsulate(xwing, ciphertext)
        hello = unseal(*_hello_place(c, ciphertext, shared), header[1136:], "padme")
    except Refused:
        raise Refused("dropped") from None
    signing, static = hello[:32], hello[32:64]
    if len(static) != 32 or not is_usable_key(signing) or x25519(b"\1" * 32, static) == bytes(32):
        raise Refused("dropped")
    if signing == prekey[:32] or static == prekey[32:64]:
        raise Refused("dropped")
    return _agreed(c, ciphertext, shared, hello)


def opening_post(slot, header, post):
    return POST_OF_OPENING + slot + encode(OPENING, {"header": header, "post": post})


def read_opening(post):
    if post[:3] != POST_OF_OPENING or len(post) > 65_536:
        raise Refused("dropped")
    try:
        return decode(OPENING, post[19:])
    except Refused:
        raise Refused("dropped") from None


def word_places(digest):
    bits = int.from_bytes(digest[:6], "big") >> 6
    return [bits >> 35 - 7 * i & 127 for i in range(6)]


# The vectors


def check_cards(check, file, words):
    un = bytes.fromhex
    code, card = read_code(text_to_raw(file["code"])), file["card"]
    printed = {"card_key": verify_key(named("card key")), "company": fingerprint(verify_key(named("former key"))),
               "id": named("code id")[:16], "domain": "shop.example", "mailboxes": [(named("counter")[:16], "https://relay.example")]}
    check.same("code", {part: code[part] for part in printed}, printed)
    check.same("its name", code["name"], file["code_name"])
    check.refused("the code as an invitation", "Newer", read_invitation, file["code"])
    for case in file["refused_codes"]:
        check.refused(case["name"], case["refusal"], read_code, un(case["raw"]))

    check.same("prekey", prekey_of(named("prekey"))[0], card["body"]["entrance"]["prekey"])
    sealed = sealed_with(sha256(b"vector dice card"), code["secret"], SEALED_AS, aad(b"card"), encode(CARD, card), "padme")
    address = {"key": code["card_key"], "name": code["name"]}
    filing = {**file["filing"], "address": address, "content": {"Sealed": sealed}}
    filed = encode(FILED_CARD, {"filing": filing, "signature": sign(named("card key"), b"allod/card/filed/1", FILING.write(filing))})
    check.same("filed", filed, file["filed"])
    frames = {"card_request": encode(PAIR_REQUEST, {"Card": address}), "card": encode(PAIR_ANSWER, {"Card": filed}),
              "no_card": encode(PAIR_ANSWER, "NoCard")}
    check.same("frames", {name: frame.hex() for name, frame in frames.items()}, file["frames"])
    invitation = read_invitation(file["invitation"]["text"])
    check.same("filing key", verify_key(filing_seed(invitation)), file["invitation"]["filing_key"])

    def scanned(case):
        raw, site = text_to_raw(case["text"]), case["site"]
        if raw[0] == 3:
            card_of_code(read_code(raw), site if isinstance(site, str) else un(site["Named"]), un(case["filed"]))
        else:
            card_of_invitation(read_invitation(case["text"]), un(case["filed"]))
        return "taken"

    for case in file["scans"]:
        check.refused(case["name"], case["outcome"], scanned, case)

    receipt = file["receipt"]
    tag = un(receipt["tag"])
    check.same("number", 1000 + int.from_bytes(sha256(b"allod/short-number/1", tag)[:4], "little") % 9000, receipt["number"])
    check.same("words", [words[place] for place in word_places(sha256(b"allod/receipt-words/1", tag))], receipt["words"])


def check_opening(check, file, words):
    un = bytes.fromhex
    card_key, seed = un(file["card_key"]), named("prekey")
    prekey = prekey_of(seed)[0]
    check.same("prekey", prekey, file["prekey"])
    hello = verify_key(named("her signing")) + x25519(named("her static")) + encode(GREETING, file["greeting"])
    header, agreed = begin_opening(card_key, prekey, hello, Dice(7).take)
    check.same("header", header, file["header"])
    check.same("the company's side", open_header(card_key, seed, header), agreed)
    check.same("names", {"prekey": header[:16].hex(), "opening": sha256(header[16:1136])[:16].hex()}, file["names"])
    check.same("tag", agreed["tag"], file["tag"])
    for side, ids in file["ids"].items():
        check.same(side, {name: value.hex() for name, value in agreed[side].items()}, ids)
    for name, key in file["keys"].items():
        check.same(name, agreed["keys"][name], key)

    key = derive(agreed["keys"]["forward_key"], b"allod/kept-key/1")
    bound_to = aad(b"kept", agreed["tag"], b"\2", agreed["scanner"]["log"], agreed["inviter"]["log"])
    sealed = sealed_with(sha256(b"vector dice kept"), key, "allod/kept/1", bound_to, encode(KEPT, file["post"]["relayed"]), "steps")
    post = opening_post(un(file["post"]["slot"]), header, POST_OF_RELAYED + named("inner slot")[:16] + sealed)
    check.same("post", post, file["post"]["bytes"])
    check.same("its header", read_opening(post)["header"], file["header"])
    frames = {"opening": encode(PAIR_REQUEST, {"Opening": post}), "opened": encode(PAIR_ANSWER, "Opened"), "busy": encode(PAIR_ANSWER, "Busy")}
    check.same("frames", {name: frame.hex() for name, frame in frames.items()}, file["frames"])

    nonce, salt = (un(file["six_words"][part]) for part in ("nonce", "salt"))
    check.same("commitment", sha256(b"allod/opening/nonce/1", nonce), file["greeting"]["commitment"])
    places = word_places(sha256(b"allod/opening/words/1", agreed["tag"], nonce, salt))
    check.same("words", [words[place] for place in places], file["six_words"]["words"])

    for case in file["refused_headers"]:
        check.refused(case["name"], case["outcome"], open_header, card_key, seed, un(case["header"]))
    for case in file["refused_posts"]:
        check.refused(case["name"], case["outcome"], read_opening, un(case["bytes"]).ljust(case["size"], b"\0"))
