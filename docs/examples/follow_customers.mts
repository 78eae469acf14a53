// Keeps a file equal to what a shop's customers lend. It needs Node.js 26, and nothing else.
//
//     allod admin system add crm
//     allod admin key add crm --system crm --scope feed read:delivery
//     ALLOD_GATEWAY=http://127.0.0.1:8470 ALLOD_KEY=allod_… node follow_customers.mts copy.json

import { existsSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";

type Lent = { record: string; fields: Record<string, unknown>; readable_until: string | null };
type Feed = { items: { person: string }[]; cursor: string; restarted?: boolean };
type Copy = { cursor?: string; people: Record<string, Lent[]> };

const file = process.argv[2];
const copy: Copy = existsSync(file) ? JSON.parse(readFileSync(file, "utf8")) : { people: {} };

async function call<Answer>(path: string, body?: object): Promise<Answer> {
  const response = await fetch(process.env.ALLOD_GATEWAY + path, {
    method: body ? "POST" : "GET",
    headers: { Authorization: `Bearer ${process.env.ALLOD_KEY}` },
    body: JSON.stringify(body),
    signal: AbortSignal.timeout(30_000),
  });
  if (!response.ok) throw new Error(`the gateway answers ${response.status}`);
  return (await response.json()) as Answer;
}

/** Drops what may no longer be read, even while Allod is away, and writes the rest to the disk. */
function save() {
  const now = new Date().toISOString();
  for (const [person, lent] of Object.entries(copy.people)) {
    copy.people[person] = lent.filter((record) => !record.readable_until || record.readable_until > now);
    if (copy.people[person].length === 0) delete copy.people[person];
  }
  writeFileSync(`${file}.new`, JSON.stringify(copy), { flush: true });
  renameSync(`${file}.new`, file);
}

async function follow() {
  const page = await call<Feed>(`/v1/feed?wait=10${copy.cursor ? `&after=${copy.cursor}` : ""}`);
  if (page.restarted) copy.people = {}; // Allod was restored, and lists everybody again.
  for (const { person } of page.items) {
    copy.people[person] = (await call<{ lent: Lent[] }>(`/v1/people/${person}`)).lent;
  }
  copy.cursor = page.cursor;
  save();
  // Only now are customers told that what they took back is gone.
  await call("/v1/feed/done", { cursor: page.cursor });
}

for (;;) {
  await follow().catch(async (error) => {
    console.error(`${error}: trying again`);
    save();
    await sleep(2_000);
  });
}
