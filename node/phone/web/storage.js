// The home's rows in IndexedDB, with one writer at a time.
//
// A tab that opens the home writes its own name into it, in the transaction that reads the rows. Each commit checks
// that name. So a tab that was frozen while another took over can never add to a log that has gone on without it.

const ROWS = "rows";
const WRITER = "writer";

// The estimate is asked for again after this many bytes were written. That is far less than the room that is kept.
const MEASURE_EVERY = 256 * 1024;
// Some browsers report a quota that is not the true one. After they refuse a write for lack of room, at most this much
// counts as free for a day. That holds peers to their small quota, and lets her own changes through.
const FREE_AFTER_REFUSAL = 4 * 1024 * 1024;
const REFUSAL_COUNTS_FOR = 86400000;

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

// Gives the free and the whole bytes of the storage, or nothing if the browser does not say.
async function estimate() {
  const { quota, usage } = (await navigator.storage?.estimate?.().catch(() => null)) ?? {};
  const space = quota ? [Math.max(quota - usage, 0), quota] : [];
  if (!(Date.now() - remembered("refused") < REFUSAL_COUNTS_FOR)) return space;
  return [Math.min(space[0] ?? Infinity, FREE_AFTER_REFUSAL), space[1] ?? FREE_AFTER_REFUSAL];
}

// A browser may deny local storage, and the app works without it.
function remembered(name, value) {
  try {
    if (value) localStorage.setItem(name, value);
    return localStorage.getItem(name) ?? undefined;
  } catch {
    return undefined;
  }
}

// Takes the home over. Gives its keys, their values, the functions that commit and erase, and those that tell and
// measure its room.
export async function open() {
  const opening = indexedDB.open("allod", 1);
  opening.onupgradeneeded = () => opening.result.createObjectStore(ROWS);
  const database = await result(opening);
  // The browser can clear the site's data only once every connection is closed.
  database.onversionchange = () => database.close();
  const begin = (mode) => database.transaction(ROWS, mode, { durability: "strict" });
  const [name, taking] = [crypto.randomUUID(), begin("readwrite")];
  // Binary keys sort after texts.
  const [rows, binary] = [taking.objectStore(ROWS), IDBKeyRange.lowerBound(new Uint8Array([0]))];
  rows.put(name, WRITER);
  const [keys, values] = [rows.getAllKeys(binary), rows.getAll(binary)];
  await committed(taking);

  let space = await estimate();
  let unmeasured = 0;
  async function measure() {
    unmeasured = 0;
    space = await estimate();
  }

  async function commit(keys, values) {
    const transaction = begin(keys.length ? "readwrite" : "readonly");
    const rows = transaction.objectStore(ROWS);
    const writer = rows.get(WRITER);
    writer.onsuccess = () => {
      if (writer.result !== name) return;
      keys.forEach((key, place) => (values[place] ? rows.put(values[place], key) : rows.delete(key)));
    };
    await committed(transaction).catch((error) => {
      if (error?.name === "QuotaExceededError") remembered("refused", Date.now());
      throw error;
    });
    if (writer.result !== name) throw writer.result ? new TakenOver() : new Error("the home was cleared");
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
  return { keys: keys.result, values: values.result, commit, erase, measure, space: () => space };
}
