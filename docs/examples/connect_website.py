#!/usr/bin/env python3
"""A shop's web site with "Connect with Allod". Copy what you need: it uses only Python's standard library.

    ALLOD_GATEWAY=http://127.0.0.1:8470 ALLOD_KEY=allod_… python3 connect_website.py 8080

This links a customer's account with her Allod. It is not for checkouts: an address that you copy into an order stays in
your database and mails after she takes it back. For those, use `allod checkout` (docs/reference/checkout.md).

The key needs the scopes `connect` and `feed`. It stays on this server, and the browser never talks to Allod.

Whoever shows this page's code to somebody else gets that person connected to his own account. So the customer signs in
first, her Allod names the account before she confirms, and no page here shows a value that she lends.
"""

import html
import json
import os
import secrets
import sys
import urllib.error
import urllib.parse
import urllib.request
from http.cookies import SimpleCookie
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

GATEWAY, KEY = os.environ["ALLOD_GATEWAY"].rstrip("/"), os.environ["ALLOD_KEY"]

# What a customer is asked for once she is connected. Nothing is lent until she says yes in her Allod.
ASK = {
    "selectors": [f"contact/me/{field}" for field in ("name", "street", "postcode", "city")],
    "optional": ["contact/me/email"],
    "purpose": "DeliveryOfGoods",
    "reason": "To deliver your orders",
}

# These two stand for your site's own accounts and sessions.
ACCOUNTS = {"ana@example.org": "10042", "ben@example.org": "10043"}
SESSIONS = {}


def allod(method, path, body=None):
    """Calls the gateway. A call that waits for the customer is answered within half a minute."""
    data = None if body is None else json.dumps(body).encode()
    headers = {"Authorization": f"Bearer {KEY}", "Content-Type": "application/json"}
    with urllib.request.urlopen(urllib.request.Request(GATEWAY + path, data, headers, method=method), timeout=60) as r:
        return json.load(r)


def button(session, action, label):
    """A form that works only from this site, in this session."""
    token = f'<input type="hidden" name="token" value="{session["token"]}">'
    return f'<form method="post" action="{action}">{token}<button>{label}</button></form>'


def sign_in_page():
    options = "".join(f"<option>{html.escape(account)}</option>" for account in ACCOUNTS)
    return f"""<h1>Sign in</h1><p>This example asks for no password. Your site does.</p>
        <form method="post" action="/sign-in"><label>Account <select name="account">{options}</select></label>
        <button>Sign in</button></form>"""


def account_page(session):
    people = allod("GET", "/v1/people?" + urllib.parse.urlencode({"customer": session["customer"]}))["items"]
    if any(person["state"] == "paired" for person in people):
        state = "Your Allod is connected. Open it to see what we ask for, and what you lend us."
    else:
        state = "Keep your address in Allod, and lend it to us. When you move, we know."
    connect = button(session, "/invite", "Connect with Allod")
    return f"<h1>{html.escape(session['account'])}</h1><p>{state}</p>{connect}"


def connect_page(session, seen):
    """Shows how far the connection is. With `seen`, the gateway answers when it has gone beyond that stage."""
    invitation = session["invitation"]
    pairing = allod("GET", f"/v1/pairings/{invitation['id']}?" + urllib.parse.urlencode({"seen": seen} if seen else {}))
    stage = pairing["stage"]
    # The browser keeps showing this page while it waits for the next one.
    wait = f'<meta http-equiv="refresh" content="1; url=/connect?seen={stage}">'
    warning = "<p><b>Somebody else tried this code too.</b></p>" if pairing["others_tried"] else ""
    if stage == "open":
        text = html.escape(invitation["invitation"])
        return f"""{wait}<h1>Connect with Allod</h1><p>Scan this with your Allod. It works once, for two minutes.</p>
            {invitation["svg"]}<p>On this computer: <a href="web+allod:{text}">open Allod</a>.
            If nothing happens, paste this text under Connect in your Allod:</p><p><code>{text}</code></p>"""
    if stage == "comparing":
        words = "".join(f"<li>{html.escape(word)}</li>" for word in pairing["words"])
        answers = button(session, "/same", "Yes, the same") + button(session, "/different", "No, they differ")
        return f"<h1>Does your Allod show these six words?</h1>{warning}<ol>{words}</ol>{answers}"
    if stage == "waiting":
        return f"{wait}<h1>Now confirm in your Allod</h1>{warning}"
    if stage == "paired":
        return '<h1>Connected</h1><p>Your Allod now shows what we ask for.</p><p><a href="/">Your account</a></p>'
    return "<h1>Not connected</h1><p>Nothing was shared.</p>" + button(session, "/invite", "Show a new code")


def invite(session):
    """Only a click makes an invitation, never the loading of a page. It replaces this session's last one."""
    if "invitation" in session:
        try:
            confirm(session, False)
        except urllib.error.HTTPError:
            pass  # It has run out already.
    wanted = {"customer": session["customer"], "account": session["account"], "ask": ASK, "svg": True}
    session["invitation"] = allod("POST", "/v1/invitations", wanted)


def confirm(session, is_same):
    """The id comes from the session, so that a click counts only for the one who asked for the code."""
    allod("POST", f"/v1/pairings/{session['invitation']['id']}/confirm", {"same": is_same})


class Site(BaseHTTPRequestHandler):
    def do_GET(self):
        self.handle_errors(self.show)

    def do_POST(self):
        self.handle_errors(self.act)

    def show(self):
        session, url = self.session(), urllib.parse.urlsplit(self.path)
        if not session:
            self.page(sign_in_page())
        elif url.path == "/connect" and "invitation" in session:
            self.page(connect_page(session, dict(urllib.parse.parse_qsl(url.query)).get("seen")))
        else:
            self.page(account_page(session))

    def act(self):
        body = self.rfile.read(min(int(self.headers.get("Content-Length", 0)), 1024))
        form, session = dict(urllib.parse.parse_qsl(body.decode(errors="replace"))), self.session()
        if self.path == "/sign-in" and form.get("account") in ACCOUNTS:
            name, account = secrets.token_urlsafe(), form["account"]
            SESSIONS[name] = {"account": account, "customer": ACCOUNTS[account], "token": secrets.token_urlsafe()}
            return self.redirect("/", f"session={name}; HttpOnly; SameSite=Lax")
        if not session or not secrets.compare_digest(form.get("token", "").encode(), session["token"].encode()):
            return self.page('<h1>Nothing was done</h1><p><a href="/">Start again</a></p>', 403)
        if self.path == "/invite":
            invite(session)
        elif self.path in ("/same", "/different") and "invitation" in session:
            confirm(session, self.path == "/same")
        self.redirect("/connect")

    def handle_errors(self, work):
        try:
            work()
        except urllib.error.URLError as error:
            # The gateway's errors say what to try. They are for you, and not for the customer.
            print(error.read().decode() if isinstance(error, urllib.error.HTTPError) else error, file=sys.stderr)
            self.page('<h1>That did not work just now</h1><p><a href="/">Start again</a></p>', 502)
        except ConnectionError:
            pass  # The browser went elsewhere while it waited.

    def session(self):
        cookie = SimpleCookie(self.headers.get("Cookie", "")).get("session")
        return SESSIONS.get(cookie.value) if cookie else None

    def redirect(self, to, cookie=None):
        self.answer(303, b"", {"Location": to, **({"Set-Cookie": cookie} if cookie else {})})

    def page(self, content, status=200):
        head = '<!doctype html><html lang="en"><meta name="viewport" content="width=device-width">'
        style = "<style>body{font:1.1rem sans-serif;max-width:34rem;margin:2rem auto;overflow-wrap:anywhere}</style>"
        headers = {"Content-Type": "text/html; charset=utf-8", "Cache-Control": "no-store", "X-Frame-Options": "DENY"}
        self.answer(status, f"{head}<title>Corner Shop</title>{style}{content}".encode(), headers)

    def answer(self, status, body, headers):
        self.send_response(status)
        for name, value in {**headers, "Content-Length": len(body)}.items():
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *_):
        pass


if __name__ == "__main__":
    server = ThreadingHTTPServer(("127.0.0.1", int(sys.argv[1]) if sys.argv[1:] else 8080), Site)
    print(f"http://127.0.0.1:{server.server_port}/", flush=True)
    server.serve_forever()
