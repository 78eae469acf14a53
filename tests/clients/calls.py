"""Calls real nodes with the Python clients that were generated from the two stable documents.

`tests/tests/processes/generated_clients.rs` runs it as `calls.py ANA_SOCKET SHOP_SOCKET GATEWAY KEY`.
"""
import datetime
import json
import sys
import time

import allod_control as control
import allod_gateway as gateway
from unix_socket import pool_manager


def connect(path):
    client = control.ApiClient()
    client.rest_client.pool_manager = pool_manager(path)
    return client


def eventually(what, find):
    for _ in range(600):
        if found := find():
            return found
        time.sleep(0.1)
    raise AssertionError(f"never happened: {what}")


def refusal_of(call):
    """The code with which the control API refuses a call, or None if it does not."""
    try:
        call()
    except control.ApiException as refusal:
        return refusal.data.error.code


def lines_of(stream):
    """The lines of the event stream, which sends each event as one chunk."""
    for chunk in stream.read_chunked():
        yield from chunk.decode().splitlines()


def pair():
    """The shop's site invites Ana, with a request. Returns her id."""
    site = gateway.ConnectApi(programs)
    ask = gateway.PlannedAskJson(selectors=["contact/me/city"], purpose="DeliveryOfGoods", optional=None)
    invited = site.invite(gateway.GatewayInvite(customer="C7", account="ana@example.org", ask=ask, svg=None))
    assert invited.svg is None and invited.expires > datetime.datetime.now(datetime.timezone.utc)

    hers = control.PairingApi(ana).accept_invitation(control.AcceptInvitation(text=invited.invitation, name="shop"))
    theirs = site.pairing(invited.id, seen="open")
    assert hers.words == theirs.words and len(hers.words) == 6
    control.PairingApi(ana).confirm_pairing(hers.id, control.ConfirmRequest(same=True, account=hers.account))
    site.confirm(invited.id, gateway.ConfirmRequest(same=True))
    assert control.PairingApi(ana).show_pairing(hers.id, seen="waiting").stage == "paired"
    return site.pairing(invited.id, seen="waiting").person


def answer_requests(person):
    asks = control.AsksApi(ana)
    control.RecordsApi(ana).set_fields(control.SetFields(items=[control.SetItemJson(path="contact/me/city", value="Lyon")]))
    first = eventually("the invitation's request", lambda: asks.list_asks(direction="in", open=True).items)[0]
    assert first.purpose == "DeliveryOfGoods"
    assert asks.show_ask(first.ask).values[0].value == "Lyon"
    asks.answer_ask(first.ask, control.AnswerAsk(only=None))

    by_gateway = gateway.PlannedAskJson(selectors=["contact/me/email"], purpose="CustomerCare", lasts_s=3600)
    gateway.AskApi(programs).ask(person, by_gateway)
    control.AsksApi(shop).send_ask(control.SendAsk(peer=person, selectors=["contact/me/phone"], purpose="care"))
    eventually("both requests", lambda: len(asks.list_asks(open=True).items) == 2)
    for ask in asks.list_asks(open=True).items:
        assert ask.purpose == "CustomerCare"
        assert asks.decline_ask(ask.ask).done


def read_at_the_gateway(person):
    read = lambda: gateway.ReadApi(programs).read_person(person)
    assert eventually("her city", lambda: read().lent)[0].fields == {"city": "Lyon"}
    assert [changed.person for changed in gateway.FeedApi(programs).read_feed(limit=10).items] == [person]
    assert gateway.FeedApi(programs).list_people(customer="C7").items[0].state == "paired"
    unset = gateway.GatewaySetCustomer(customer=None)
    changed = gateway.ConnectApi(programs).set_customer(person, gateway_set_customer=unset)
    assert changed.customer == "ana@example.org", "without a number, her account stands in"

    # A later version may add a state and a key.
    later = json.loads(gateway.ReadApi(programs).read_person_without_preload_content(person).data)
    later.update(state="dormant", mood="fine")
    assert gateway.Person.from_dict(later).state == "dormant"


def give_and_sell(person):
    fields = {"count": 3, "weight": 1.5, "paid": True, "note": "red", "tags": ["a", "b"]}
    gateway.GiveApi(programs).give_record(person, "order", "7", gateway.GatewayGiveRecord(fields=fields))
    given = control.RecordsApi(shop).read_fields(["order/7/count", "order/7/paid"]).items
    assert [field.value for field in given] == [3, True]

    line = gateway.InvoiceLine(name="Fern", net_amount="10.00", vat_rate="20")
    invoice = gateway.Invoice(number="1", issue_date=datetime.date(2026, 12, 1), currency="EUR", lines=[line])
    gateway.GiveApi(programs).send_invoice(person, invoice)
    gateway.MessagesApi(programs).send_message(person, gateway.GatewaySendMessage(text=" It is ready."))

    offer = {"name": "Fibre", "category": "phone", "areas": ["FR"], "price": {"currency": "EUR", "monthly": 30}}
    assert gateway.OffersApi(programs).publish_offer(gateway.OfferFile.from_dict(offer)).name == "Fibre"
    ask = gateway.PlannedAskJson(selectors=["contact/me/city"], purpose="DeliveryOfGoods")
    assert gateway.ConnectApi(programs).add_code(add_code=gateway.AddCode(ask=ask)).ask.purpose == "DeliveryOfGoods"


def lend_and_revoke(person):
    height = control.SetItemJson(path="plant/fern/height", value=30)
    control.RecordsApi(ana).set_fields(control.SetFields(items=[height]))
    now = datetime.datetime.now(datetime.timezone.utc).replace(microsecond=0)
    until = now + datetime.timedelta(days=2)
    grants = control.GrantsApi(ana)
    lent = grants.lend(control.Lend(peer="shop", selectors=[height.path], purpose="CustomerCare", until=until))
    assert lent.until == until

    read = lambda: control.RecordsApi(shop).read_fields([height.path], var_from=person)
    eventually("the height", lambda: refusal_of(read) is None)
    assert read().items[0].value == 30
    eventually("the use", lambda: grants.list_uses(since=now - datetime.timedelta(days=1)).items)

    stream = control.WatchApi(shop).watch_without_preload_content()
    events = (control.EventJson.from_json(line[5:]) for line in lines_of(stream) if line.startswith("data:"))
    assert grants.revoke_grant(lent.grant).revoked[0].grant == lent.grant
    assert next(event for event in events if event.event == "revoked").grant == lent.grant
    eventually("the end", lambda: refusal_of(read) == "revoked")
    assert grants.show_grant(lent.grant).state == "revoked"


ana_socket, shop_socket, host, key = sys.argv[1:]
ana = connect(ana_socket)
shop = connect(shop_socket)
programs = gateway.ApiClient(gateway.Configuration(host=host, access_token=key))

assert control.NodeApi(ana).show_status().kind == "person"
customer = pair()
answer_requests(customer)
read_at_the_gateway(customer)
give_and_sell(customer)
lend_and_revoke(customer)
assert [peer.peer for peer in control.PeersApi(ana).list_peers().items] == ["shop"]
assert len(control.NodeApi(ana).download_backup()) > 1000
