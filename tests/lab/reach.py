"""Scenarios of nodes behind routers that meet through relays.

Run them with `ALLOD_BIN=target/debug/allod reach.py [SCENARIO…]`.
"""

import contextlib
import http.client
import json
import shutil
import socket
import subprocess

from lab import run, socks_proxy
from nodes import eventually, pair

CITY = "contact/me/city"


def reads(holder, owner, value):
    eventually(lambda: holder.get(CITY, owner) == value, seconds=45, every=0.3, what=f"reading {value}")


def lost(holder, owner):
    eventually(
        lambda: holder.raw("get", CITY, "--from", owner).returncode == 5, seconds=45, every=0.3, what="the refusal"
    )


def purged(owner):
    eventually(
        lambda: owner.do("loans", "--given")[0]["purge"] == "confirmed", seconds=45, every=0.3, what="the purge"
    )


def lend(owner, holder, h, o):
    owner.do("set", f"{CITY}=Villeurbanne")
    eventually(lambda: owner.do("lend", h, CITY, "--purpose", "CustomerCare", "--yes"), what="the grant")
    reads(holder, o, "Villeurbanne")


def change_and_take_back(owner, holder, h, o):
    owner.do("set", f"{CITY}=Carcassonne")
    reads(holder, o, "Carcassonne")
    owner.do("revoke", h, "--yes")
    lost(holder, o)
    purged(owner)


def friends(lab, hers, his, routers=("ordinary", "ordinary")):
    ana, bo = lab.person("anastasia", *hers, router=routers[0]), lab.person("bonaventure", *his, router=routers[1])
    b, a, _ = pair(ana, bo)
    lend(ana, bo, b, a)
    return ana, bo, b, a


@contextlib.contextmanager
def invitation(inviter):
    with subprocess.Popen(inviter.argv("peer", "invite", "--yes", "--json"), stdout=subprocess.PIPE) as waiting:
        try:
            yield json.loads(waiting.stdout.readline())["invitation"]
        finally:
            waiting.kill()


def post(node, route, body):
    """The answer of the control API."""
    with contextlib.closing(http.client.HTTPConnection("allod")) as line:
        line.sock = socket.socket(socket.AF_UNIX)
        line.sock.connect(str(node.home / "control.sock"))
        line.request("POST", route, json.dumps(body))
        return json.load(line.getresponse())


def findings(node):
    return {check["id"] for check in json.loads(node.raw("doctor", "--json").stdout)["checks"]}


def no_relay(lab):
    "Without a relay two homes can't pair, and are told that they need one. This also shows that the routers work."
    ana, bo = lab.person("ana", listen="0.0.0.0"), lab.person("bo", listen="0.0.0.0")
    with invitation(ana) as text:
        refusal = bo.refused("peer", "accept", text, "--yes")
    assert refusal.exit == 8 and "need a relay" in refusal.error["message"], refusal


def hard_routers(lab):
    "They pair, lend both ways and take back where no hole can be punched. The inviter's relay reads nothing."
    ana, bo, b, a = friends(lab, [lab.relay()], [], ("strict", "office"))
    assert ana.do("peer", "list")[0]["via"] == bo.do("peer", "list")[0]["via"] == "relay"
    lend(bo, ana, a, b)
    change_and_take_back(ana, bo, b, a)
    assert ana.do("log", b, "--verify")["ok"]
    lab.relays_never_saw("Villeurbanne", "Carcassonne", CITY, ana.name, bo.name)


def counter_code(lab):
    "A small shop's counter code works through its relay, which the customer contacts only after she has agreed."
    m, shop, ana = lab.relay(), lab.node("bakery", "company", "ordinary", "0.0.0.0"), lab.person("ana")
    assert "doctor-listen-private" in findings(shop)
    shop.do("relay", "add", m.url, "--yes")
    code = shop.do("code", "add", "--ask", CITY, "--purpose", "CustomerCare")
    assert code["reach"] == "relay" and "doctor-listen-relay" in findings(shop)
    refusal = post(ana, "/v1/previews", {"text": code["code"]})["error"]
    assert refusal["facts"] == {"relays": m.url} and not lab.visited(ana), refusal
    ana.do("set", f"{CITY}=Villeurbanne")
    s = ana.do("peer", "accept", code["code"], "--lend", "--yes")["name"]
    a = eventually(lambda: shop.do("peer", "list")[0]["id"], what="her opening")
    reads(shop, a, "Villeurbanne")
    shop.stop()
    shop.start()
    change_and_take_back(ana, shop, s, a)
    lab.relays_never_saw("Villeurbanne", shop.name)


def proxy_and_lock(lab):
    "A relay that is used through a proxy never sees her address, nobody sees its password, and locking ends contact."
    m, ana, bo = lab.relay(), lab.person("ana"), lab.person("bo")
    said = ana.raw("relay", "add", m.url, "--proxy", socks_proxy("ana", "open-sesame"), "--yes")
    b, a, _ = pair(ana, bo)
    lend(ana, bo, b, a)
    assert said.returncode == 0 and not lab.visited(ana)
    shown = [said, ana.raw("relay", "list"), ana.raw("relay", "list", "--json"), ana.raw("doctor", "--json"), ana.raw("export")]
    files = b"".join(file.read_bytes() for file in ana.home.rglob("*") if file.is_file())
    assert "open-sesame" not in "".join(one.stdout + one.stderr for one in shown) and b"open-sesame" not in files

    ana.do("lock")
    eventually(lambda: bo.do("peer", "list")[0]["via"] is None, what="the end of the link")
    lab.heard.clear()
    eventually(lambda: bo.do("peer", "list")[0]["last_problem"], seconds=45, every=0.5, what="a call in vain")
    assert {caller for caller, _, _ in lab.heard} <= {bo.ip}, "a locked node called the relay"
    ana.do("unlock")
    change_and_take_back(ana, bo, b, a)


def asleep(lab):
    "A change and a taking back arrive although the two are never online together and the relay is killed."
    m = lab.relay()
    ana, bo, b, a = friends(lab, [m], [m])
    bo.stop()
    eventually(lambda: not ana.do("peer", "list")[0]["online"], what="the end of the link")
    with lab.until_kept(ana):
        ana.do("set", f"{CITY}=Carcassonne")
    ana.stop()
    bo.start()
    reads(bo, a, "Carcassonne")
    bo.stop()

    ana.start()
    with lab.until_kept(ana):
        assert ana.do("revoke", b, "--yes")["deliveries"][0]["state"] != "delivered"
    ana.stop()
    m.kill()
    m.start()
    with lab.until_kept(bo):
        bo.start()
        lost(bo, a)
    bo.stop()
    ana.start()
    purged(ana)
    lab.relays_never_saw("Carcassonne", CITY)


def both_move(lab):
    "Both start again in other networks, and the relay has lost its disk."
    m = lab.relay()
    ana, bo, b, a = friends(lab, [m], [m])
    ana.stop()
    bo.stop()
    m.stop()
    shutil.rmtree(m.home)
    m.start()
    ana.behind("office").start()
    bo.behind("strict").start()
    change_and_take_back(ana, bo, b, a)


def relay_dies(lab):
    "Either of two relays is enough."
    one, two = both = lab.relay(), lab.relay("second")
    ana, bo, b, a = friends(lab, both, both)
    one.kill()
    ana.do("set", f"{CITY}=Montpellier")
    reads(bo, a, "Montpellier")
    one.start()
    two.kill()
    change_and_take_back(ana, bo, b, a)


def says_how(lab):
    "Status says truly how a node is reached, and a public company is still dialled directly."
    ana, volt = lab.person("ana", listen="0.0.0.0"), lab.company("volt")
    reach = lambda node: node.do("status").get("reach")
    assert (reach(ana), reach(volt)) == ("none", "direct"), f"status names no true reach: {reach(ana)}, {reach(volt)}"
    m = lab.relay()
    ana.do("relay", "add", m.url, "--yes")
    eventually(lambda: reach(ana) == "relay", what="reach by the relay")
    pair(volt, ana)
    eventually(lambda: ana.do("peer", "list")[0]["via"] == "direct", what="a direct link")
    m.kill()
    eventually(lambda: not ana.do("relay", "list")[0]["online"] and reach(ana) == "none", seconds=45, what="no reach")


if __name__ == "__main__":
    run([no_relay, hard_routers, counter_code, proxy_and_lock, asleep, both_move, relay_dies, says_how])
