"""Scenarios of networks that close some paths: she pairs and takes back, or is told the true cause.

Run them with `ALLOD_BIN=target/debug/allod paths.py [SCENARIO…]`.
"""

import base64
import json
import select
import socket
import socketserver
import threading

from lab import EXE, HOSTS, WEB, Home, Server, run, sh, socks_proxy
from nodes import eventually
from reach import CITY, lost, post, reads

WEB6, RELAY = "2001:db8::1", "https://relay.example"


def pipe(near, far):
    while data := (ready := select.select([near, far], [], [])[0][0]).recv(65536):
        (far if ready is near else near).sendall(data)


def serve(server):
    threading.Thread(target=server.serve_forever, daemon=True).start()
    return server


class HttpProxy:
    """A proxy for `CONNECT`. It notes each target, and answers with `status` unless that is 200."""

    def __init__(self, status=200, login=None):
        self.targets = []

        class Tunnel(socketserver.StreamRequestHandler):
            def handle(inner):
                head = b"".join(iter(lambda: inner.rfile.readline().strip() or None, None)).decode()
                target = head.split()[1]
                self.targets.append(target)
                lacks_login = login and base64.b64encode(login.encode()).decode() not in head
                if lacks_login or status != 200:
                    inner.wfile.write(f"HTTP/1.1 {407 if lacks_login else status} No\r\n\r\n".encode())
                    return
                host, port = target.rsplit(":", 1)
                with socket.create_connection((host, int(port))) as far:
                    inner.wfile.write(b"HTTP/1.1 200 OK\r\n\r\n")
                    pipe(inner.request, far)

        self.port = serve(Server((WEB, 0), Tunnel)).server_address[1]
        self.url = f"http://{WEB}:{self.port}"


class Laptop(Home):
    """A home with a name service, a firewall and a shell's variables of its own."""

    def __init__(self, lab, name):
        super().__init__(EXE, lab.base, name)
        lab.nodes.append(self)
        self.variables, self.hosts, self.resolver = {}, lab.base / f"{name}.hosts", lab.base / f"{name}.resolver"
        # No name server runs there, so only the names in `hosts` are found.
        self.resolver.write_text("nameserver 127.0.0.1\n")
        self.resolves(WEB)
        self.behind("ordinary").init("person")

    def argv(self, *args):
        mounts = f'mount --bind {self.hosts} /etc/hosts; mount --bind {self.resolver} /etc/resolv.conf; exec env "$@"'
        variables = [f"{name}={value}" for name, value in self.variables.items()]
        space, program = (whole := super().argv(*args))[:4], whole[4:]
        return [*space, "sh", "-ec", mounts, "sh", *variables, *program]

    def resolves(self, *addresses):
        self.hosts.write_text("127.0.0.1 localhost\n" + "".join(f"{one} {' '.join(HOSTS)}\n" for one in addresses))

    def firewall(self, rule=""):
        """Replaces the router's rule for what leaves. It also holds for connections that are open."""
        chain = f"chain out {{ type filter hook forward priority -1; {rule and f'iifname lan {rule};'} }}"
        sh(f"ip netns exec {self.router} nft -f -", f"table inet wall\nflush table inet wall\ntable inet wall {{ {chain}\n}}\n")

    def only_reaches(self, proxy):
        self.firewall(f"tcp dport {proxy.port} accept; iifname lan drop")

    def gets_ipv6(self):
        n = self.ip.rsplit(".", 1)[1]
        sh(f"""R="ip -n {self.router}"; H="ip -n {self.space}"
            $R addr add 2001:db8::{n}/64 dev wan nodad; $R addr add 2001:db8:{n}::1/64 dev lan nodad
            $H addr add 2001:db8:{n}::2/64 dev eth0 nodad; $H route add default via 2001:db8:{n}::1
            ip route add 2001:db8:{n}::/64 via 2001:db8::{n}
            ip netns exec {self.router} sh -c 'echo 1 > /proc/sys/net/ipv6/conf/all/forwarding'""")
        self.resolves(WEB6, WEB)

    def finds(self):
        """The causes that `doctor` names."""
        checks = json.loads(self.raw("doctor", "--json").stdout)["checks"]
        return {check["facts"]["cause"] for check in checks if "cause" in check.get("facts", {})}


def bakery(lab):
    """A shop that is reached only through its relay, and its counter code."""
    shop = lab.node("bakery", "company", "ordinary", "127.0.0.1")
    shop.do("relay", "add", lab.relay().url, "--yes")
    return shop, counter_code(shop)


def counter_code(shop):
    return shop.do("code", "add", "--ask", CITY, "--purpose", "CustomerCare")["code"]


def lend(ana, shop, code):
    """She lends by the code. Returns her name for the shop, and the shop's for her."""
    known = {peer["id"] for peer in shop.do("peer", "list")}
    ana.do("set", f"{CITY}=Villeurbanne")
    s = ana.do("peer", "accept", code, "--lend", "--yes")["name"]
    a = eventually(lambda: {peer["id"] for peer in shop.do("peer", "list")} - known, what="the customer").pop()
    reads(shop, a, "Villeurbanne")
    return s, a


def pairs_and_takes_back(ana, shop, code):
    s, a = lend(ana, shop, code)
    ana.do("revoke", s, "--yes")
    lost(shop, a)


def waits_for(ana, s, cause):
    """Waits until both the shop's entry and `doctor` name this cause."""
    named = lambda: cause in ana.finds() and ana.do("peer", "show", s)["failed_paths"][0]["cause"] == cause
    eventually(named, seconds=60, every=0.5, what=f"naming {cause}")


def one_family(lab):
    "Her network drops IPv6, IPv4, or only large IPv6 packets, and the relay's name has both addresses."

    class Forward(socketserver.BaseRequestHandler):
        def handle(self):
            with socket.create_connection((WEB, 443)) as far:
                pipe(self.request, far)

    class Server6(Server):
        address_family = socket.AF_INET6

    sh(f"ip addr add {WEB6}/64 dev br0 nodad")
    serve(Server6((WEB6, 443), Forward))
    shop, code = bakery(lab)
    for number, dropped in enumerate(("ipv6", "ipv4", "ipv6 meta length > 400")):
        ana = Laptop(lab, f"ana{number}")
        ana.gets_ipv6()
        ana.firewall(f"meta nfproto {dropped} drop")
        pairs_and_takes_back(ana.start(), shop, code)


def home_and_office(lab):
    "Her daemon runs since she was at home. At work only a proxy leads out, and back home that is gone."
    (shop, code), ana, proxy = bakery(lab), Laptop(lab, "ana").start(), HttpProxy(login="ana:sesame")
    s, a = lend(ana, shop, code)

    ana.only_reaches(proxy)
    ana.do("revoke", s, "--yes")
    waits_for(ana, s, "no_answer")
    ana.variables = {"HTTPS_PROXY": proxy.url}
    waits_for(ana, s, "proxy_login")
    ana.variables = {"https_proxy": proxy.url.replace("//", "//ana:sesame@")}
    said = ana.raw("doctor", "--json")
    # The run that passes the proxy on already reports what it has changed.
    failed = [check for check in json.loads(said.stdout)["checks"] if not check["ok"]]
    assert not [check for check in failed if check["id"].startswith(("doctor-peers", "doctor-relay", "node-"))], failed
    lost(shop, a)
    assert "sesame" not in said.stdout + said.stderr + (ana.home / "outside.log").read_text()

    ana.firewall(f"tcp dport {proxy.port} drop")
    ana.stop()
    ana.start()
    eventually(lambda: ana.do("lend", s, CITY, "--purpose", "CustomerCare", "--yes"), what="the grant")
    reads(shop, a, "Villeurbanne")
    ana.do("revoke", s, "--yes")
    lost(shop, a)


def office_without_names(lab):
    "Only the proxy can look names up. It gets a stranger's relay only after she has added that."
    (shop, code), ana, proxy = bakery(lab), Laptop(lab, "ana").start(), HttpProxy()
    s, a = lend(ana, shop, code)
    ana.only_reaches(proxy)
    ana.resolves()
    ana.variables = {"HTTPS_PROXY": proxy.url}

    said = ana.raw("revoke", s, "--yes").stdout
    assert f"allod relay add {RELAY}" in said, said
    waits_for(ana, s, "unchecked")
    assert not proxy.targets, proxy.targets
    ana.do("relay", "add", RELAY, "--yes")
    lost(shop, a)


def shop_through_proxy(lab):
    "A shop without a relay is reached through the proxy."
    shop, ana, proxy = lab.company("volt"), Laptop(lab, "ana"), HttpProxy()
    ana.only_reaches(proxy)
    ana.variables = {"ALL_PROXY": proxy.url}
    pairs_and_takes_back(ana.start(), shop, counter_code(shop))
    assert any(target.startswith(WEB) for target in proxy.targets), proxy.targets

    # The link dies without a sign, and `doctor` does not wait for it to time out.
    s = ana.do("peer", "list")[0]["peer"]
    ana.do("lend", s, CITY, "--purpose", "CustomerCare", "--yes")
    ana.firewall("drop")
    ana.do("revoke", s, "--yes")
    assert ana.finds() == {"proxy_unreachable"}


def socks_stays(lab):
    "The last SOCKS proxy that she named outlasts plain commands, a restart and a stop, until she removes it."
    (shop, code), ana = bakery(lab), Laptop(lab, "ana")
    ana.variables = {"ALL_PROXY": f"socks://{WEB}:9"}
    ana.start()
    ana.variables = {"ALL_PROXY": socks_proxy("ana", "sesame"), "https_proxy": f"http://{WEB}:9"}
    ana.do("status")
    ana.variables = {}
    ana.do("restart")
    s, a = lend(ana, shop, code)

    ana.variables = {"ALL_PROXY": f"socks5h://{WEB}:9"}
    ana.do("restart")
    ana.variables = {}
    ana.stop()
    ana.start()
    ana.do("revoke", s, "--yes")
    waits_for(ana, s, "proxy_unreachable")
    assert not lab.visited(ana)

    ana.variables = {"ALL_PROXY": "none"}
    ana.raw("doctor")
    lost(shop, a)


def socks_ends_direct(lab):
    "A new SOCKS proxy ends her direct connection, and `doctor` says that it is dead."
    shop, ana = lab.company("volt"), Laptop(lab, "ana")
    s, a = lend(ana.start(), shop, counter_code(shop))
    assert ana.do("peer", "show", s)["online"]

    ana.variables = {"ALL_PROXY": f"socks5h://{WEB}:9"}
    checks = json.loads(ana.raw("doctor", "--json").stdout)["checks"]
    assert [check["id"] for check in checks if check["name"] == "proxy"] == ["doctor-proxy-failed"], checks
    ana.variables = {}
    ana.do("revoke", s, "--yes")
    waits_for(ana, s, "proxy_unreachable")
    reads(shop, a, "Villeurbanne")

    ana.variables = {"ALL_PROXY": "none"}
    ana.raw("doctor")
    lost(shop, a)


def true_causes(lab):
    "Where no path is open, a pairing fails with the true cause."
    (_, code), ana = bakery(lab), Laptop(lab, "ana")

    def fails(cause, **variables):
        ana.variables = variables
        error = post(ana.start(), "/v1/previews", {"text": code, "relays": [RELAY]})["error"]
        assert (error["facts"].get("host"), error["facts"].get("cause")) == (RELAY, cause), error
        ana.stop()

    # A SOCKS proxy is never bypassed, although the direct path is open.
    fails("proxy_unreachable", ALL_PROXY=f"socks5h://{WEB}:9")
    assert not lab.visited(ana)

    ana.firewall("tcp dport 443 reject with tcp reset")
    fails("refused", ALL_PROXY="none")
    fails("proxy_unreachable", HTTPS_PROXY=f"http://{WEB}:9")
    fails("bad_proxy", HTTPS_PROXY="ftp://proxy.example")
    fails("proxy_refused", HTTPS_PROXY=HttpProxy(status=403).url)
    fails("beyond_proxy", HTTPS_PROXY=HttpProxy(status=503).url)
    fails("refused", HTTPS_PROXY=HttpProxy().url, NO_PROXY="relay.example")

    ana.firewall()
    fails("certificate", SSL_CERT_FILE="/dev/null", SSL_CERT_DIR="/nowhere")
    ana.resolves("192.168.0.1")
    fails("not_public", HTTPS_PROXY=HttpProxy().url)
    ana.resolves()
    fails("lookup")
    fails("proxy_unreachable", HTTPS_PROXY=f"http://{WEB}:9")

    ana.resolves(WEB)
    lab.relays["relay.example"].stop()
    fails("server_error")
    sh(f"ip -n {ana.space} link set eth0 down")
    fails("offline")
    fails("offline", HTTPS_PROXY=HttpProxy().url)


if __name__ == "__main__":
    run([one_family, home_and_office, office_without_names, shop_through_proxy, socks_stays, socks_ends_direct, true_causes])
