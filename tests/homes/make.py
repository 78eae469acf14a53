"""Writes an archive of data folders and backups for the tests in `older_home/` to open.

    make.py PROGRAM sled|redb|postgres ARCHIVE

Run it once for each store whenever a stored format gets a new number, and add the archives to
`SHA256SUMS`. A kept archive is never made again.

The clock is in 2024. In each archive `alice` lends to `shop`, and her last changes have not reached
it: one revocation waits at `relay`, and another in her own data folder. The rest is spread over the
three, so that each stays small:

| | sled | redb | postgres |
|---|---|---|---|
| quote requests and offers, also on the relay's boards | x | x | |
| a restored shop; requests, rules, messages, gifts and letters | | x | x |
| `ben`, who came by a counter code and has checked in with another | | x | x |
| her imports, bills, daily backups and mail account | | x | |
| her backup at the relay; `carol`, who has a passphrase and an assistant | x | | |
| a mirror; `dana`, whose second restore the shop has not confirmed | | | x |

`expected.json` has the addresses, the made-up secrets, and what PROGRAM answered to some commands:
in each data folder, and after restoring each backup.

It needs root, libfaketime, PostgreSQL, and what `mailserver.py` needs. Everything runs in a
network namespace of its own.
"""

import base64
import contextlib
import glob
import http.client
import http.server
import json
import os
import select
import shlex
import shutil
import socket
import socketserver
import ssl
import subprocess
import sys
import threading
import time
import zipfile
import zlib
from collections.abc import Callable
from pathlib import Path
from typing import Any

# The rows hold absolute paths, such as that of the daily backups. No test finds a folder there.
FOLDER = Path("/mnt/allod-kept-homes")
MAIL_SERVER = Path(__file__).resolve().parents[1] / "mailserver.py"
FIRST_SECOND = 1_704_110_400
CLOCK_SHIFT_SECONDS = FIRST_SECOND - int(time.time())
ENVIRONMENT = {
    "LD_PRELOAD": glob.glob("/usr/lib/*/faketime/libfaketimeMT.so.1")[0],
    "FAKETIME": str(CLOCK_SHIFT_SECONDS),
    "FAKETIME_DONT_FAKE_MONOTONIC": "1",
    "SSL_CERT_FILE": str(FOLDER / "root.pem"),
}

HOMES = ["shop", "alice", "ben", "carol", "dana"]
BACKED_UP = {"sled": [], "redb": ["alice", "shop"], "postgres": ["shop"]}
PASSPHRASE = "only-carol-knows-this"
PROXY_LOGIN = "aladdin:opensesame"
DATABASE_PASSWORD = "zibeline"
MAIL_ADDRESS = "alice@post.example"
# A website must have a public address. This one is reserved for documentation.
WEB_HOST = "203.0.113.7"

ADDRESS = "contact/me/street contact/me/postcode contact/me/city contact/me/country"
STATEMENT = "Date,Description,Amount,Currency\n" + "".join(
    f"2023-{month}-15,Ondelle,-19.99,EUR\n2023-{month}-20,Zorval,-{month}.40,EUR\n"
    for month in ["09", "10", "11", "12"]
)
# A PNG of one grey pixel.
PHOTO = bytes.fromhex(
    "89504e470d0a1a0a0000000d49484452000000010000000108000000003a7e9b55"
    "0000000a49444154789c636800000082008177cd72b60000000049454e44ae426082"
)
OFFER = {
    "name": "Van and driver",
    "category": "moving",
    "areas": ["FR"],
    "price": {"currency": "EUR", "once": "810.00"},
    "asks": ["contact/me/name"],
}

EVERYBODY_IS_ASKED = ["data list", "peer list", "loans", "request list", "loans used", "log", "relay list"]
QUESTIONS = {
    "shop": [
        "code list",
        "get note/hours",
        "get invoice/7",
        "get contact/me/street --from alice --purpose delivery",
        "get contact/me/city --from alice --purpose delivery",
        "get contact/me/birthday --from alice",
        "get contact/me/email --from alice",
        "get contact/me/phone --from alice",
        "get contact/me/name --from ben --purpose delivery",
        "message list alice",
        "letter list",
        "terms agreements",
        "offer sent",
        "quote received",
        "customer download list",
        "admin staff list",
        "admin key list",
        "admin system list",
        "admin recipient list",
        "admin review",
        "admin domain",
        "admin mirror",
    ],
    "alice": [
        "get contact/me",
        "get address/office",
        "get note/size",
        "data history contact/me/city",
        "data history contact/me/nickname",
        "data gift list",
        "data list transaction --from shop",
        "import list",
        "import folder list",
        "bill list",
        "contract show Internet",
        "spending payments",
        "company list",
        "company corrections",
        "request rule list",
        "message list shop",
        "letter list",
        "terms agreements",
        "quote list",
        "mail list",
        "backup list",
    ],
    "ben": ["get contact/me"],
    "dana": ["get contact/me"],
}


def shell(script: str) -> None:
    subprocess.run(["sh", "-ec", script], check=True, stdout=subprocess.DEVNULL)


def eventually(what: str, check: Callable[[], Any]) -> Any:
    """Polls until `check` returns something true, and returns that."""
    deadline = time.monotonic() + 120
    while not (found := check()):
        if time.monotonic() > deadline:
            raise TimeoutError(what)
        time.sleep(0.3)
    return found


def write_private(name: str, text: str) -> None:
    Path(name).write_text(text)
    Path(name).chmod(0o600)


def serve(server: socketserver.ThreadingTCPServer | http.server.ThreadingHTTPServer) -> None:
    server.daemon_threads = True
    threading.Thread(target=server.serve_forever, daemon=True).start()


def join_sockets(near: socket.socket, address: tuple[str, int]) -> None:
    """Passes bytes both ways until one side hangs up."""
    with contextlib.suppress(OSError), socket.create_connection(address) as far:
        while True:
            ready = select.select([near, far], [], [])[0][0]
            if not (data := ready.recv(65_536)):
                return
            (far if ready is near else near).sendall(data)


def forward(port: int, to_port: int) -> None:
    class Forwarder(socketserver.BaseRequestHandler):
        def handle(self) -> None:
            join_sockets(self.request, ("127.0.0.1", to_port))

    serve(socketserver.ThreadingTCPServer(("127.0.0.1", port), Forwarder))


class Web(http.server.SimpleHTTPRequestHandler):
    """The shop's website, its webhook's receiver, and a proxy."""

    def do_POST(self) -> None:
        self.rfile.read(int(self.headers["Content-Length"]))
        self.send_response(204)
        self.end_headers()

    def do_CONNECT(self) -> None:
        host, port = self.path.split(":")
        self.send_response(200)
        self.end_headers()
        join_sockets(self.connection, (host, int(port)))

    def log_message(self, format: str, *args: Any) -> None:
        pass


class Story:
    """The nodes of one archive, and what happens to them."""

    def __init__(self, program: Path, store: str, archive: Path) -> None:
        self.program = program
        self.store = store
        self.archive = archive
        self.engine = "sled" if store == "sled" else "redb"
        self.processes: dict[str, subprocess.Popen[str]] = {}
        self.cleanup = contextlib.ExitStack()

        # Each archive has addresses of its own, so that the tests of two can run side by side.
        number = 2 + zlib.crc32(archive.name.encode()) % 140
        self.host = f"127.5.0.{number}"
        # These need 127.0.0.1. The tests' own ports begin at 10,000.
        names = ["relay", "proxied-relay", "removed-relay", "database", "imap", "smtp"]
        self.ports = {name: 9_000 + number * len(names) + place for place, name in enumerate(names)}
        self.relay = self.url_of("relay")
        self.expected: dict[str, Any] = {"host": self.host, "engine": self.engine, "relay": self.relay}

    def url_of(self, relay: str) -> str:
        return f"http://127.0.0.1:{self.ports[relay]}"

    def words(self, line: str) -> list[str]:
        return shlex.split(line)

    def spawn(self, home: str, line: str) -> subprocess.Popen[str]:
        command = [str(self.program), "--home", home, "--json", *self.words(line)]
        pipe = subprocess.PIPE
        return subprocess.Popen(command, env=ENVIRONMENT, stdin=pipe, stdout=pipe, stderr=pipe, text=True)

    def ask(self, home: str, line: str) -> Any:
        """The answer to a command, or its error."""
        process = self.spawn(home, line)
        output, errors = process.communicate()
        return json.loads((errors if process.returncode else output).splitlines()[-1])

    def run(self, home: str, line: str) -> Any:
        answer = self.ask(home, line)
        if answer.get("error"):
            raise RuntimeError(f"{home}: {line}: {answer}")
        return answer

    def items(self, home: str, line: str) -> Any:
        return self.ask(home, line).get("items", [])

    def wait_for(self, home: str, line: str, text: str) -> None:
        """Waits until the answer to a command has this text."""
        eventually(f"{home}: {line}: {text}", lambda: text in json.dumps(self.ask(home, line)))

    def next_answer(self, process: subprocess.Popen[str]) -> Any:
        assert process.stdout and process.stderr
        if not (line := process.stdout.readline()):
            raise RuntimeError(f"{process.args!r}: {process.stderr.read()}")
        return json.loads(line)

    def start(self, home: str, line: str = "run") -> None:
        process = self.processes[home] = self.spawn(home, line)
        self.next_answer(process)
        assert process.stderr
        threading.Thread(target=process.stderr.read, daemon=True).start()

    def stop(self, *homes: str) -> None:
        for home in homes:
            process = self.processes.pop(home)
            process.terminate()
            process.wait()

    def init(self, home: str, options: str) -> None:
        phrase = self.run(home, f"init --name {home} {options}")["phrase"]
        write_private(f"{home}.words", " ".join(phrase))

        settings = Path(home, "config.toml")
        listen = f'listen = ["/ip4/{self.host}/tcp/{4001 + HOMES.index(home)}"]'
        lines = [listen if line.startswith("listen =") else line for line in settings.read_text().splitlines()]
        if home == "shop":
            lines += ["[gateway]", f'address = "{self.host}:8400"', "private_webhooks = true"]
        settings.write_text("\n".join(lines).replace('engine = "sled"', f'engine = "{self.engine}"') + "\n")

    def restore(self, home: str, backup: str, into: str) -> None:
        options = f"--phrase-file {home}.words --no-passphrase --engine {self.engine}"
        self.run(into, f"backup restore {backup} {options}")

    def lose_and_restore(self, home: str) -> None:
        self.run(home, "backup create earlier.backup")
        self.stop(home)
        shutil.rmtree(home)
        self.restore(home, "earlier.backup", home)
        Path("earlier.backup").unlink()
        self.start(home)

    def pair(self, person: str) -> None:
        inviting = self.spawn("shop", "peer invite --yes")
        self.run(person, f"peer accept {self.next_answer(inviting)['invitation']} --yes")
        customer = self.next_answer(inviting)["peer"]
        inviting.wait()
        self.run("shop", f"peer rename {customer} {person}")

    def start_servers(self) -> None:
        """Starts the website, the webhook's receiver, the proxy and three relays."""
        Path("hosts").write_text(f"127.0.0.1 localhost\n{WEB_HOST} shop.example\n")
        new = "faketime 2023-01-01 openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 36500"
        shell(f"""
            ip link set lo up
            ip addr add {WEB_HOST}/32 dev lo
            mount --bind hosts /etc/hosts
            mkdir .well-known
            {new} -subj /CN=root -addext keyUsage=critical,keyCertSign -keyout root.key -out root.pem 2>&1
            {new} -subj /CN=server -keyout server.key -out server.pem -CA root.pem -CAkey root.key \
                -addext basicConstraints=CA:FALSE -addext subjectAltName=DNS:shop.example,DNS:localhost 2>&1""")

        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain("server.pem", "server.key")
        website = http.server.ThreadingHTTPServer((WEB_HOST, 443), Web)
        website.socket = tls.wrap_socket(website.socket, server_side=True)
        serve(website)
        for name, port in [("proxy", 8401), ("webhook", 8402)]:
            serve(http.server.ThreadingHTTPServer((self.host, port), Web))
            self.expected[name] = {"address": f"{self.host}:{port}"}
        self.expected["proxy"]["login"] = PROXY_LOGIN

        for home in ["relay", "proxied-relay", "removed-relay"]:
            self.start(home, self.serve_line(home))

    def serve_line(self, relay: str) -> str:
        port = self.ports[relay]
        return f"relay serve --url {self.url_of(relay)} --listen 127.0.0.1:{port} --round 1s"

    def add_proxied_relay(self, home: str) -> None:
        proxy = f"http://{PROXY_LOGIN}@{self.expected['proxy']['address']}"
        self.run(home, f"relay add {self.url_of('proxied-relay')} --proxy {proxy} --yes")

    def publish_domain(self) -> None:
        Path(".well-known/allod.json").write_text(self.run("shop", "admin domain prove shop.example")["file"])
        self.wait_for("shop", "admin domain prove shop.example", "proven")

    def open_shop(self) -> None:
        self.init("shop", "--kind company --no-passphrase")
        self.start("shop")
        self.publish_domain()
        self.run("shop", f"relay add {self.relay} --sell moving --area FR --yes")
        self.run("shop", "set note/hours/text=mornings")
        self.run("shop", "terms accept SD-BASE-DP")
        self.run("shop", "admin key add unreviewed --scope metrics")

    def meet_alice(self) -> None:
        self.init("alice", "--no-passphrase")
        self.start("alice")
        self.run("alice", f"relay add {self.relay} --yes")
        self.run("alice", f"relay add {self.url_of('removed-relay')} --yes")
        self.pair("alice")

        self.run("alice", "set contact/me/name='Alice Martin' contact/me/city=Lille contact/me/nickname=Ali")
        self.run("alice", "set contact/me/city=Paris contact/me/street='12 rue des Lilas' contact/me/postcode=75011")
        self.run("alice", "set contact/me/country=FR contact/me/email=alice@example.org contact/me/birthday=1984-03-17")
        self.run("alice", "set contact/me/phone=+33123456789 note/door/text=4711 note/size/text=38 note/tea/text=green")
        self.run("alice", "data remove contact/me/nickname")
        self.run("alice", "lend shop note/size/text --purpose care --yes")
        self.wait_for("shop", "get note/size/text --from alice", '"38"')
        self.wait_for("alice", "peer show shop", "proven")

    def restore_shop(self) -> None:
        self.lose_and_restore("shop")
        self.run("shop", "admin review --approve gifts")
        self.run("shop", "admin review --approve systems")
        self.publish_domain()
        self.wait_for("shop", "get note/size/text --from alice", '"38"')

    def move_shop_into_postgres(self) -> None:
        port = self.ports["database"]
        programs = glob.glob("/usr/lib/postgresql/*/bin")[0]
        as_owner = f"setpriv --reuid nobody --regid nogroup --clear-groups {programs}"
        shell(f"""
            install -d -o nobody database
            {as_owner}/initdb -D database -U postgres -E UTF8 --no-locale --no-sync -A trust
            {as_owner}/pg_ctl -D database -l database/log -o '-p {port} -k {FOLDER}/database' start
            psql -h 127.0.0.1 -p {port} -U postgres -c "CREATE ROLE shop LOGIN IN ROLE pg_monitor" \
                -c "GRANT CREATE ON DATABASE postgres TO shop" """)
        self.cleanup.callback(shell, f"{as_owner}/pg_ctl -D database -m immediate stop")

        write_private("database.url", f"postgresql://shop:{DATABASE_PASSWORD}@127.0.0.1:{port}/postgres")
        write_private("store.secret", os.urandom(32).hex())
        self.stop("shop")
        self.run("shop", "admin store move --url-file database.url --secret-file store.secret")
        self.start("shop")
        self.run("shop", "admin mirror set --url-file database.url")
        self.expected["database"] = {"port": port, "password": DATABASE_PASSWORD}

    def lend(self) -> None:
        self.run("alice", "set address/office/street='3 quai Perrache' address/office/postcode=69002")
        self.run("alice", "set address/office/city=Lyon address/office/country=FR")
        self.run("alice", f"lend shop {ADDRESS} --purpose delivery --yes")
        self.lend_other_address()

        self.run("alice", "lend shop contact/me/birthday --purpose care --mode once --yes")
        self.run("alice", "lend shop answer/age/over-18 --purpose AgeVerification --yes")
        self.run("alice", "lend shop note/door/text --purpose delivery --yes")
        self.run("alice", "lend shop contact/me/phone --purpose care --yes")
        for mode, path in [("follow", "contact/me/email"), ("once", "note/tea/text")]:
            self.run("alice", f"lend shop {path} --purpose care --mode {mode} --yes")
            self.wait_for("shop", f"get {path} --from alice --reason 'order 7'", '"value"')
            self.run("alice", f"take-back shop {path} --yes")
        eventually("the removals are confirmed", lambda: "awaited" not in str(self.items("alice", "loans --given")))
        self.run("shop", "customer list --purpose delivery --csv round.csv")

    def lend_other_address(self) -> None:
        self.run("alice", "loans address shop --use address/office --yes")
        self.wait_for("shop", "get contact/me/city --from alice", "Lyon")
        self.expected["lent_street"] = "3 quai Perrache"

    def request(self, options: str) -> str:
        """Lets the shop ask Alice, and returns the request's id once she has it."""
        request: str = self.run("shop", f"ask alice {options}")["ask"]
        self.wait_for("alice", "request list", request)
        return request

    def exchange(self) -> None:
        self.run("shop", "admin recipient add DPD --site dpd.example --purpose delivery --gets contact/me/name")
        answered = self.request("contact/me/name --purpose delivery --reason 'to deliver order 7' --until 10y")
        self.run("alice", f"request answer {answered} --yes")
        self.run("alice", f"request decline {self.request('contact/me/email --purpose marketing')}")
        self.request("contact/me/email --optional note/tea/text --purpose delivery")
        self.run("alice", "request rule add refuse --purpose marketing")
        self.run("alice", "request rule add lend shop")
        self.wait_for("shop", "get --from alice --for DPD", "Alice Martin")

        self.run("alice", "terms new mine SD-BASE-DP")
        self.run("alice", "terms propose shop mine")
        self.run("shop", "message send alice 'Your order is ready.'")
        self.wait_for("alice", "message list shop", "ready")
        self.run("alice", "message send shop 'Can I collect it on Saturday?'")

        self.run("shop", "peer customer alice K-42")
        self.run("shop", "set invoice/7/total=42.00 transaction/order-7/amount=42.00 --about K-42")
        self.run("shop", "lend alice 'invoice/*/total' --purpose care --mode give --yes")
        self.run("shop", "lend alice 'transaction/*/amount' --purpose care --yes")
        self.wait_for("alice", "data gift list", "invoice")
        self.run("alice", "data gift accept shop invoice --yes")

        self.run("alice", "letter write shop access --yes")
        letter = eventually("the letter arrives", lambda: self.items("shop", "letter list"))[0]["request"]
        self.run("shop", f"letter answer {letter} done --yes")
        self.run("alice", "letter write shop erase --yes")
        self.run("shop", "admin report-breach contact/me/phone --text 'A list was copied.' --yes")

    def buy(self) -> None:
        Path("van.json").write_text(json.dumps(OFFER))
        self.run("shop", "offer publish van.json")
        self.wait_for("shop", "offer sent", '"sent"')

        chosen = self.add_quote_request("Move", "moving")
        self.run("alice", f"offer add {chosen} --from Nadal --price '890.00 EUR' --current")
        self.run("alice", f"quote send {chosen} shop --say 'One room.' --yes")
        received = eventually("the shop is asked", lambda: self.items("shop", "quote received"))[0]
        self.run("shop", f"offer make {self.quote_id(received)} --name Small --price '640 EUR' --ask contact/me/name")
        self.wait_for("alice", f"offer list {chosen}", "Small")
        offer = next(one for one in self.items("alice", f"offer list {chosen}") if one["name"] == "Small")
        self.run("alice", f"offer accept {offer['offer']} --yes")

        self.run("alice", f"quote publish {self.add_quote_request('Piano', 'moving')} --say 'A piano.' --yes")
        self.wait_for("shop", "quote received", "A piano.")
        self.run("alice", "offer follow shop --category moving")

    def quote_id(self, answer: Any) -> Any:
        return answer["quote_request"]

    def add_quote_request(self, name: str, category: str) -> Any:
        return self.quote_id(self.run("alice", f"quote add {name} --category {category} --area FR-69"))

    def fill_household(self) -> None:
        Path("statement.csv").write_text(STATEMENT)
        self.run("alice", "import statement.csv")
        self.run("alice", "company rename Zorval 'Chez Zoé'")
        self.run("alice", "company add Perrin --email privacy@perrin.example")
        self.run("alice", "letter write Perrin access --yes")
        self.add_bill()

        for name in ["copies", "downloads"]:
            Path(name).mkdir()
        self.run("alice", "import folder add downloads")
        self.run("alice", "backup schedule copies --keep 9")

    def use_relays(self) -> None:
        self.run("alice", f"relay remove {self.url_of('removed-relay')}")
        self.add_proxied_relay("alice")
        self.run("relay", "relay ban spam.example")

    def add_bill(self) -> None:
        self.run("alice", "contract correct Ondelle --amount 24.99 --name Internet")
        Path("bill.png").write_bytes(PHOTO)
        self.run("alice", "bill add bill.png --company Plumber --amount 120.50 --due 2024-01-31 --currency EUR")

    def connect_mail(self) -> None:
        script = f"{sys.executable} {MAIL_SERVER}"
        self.cleanup.callback(shell, f"{script} down mail")
        # The server's own certificate is not valid in 2024.
        shell(f"""
            {script} up mail {MAIL_ADDRESS}
            {script} down mail
            cp server.pem server.key mail
            cp root.pem mail/ca.pem
            {script} up mail""")
        ready = json.loads(Path("mail/ready.json").read_text())
        forward(self.ports["imap"], ready["imaps"])
        forward(self.ports["smtp"], ready["smtps"])

        password = ready["passwords"][MAIL_ADDRESS]
        write_private("mail.password", password)
        servers = f"--imap imaps://localhost:{self.ports['imap']} --smtp smtps://localhost:{self.ports['smtp']}"
        self.run("alice", f"mail add {MAIL_ADDRESS} {servers} --ca root.pem --password-file mail.password --yes")
        self.run("alice", "mail sync")
        self.expected["mail"] = {"port": self.ports["imap"], "password": password}

    def meet_ben(self) -> None:
        self.init("ben", "--no-passphrase")
        self.start("ben")
        self.run("ben", "set contact/me/name='Ben Roux' contact/me/email=ben@example.org")
        self.run("ben", f"relay add {self.relay} --yes")
        known = {peer["peer"] for peer in self.items("shop", "peer list")}

        code = self.run("shop", "code add --ask contact/me/name --purpose delivery --for 10y")["code"]
        self.scan(code)
        arrived = eventually("Ben arrives", lambda: {peer["peer"] for peer in self.items("shop", "peer list")} - known)
        self.run("shop", f"peer rename {arrived.pop()} ben")
        self.wait_for("shop", "get contact/me/name --from ben", "Ben Roux")
        self.check_in()

    def scan(self, code: str) -> None:
        self.run("ben", f"peer accept {code} --lend --yes")

    def check_in(self) -> None:
        self.scan(self.run("shop", "code add --ask contact/me/email --purpose care --for 10y")["code"])
        self.wait_for("shop", "get contact/me/email --from ben", "ben@example.org")

    def meet_dana(self) -> None:
        self.init("dana", "--no-passphrase")
        self.start("dana")
        self.run("dana", f"relay add {self.relay} --yes")
        self.pair("dana")
        self.run("dana", "set contact/me/city=Nice")
        self.run("dana", "lend shop contact/me/city --purpose delivery --yes")
        self.wait_for("shop", "get contact/me/city --from dana", "Nice")

        self.lose_and_restore("dana")
        self.wait_for("shop", "peer show dana", "doubt-paused")
        self.confirm_restore("dana")
        eventually("Dana resumes", lambda: not self.ask("dana", "peer resume shop --yes").get("error"))
        self.run("dana", "set contact/me/city=Nantes")
        self.wait_for("shop", "get contact/me/city --from dana", "Nantes")

        self.lose_and_restore("dana")
        self.wait_for("shop", "peer show dana", "doubt-paused")

    def confirm_restore(self, person: str) -> None:
        self.run("shop", f"peer resume {person} --backup --yes")

    def call_as_carol(self, path: str, body: dict[str, str]) -> None:
        connection = http.client.HTTPConnection("allod")
        connection.sock = socket.socket(socket.AF_UNIX)
        connection.sock.connect("carol/control.sock")
        proof = base64.b64encode(PASSPHRASE.encode()).decode()
        headers = {"content-type": "application/json", "allod-passphrase": proof}
        connection.request("POST", path, json.dumps(body), headers)
        response = connection.getresponse()
        if response.status != 200:
            raise RuntimeError(f"{path}: {response.read()!r}")

    def call_as_assistant(self, tool: str, arguments: dict[str, Any]) -> Any:
        server = self.spawn("carol", "assistant mcp Max")
        meta = {
            "io.modelcontextprotocol/protocolVersion": "2026-07-28",
            "io.modelcontextprotocol/clientCapabilities": {},
        }
        call = {"name": tool, "arguments": arguments, "_meta": meta}
        request = {"jsonrpc": "2.0", "id": 1, "method": "tools/call", "params": call}
        print(json.dumps(request), file=server.stdin, flush=True)
        answer = self.next_answer(server)
        server.communicate()
        return json.loads(answer["result"]["content"][0]["text"])

    def connect_assistant(self) -> None:
        write_private("carol.passphrase", PASSPHRASE)
        self.init("carol", "--passphrase-file carol.passphrase")
        self.start("carol", "run --locked")
        self.call_as_carol("/v1/unlock", {"passphrase": PASSPHRASE})
        self.run("carol", "set contact/me/city=Arles contact/me/phone=+33639984107")
        self.call_as_carol("/v1/agents", {"name": "Max", "runs_at": "Calame"})

        fields = {"fields": ["contact/me/city"]}
        request = self.call_as_assistant("ask", {**fields, "reason": "To find a dentist."})["ask"]
        self.call_as_carol(f"/v1/asks/{request}/answer", {})
        assert self.call_as_assistant("read", fields)["values"][0]["value"] == "Arles"
        self.stop("carol")

    def equip_shop(self) -> None:
        """Comes late, since a system holds up every confirmation of a removal."""
        write_private("sam.password", self.run("shop", "admin staff add sam --role serve")["password"])
        system = self.run("shop", f"admin system add crm --webhook http://{self.host}:8402/bell")
        self.expected["webhook"]["secret"] = system["webhook_secret"]
        key = self.run("shop", "admin key add crm --system crm --scope feed read:delivery")
        self.expected["gateway"] = {"address": f"{self.host}:8400", "key": key["secret"]}
        self.add_proxied_relay("shop")

        # This command runs until the shop has stopped, since its invitation would end with it.
        inviting = self.processes["inviting"] = self.spawn("shop", "peer invite --account 10077 --yes")
        self.next_answer(inviting)

    def leave_changes_undelivered(self) -> None:
        self.stop("shop")
        self.stop(*(name for name in self.processes if name not in ["alice", "relay"]))
        self.run("alice", "take-back shop contact/me/phone --yes")
        self.wait_for("alice", "peer show shop", '"relayed"')
        if self.store == "sled":
            # The backup at the relay follows a change after a rest.
            time.sleep(15)

        self.expected["relay_answers"] = self.ask_relay()
        self.stop("relay")
        self.run("alice", "take-back shop note/door/text --yes")
        self.run("alice", "set note/size/text=40")
        self.stop("alice")

    def fetch_from_relay(self, path: str) -> Any:
        connection = http.client.HTTPConnection("127.0.0.1", self.ports["relay"])
        connection.request("GET", path)
        return json.load(connection.getresponse())

    def ask_relay(self) -> dict[str, Any]:
        paths = ["/v1/relay", "/v1/boards/offers/moving/FR", "/v1/boards/wishes/moving/FR"]
        return {path: self.fetch_from_relay(path) for path in paths}

    def tell(self) -> None:
        self.start_servers()
        self.open_shop()
        self.meet_alice()
        if self.store != "sled":
            self.restore_shop()
        if self.store == "postgres":
            self.move_shop_into_postgres()

        self.lend()
        if self.store != "postgres":
            self.buy()
        if self.store != "sled":
            self.exchange()
            self.meet_ben()
        if self.store == "redb":
            self.fill_household()
            self.connect_mail()
        if self.store == "postgres":
            self.meet_dana()
        if self.store == "sled":
            self.connect_assistant()
            self.run("alice", f"backup schedule --relay {self.relay} --yes")
        self.use_relays()
        self.equip_shop()
        self.wait_for("alice", "loans used", "order 7")

        for home in BACKED_UP[self.store]:
            self.run(home, f"backup create {home}.backup")
        self.leave_changes_undelivered()
        self.expected["made_at_seconds"] = int(time.time()) + CLOCK_SHIFT_SECONDS

    def kept_files(self) -> dict[str, bytes]:
        patterns = ["*.words", "*.backup", "sam.password", "carol.passphrase", "bill.png", "server.*", "relay/*"]
        patterns += [f"{home}/**/*" for home in HOMES]
        if self.store == "postgres":
            shell(f"pg_dump -h 127.0.0.1 -p {self.ports['database']} -U postgres -f database.sql postgres")
            patterns += ["database.*", "store.secret"]

        files = sorted(file for pattern in patterns for file in Path().glob(pattern))
        # A node fills its reserve of 8 MiB again.
        return {str(file): file.read_bytes() for file in files if file.is_file() and file.name != "reserve"}

    def questions(self, home: str) -> list[str]:
        return EVERYBODY_IS_ASKED + QUESTIONS[home]

    def answers(self, home: str, folder: str) -> dict[str, Any]:
        """What a node answers while no other runs."""
        self.start(folder)
        answers = {line: self.ask(folder, line) for line in self.questions(home)}
        self.stop(folder)
        return answers

    def write_archive(self) -> None:
        files = self.kept_files()
        self.expected["homes"] = {home: self.answers(home, home) for home in QUESTIONS if Path(home).exists()}
        self.expected["backups"] = {}
        for home in BACKED_UP[self.store]:
            self.restore(home, f"{home}.backup", f"restored-{home}")
            self.expected["backups"][home] = self.answers(home, f"restored-{home}")
        if self.store == "sled":
            self.start("relay", self.serve_line("relay"))
            self.restore("alice", f"--relay {self.relay}", "restored-alice")
            self.stop("relay")
            self.expected["backups_at_relay"] = {"alice": self.answers("alice", "restored-alice")}
        files["expected.json"] = json.dumps(self.expected, indent=1, ensure_ascii=False).encode()

        with zipfile.ZipFile(self.archive, "x") as archive:
            for name, content in files.items():
                archive.writestr(zipfile.ZipInfo(name), content, zipfile.ZIP_DEFLATED, 9)


def main(story_type: type[Story] = Story) -> None:
    if len(sys.argv) != 4 or sys.argv[2] not in ["sled", "redb", "postgres"]:
        raise SystemExit(__doc__)
    if "ALLOD_IN_NAMESPACE" not in os.environ:
        command = ["unshare", "--net", "--mount", sys.executable, *sys.argv]
        os.execvpe("unshare", command, {**os.environ, "ALLOD_IN_NAMESPACE": "1"})

    story = story_type(Path(sys.argv[1]).resolve(), sys.argv[2], Path(sys.argv[3]).resolve())
    shell(f"mount -t tmpfs -o mode=755 tmpfs {FOLDER.parent}; mkdir {FOLDER}")
    os.chdir(FOLDER)
    with story.cleanup:
        try:
            story.tell()
            story.write_archive()
        finally:
            story.stop(*story.processes)


if __name__ == "__main__":
    main()
