// Calls real nodes with the TypeScript clients that were generated from the two stable documents.
//
// `tests/tests/processes/generated_clients.rs` runs it with ANA_SOCKET SHOP_SOCKET GATEWAY KEY.
import { strict as assert } from "node:assert";
import { setTimeout as sleep } from "node:timers/promises";

import * as control from "./allod_control";
import * as gateway from "./allod_gateway";
import { fetchOver } from "./unix_socket";

const [anaSocket, shopSocket, basePath, accessToken] = process.argv.slice(2);
const ana = new control.Configuration({ fetchApi: fetchOver(anaSocket) });
const shop = new control.Configuration({ fetchApi: fetchOver(shopSocket) });
const programs = new gateway.Configuration({ basePath, accessToken });

async function eventually<T>(what: string, find: () => Promise<T | undefined | false>): Promise<T> {
  for (let attempt = 0; attempt < 600; attempt++) {
    const found = await find();
    if (found) return found;
    await sleep(100);
  }
  throw new Error(`never happened: ${what}`);
}

/** The code with which the control API refuses a call, unless it does not. */
async function refusalOf(call: Promise<unknown>): Promise<string | undefined> {
  try {
    await call;
  } catch (refusal) {
    if (!(refusal instanceof control.ResponseError)) throw refusal;
    return control.ModelErrorFromJSON(await refusal.response.json()).error.code;
  }
}

/** The shop's site invites Ana, with a request. Returns her id. */
async function pair(): Promise<string> {
  const site = new gateway.ConnectApi(programs);
  const ask = { selectors: ["contact/me/city"], purpose: "DeliveryOfGoods", optional: null, lastsS: 3600 };
  const gatewayInvite = { customer: "C7", account: "ana@example.org", ask, svg: null };
  const invited = await site.invite({ gatewayInvite });
  assert(invited.expires > new Date());

  const pairing = new control.PairingApi(ana);
  const hers = await pairing.acceptInvitation({ acceptInvitation: { text: invited.invitation, name: "shop" } });
  const theirs = await site.pairing({ id: invited.id, seen: "open" });
  assert.deepEqual(hers.words, theirs.words);
  await pairing.confirmPairing({ id: hers.id, confirmRequest: { same: true, account: hers.account } });
  await site.confirm({ id: invited.id, confirmRequest: { same: true } });
  assert.equal((await pairing.showPairing({ id: hers.id, seen: "waiting" })).stage, "paired");
  return (await site.pairing({ id: invited.id, seen: "waiting" })).person!;
}

async function answerRequests(person: string) {
  const asks = new control.AsksApi(ana);
  const openAsk = async () => (await asks.listAsks({ direction: "in", open: true })).items.at(0);
  await new control.RecordsApi(ana).setFields({ setFields: { items: [{ path: "contact/me/city", value: "Lyon" }] } });
  const first = await eventually("the invitation's request", openAsk);
  assert.equal(first.purpose, "DeliveryOfGoods");
  await asks.answerAsk({ id: first.ask, answerAsk: { only: null } });

  const plannedAskJson = { selectors: ["contact/me/email"], purpose: "CustomerCare" };
  await new gateway.AskApi(programs).ask({ person, plannedAskJson });
  const second = await eventually("the gateway's request", openAsk);
  assert((await asks.declineAsk({ id: second.ask })).done);
}

async function readAndGive(person: string) {
  const reading = new gateway.ReadApi(programs);
  const lent = await eventually("her city", async () => (await reading.readPerson({ person })).lent.at(0));
  assert.deepEqual(lent.fields, { city: "Lyon" });
  assert.equal((await new gateway.FeedApi(programs).readFeed({ limit: 10 })).items[0].person, person);

  // A later version may add a state and a key.
  const now = await (await reading.readPersonRaw({ person })).raw.json();
  assert.equal(gateway.PersonFromJSON({ ...now, state: "dormant", mood: "fine" }).state, "dormant");

  const gatewayGiveRecord = { fields: { count: 3, paid: true, tags: ["a", "b"] } };
  await new gateway.GiveApi(programs).giveRecord({ person, kind: "order", id: "7", gatewayGiveRecord });
  const given = await new control.RecordsApi(shop).readFields({ path: ["order/7/count", "order/7/paid"] });
  assert.deepEqual(given.items.map((field) => field.value), [3, true]);

  const lines = [{ name: "Fern", netAmount: "10.00", vatRate: "20" }];
  const invoice = { number: "1", issueDate: new Date("2026-12-01"), currency: "EUR", lines };
  await new gateway.GiveApi(programs).sendInvoice({ person, invoice });
  const offerFile = { name: "Fibre", category: "phone", areas: ["FR"], price: { currency: "EUR", monthly: 30 } };
  assert.equal((await new gateway.OffersApi(programs).publishOffer({ offerFile })).name, "Fibre");
}

async function lendAndRevoke(person: string) {
  const path = "plant/fern/height";
  await new control.RecordsApi(ana).setFields({ setFields: { items: [{ path, value: 30 }] } });
  const until = new Date(Math.floor(Date.now() / 1000 + 86_400) * 1000);
  const grants = new control.GrantsApi(ana);
  const lent = await grants.lend({ lend: { peer: "shop", selectors: [path], purpose: "CustomerCare", until } });
  assert.deepEqual(lent.until, until);

  const read = () => new control.RecordsApi(shop).readFields({ path: [path], from: person });
  await eventually("the height", async () => (await refusalOf(read())) === undefined);
  assert.equal((await read()).items[0].value, 30);

  assert.equal((await grants.revokeGrant({ id: lent.grant })).revoked[0].grant, lent.grant);
  await eventually("the end", async () => (await refusalOf(read())) === "revoked");
  assert.equal((await grants.showGrant({ id: lent.grant })).state, "revoked");
}

async function main() {
  assert.equal((await new control.NodeApi(ana).showStatus()).kind, "person");
  const person = await pair();
  await answerRequests(person);
  await readAndGive(person);
  await lendAndRevoke(person);
  assert.equal((await new control.PeersApi(ana).listPeers()).items[0].peer, "shop");
  assert((await new control.NodeApi(ana).downloadBackup()).size > 1000);
}

main();
