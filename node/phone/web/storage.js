// The home's rows in IndexedDB, with one writer at a time.
//
// A tab that opens the home writes its own name into it, in the transaction that reads the rows. Each commit checks
// that name. So a tab that was frozen while another took over can never add to a log that has gone on without it.

const ROWS = "rows";
const WRITER = "writer";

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

// Takes the home over. Gives its keys, their values, and the function that commits.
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

  async function commit(keys, values) {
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
  return { keys: keys.result, values: values.result, commit };
}
