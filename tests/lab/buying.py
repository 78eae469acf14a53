"""Scenarios of quote requests, offers and computed answers.

Run them with `ALLOD_BIN=target/debug/allod buying.py [SCENARIO…]`.
"""

import base64
import datetime
import functools
import http.server
import json
import random
import re
import shutil
import threading
import time
import types
import zoneinfo
from decimal import Decimal as D

from lab import run, shows
from nodes import eventually, pair

BASE32, BASE58 = "0123456789abcdefghjkmnpqrstvwxyz", "123456789ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz"
PARIS = zoneinfo.ZoneInfo("Europe/Paris")
FIRST = datetime.datetime.now(PARIS).replace(day=1, hour=0, minute=0, second=0, microsecond=0)
NAME, PHONE, YEARLY, SPEND = "contact/me/name", "contact/me/phone", "answer/energy/yearly", "answer/spend/monthly"
ME = {
    NAME: "Anastasia Martin",
    PHONE: "+33639984107",
    "contact/me/street": "3 rue des Lilas",
    "contact/me/birthday": "1984-03-17",
    "contact/me/postcode": "69003",
    "contact/me/country": "France",
}
TEXT, MOST = "before the twins are born", "13987.65"
PRIVATE = ["anastasia", TEXT, MOST, *list(ME.values())[:4]]
FLAT = {"currency": "EUR", "monthly": "12.00", "kwh": "0.2016"}
NIGHT = {
    "currency": "EUR",
    "monthly": "15.50",
    "kwh": "0.2700",
    "zone": "Europe/Paris",
    "rates": [{"from": "22:00", "to": "06:00", "kwh": "0.1200"}],
}
LURE = {"currency": "EUR", "once": "49.00", "monthly": "39.00", "kwh": "0.1100"}


def soon(check, what):
    return eventually(check, seconds=45, every=0.3, what=what)


def file(lab, name, text):
    (lab.base / name).write_text(text)
    return lab.base / name


def person(lab, *relays, name="anastasia"):
    node = lab.person(name, *relays)
    node.do("set", *(f"{k}={v}" for k, v in ME.items()))
    return node


def is_night(at):
    return not 6 <= at.hour < 22


def meter(lab, node, night, day):
    """Imports 365 days of half-hours around these Wh, and returns them as (local start, kWh)."""
    local = lambda t: datetime.datetime.fromtimestamp(t, PARIS)
    starts = map(local, range(int((FIRST - datetime.timedelta(days=365)).timestamp()), int(FIRST.timestamp()), 1800))
    used = [(at, D((night if is_night(at) else day) + random.randint(-40, 40)) / 1000) for at in starts]
    rows = "".join(f"{kwh:.6f}, {at.isoformat()}, {local(at.timestamp() + 1800).isoformat()}\n" for at, kwh in used)
    assert not node.do("import", file(lab, f"{node.name}.csv", "Consumption (kwh), Start, End\n" + rows), timeout=180)[
        "skipped"
    ]
    return used


def bank(lab, node):
    """Imports twelve months, each with 1,291.37 spent."""
    months = [divmod(FIRST.year * 12 + FIRST.month - 1 - back, 12) for back in range(12, 0, -1)]
    rows = "".join(
        f"{y}-{m + 1:02}-{line},EUR\n"
        for y, m in months
        for line in ("01,Loyer Perrin,-850.00", "14,Epicerie Tilleul,-441.37", "28,Salaire,2130.00")
    )
    node.do("import", file(lab, "bank.csv", "Date,Description,Amount,Currency\n" + rows), "--kind", "transaction")


def cost(price, used):
    return (
        D(price.get("once", 0))
        + 12 * D(price["monthly"])
        + sum(kwh * D((price["rates"][0] if "rates" in price and is_night(at) else price)["kwh"]) for at, kwh in used)
    )


def is_about(amount, expected):
    return amount.endswith(" EUR") and abs(D(amount.split()[0]) - expected) <= D("0.01")


def tariff(lab, name, price, **more):
    return file(
        lab,
        f"{name}.json",
        json.dumps(
            {
                "name": name,
                "category": "energy",
                "areas": ["FR"],
                "price": price,
                "asks": [NAME],
                "terms": ["SD-BASE-DP"],
            }
            | more
        ),
    )


def quote_request(node, category, *more):
    return node.do(
        "quote", "add", TEXT, "--category", category, "--area", "FR-69", "--max", f"{MOST} EUR", "--until", "7d", *more
    )["quote_request"]


def published(node, category, *more):
    mine = quote_request(node, category)
    assert node.do("quote", "publish", mine, *more, "--yes")["state"] == "published"
    return mine


def seen(company):
    return soon(lambda: company.do("quote", "received"), f"a quote request at {company.name}")[0]


def quote(company, price):
    company.do("offer", "make", seen(company)["quote_request"], "--price", f"{price} EUR", "--ask", NAME)


def offers(node, mine, count):
    return soon(lambda: len(found := node.do("offer", "list", mine)) == count and found, f"{count} offers")


def was_chosen(company):
    """The company holds what it asked for and no more, in one relationship."""
    who = soon(lambda: [peer for offer in company.do("offer", "sent") for peer in offer["chosen_by"]], "the choice")[0]
    soon(lambda: company.get(NAME, who) == ME[NAME], "the name")
    assert (
        company.refused("get", PHONE, "--from", who).exit == 5
        and [g["selectors"] for g in company.do("loans", "--held")] == [[NAME]]
        and len(company.do("peer", "list")) == 1
    )


def choose(node, offer, company):
    node.do("offer", "accept", offer["offer"], "--yes")
    was_chosen(company)


def pieces(raw):
    """Each run of twelve bytes that looks random. A market's address is the same for all who use it."""
    return {run for n in range(len(raw) - 11) if len(set(run := raw[n : n + 12])) > 9 and not run.isascii()}


def marks(text):
    """The pieces of every id, key and hash in a text, as raw bytes."""

    def number(digits, alphabet, size):
        return functools.reduce(lambda total, digit: total * len(alphabet) + alphabet.index(digit), digits, 0).to_bytes(
            size, "big"
        )

    raws = [bytes.fromhex(word) for word in re.findall(r"(?:[0-9a-f]{2}){16,}", text)]
    raws += [number(word, BASE32, 16) for word in re.findall(rf"\b[a-z]-([0-7][{BASE32}]{{25}})", text)]
    raws += [number(word, BASE58, 38) for word in re.findall(rf"12D3[{BASE58}]{{48}}", text)]
    raws += [base64.b32decode(word + "=" * (-len(word) % 8)) for word in re.findall("ALLOD:([A-Z2-7]+)", text)]
    return set().union(*map(pieces, raws))


def customers_voice(lab):
    "A volunteered plan goes to chosen companies with terms, and offers come back; no market is needed."
    ana = person(lab)
    volt, watt, ohm = shops = [lab.company(name) for name in ("volt", "watt", "ohm")]
    names = [pair(shop, ana)[1] for shop in shops]
    mine = quote_request(ana, "vehicles", "--terms", "SD-BASE-DP")
    for name in names[:2]:
        assert ana.do("quote", "send", mine, name, "--say", "a used family car", "--yes")["via"] == "allod"
    got = seen(volt)
    assert got["says"] == "a used family car" and got["terms"] and got["peer"] and MOST not in json.dumps(got), got
    quote(volt, "14000.00")
    quote(watt, "9500.00")
    found = offers(ana, mine, 2)
    assert [(o["price"], o["over_max"], o["takes_terms"]) for o in found] == [
        ("9500.00 EUR", False, True),
        ("14000.00 EUR", True, True),
    ], found
    choose(ana, found[0], watt)
    assert watt.do("terms", "agreements") and not volt.do("loans", "--held") and not ohm.do("quote", "received")


def life_management(lab):
    "Tariffs are judged at home, to the cent and with their criteria; a company learns nothing until it is chosen."
    m = lab.relay()
    volt, watt = (lab.company(name, m, sells="energy") for name in ("volt", "watt"))
    prices = {"Flat": FLAT, "Night": NIGHT, "Lure": LURE, "Large": FLAT | {"kwh": "0.05"}}
    volt.do("offer", "publish", tariff(lab, "Flat", FLAT))
    volt.do("offer", "publish", tariff(lab, "Lure", LURE))
    for name, least in (("Night", 2000), ("Large", 9000)):
        watt.do("offer", "publish", tariff(lab, name, prices[name], requires=[{"answer": YEARLY, "min": least}]))
    volt.stop()
    watt.stop()
    for name, night, day, order in (
        ("bonaventure", 50, 230, ["Flat", "Lure", "Night", "Large"]),
        ("anastasia", 350, 80, ["Night", "Flat", "Lure", "Large"]),
    ):  # Both use the same in a year.
        node = person(lab, m, name=name)
        used = meter(lab, node, night, day)
        found = offers(node, quote_request(node, "energy"), 4)
        assert [o["name"] for o in found] == order and all(
            is_about(o["price"], cost(prices[o["name"]], used)) and not o["estimated"] for o in found
        ), [(o["name"], o["price"]) for o in found]
        assert [o["eligible"] for o in found] == [True, True, True, False] and [
            (r["answer"], r["met"]) for r in found[3]["requires"]
        ] == [(YEARLY, False)]
        assert node.refused("offer", "accept", found[3]["offer"], "--yes").exit == 5 and lab.visited(node) == {
            "relay.example"
        }
    volt.start()
    watt.start()
    assert not m.board("wishes/energy/FR") and not watt.do("peer", "list")
    choose(node, found[0], watt)
    assert not volt.do("peer", "list")
    lab.relays_never_saw(*PRIVATE)


def midata(lab):
    "A year of bank lines comes in and only a rounded answer is shared; two companies can't subtract theirs."
    ana, volt, watt = person(lab), lab.company("volt"), lab.company("watt")
    assert ana.refused("get", SPEND).exit == 4
    bank(lab, ana)
    for shop in (volt, watt):
        a, s, _ = pair(shop, ana)
        assert ana.get(SPEND) == "1250 EUR"
        soon(lambda: ana.do("lend", s, SPEND, "--purpose", "PersonalisedBenefits", "--yes"), "the grant")
        got = soon(lambda: shop.do("get", SPEND, "--from", a), "the answer")[0]
        assert (got["value"], got["source"]) == ("1250 EUR", "computed") and not shop.do(
            "data", "list", "transaction", "--from", a
        ), got
        ana.do(
            "set",
            f"transaction/{shop.name}/date={(FIRST - datetime.timedelta(days=9)).date()}",
            f"transaction/{shop.name}/amount=-9000.00",
            f"transaction/{shop.name}/currency=EUR",
        )
    assert (
        ana.get("answer/age/over-18") is True
        and ana.get("answer/home/area") == "FR-69"
        and ana.refused("get", "answer/age/over-41").exit == 4
    )
    assert (
        ana.refused("set", f"{SPEND}=1").exit
        == ana.refused("lend", s, "answer/age/over-18", "--purpose", "CustomerCare", "--mode", "follow", "--yes").exit
        == 2
    )


def alone(lab):
    "With no market and no company, a quote request says what another tariff saves and writes a letter."
    ana = person(lab)
    mine = quote_request(ana, "energy")
    used = meter(lab, ana, 350, 80)
    assert (ana.get(YEARLY), ana.get("answer/energy/night-share")) == (3000, 70)
    ana.do("offer", "add", mine, "--from", "Ondelle", "--file", tariff(lab, "Flat", FLAT), "--current")
    ana.do("offer", "add", mine, "--from", "Lumen", "--file", tariff(lab, "Night", NIGHT))
    best = offers(ana, mine, 2)[0]
    assert best["from"] == "Lumen" and is_about(best["saves"], cost(FLAT, used) - cost(NIGHT, used)), best
    ana.do("company", "add", "Brise", "--email", "offers@brise.example")
    ana.do("quote", "send", mine, "Brise", "--say", "green power", "--to", lab.base / "letter.txt", "--yes")
    letter = " ".join((lab.base / "letter.txt").read_text().split())
    assert (
        "green power" in letter
        and TEXT not in letter
        and ana.refused("quote", "publish", mine, "--yes").exit == 5
        and not lab.heard
    )


def strangers(lab):
    "Three strangers at two markets answer once each; the chosen one is behind a router itself."
    one, two = lab.relay(), lab.relay("second")
    ana = person(lab, one, two)
    volt, watt, ohm = (
        lab.company("volt", one, two, sells="moving"),
        lab.company("watt", one, sells="moving"),
        lab.company("ohm", two, sells="moving", router="strict"),
    )
    mine = published(ana, "moving", "--say", "one room, to Paris")
    for company, price in ((volt, "1090.00"), (watt, "720.00"), (ohm, "640.00")):
        quote(company, price)
    found = offers(ana, mine, 3)
    assert [(o["from"], o["checked_by"], o["asks"]) for o in found] == [
        (c.domain, "relay", [NAME]) for c in (ohm, watt, volt)
    ] and len(volt.do("quote", "received")) == 1, found
    assert "closed" not in volt.do("offer", "sent")[0]
    choose(ana, found[0], ohm)
    soon(lambda: not volt.do("quote", "received") and not watt.do("quote", "received"), "the end of the quote request")
    assert [c.do("offer", "sent")[0].get("closed") for c in (volt, watt, ohm)] == [True, True, None]
    assert ana.do("quote", "list")[0]["switch"] == {"stage": "chosen"}
    assert len(ana.do("peer", "list")) == 1


def asleep(lab):
    "The person sleeps, companies come and go, the market is killed: quotes and the choice wait."
    m = lab.relay()
    ana = person(lab, m)
    mine = published(ana, "moving")
    ana.kill()
    m.kill()
    m.start()
    for name, price in (("volt", "890.00"), ("watt", "640.00")):
        company = lab.company(name, m, sells="moving")
        quote(company, price)
        company.stop()
    m.kill()
    m.start()
    ana.start()
    best = offers(ana, mine, 2)[0]
    assert ana.do("offer", "accept", best["offer"], "--yes")["state"] == "queued"
    ana.stop()
    ana.start()
    company.start()
    was_chosen(company)


def unchosen(lab):
    "Her present supplier and a stranger lose: they get no name, visit or log entry, and no mark of hers."
    m, theirs = lab.relay(), lab.relay("relay.volt")
    volt, watt, ohm = (lab.company(name, m, sells="energy") for name in ("volt", "watt", "ohm"))
    ana = person(lab, m, theirs)
    a, v, invitation = pair(volt, ana)
    ana.do("peer", "verify", v)
    meter(lab, ana, 350, 80)
    time.sleep(3)
    entries = lambda: volt.do("peer", "list")[0]["theirs"]["seq"]
    before = entries()
    mine = published(ana, "energy", "--tell", YEARLY)
    got = seen(volt)
    posted, her_id = m.board("wishes/energy/FR")[0], volt.do("peer", "list")[0]["id"]
    # Every key, id and mailbox name that she or her supplier can show, or that she ever gave its
    # relay.
    known = [node.raw(*line.split(), "--json").stdout for node in (ana, volt) for line in ("status", "peer list", "log")]
    known += [
        invitation,
        json.dumps(ana.ready),
        mine,
        *(
            sent.decode("latin-1")
            for caller, host, sent in lab.heard
            if (caller, host) == (ana.ip, "relay.volt.example")
        ),
    ]
    hers = marks(" ".join(known))
    assert (
        got == seen(watt)
        and {k for k in got if got[k]} == {"quote_request", "category", "area", "until", "tells"}
        and got["tells"] == {YEARLY: 3000}
    ), got
    for company, price in ((volt, "10812.34"), (watt, "10756.78"), (ohm, "10690.12")):
        quote(company, price)
    found = offers(ana, mine, 3)
    assert not theirs.board("wishes/energy/FR"), "the quote request went to her supplier's relay"
    choose(ana, found[0], ohm)
    soon(lambda: not watt.do("quote", "received"), "the end of the quote request")
    assert watt.domain not in lab.visited(ana), "her node visited an unchosen company's site"
    assert entries() == before and not watt.do("peer", "list") and not volt.do("loans", "--held")
    told = "".join(loser.raw(*line.split(), "--json").stdout for loser in (volt, watt) for line in ("offer sent", "quote received"))
    held = "".join(watt.raw(verb, "--json").stdout for verb in ("log", "export"))
    pooled = posted + (json.dumps(got) + told + held).encode()
    assert not any(shows(pooled, text) for text in (*PRIVATE, ana.ip, mine)), "the losers know who she is"
    assert len(hers) > 20 and not (found := hers & (pieces(posted) | marks(json.dumps(got) + held))), (
        f"her quote request has her marks {found}"
    )
    assert hers & marks(her_id), "the search would not have found an id of hers"
    at_theirs = b"".join(sent for _, host, sent in lab.heard if host == "relay.volt.example")
    assert b"/v1/boards/" not in at_theirs, "her supplier's relay saw what she looks for"
    board = lambda count: soon(
        lambda: len(bodies := m.board("wishes/travel/FR")) == count and bodies, f"{count} quote requests"
    )
    runs = lambda body: {body[n : n + 16] for n in range(len(body) - 15)}
    published(person(lab, m, name="bonaventure"), "travel")
    his = board(1)[0]
    for _ in range(4):
        published(ana, "travel")
    bodies = [body for body in board(5) if body != his]
    assert {len(body) for body in bodies} == {2048} and not set.intersection(*map(runs, bodies)) - runs(his), (
        "her quote requests can be told from his"
    )
    lab.relays_never_saw(*PRIVATE, "10756.78")


def rounds(lab):
    "Quote requests that were posted one by one appear together."
    m = lab.relay(round="15s")
    ana = person(lab, m)
    board = lambda: len(m.board("wishes/travel/FR"))
    published(ana, "travel")
    soon(board, "a round")
    for _ in range(2):
        published(ana, "travel")
        time.sleep(1)
        assert board() == 1, "a quote request appeared before its round"
    ana.stop()
    assert soon(lambda: board() - 1, "the next round") == 2


def liars(lab):
    "A false domain can't sell, floods end at their limits, and a seller whose site denies it gets no name."
    m = lab.relay()
    ana, fake = person(lab, m), lab.company("ohm")
    volt, watt = (lab.company(name, m, sells="moving") for name in ("volt", "watt"))
    fake.do("admin", "domain", "prove", volt.domain)
    assert fake.refused("relay", "add", m.url, "--sell", "moving", "--area", "FR", "--yes").exit == 5
    mine = published(ana, "moving")
    quote(watt, "640.00")
    theirs = seen(volt)["quote_request"]
    assert [volt.raw("offer", "make", theirs, "--price", f"{n + 1}.00 EUR").returncode for n in range(5)] == [
        0,
        0,
        0,
        5,
        5,
    ]
    offers(ana, mine, 4)
    ana.do("offer", "block", volt.domain)
    left = offers(ana, mine, 1)[0]
    del lab.sites[watt.domain]
    assert ana.refused("offer", "accept", left["offer"], "--yes").exit == 5
    time.sleep(2)
    assert not watt.do("peer", "list")
    flood = person(lab, m, name="flood")
    for _ in range(24):
        flood.raw("quote", "publish", quote_request(flood, "travel"), "--yes")
    assert [one["state"] for one in flood.do("quote", "list")] == ["private"] * 4 + ["published"] * 20
    published(ana, "travel")
    soon(lambda: len(m.board("wishes/travel/FR")) == 21, "21 quote requests")


def state(node, mine):
    return next(one for one in node.do("quote", "list") if one["quote_request"] == mine)["state"]


def relay_fails(lab):
    "Posting and closing wait for a market, also over a restart. What the market loses is posted again."
    m = lab.relay()
    ana = person(lab, m)
    mine = quote_request(ana, "moving")
    board = lambda: m.board("wishes/moving/FR")
    m.kill()
    assert ana.do("quote", "publish", mine, "--yes")["state"] == "queued"
    ana.kill()
    ana.start()
    m.start()
    soon(lambda: state(ana, mine) == "published", "the post")
    first = soon(board, "the round")
    m.kill()
    shutil.rmtree(m.home)
    m.start()
    ana.do("offer", "list", mine)
    assert soon(board, "the second post") == first
    m.kill()
    assert ana.do("quote", "close", mine)["relays"] == [m.url]
    ana.kill()
    m.start()
    assert board()
    ana.start()
    soon(lambda: not board(), "the end of the quote request")


def false_board(lab):
    "A board that never ends, replays and forges holds nothing up, hides no real offer, and borrows no company's trust."
    m, other = lab.relay(), lab.relay("second")
    volt = lab.company("volt", m, sells="moving")
    real = lab.sites[volt.domain]
    van = lambda once: tariff(lab, "Van", {"currency": "EUR", "once": once}, category="moving")
    board = lambda at: at.board("offers/moving/FR")
    volt.do("offer", "publish", van("900"))
    old = soon(lambda: board(m), "the offer")
    volt.do("offer", "publish", van("810"))
    soon(lambda: board(m) not in ([], old), "the newer offer")
    # The second relay is made to believe that a stranger's key is that of Volt's domain.
    fake = lab.company("ohm")
    lab.sites[volt.domain] = fake.do("admin", "domain", "prove", volt.domain)["file"]
    fake.do("relay", "add", other.url, "--sell", "moving", "--area", "FR", "--yes")
    fake.do("offer", "publish", van("1"))
    forged = soon(lambda: board(other), "the forgery")
    lab.sites[volt.domain] = real
    ana = person(lab, m, other)
    ana.do("peer", "verify", pair(volt, ana)[1])
    bodies = [*old, *forged, old[0].replace(b"Van", b"Car"), b"nonsense"]

    class Endless(http.server.BaseHTTPRequestHandler):
        def log_message(self, *_):
            pass

        def do_GET(self):
            items = [{"id": random.randbytes(16).hex(), "body": base64.b64encode(body).decode()} for body in bodies]
            page = json.dumps({"items": items, "gone": [], "next": random.randbytes(8).hex(), "more": True}).encode()
            self.send_response(200)
            self.send_header("Content-Length", len(page))
            self.end_headers()
            self.wfile.write(page)

    server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Endless)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    lab.relays["second.example"] = types.SimpleNamespace(port=server.server_port)
    answer = json.loads(ana.raw("offer", "list", quote_request(ana, "moving"), "--json").stdout)
    found = answer["items"]
    assert [(o["price"], o["checked_by"], o.get("peer")) for o in found] == [
        ("1.00 EUR", "relay", None),
        ("810.00 EUR", "me", None),
    ], found
    assert [one.get("problem") for one in answer["relays"]] == [None, "partly"], answer["relays"]
    assert (
        ana.refused("offer", "accept", found[0]["offer"], "--yes").exit == 5
        and not fake.do("peer", "list")
        and not ana.do("loans", "--given")
    )
    server.shutdown()


if __name__ == "__main__":
    run(
        [
            customers_voice,
            life_management,
            midata,
            alone,
            strangers,
            asleep,
            unchosen,
            rounds,
            liars,
            relay_fails,
            false_board,
        ]
    )
