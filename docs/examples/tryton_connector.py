#!/usr/bin/env python3
"""Keeps Tryton's parties equal to what customers lend for deliveries. It uses only Python's standard library.

    ALLOD_GATEWAY=http://127.0.0.1:8470 ALLOD_KEY=allod_… TRYTON_URL=http://HOST/DATABASE/rest/model TRYTON_KEY=… \\
        python3 tryton_connector.py STATE_FILE

The key belongs to a system, and has the scopes `feed` and `read:DeliveryOfGoods`.
It reads the feed, fetches each person, makes Tryton equal, and only then says `done`. It may be killed at any moment.
The state file holds no values. Without it everybody is checked again, so delete it after you have restored Tryton.
After Allod is restored, a `paused` customer's party is inactive. Its values stay for as long as `may_keep` allows.
"""

import base64
import http.client
import json
import os
import sqlite3
import sys, time
import urllib.error, urllib.parse, urllib.request
from datetime import datetime
from functools import partial

# A party is found by this identifier, never by an e-mail address, which is lent and can be taken back.
MARK = "allod:"
NO_ADDRESS = dict.fromkeys(("street", "address_extra", "post_office_box", "postcode", "city", "region", "country"))
WAIT = 20  # Seconds. It is also how late a copy may be dropped after its time has run out.
FAILURES = (OSError, http.client.HTTPException)  # The other side refuses, is away, or stops in the middle of an answer.


def call(base, key, method, path, body=None, **query):
    url = os.environ[base].rstrip("/") + path + "?" + urllib.parse.urlencode(query, doseq=True)
    headers = {"Authorization": "Bearer " + os.environ[key], "Content-Type": "application/json"}
    headers["X-Tryton-Context"] = base64.b64encode(b'{"active_test": false}').decode()  # Inactive rows are copies too.
    data = None if body is None else json.dumps(body).encode()
    with urllib.request.urlopen(urllib.request.Request(url, data, headers, method=method), timeout=WAIT + 40) as answer:
        return json.loads(answer.read() or "null")


allod = partial(call, "ALLOD_GATEWAY", "ALLOD_KEY")
tryton = partial(call, "TRYTON_URL", "TRYTON_KEY")


def search(model, domain, fields):
    encoded, rows = base64.urlsafe_b64encode(json.dumps(domain).encode()).decode(), []
    while page := tryton("GET", "/" + model, d=encoded, f=["id", *fields], s=500, p=len(rows)):
        rows += page
    return rows


def is_accepted(*arguments):
    """Whether Tryton took a change. Any failure but its refusal is raised, and the whole page is tried again."""
    try:
        tryton(*arguments)
        return True
    except urllib.error.HTTPError as error:
        if error.code != 400:
            raise
        return False


def write_party(person, contact):
    """Makes a person's party equal to `contact`. What is absent is emptied, and what the shop added stays."""
    found = search("party.party", [["identifiers.code", "=", MARK + person]], ["active"])
    if not found and not contact:
        return
    if found and not found[0]["active"]:  # Tryton changes no inactive party.
        set_active(person, True)
        write_party(person, contact)
        return set_active(person, False)
    new = {"identifiers": [["create", [{"code": MARK + person}]]]}
    party = (found[0] if found else tryton("POST", "/party.party", new))["id"]
    for mechanism in search("party.contact_mechanism", [["party", "=", party], ["comment", "=", MARK]], []):
        tryton("DELETE", f"/party.contact_mechanism/{mechanism['id']}")

    # Invoices may point to the party and its first address, so both stay. Further addresses are the shop's own.
    lines = [str(contact[line]) for line in ("address_extra", "street", "post_office_box") if line in contact]
    address = {"street": "\n".join(lines) or None, "postal_code": contact.get("postcode"), "city": contact.get("city")}
    address["country"] = country = find_id("country.country", contact.get("country"))
    address["subdivision"] = country and find_id("country.subdivision", contact.get("region"), country=country)
    rows = search("party.address", [["party", "=", party]], [])
    first = min(row["id"] for row in rows or [tryton("POST", "/party.address", {"party": party})])
    overwrite(f"/party.address/{first}", address)
    overwrite(f"/party.party/{party}", {"name": contact.get("name")})
    for kind in ("email", "phone"):
        if kind in contact:
            mechanism = {"party": party, "type": kind, "value": contact[kind], "comment": MARK}
            is_accepted("POST", "/party.contact_mechanism", mechanism)


def find_id(model, name, **within):
    """The country or region with this name or code, if Tryton has it."""
    domain = [["rec_name", "ilike", str(name)], *([field, "=", value] for field, value in within.items())]
    return min((row["id"] for row in search(model, domain, [])), default=None) if name else None


def overwrite(path, values):
    """A customer can lend a value that Tryton refuses. That must not keep the old one, nor stop the others."""
    if not is_accepted("PUT", path, values):
        tryton("PUT", path, dict.fromkeys(values))


def set_active(person, is_active):
    for party in search("party.party", [["identifiers.code", "=", MARK + person]], []):
        tryton("PUT", f"/party.party/{party['id']}", {"active": is_active})


def may_keep(state, person, paused):
    """Whether a copy's time has not run out, and all its fields still stand under the loans that they came from."""
    standing = {f"{loan['grant']} {path}" for loan in paused for path in loan["paths"]}
    query = "SELECT sources FROM origin JOIN copy USING (person) WHERE person = ? AND (until IS NULL OR until > ?)"
    return any(standing.issuperset(row[0].split(",")) for row in state.execute(query, [person, time.time()]).fetchall())


def follow(state, person):
    """Fetches what a person lends now, and makes Tryton equal."""
    try:
        answer = allod("GET", "/v1/people/" + person)
    except urllib.error.HTTPError as error:
        if error.code != 404:
            raise
        answer = {"state": "closed", "lent": []}  # A restored Allod does not know those who joined after its backup.
    if answer["state"] == "paused" and may_keep(state, person, answer.get("paused", [])):
        state.execute("INSERT OR IGNORE INTO parked VALUES (?)", [person])
        return set_active(person, False)
    loans = [loan for loan in answer["lent"] if loan["record"] == "contact/me"]
    lent = {}
    for loan in loans:  # A later loan's address replaces an earlier one whole, so that their lines are never mixed.
        lent |= (NO_ADDRESS if "address" in loan else {}) | loan["fields"]
    contact = {key: " ".join(text.replace("\0", " ").split())[:250] for key, text in lent.items() if type(text) is str}
    times = [loan.get(name) for loan in loans for name in ("ends", "readable_until")]
    ends = [datetime.fromisoformat(at.replace("Z", "+00:00")).timestamp() for at in times if at]
    # The end is noted before the copy is made, so that no copy is ever without one.
    state.execute("INSERT OR IGNORE INTO copy VALUES (?, 0)", [person])
    state.execute("DELETE FROM origin WHERE person = ?", [person])
    write_party(person, contact)
    if state.execute("SELECT 1 FROM parked WHERE person = ?", [person]).fetchone():
        set_active(person, True)
        state.execute("DELETE FROM parked WHERE person = ?", [person])
    state.execute("UPDATE copy SET until = ? WHERE person = ?", [min(ends, default=None), person])
    sources = ",".join(f"{loan['grant']} contact/me/{name}" for loan in loans for name in loan["fields"])
    state.execute("INSERT INTO origin VALUES (?, ?)", [person, sources])


def drop_what_ran_out(state):
    """A copy may be kept only until `readable_until`, also while Allod is not running."""
    for (person,) in state.execute("SELECT person FROM copy WHERE until <= ?", [time.time()]).fetchall():
        try:
            follow(state, person)
        except FAILURES:
            # The copy is made again as soon as Allod answers and still lends it.
            write_party(person, {})


def follow_or_postpone(state, person):
    """One customer who can't be read now must not hold up the others. She keeps her copy meanwhile."""
    try:
        follow(state, person)
    except urllib.error.HTTPError as error:
        if error.code != 503 or not error.url.startswith(os.environ["ALLOD_GATEWAY"].rstrip("/") + "/v1/people/"):
            raise
        state.execute("INSERT OR IGNORE INTO postponed VALUES (?)", [person])


def follow_postponed(state):
    for (person,) in state.execute("SELECT person FROM postponed ORDER BY random()").fetchall():
        follow(state, person)
        state.execute("DELETE FROM postponed WHERE person = ?", [person])


def read_feed(state):
    cursor = state.execute("SELECT cursor FROM feed").fetchone()
    page = allod("GET", "/v1/feed", **({"after": cursor[0], "wait": WAIT} if cursor else {}))
    if not cursor or page.get("restarted"):
        # One side was restored, or this is the first run. Tryton may hold people whom the feed does not list.
        for identifier in search("party.identifier", [["code", "like", MARK + "%"]], ["code"]):
            follow_or_postpone(state, identifier["code"].removeprefix(MARK))
    for item in page["items"]:
        follow(state, item["person"])
    # Only now may customers read that their copies are gone.
    allod("POST", "/v1/feed/done", {"cursor": page["cursor"]})
    state.execute("REPLACE INTO feed VALUES (1, ?)", [page["cursor"]])


def main():
    state = sqlite3.connect(sys.argv[1], isolation_level=None)
    state.execute("CREATE TABLE IF NOT EXISTS feed (id INTEGER PRIMARY KEY, cursor TEXT)")
    for table, more in {"copy": ", until REAL", "origin": ", sources TEXT", "postponed": "", "parked": ""}.items():
        state.execute(f"CREATE TABLE IF NOT EXISTS {table} (person TEXT PRIMARY KEY{more})")
    print("following the feed", flush=True)
    while True:
        for work in (drop_what_ran_out, follow_postponed, read_feed):
            try:
                work(state)
            except FAILURES as error:
                # Tryton's answer may repeat a value, so only the status and the address are printed.
                print(f"{error} {getattr(error, 'url', '').split('?')[0]}: trying again", file=sys.stderr, flush=True)
                time.sleep(2)


main()
