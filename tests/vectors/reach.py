"""Sections 15.4 and 27 of docs/protocol/: recalls, mailboxes and relayed messages."""

import base64

from codec import BODIES, OPEN, SWEEP, SYNC, U64, Enum, Many, Maybe, Struct, decode, encode, is_relay, raw
from pairing import read_invitation
from primitives import Refused, derive, hmac, sha256, sign, verifies, verify_key
from sealing import aad, sealed_with, u64, unseal

KEPT = Struct(at=U64, sync=SYNC)
LOANS = Many(Struct(at=U64, revoked=BODIES[10]))
RECALL = Struct(loans=LOANS, sweep=Maybe(SWEEP), signature=OPEN)
OUTCOMES = Many(Enum(Unknown=None, Ended=None, Purged=None))
RECEIPT = Struct(outcomes=OUTCOMES, signature=OPEN)
POST_OF_RELAYED = b"\1\0\6"


def named(name):
    return sha256(b"vector ", name.encode())


def _text(case):
    ways = [(1, bytes([4, 192, 168, 1, 2, 1]) + (4001).to_bytes(2, "little"))] * case["has_address"]
    ways += [(2, named(relay)[:16] + relay.encode()) for relay in case["relays"]]
    if case["name"] == "a code":
        company = sha256(b"allod/code/company/1", verify_key(named("former key")))[:16]
        made = b"\3" + verify_key(named("card key")) + company + named("code id")[:16] + b"\0"
    else:
        made = b"\2" + sha256(b"vector dice secret") + named("bundle hash") + u64(1_795_000_000)
    made += bytes([len(ways)]) + b"".join(bytes([kind]) + len(body).to_bytes(2, "little") + body for kind, body in ways)
    return "ALLOD:" + base64.b32encode(made + sha256(made)[:4]).decode().rstrip("=")


def used_mailboxes(mailboxes):
    """The first mailbox at each of the first three relays."""
    used = {}
    for name, relay in mailboxes:
        if is_relay(relay):
            used.setdefault(relay, name)
    return [{"relay": relay, "name": name.hex()} for relay, name in list(used.items())[:3]]


def open_kept(post, key, bound_to):
    try:
        if post[:3] != POST_OF_RELAYED:
            raise Refused("malformed")
        kept = decode(KEPT, unseal(key, "allod/kept/1", bound_to, post[19:], "steps"), 1024 * 1024)
    except Refused:
        raise Refused("dropped")
    if max(len(kept["sync"]["heads"]), len(kept["sync"]["have"])) > 16 or len(kept["sync"]["entries"]) > 256:
        raise Refused("dropped")
    return kept


def open_recall(post, key, bound_to, lender):
    recall = decode(RECALL, unseal(key, "allod/kept/1", bound_to, post[16:], "steps"), 16_000)
    revoked = [loan["revoked"] for loan in recall["loans"]]
    signed = bound_to + encode(LOANS, recall["loans"])[2:] + encode(Maybe(SWEEP), recall["sweep"])[2:]
    if not verifies(lender, b"allod/recall/1", signed, raw(recall["signature"])):
        raise Refused("dropped")
    if len({one["grant"] for one in revoked}) < len(revoked) or not all(1 <= len(one["selectors"]) <= 256 for one in revoked):
        raise Refused("dropped")
    return recall


def open_receipt(sealed, key, bound_to, recall, holder):
    receipt = decode(RECEIPT, unseal(key, "allod/kept/1", bound_to, sealed, "steps"), 16_000)
    signed = bound_to + raw(recall["signature"]) + encode(OUTCOMES, receipt["outcomes"])[2:]
    if not verifies(holder, b"allod/recall-receipt/1", signed, raw(receipt["signature"])):
        raise Refused("dropped")
    if len(receipt["outcomes"]) != len(recall["loans"]):
        raise Refused("dropped")
    return receipt


def _check_recall(check, recall):
    un = bytes.fromhex
    key = derive(un(recall["restore_psk"]), b"allod/recall-key/1")
    lender = verify_key(un(recall["signing_seed"]))
    bound_to = aad(b"recall", un(recall["tag"]), b"\1")
    plain = encode(RECALL, recall["content"])
    sealed = sealed_with(sha256(b"vector dice recall"), key, "allod/kept/1", bound_to, plain, "steps")
    check.same("recall", un(recall["route"]) + sealed, recall["bytes"])
    opened = open_recall(un(recall["bytes"]), key, bound_to, lender)
    check.same("opened recall", encode(RECALL, opened), plain.hex())
    check.same("posted recall", POST_OF_RELAYED + un(recall["slot"]) + un(recall["bytes"]), recall["post"])
    for case in recall["refused"]:
        check.refused(case["name"], case["outcome"], open_recall, un(case["bytes"]), key, bound_to, lender)

    receipt = recall["receipt"]
    holder = verify_key(un(recall["live_key_seed"]))
    bound_to = aad(b"recall-receipt", un(recall["tag"]), b"\1")
    plain = encode(RECEIPT, receipt["content"])
    check.same("receipt", sealed_with(sha256(b"vector dice receipt"), key, "allod/kept/1", bound_to, plain, "steps"), receipt["bytes"])
    check.same("opened receipt", encode(RECEIPT, open_receipt(un(receipt["bytes"]), key, bound_to, opened, holder)), plain.hex())
    for case in receipt["refused"]:
        check.refused(case["name"], case["outcome"], open_receipt, un(case["bytes"]), key, bound_to, opened, holder)


def pass_id(text, relay):
    """The id of a pass that is signed for this relay."""
    key, signature = map(bytes.fromhex, text.split("."))
    if not verifies(key, b"allod/pass/1", relay, signature):
        raise Refused("dropped")
    return sha256(b"allod/pass-id/1", key, relay)[:16]


def _check_passes(check, passes):
    relay = passes["relay"].encode()
    seeds = {
        "live": bytes.fromhex(passes["live_key_seed"]),
        "backup": derive(bytes.fromhex(passes["restore_psk"]), b"allod/pass-key/1" + b"\1"),
    }
    for name, seed in seeds.items():
        text = verify_key(seed).hex() + "." + sign(seed, b"allod/pass/1", relay).hex()
        check.same(f"{name} pass", text, passes[name]["pass"])
        check.same(f"{name} pass's id", pass_id(text, relay), passes[name]["id"])
    for case in passes["refused"]:
        check.refused(case["name"], case["outcome"], pass_id, case["pass"], relay)


def protocol_reach(check, file, _):
    mailbox, kept, un = file["mailbox"], file["kept"], bytes.fromhex
    seed = derive(un(mailbox["live_seed"]), b"allod/box-seed/1")
    secret, slot = hmac(seed, b"allod/box-secret/1", mailbox["relay"].encode()), hmac(seed, b"allod/kept-slot/1")[:16]
    check.same("secret", secret, mailbox["secret"])
    check.same("name", sha256(b"allod/box/1", secret)[:16], mailbox["name"])
    check.same("slot", slot, mailbox["slot"])
    backup = file["backup"]
    of_backup = derive(un(backup["backup_key"]), b"allod/backup-box/1")
    check.same("backup", hmac(of_backup, b"allod/box-secret/1", backup["relay"].encode()), backup["secret"])
    for case in file["texts"]:
        check.same(case["name"], _text(case), case["text"])
        is_code = case["name"] == "a code"
        mailboxes = [(named(one)[:16], one) for one in case["relays"]] if is_code else read_invitation(case["text"])["mailboxes"]
        check.same(case["name"], used_mailboxes(mailboxes), case["used"])
    key = derive(un(kept["forward_key"]), b"allod/kept-key/1")
    bound_to = aad(b"kept", un(kept["tag"]), b"\1", un(kept["writers_log"]), un(kept["readers_log"]))
    plain = encode(KEPT, kept["content"])
    sealed = sealed_with(sha256(b"vector dice kept"), key, "allod/kept/1", bound_to, plain, "steps")
    check.same("post", POST_OF_RELAYED + slot + sealed, kept["post"])
    check.same("opened", encode(KEPT, open_kept(un(kept["post"]), key, bound_to)), plain.hex())
    for case in kept["refused"]:
        check.refused(case["name"], case["outcome"], open_kept, un(case["post"]), key, bound_to)
    check.refused("a recall is no relayed message", "dropped", open_kept, un(file["recall"]["post"]), key, bound_to)
    _check_recall(check, file["recall"])
    _check_passes(check, file["passes"])
