// Starts the app, and gives it what it needs of the browser: storage, timers, HTTP and the QR reader.
import load, { request, start, wake } from "./app.js";
import { device } from "./device.js";
import { earlySheet } from "./early.js";
import { screens } from "./screens.js";
import { TakenOver, open } from "./storage.js";

// How long the reader may take for a picture, with its download.
const SCAN_WITHIN = 30000;
// A failed commit reloads the app at most this often, so that a full phone does not reload for ever.
const RELOAD_EVERY = 60000;
// A link wakes a hidden app before it arrives, and the browser tells of the two in any order. So a request waits this
// long while the app is hidden or has just come back.
const LINK_WITHIN = 1000;
// No code is longer. The rest of a longer link is dropped.
const LINK_MAX = 4096;
// The browsers inside other apps: Android's web view, and those that name their app. Such an app may clear its storage
// at any time, and she can't return there to take a loan back.
const IN_OTHER_APP = /; wv\)|FBAN|FBAV|FB_IAB|Instagram|LinkedInApp|Snapchat|musical_ly|MicroMessenger|\bLine\//;

const notes = document.querySelector("main.shell");
const ended = new AbortController();
let [page, early, isLasting, reader] = [null, null, false, null];
const web = { http, sleep, host: location.hostname };
const region = /^[a-z]+(?:-[a-z]{4})?-([a-z]{2})\b/i.exec(navigator.language)?.[1] ?? "";
// Safari on a Mac has `standalone` too.
const isIphoneTab = navigator.standalone === false && navigator.maxTouchPoints > 0;
const phone = device(() => page?.look());
// A reload and the history keep what led to this tab. An address that is typed, or the app's icon, begins anew.
const isNewVisit = performance.getEntriesByType("navigation")[0]?.type === "navigate";
let [isAway, shownAt] = [document.hidden, -Infinity];
let isOpenedByCode = rememberCode(isNewVisit ? false : undefined);

// Stores whether a code has led to this tab, unless `value` is left out, and returns that. A browser may deny this
// storage.
function rememberCode(value) {
  try {
    if (value !== undefined) sessionStorage.code = value;
    return sessionStorage.code === "true";
  } catch {
    return Boolean(value);
  }
}

// Ends the app, and shows the note with this id in place of the screen.
function end(id, detail) {
  if (ended.signal.aborted) return;
  ended.abort();
  early?.close();
  page?.close();
  for (const note of notes.querySelectorAll("p")) note.hidden = note.id !== id;
  Object.assign(notes.querySelector("#detail"), { hidden: !detail, textContent: detail });
  notes.querySelector("#again").hidden = ["lacking", "shared-address", "in-other-app"].includes(id);
  Object.assign(document.body, { className: "sheet bare", ariaBusy: null }).replaceChildren(notes);
}

// An iPhone drops the database's connection while the app is out of sight, and a reload mends that. If the person has
// just sent a form, she must be told instead that it may not have counted.
function notSaved(error) {
  const mayReload = !(error instanceof TakenOver) && !page?.isSending() && !ended.signal.aborted;
  end(error instanceof TakenOver ? "elsewhere" : "not-saved");
  if (mayReload && Date.now() - (sessionStorage.reloaded ?? 0) > RELOAD_EVERY) {
    sessionStorage.reloaded = Date.now();
    location.reload();
  }
}

async function http([method, url], headers, body, most, signal) {
  const stop = new AbortController();
  for (const cause of [signal, ended.signal]) {
    cause.addEventListener("abort", () => stop.abort(), { signal: stop.signal });
  }
  try {
    if (isAway || performance.now() - shownAt < LINK_WITHIN) await new Promise((done) => setTimeout(done, LINK_WITHIN));
    ended.signal.throwIfAborted();
    // A browser may keep a file for weeks, and would then miss a company's new key.
    const cache = url.endsWith("/.well-known/allod.json") ? "no-store" : "default";
    const options = { method, headers, body, cache, credentials: "omit", redirect: "manual", signal: stop.signal };
    const answer = await fetch(url, options);
    const [chunks, parts] = [answer.body?.getReader(), []];
    for (let size = 0; chunks && size < most; ) {
      const { value } = await chunks.read();
      if (!value) break;
      parts.push(value.subarray(0, most - size));
      size += value.length;
    }
    return [answer.status, await new Blob(parts).arrayBuffer()];
  } finally {
    stop.abort();
  }
}

function sleep(milliseconds, signal) {
  return new Promise((done, fail) => {
    // A longer timer would fire at once.
    const timer = setTimeout(() => ended.signal.aborted || done(), Math.min(Math.ceil(milliseconds), 2 ** 31 - 1));
    signal.onabort = () => (clearTimeout(timer), fail());
  });
}

function scan(picture) {
  // A worker that is busy keeps its own caller, and the next picture gets a new one.
  const worker = reader ?? new Worker(new URL("reader.js", import.meta.url), { type: "module" });
  reader = null;
  return new Promise((done) => {
    const answer = ({ data = { hasFailed: true } } = {}) => {
      clearTimeout(timer);
      if (data.hasFailed || reader) worker.terminate();
      else reader = worker;
      done(data.text);
    };
    const timer = setTimeout(answer, SCAN_WITHIN);
    Object.assign(worker, { onmessage: answer, onerror: answer }).postMessage(picture);
  });
}

const codeInAddress = () => location.hash.slice(1, LINK_MAX).replace(/%3A/i, ":");

// The screen for the code in the address, which is then removed, so that the browser's history does not keep it.
function linked() {
  const code = codeInAddress();
  if (!code) return null;
  isOpenedByCode = rememberCode(true);
  history.replaceState(null, "", "/");
  return `/scanned?${new URLSearchParams({ text: code })}`;
}

// A link in a running app starts it again, since only a start by a code leaves her companies alone. Nothing more is
// sent meanwhile.
function restartForLink() {
  if (!location.hash) return;
  ended.abort();
  page?.close();
  location.reload();
}

function noteVisibility() {
  isAway = document.hidden;
  shownAt = performance.now();
}

async function main() {
  addEventListener("hashchange", restartForLink);
  document.addEventListener("visibilitychange", noteVisibility);
  document.documentElement.lang = navigator.language.startsWith("fr") ? "fr" : "en";
  notes.querySelector("#again").onclick = () => location.reload();
  // Somebody who comes from a shop's checkout can go back to it, also if the app never starts.
  // An installed app opens in a window of its own, which has no way back.
  const isFromCheckout = location.hash.includes("&checkout=") && history.length > 1;
  Object.assign(notes.querySelector("#back"), { hidden: !isFromCheckout, onclick: () => history.back() });
  // A page that the browser has kept for its Back button may have lost the database to another tab.
  addEventListener("pageshow", ({ persisted }) => persisted && location.reload());
  // Every page of an origin can read its storage, and a frame can be covered by another site's buttons.
  if (top !== self || !["/", "/index.html"].includes(location.pathname)) return end("shared-address");
  const needed = [self.WebAssembly, self.indexedDB, navigator.locks, navigator.serviceWorker, crypto.randomUUID];
  if (!needed.every(Boolean) || !CSS.supports("selector(:has(a))")) return end("lacking");
  const loaded = load().catch((error) => end(error instanceof WebAssembly.CompileError ? "lacking" : "not-loaded"));
  const hasCode = location.hash.length > 1;
  if (hasCode) early = earlySheet(web, notes, isFromCheckout);
  // A camera opens each link in a new tab, so the newest tab wins. The lock tells the older one at once.
  navigator.locks.request("allod", { steal: true }, () => new Promise(() => {})).catch(() => end("elsewhere"));
  const home = await open().catch(() => end("no-storage"));
  if (!home) return;
  const isFirstVisit = home.keys.length === 0;
  if (isFirstVisit && IN_OTHER_APP.test(navigator.userAgent)) return end("in-other-app");
  early?.draw(codeInAddress(), region, isFirstVisit, isIphoneTab);
  await Promise.all([loaded, home.reserve()]);
  if (ended.signal.aborted) return;
  isLasting = await navigator.storage?.persisted?.().catch(() => false);
  // Some browsers ask the person, so this waits for a tap.
  const persist = () => navigator.storage?.persist?.().then((granted) => (isLasting = granted), () => {});
  addEventListener("submit", persist, { once: true });
  const shell = {
    ...phone.calls,
    scan,
    commit: async (keys, values) => {
      ended.signal.throwIfAborted();
      await home.commit(keys, values).catch((error) => (notSaved(error), Promise.reject(error)));
    },
    erase: async (path) => {
      await home.erase().catch((error) => (notSaved(error), Promise.reject(error)));
      ended.abort();
      page.close();
      await phone.calls.keep_subscriptions([]).catch(() => {});
      history.replaceState({ path }, "");
      location.reload();
    },
    space: home.space,
    describe: () => {
      const tab = { is_lasting: Boolean(isLasting), is_iphone_tab: isIphoneTab, is_opened_by_code: isOpenedByCode };
      return JSON.stringify({ ...phone.describe(), ...tab, host: location.hostname, region });
    },
    news: () => setTimeout(() => page?.look()),
    stopped: () => end("crashed")
  };
  const crashed = ({ error, reason }) => (error ?? reason) instanceof WebAssembly.RuntimeError && end("crashed");
  for (const type of ["error", "unhandledrejection"]) addEventListener(type, crashed);
  await start(shell, early?.engineWeb ?? web, home.keys, home.values, navigator.language, hasCode)
    .catch((why) => end("unreadable", String(why)));
  if (ended.signal.aborted) return;
  page = screens(request);
  const resume = () => document.hidden || (home.measure(), wake(), page.look());
  document.addEventListener("visibilitychange", resume, { signal: ended.signal });
  addEventListener("online", resume, { signal: ended.signal });
  const path = linked() ?? history.state?.path ?? "/";
  await page.open(path, early?.handOver);
  if (early?.wasDeclined()) await page.open("/");
  // Without it the app works all the same, as long as its host does.
  navigator.serviceWorker.register("/sw.js").catch(() => {});
}

main();
