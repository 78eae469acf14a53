// The home's rows in IndexedDB, with one writer at a time.
//
// A tab that opens the home writes its own name into it, in the transaction that reads the rows. Each commit checks
// that name. So a tab that was frozen while another took over can never add to a log that has gone on without it.
//
// A browser may report a quota that is not the true one, so a refused write can be the first sign that a company has
// filled the storage. One row therefore only reserves room. It is deleted when a write is refused, and the write is
// repeated. While that row is missing, the storage counts as nearly full, so the room is left for her revocations.

const ROWS = "rows";
const WRITER = "writer";
const RESERVE = "reserve";

// The estimate is asked for again after this many bytes were written. That is far less than the room that is kept.
const MEASURE_EVERY = 256 * 1024;
// The refused write may hold a peer's largest message of 1 MiB, and all peers together may then write 2 MiB more.
const RESERVE_BYTES = 4 * 1024 * 1024;
// The most that `getRandomValues` fills at once.
const RANDOM_BYTES_MAX = 65536;

export class TakenOver extends Error {}

const result = (request) =>
  new Promise((done, fail) => {
    request.onsuccess = () => done(request.result);
    request.onerror = () => fail(request.error);
  });

const committed = (transaction) =>
  new Promise((done, fail) => {
    transaction.oncomplete = done;
    transaction.onabort = () => fail(transaction.error);
  });

// Gives the free and the whole bytes of the storage, or nothing if the browser does not say and all seems well.
async function estimate(hasReserve) {
  const { quota, usage } = (await navigator.storage?.estimate?.().catch(() => null)) ?? {};
  const space = quota ? [Math.max(quota - usage, 0), quota] : [];
  if (hasReserve) return space;
  return [Math.min(space[0] ?? Infinity, RESERVE_BYTES), space[1] ?? RESERVE_BYTES];
}

// The reserve's value. It is random, since a browser compresses what it stores.
function filler() {
  const bytes = new Uint8Array(RESERVE_BYTES);
  for (let start = 0; start < bytes.length; start += RANDOM_BYTES_MAX) {
    crypto.getRandomValues(bytes.subarray(start, start + RANDOM_BYTES_MAX));
  }
  return bytes;
}

// Takes the home over. Gives its keys, their values, the functions that commit and erase, and those that reserve, tell
// and measure its room.
export async function open() {
  const opening = indexedDB.open("allod", 1);
  opening.onupgradeneeded = () => opening.result.createObjectStore(ROWS);
  const database = await result(opening);
  // The browser can clear the site's data only once every connection is closed.
  database.onversionchange = () => database.close();
  const begin = (mode) => database.transaction(ROWS, mode, { durability: "strict" });
  const name = crypto.randomUUID();
  let hasReserve = false;
  let space = [];
  let unmeasured = 0;

  async function measure() {
    unmeasured = 0;
    space = await estimate(hasReserve);
  }

  // Does work that writes. If the browser has no room for it, it is done again with the room of the reserve.
  async function withReserve(work) {
    try {
      return await work();
    } catch (error) {
      if (error?.name !== "QuotaExceededError") throw error;
    }

    const releasing = begin("readwrite");
    releasing.objectStore(ROWS).delete(RESERVE);
    await committed(releasing);
    hasReserve = false;
    await measure();
    return work();
  }

  async function takeOver() {
    const transaction = begin("readwrite");
    const rows = transaction.objectStore(ROWS);
    // Binary keys sort after texts.
    const binary = IDBKeyRange.lowerBound(new Uint8Array([0]));
    rows.put(name, WRITER);
    const keys = rows.getAllKeys(binary);
    const values = rows.getAll(binary);
    const reserves = rows.count(RESERVE);
    await committed(transaction);

    hasReserve = reserves.result > 0;
    return { keys: keys.result, values: values.result };
  }

  // Stores each value under its key, and deletes a key that has none.
  async function write(keys, values) {
    const transaction = begin(keys.length ? "readwrite" : "readonly");
    const rows = transaction.objectStore(ROWS);
    const writer = rows.get(WRITER);
    writer.onsuccess = () => {
      if (writer.result !== name) return;
      keys.forEach((key, place) => (values[place] ? rows.put(values[place], key) : rows.delete(key)));
    };
    await committed(transaction);
    if (writer.result !== name) throw writer.result ? new TakenOver() : new Error("the home was cleared");
  }

  // Makes the reserve, if it is missing and fits.
  async function reserve() {
    if (hasReserve) return;
    hasReserve = await write([RESERVE], [filler()]).then(() => true, () => false);
    await measure();
  }

  async function commit(keys, values) {
    await withReserve(() => write(keys, values));
    unmeasured += values.reduce((sum, value) => sum + (value?.length ?? 0), 0);
    if (unmeasured >= MEASURE_EVERY) await measure();
  }

  // The writer's name goes too, so this tab can commit nothing more.
  async function erase() {
    const transaction = begin("readwrite");
    const rows = transaction.objectStore(ROWS);
    const writer = rows.get(WRITER);
    writer.onsuccess = () => writer.result === name && rows.clear();
    await committed(transaction);
    if (writer.result !== name) throw new TakenOver();
  }

  const stored = await withReserve(takeOver);
  await measure();
  return { ...stored, commit, erase, reserve, measure, space: () => space };
}
