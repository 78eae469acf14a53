"""Scenarios of a shop whose router runs Debian's miniupnpd.

Run them with `ALLOD_BIN=target/debug/allod outside.py [SCENARIO…]`.
"""

import re
import subprocess

from lab import run, sh
from nodes import eventually
from reach import CITY, change_and_take_back, findings, reads


class Router:
    """A shop's router, which lets in only what miniupnpd forwards."""

    def __init__(self, shop):
        self.shop, self.inside, self.process = shop, ["ip", "netns", "exec", shop.router], None
        sh(
            f"ip netns exec {shop.router} nft -f -",
            """insert rule ip router self iifname lan accept
            insert rule ip router through ct status dnat accept
            table inet filter {
                chain miniupnpd {}
                chain prerouting_miniupnpd {}
                chain postrouting_miniupnpd {}
                chain arriving { type nat hook prerouting priority dstnat; jump prerouting_miniupnpd; }
            }\n""",
        )

    def start(self, outer):
        """Starts afresh at this outer address. miniupnpd takes none of the ranges for documentation as public."""
        self.stop()
        sh(f"""ip route replace {outer} dev br0; R="ip -n {self.shop.router}"
            $R addr flush dev wan; $R addr add {outer}/32 dev wan; $R route add default via 203.0.113.1 dev wan onlink
            ip netns exec {self.shop.router} nft flush table inet filter
            ip netns exec {self.shop.router} nft add rule inet filter arriving jump prerouting_miniupnpd""")
        settings = self.shop.home.with_suffix(".upnp")
        settings.write_text(
            "ext_ifname=wan\nlistening_ip=lan\nenable_upnp=yes\nsecure_mode=yes\n"
            "uuid=00000000-0000-4000-8000-000000000001\n"
        )
        with open(f"{settings}.log", "w") as log:
            daemon = ["/usr/sbin/miniupnpd", "-d", "-4", "-f", settings, "-P", f"{settings}.pid"]
            self.process = subprocess.Popen(self.inside + daemon, stdout=log, stderr=log)
        eventually(lambda: ":1900 " in self.says("ss", "-uln"), what="miniupnpd's start")
        return self

    def stop(self):
        if self.process:
            self.process.terminate()
            self.process.wait()

    def says(self, *command):
        return subprocess.run(self.inside + list(command), capture_output=True, text=True, check=True).stdout

    def forwards(self):
        """Each rule, as its outer port and where that leads."""
        rules = self.says("nft", "list", "chain", "inet", "filter", "prerouting_miniupnpd")
        return re.findall(r"dport (\d+) dnat ip to (\S+)", rules)


def outside(shop):
    return shop.do("status")["outside"]


def connect(customer, shop):
    """She scans a new counter code and lends her city. Returns what each calls the other."""
    code = shop.do("code", "add", "--ask", CITY, "--purpose", "CustomerCare")["code"]
    customer.do("set", f"{CITY}=Villeurbanne")
    s = customer.do("peer", "accept", code, "--lend", "--yes")["name"]
    number = eventually(lambda: customer.do("peer", "show", s)["number"], what="her number")
    name = f"customer-{number}"
    reads(shop, name, "Villeurbanne")
    return s, name


def forwarded_port(lab):
    "After the owner's yes the router forwards one port, also after restarts and a new address, until it is turned off."
    shop = lab.node("cellar", "company", "ordinary", "0.0.0.0")
    router, port = Router(shop).start("11.0.0.1"), outside(shop)["port"]
    both = [(str(port), f"{shop.inner}:{port}")] * 2
    shop.stop()
    shop.start()
    neighbour = lab.person("bo", router=None)
    neighbour.stop()
    neighbour.space = shop.space
    connect(neighbour.start(), shop)
    assert shop.do("status")["reach"] == "none" and not router.forwards(), "nobody has said yes"

    assert f"/ip4/11.0.0.1/tcp/{port}" in shop.do("admin", "reach", "router")["announce"]
    assert router.forwards() == both, router.forwards()
    assert outside(shop)["reached"] is None, "a customer inside the shop proves nothing"
    assert "reach-not-yet" in findings(shop) and "No customer has reached you" in shop.raw("status").stdout
    neighbour.stop()
    ana = lab.person("ana", router=None)
    s, a = connect(ana, shop)
    reached = eventually(lambda: outside(shop)["reached"], what="the note of her call")
    change_and_take_back(ana, shop, s, a)
    ana.stop()

    shop.stop()
    router.start("11.0.0.1")
    shop.start()
    eventually(lambda: router.forwards() == both, what="the renewal")
    assert outside(shop)["reached"] == reached and "reach-reached" in findings(shop)
    assert "A customer reached you from outside on" in shop.raw("status").stdout

    shop.stop()
    router.start("11.0.0.2")
    shop.start()
    eventually(lambda: f"/ip4/11.0.0.2/tcp/{port}" in shop.do("status")["announce"], what="the new address")
    assert outside(shop)["reached"] is None, "nobody has tried the new address"

    assert shop.do("admin", "reach", "off") == {"announce": [], "left_open": False} and not router.forwards()
    shop.stop()
    shop.start()
    assert shop.do("status")["reach"] == "none" and outside(shop)["router"] == "off"
    router.stop()


def providers_nat(lab):
    "A router that has no public address is recognised, also later on, and a relay then brings the first customer."
    shop = lab.node("cellar", "company", "ordinary", "0.0.0.0")
    router = Router(shop).start("100.64.0.7")
    refusal = shop.refused("admin", "reach", "router")
    assert "no public address" in refusal.error["message"] and "CGNAT" in refusal.error["message"], refusal
    assert outside(shop)["router"] == "off" and not router.forwards()

    router.start("11.0.0.3")
    shop.do("admin", "reach", "router")
    shop.stop()
    router.start("100.64.0.7")
    shop.start()
    eventually(lambda: outside(shop)["router"] == "no_public_address", what="the loss of the address")
    eventually(lambda: shop.do("status")["reach"] == "none", what="the end of its reach")
    assert "node-not-forwarded" in findings(shop)

    shop.do("relay", "add", lab.relay().url, "--yes")
    assert outside(shop)["reached"] is None
    connect(lab.person("ana"), shop)
    eventually(lambda: outside(shop)["reached"], what="the note of her call")
    router.stop()


if __name__ == "__main__":
    run([forwarded_port, providers_nat])
