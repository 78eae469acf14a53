#!/usr/bin/env python3
"""A second implementation, from docs/protocol/ alone: a company that pairs, is granted, reads, is revoked, and answers a request.

    second.py PATH-TO-ALLOD

It starts a person's `allod` in a directory of its own, scans its invitation, and goes through the whole scenario with it. It then starts a shop's,
and connects by its counter code. It leaves out all that section 20 says may be left out: it listens nowhere, lends nothing, hints nothing, and
keeps nothing on a disk.
"""

import contextlib
import json
import pathlib
import secrets
import subprocess
import sys
import tempfile
import threading
import time

sys.dont_write_bytecode = True

from cards import begin_opening, card_of_code, opening_post, read_code, text_to_raw
from codec import (BODIES, EXTRA, GREETING, MIB, PAIR_ANSWER, PAIR_REQUEST, PROFILE, SESSION_ANSWER, SESSION_REQUEST, SYNC, WIRE_BODY,
                   decode, encode, read_body, write_body)
from holder import PAIRED, Holder, Window, entry_aad, hash_at, head_layout, header_layout, open_request, read_message
from libp2p import Connection
from pairing import BUNDLE_BYTES, compared, is_usable_bundle, read_invitation
from primitives import (Noise, derive, hkdf, hmac, sha256, sign, verifies, verify_key, x25519, xwing_decapsulate,
                        xwing_encapsulate, xwing_expand)
from reach import KEPT, OUTCOMES, POST_OF_RELAYED, RECEIPT, open_recall
from sealing import aad, chain_step, schedule, seal, u32, u64, unseal

PAIR, SESSION = "/allod/pair/1", "/allod/session/1"
INVITER, SCANNER = 1, 2
LEASE_MAX_MS = 7_776_000_000
SPOKEN = {"kinds": [{"kind": kind, "version": 1, "extras": []} for kind in sorted(BODIES)]}


def now_ms():
    return int(time.time() * 1000)


def sealed(key, domain, bound_to, plain, padding):
    return seal(key, domain, bound_to, plain, padding, secrets.token_bytes(24))


def require(what, holds):
    if not holds:
        raise SystemExit(f"FAILED: {what}")


class Company:
    """One relationship, as its scanner and holder."""

    def __init__(self, scanned):
        self.scanned = scanned
        _, host, _, port = next(a for a in scanned["addresses"] if a[0] == 4 and a[2] == 1)
        self.connection = Connection(".".join(map(str, host)), port, {SESSION}, self.serve)
        self.profile = {"name": "Second", "kind": "Company", "addresses": [], "hint_topic": 3}
        self.sessions, self.entries, self.have, self.counter = {}, [], 0, 0
        self.live_seed, self.misses_entries = secrets.token_bytes(32), False
        self.lock = threading.RLock()

    # 6. Pairing

    def pair(self):
        draw = secrets.token_bytes
        self.seed, self.static, xwing, self.route, self.log = draw(32), draw(32), draw(32), draw(16), draw(16)
        mine = b"\1" + verify_key(self.seed) + x25519(self.static) + xwing_expand(xwing)[0] + self.route + self.log
        noise = Noise("XXpsk0", 0, self.scanned["hash"] + b"\1\2", self.scanned["psk"], self.static, draw(32))
        nonce = draw(32)
        second = self.pairs("First", name=self.scanned["name"], noise=noise.write(sha256(b"allod/sas/1", nonce, mine)))["Second"]
        payload = noise.read(second["noise"])
        theirs, their_nonce = payload[:BUNDLE_BYTES], payload[BUNDLE_BYTES:]
        require("the invitation names the bundle", sha256(theirs) == self.scanned["bundle_hash"])
        require("the bundle can be used", is_usable_bundle(theirs) and noise.rs == theirs[33:65])
        ct_a, ss_a = xwing_encapsulate(theirs[65:1281], draw(64))
        third = {"attempt": second["attempt"], "noise": noise.write(nonce + mine + ct_a)}
        fourth = self.pairs("Third", **third)["Fourth"]["noise"]

        h, splits = noise.h, noise.split()

        def last(number):
            split = splits[1] if number == 4 else splits[0]
            key = derive(split, b"allod/pair/message/1" + bytes([number]) + h)
            return key, "allod/pairing-message/1", aad(b"pairing-message", h, bytes([number]))

        plain = unseal(*last(4), fourth, "none")
        ct_b, signature, mac = plain[:1120], plain[1120:1184], plain[1184:]
        said = theirs + mine + ct_a + ct_b
        rs = hkdf(h, b"".join(splits) + ss_a + xwing_decapsulate(xwing, ct_b), b"allod/rs/1" + sha256(said))
        self.keys, self.tag = schedule(rs), sha256(h, self.scanned["hash"], said)
        by = [self.tag + bytes([role]) for role in (0, INVITER, SCANNER)]
        require("they signed", verifies(theirs[1:33], b"allod/pair/signature/1", by[INVITER], signature))
        require("they have the secret", hmac(self.keys["confirm_inviter"], by[INVITER]) == mac)
        proof = sign(self.seed, b"allod/pair/signature/1", by[SCANNER]) + hmac(self.keys["confirm_scanner"], by[SCANNER])
        ours = sealed(*self.profile_place(SCANNER), encode(PROFILE, self.profile), "padme")
        fifth = {"attempt": second["attempt"], "noise": sealed(*last(5), proof, "none"), "profile": ours}
        done = self.pairs("Fifth", **fifth)["Done"]["profile"]
        their_profile, _ = read_body(2, unseal(*self.profile_place(INVITER), done, "padme"))

        self.their_static, self.their_route, self.their_log = theirs[33:65], theirs[1281:1297], theirs[1297:]
        self.chain = self.keys["chain_scanner"]
        self.holder = Holder(self.tag, theirs[1:33], self.their_log, self.keys["chain_inviter"], self.log)
        return compared(nonce, their_nonce, theirs, mine)[1], their_profile["name"]

    # 6.4, 6.5. Cards and openings

    def fetch_card(self):
        filed = self.pairs("Card", key=self.scanned["card_key"], name=self.scanned["name"])["Card"]
        return card_of_code(self.scanned, "Unknown", filed)

    def make_opening(self, card):
        """Makes the relationship, and returns the post that opens it."""
        draw, prekey = secrets.token_bytes, card["body"]["entrance"]["prekey"]
        self.seed, self.static = draw(32), draw(32)
        greeting = {"code": self.scanned["id"], "commitment": sha256(b"allod/opening/nonce/1", draw(32)), "kind": "Company", "name": "Second"}
        hello = verify_key(self.seed) + x25519(self.static) + encode(GREETING, greeting)
        header, agreed = begin_opening(card["body"]["proof"]["key"], prekey, hello, draw)

        self.keys, self.tag, self.their_static = agreed["keys"], agreed["tag"], prekey[32:64]
        self.route, self.log = agreed["scanner"]["route"], agreed["scanner"]["log"]
        self.their_route, self.their_log = agreed["inviter"]["route"], agreed["inviter"]["log"]
        self.chain = self.keys["chain_scanner"]
        self.holder = Holder(self.tag, prekey[:32], self.their_log, self.keys["chain_inviter"], self.log)
        self.confirm()

        bound_to = aad(b"kept", self.tag, bytes([SCANNER]), self.log, self.their_log)
        plain = encode(KEPT, {"at": now_ms(), "sync": {**self.sync(), "heads": []}})
        relayed = sealed(derive(self.keys["forward_key"], b"allod/kept-key/1"), "allod/kept/1", bound_to, plain, "steps")
        return opening_post(draw(16), header, POST_OF_RELAYED + draw(16) + relayed)

    def bring(self, post):
        return decode(PAIR_ANSWER, self.connection.ask(PAIR, encode(PAIR_REQUEST, {"Opening": post})), 16_384)

    def pairs(self, case, **parts):
        return decode(PAIR_ANSWER, self.connection.ask(PAIR, encode(PAIR_REQUEST, {case: parts})), 16_384)

    def profile_place(self, role):
        return self.keys["profile_key"], "allod/pairing-message/1", aad(b"pairing-profile", self.tag, bytes([role]))

    # 9. Our log

    def confirm(self):
        with self.lock:
            self.append(PAIRED, {"profile": self.profile}, {1: SPOKEN, 31: verify_key(self.live_seed)})

    def last_hash(self):
        return hash_at(self.holder.own_headers, len(self.entries))

    def acknowledged(self):
        return {"log": self.their_log, "sequence": len(self.holder.headers), "hash": self.holder.last()}

    def append(self, kind, said, extras=None):
        self.append_bytes(kind, write_body(kind, said, extras))

    def append_what_is_owed(self):
        while self.holder.owed:
            self.append(*self.holder.owed.pop(0))

    def append_bytes(self, kind, data):
        sequence, previous = len(self.entries) + 1, self.last_hash()
        self.chain, body_key, _ = chain_step(self.chain, self.log, sequence)
        wire = {"kind": kind, "at": now_ms(), "acknowledged": self.acknowledged(), "bytes": data}
        place = entry_aad(b"body", self.tag, self.log, sequence, previous)
        body = sealed(body_key, "allod/entry-body/1", place, encode(WIRE_BODY, wire), "padme")
        header = header_layout(self.log, sequence, previous, body, b"")
        self.holder.own_headers.append(header)
        signature = sign(self.seed, b"allod/entry/1", header)
        self.entries.append({"header": header, "signature": signature, "body": body, "payload": b""})

    # 8, 11. Sessions

    def session(self, turn, role, route, their_route):
        prologue = SESSION.encode() + route + their_route + bytes([role]) + u32(0)
        psk = self.keys["session_psk"]
        return Noise("KKpsk0", turn, prologue, psk, self.static, secrets.token_bytes(32), self.their_static)

    def keep(self, session, noise):
        keys = [derive(split, b"allod/session/1" + noise.h) for split in noise.split()]
        mine, theirs = keys if noise.turn == 0 else keys[::-1]
        self.sessions[session] = (noise.h, mine, theirs, Window())

    def hello(self):
        noise, self.ours = self.session(0, SCANNER, self.their_route, self.route), secrets.token_bytes(16)
        hello = {"route": self.their_route, "generation": 0, "session": self.ours, "noise": noise.write(b"")}
        answer = self.connection.ask(SESSION, encode(SESSION_REQUEST, {"Hello": hello}))
        noise.read(decode(SESSION_ANSWER, answer, MIB)["Welcome"]["noise"])
        self.keep(self.ours, noise)

    def request(self):
        h, mine, theirs, _ = self.sessions[self.ours]
        with self.lock:
            counter, self.counter = self.counter, self.counter + 1
            said = sealed(mine, *self.message_place(h, 1, counter), encode(SYNC, self.sync()), "steps")
        request = {"Sealed": {"session": self.ours, "counter": counter, "sealed": said}}
        answer = decode(SESSION_ANSWER, self.connection.ask(SESSION, encode(SESSION_REQUEST, request)), MIB)
        self.take(unseal(theirs, *self.message_place(h, 2, counter), answer["Sealed"]["sealed"], "steps"))

    @staticmethod
    def message_place(h, kind, counter):
        return "allod/session-message/1", aad(b"session-message", h, bytes([kind]), u64(counter))

    def serve(self, data):
        (case, said), = decode(SESSION_REQUEST, data, MIB).items()
        if case == "Recall":
            return encode(SESSION_ANSWER, {"Receipt": {"sealed": self.take_recall(said["recall"])}})
        if case == "Hello":
            if said["route"] != self.route or said["generation"] != 0:
                return None
            noise = self.session(1, INVITER, self.route, self.their_route)
            noise.read(said["noise"])
            welcome = noise.write(b"")
            self.keep(said["session"], noise)
            return encode(SESSION_ANSWER, {"Welcome": {"noise": welcome}})
        if said["session"] not in self.sessions:
            return encode(SESSION_ANSWER, "Unknown")
        h, mine, theirs, window = self.sessions[said["session"]]
        with self.lock:
            self.take(open_request(window, theirs, h, said["counter"], said["sealed"]))
            answer = sealed(mine, *self.message_place(h, 2, said["counter"]), encode(SYNC, self.sync()), "steps")
        return encode(SESSION_ANSWER, {"Sealed": {"sealed": answer}})

    def take_recall(self, data):
        """Applies a recall, and returns its sealed receipt (section 15.4)."""
        key = derive(self.keys["restore_psk"], b"allod/recall-key/1")
        recall = open_recall(data, key, aad(b"recall", self.tag, bytes([INVITER])), self.holder.key)
        with self.lock:
            outcomes = self.holder.recall(now_ms(), recall)
            self.append_what_is_owed()

        bound_to = aad(b"recall-receipt", self.tag, bytes([INVITER]))
        signature = sign(self.live_seed, b"allod/recall-receipt/1", bound_to + recall["signature"] + OUTCOMES.write(outcomes))
        return sealed(key, "allod/kept/1", bound_to, encode(RECEIPT, {"outcomes": outcomes, "signature": signature}), "steps")

    def sync(self):
        head = {"log": self.log, "sequence": len(self.entries), "hash": self.last_hash(), "at": now_ms()}
        head["until"] = head["at"] + (LEASE_MAX_MS if self.holder.headers and self.holder.state == "paired" else 0)
        signature = sign(self.seed, b"allod/head/1", head_layout(head))
        return {"heads": [{"head": head, "signature": signature}], "have": [self.acknowledged()],
                "entries": self.entries[self.have:], "proof": self.holder.proof}

    def take(self, plain):
        sync = read_message(plain)
        require("they have no objection", isinstance(sync, dict))
        with self.lock:
            for have in sync["have"]:
                require("they acknowledge what we wrote", self.holder.is_ours(have))
                named = self.entries[have["sequence"] - 1] if have["sequence"] else None
                require("they prove it", sync["proof"] == (named["header"] + named["signature"] if named else b""))
            for entry in [] if self.misses_entries else sync["entries"]:
                self.holder.receive(now_ms(), entry)
                self.append_what_is_owed()
            self.have = max([self.have] + [have["sequence"] for have in sync["have"]])
            for head in sync["heads"]:
                self.holder.receive_head(now_ms(), head)

    def waits_for(self, holds, seconds=20):
        end = time.time() + seconds
        while time.time() < end:
            with self.lock:
                if holds():
                    return True
            time.sleep(0.02)
        return False


@contextlib.contextmanager
def node(program, name, kind):
    """An `allod` that runs, and a way to give it commands."""
    with tempfile.TemporaryDirectory() as directory:
        home = pathlib.Path(directory) / "home"

        def start(*arguments):
            command = [program, "--home", str(home), "--json", *arguments]
            return subprocess.Popen(command, stdout=subprocess.PIPE, text=True)

        def allod(*arguments):
            process = start(*arguments)
            said = process.communicate()[0]
            require(f"allod {arguments[0]} works", process.returncode == 0)
            return [json.loads(line) for line in said.splitlines() if line]

        allod("init", "--name", name, "--kind", kind, "--no-passphrase")
        daemon = start("run", "--listen", "/ip4/127.0.0.1/tcp/0")
        try:
            require("the node is ready", json.loads(daemon.stdout.readline())["ready"])
            yield allod, start
        finally:
            daemon.terminate()
            daemon.wait()


def hold_a_loan(program):
    with node(program, "Alice", "person") as (allod, start):
        allod("set", "contact/me/city=Paris", "transaction/a/amount:decimal=9.99", "transaction/b/amount:decimal=-120")
        invite = start("peer", "invite", "--yes")
        company = Company(read_invitation(json.loads(invite.stdout.readline())["invitation"]))
        places, name = company.pair()
        require("their profile is theirs", name == "Alice")
        company.confirm()
        company.hello()
        company.request()
        require("both are paired", company.waits_for(lambda: company.holder.headers and company.have))
        shown = json.loads(invite.communicate()[0].splitlines()[-1])
        require("paired as the inviter sees it", shown["confirmed"])
        page = (pathlib.Path(__file__).resolve().parents[2] / "docs/protocol/core.md").read_text(encoding="utf-8")
        words = page[page.index("## 22."):].split("```")[1].split()
        require("both screens show the same words", [words[place] for place in places] == shown["words"])
        print("paired: both screens show", *shown["words"])

        city = ("contact/me/city", None)
        allod("lend", "Second", "contact/me/city", "transaction/*/amount", "--purpose", "delivery", "--yes")
        require("cells arrive", company.waits_for(lambda: company.holder.reads(*city) == {"Scalar": {"Text": "Paris"}}))
        grant = next(iter(company.holder.grants.values()))
        require("a column has two records", company.waits_for(lambda: len(grant["cells"]) == 3))
        require("it may be read", company.holder.may_read(now_ms(), grant) == "read")
        allod("set", "contact/me/city=Lyon")
        require("the newer one arrives", company.waits_for(lambda: company.holder.reads(*city) == {"Scalar": {"Text": "Lyon"}}))
        print("granted: read Paris, then Lyon, and two amounts of a column")

        require("they say what they read", {"kind": 10, "version": 1, "extras": []} in company.holder.speaks)
        profile = write_body(2, company.profile)
        unreadable = [(4242, b"\1\0"), (2, b"\2\0"), (2, profile + EXTRA.write((98, b""))), (2, b"\1\0\0\x4d\0\0")]
        with company.lock:
            company.append_bytes(2, profile + EXTRA.write((99, b"")))
            notices = []
            for kind, data in unreadable:
                company.append_bytes(kind, data)
                notices.append({"TooOld": {"sequence": len(company.entries), "kind": kind}})
        company.request()
        require("they name what they cannot read", company.waits_for(lambda: company.holder.notices == notices))
        print("newer: an odd extra is skipped; a new kind, version, even extra and case of an enum each get a notice")

        allod("revoke", "Second", "contact/me/city", "--yes")
        require("the revocation arrives", company.waits_for(lambda: company.holder.reads(*city) is None))
        # It takes no entry meanwhile, as if she had restored a backup.
        company.misses_entries = True
        allod("revoke", "Second", "--yes")
        require("the recall arrives", company.waits_for(lambda: not grant["keys"] and not grant["cells"]))
        company.misses_entries = False
        company.request()
        confirmed = any(item["purge"] == "confirmed" for item in allod("loans")[0]["items"])
        require("the purge is confirmed", confirmed)
        require("the logs hold together", allod("log", "--verify")[0]["ok"])
        print("revoked in the log and by a recall: keys and cells dropped, and the other side knows")

        asked = allod("letter", "write", "Second", "erase", "contact/me", "--yes")[0]["request"]
        require("the request arrives", company.waits_for(lambda: company.holder.requests))
        with company.lock:
            company.holder.answer(now_ms(), next(iter(company.holder.requests)), "Done")
            company.append_what_is_owed()
        company.request()
        require("the answer counts", allod("letter", "show", asked)[0]["state"] == "answered")
        print("asked to erase: receipt and answer signed, and the other side knows")


def connect_by_a_code(program):
    with node(program, "Shop", "company") as (allod, _):
        customer = Company(read_code(text_to_raw(allod("code", "add")[0]["code"])))
        card = customer.fetch_card()
        require("the card names the shop", card["body"]["preview"]["name"] == "Shop")

        post = customer.make_opening(card)
        require("junk behind the header opens nothing", customer.bring(post[:-1] + bytes([post[-1] ^ 1])) == "Failed")
        require("the opening is taken", customer.bring(post) == "Opened")
        require("it may be repeated", customer.bring(post) == "Opened")
        customer.hello()
        customer.request()
        require("the shop answers", customer.waits_for(lambda: customer.holder.first_extras))
        require("it proves its card key", customer.holder.first_extras[45]["key"] == customer.scanned["card_key"])
        numbers = [peer["number"] for peer in allod("peer", "list")[0]["items"]]
        require("it has one customer, with the number that it sent", numbers == [customer.holder.first_extras[47]["number"]])
        print("connected by a code: one opening, one relationship")


if __name__ == "__main__":
    hold_a_loan(sys.argv[1])
    connect_by_a_code(sys.argv[1])
