"""A small internet: homes behind real routers, and web sites and relays behind one HTTPS proxy.

It needs root, ip, nft and openssl. It lives in namespaces of its own, which end with it.
"""

import base64
import contextlib
import http.client
import http.server
import itertools
import json
import os
import pathlib
import select
import shutil
import signal
import socket
import socketserver
import ssl
import subprocess
import sys
import tempfile
import threading
import time

from nodes import Node, eventually, free_port

EXE, WEB, NUMBERS = pathlib.Path(os.environ["ALLOD_BIN"]).resolve(), "203.0.113.1", itertools.count(10)
HOSTS = [f"{name}.example" for name in ("relay", "second", "third", "fourth", "volt", "watt", "ohm", "relay.volt")]


def sh(script, stdin=None):
    done = subprocess.run(["sh", "-ec", script], input=stdin, capture_output=True, text=True)
    assert not done.returncode, done.stderr


def shows(blob, text):
    """Whether the text is in these bytes: plain, as hex or as Base64."""
    raw = text.encode()
    return any(
        form in blob
        for form in (
            raw,
            raw.hex().encode(),
            *(
                code(raw[n:])[: (len(raw) - n) // 3 * 4]
                for n in range(3)
                for code in (base64.b64encode, base64.urlsafe_b64encode)
            ),
        )
    )


class Web(http.server.BaseHTTPRequestHandler):
    """Port 443 of every host: the companies' sites, and the proxy in front of each relay. It notes all that passes."""

    protocol_version, disable_nagle_algorithm, lab = "HTTP/1.1", True, None

    def log_message(self, *_):
        pass

    def do_GET(self):
        lab, host, caller = Web.lab, self.headers["Host"].split(":")[0], self.client_address[0]
        body = self.rfile.read(int(self.headers["Content-Length"] or 0))
        while self.headers["Transfer-Encoding"]:
            size = int(self.rfile.readline(), 16)
            body += self.rfile.read(size + 2)[:size]
            if not size:
                break
        lab.heard.append((caller, host, f"{self.requestline}\n{self.headers}".encode() + body))
        passed = lambda headers: {
            k: v
            for k, v in headers.items()
            if k.lower() not in ("connection", "content-length", "transfer-encoding", "x-forwarded-for")
        }
        status, headers, answer = (200, {}, lab.sites[host].encode()) if host in lab.sites else (404, {}, b"")
        if host in lab.relays:
            with contextlib.closing(
                http.client.HTTPConnection("127.0.0.1", lab.relays[host].port, timeout=60)
            ) as behind:
                try:
                    behind.request(self.command, self.path, body, passed(self.headers) | {"X-Forwarded-For": caller})
                    got = behind.getresponse()
                    status, headers, answer = got.status, passed(got.headers), got.read()
                except (OSError, http.client.HTTPException):
                    status = 502
        self.send_response_only(status)
        for header in (headers | {"Content-Length": len(answer)}).items():
            self.send_header(*header)
        self.end_headers()
        self.wfile.write(answer)

    do_POST = do_PUT = do_DELETE = do_GET


class Relay(Node):
    def start(self):
        self.process = subprocess.Popen(
            self.argv(
                "relay",
                "serve",
                "--url",
                self.url,
                "--listen",
                f"127.0.0.1:{self.port}",
                "--round",
                self.round,
                "--json",
            ),
            stdout=subprocess.PIPE,
            stderr=open(f"{self.home}.log", "w"),
            text=True,
        )
        assert self.process.stdout.readline(), (
            f"relay serve -> exit {self.process.wait()} {open(f'{self.home}.log').read()}"
        )
        return self

    def board(self, name):
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", self.port, timeout=30)) as line:
            line.request("GET", f"/v1/boards/{name}")
            return [base64.b64decode(item["body"]) for item in json.load(line.getresponse())["items"]]


class Home(Node):
    space = None

    def argv(self, *args):
        return (["ip", "netns", "exec", self.space] if self.space else []) + super().argv(*args)

    def behind(self, kind):
        """Moves behind a new router. "ordinary" lets nothing in, "strict" also takes a new port for each destination,
        and "office" lets only TCP 443 out."""
        n = next(NUMBERS)
        router, self.space, self.ip, self.inner = (
            f"{BASE.name}-r{n}",
            f"{BASE.name}-h{n}",
            f"203.0.113.{n}",
            f"192.168.{n}.2",
        )
        self.router = router
        sh(
            f"""ip netns add {router}; ip netns add {self.space}; R="ip -n {router}"; H="ip -n {self.space}"
            ip link add p{n} type veth peer name wan netns {router}; ip link set p{n} master br0 up; $R link add lan type veth peer name eth0 netns {self.space}
            $R addr add {self.ip}/24 dev wan; $R addr add 192.168.{n}.1/24 dev lan; $R link set wan up; $R link set lan up; $R route add default via {WEB}
            $H addr add {self.inner}/24 dev eth0; $H link set lo up; $H link set eth0 up; $H route add default via 192.168.{n}.1
            ip netns exec {router} sh -c 'echo 1 > /proc/sys/net/ipv4/ip_forward'; ip netns exec {router} nft -f -""",
            f"""table ip router {{
            chain out {{ type nat hook postrouting priority srcnat; oifname wan masquerade {"" if kind == "ordinary" else "fully-random"}; }}
            chain through {{ type filter hook forward priority 0; policy drop; ct state established,related accept; iifname lan {"tcp dport 443" if kind == "office" else ""} accept; }}
            chain self {{ type filter hook input priority 0; policy drop; }}
            }}\n""",
        )
        return self


class Lab:
    """The nodes, relays and sites of one scenario."""

    def __init__(self):
        self.base, self.nodes, self.relays, self.sites, self.heard, Web.lab = (
            pathlib.Path(tempfile.mkdtemp(dir=BASE)),
            [],
            {},
            {},
            [],
            self,
        )

    def relay(self, name="relay", round="1s"):
        m = self.relays[f"{name}.example"] = Relay(EXE, self.base, name)
        m.url, m.port, m.round = f"https://{name}.example", free_port(), round
        self.nodes.append(m)
        return m.start()

    def node(self, name, kind, router, listen):
        node = Home(EXE, self.base, name)
        self.nodes.append(node)
        node.listen = [address.replace("127.0.0.1", listen) for address in node.listen]
        return (node.behind(router) if router else node).init(kind).start()

    def person(self, name, *relays, router="ordinary", listen="127.0.0.1"):
        node = self.node(name, "person", router, listen)
        for m in relays:
            node.do("relay", "add", m.url, "--yes")
        return node

    def company(self, name, *relays, sells=None, router=None):
        node = self.node(name, "company", router, "0.0.0.0" if router else WEB)
        node.domain = f"{name}.example"
        self.sites[node.domain] = node.do("admin", "domain", "prove", node.domain)["file"]
        assert node.do("admin", "domain", "prove", node.domain)["state"] == "proven"
        node.do("terms", "accept", "SD-BASE-DP")
        for m in relays:
            node.do("relay", "add", m.url, "--sell", sells, "--area", "FR", "--yes")
        return node

    @contextlib.contextmanager
    def until_kept(self, node):
        """Waits afterwards until this node has posted a relayed message, and then none for longer than it rests."""
        count = lambda: sum(caller == node.ip and b"\n\n\1\0\6" in sent for caller, _, sent in self.heard)
        seen = count()
        yield
        eventually(lambda: count() > seen, seconds=45, what="a relayed message")
        while seen < (seen := count()):
            time.sleep(6)

    def visited(self, node):
        return {host for caller, host, _ in self.heard if caller == node.ip}

    def relays_never_saw(self, *texts):
        blob = b"".join(sent for _, host, sent in self.heard if host in self.relays)
        assert blob, "nothing went through a relay"
        assert not (seen := [text for text in texts if shows(blob, text)]), f"a relay saw {seen}"


class Server(socketserver.ThreadingTCPServer):
    daemon_threads, request_queue_size, handle_error = True, 128, lambda *_: None


def socks_proxy(user, password):
    """Starts a SOCKS 5 proxy that wants this login and takes only host names. Returns its URL."""

    class Socks(socketserver.BaseRequestHandler):
        def handle(self):
            near = self.request
            take = lambda count: near.recv(count, socket.MSG_WAITALL)
            counted = lambda: take(take(1)[0])
            assert take(1) == b"\5" and 2 in counted()
            near.sendall(b"\5\2")
            assert (take(1), counted().decode(), counted().decode()) == (b"\1", user, password)
            near.sendall(b"\1\0")
            assert take(4) == b"\5\1\0\3"
            with socket.create_connection((counted().decode(), int.from_bytes(take(2), "big"))) as far:
                near.sendall(b"\5\0\0\1" + bytes(6))
                while data := (ready := select.select([near, far], [], [])[0][0]).recv(65536):
                    (far if ready is near else near).sendall(data)

    server = Server((WEB, 0), Socks)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    return f"socks5://{user}:{password}@{WEB}:{server.server_address[1]}"


def internet():
    (BASE / "hosts").write_text(f"127.0.0.1 localhost\n{WEB} {' '.join(HOSTS)}\n")
    os.environ["SSL_CERT_FILE"] = str(BASE / "root.pem")
    sh(f"""cd {BASE}; mkdir -p /run/netns; mount -t tmpfs lab /run/netns; mount --bind hosts /etc/hosts
        ip link set lo up; ip link add br0 address 02:00:00:00:00:01 type bridge; ip addr add {WEB}/24 dev br0; ip link set br0 up
        ip link add spare type veth peer name spare2; ip link set spare master br0 up; ip link set spare2 up
        cert() {{ name=$1; shift; openssl req -x509 -days 1 -nodes -newkey ec -pkeyopt ec_paramgen_curve:P-256 -subj /CN=$name -keyout $name.key -out $name.pem "$@"; }}
        cert root; cert web -CA root.pem -CAkey root.key -addext basicConstraints=CA:FALSE -addext subjectAltName={",".join("DNS:" + host for host in HOSTS)}""")
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(BASE / "web.pem", BASE / "web.key")
    server = Server((WEB, 443), Web)
    server.socket = tls.wrap_socket(server.socket, server_side=True, do_handshake_on_connect=False)
    threading.Thread(target=server.serve_forever, daemon=True).start()


def run(scenarios):
    """Runs the scenarios that the arguments name, or all, each in a fresh lab."""
    global BASE
    if not os.environ.get("ALLOD_LAB"):
        env = {name: value for name, value in os.environ.items() if not name.lower().endswith("_proxy")}
        inside = ["unshare", "--net", "--mount", "--pid", "--kill-child", "--mount-proc", sys.executable, "-B"]
        os.execvpe("unshare", inside + sys.argv, {**env, "ALLOD_LAB": "1", "LC_ALL": "C.UTF-8", "TZ": "Europe/Paris"})
    # The first process of a namespace ignores this signal otherwise.
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))
    BASE = pathlib.Path(tempfile.mkdtemp(prefix="allod-lab-"))
    scenarios = {scenario.__name__: scenario for scenario in scenarios}
    try:
        internet()
        for name in sys.argv[1:] or scenarios:
            lab = Lab()
            try:
                scenarios[name](lab)
            finally:
                for node in lab.nodes:
                    node.stop()
            print(f"{name} holds")
    finally:
        shutil.rmtree(BASE, ignore_errors=True)
