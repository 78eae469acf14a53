// Shows a code's request while the engine loads, and hands over to the engine's own sheet.
//
// The module `sheet` verifies and draws the request. Nothing here judges an answer, and nothing can be lent until the
// engine has checked the same card.
import load, { draw } from "./sheet.js";

// The addresses that both modules fetch for a code.
const FETCHED_BY_BOTH = /\/v1\/cards\/[0-9a-f/]+$|\/\.well-known\/allod\.json$/;

// Begins to load the module. `web` has the shell's timers and HTTP, and `notes` is the shell's own screen. If a
// shop's checkout has opened the app, saying no leads back there.
export function earlySheet(web, notes, isFromCheckout) {
  const loaded = load();
  // The engine shows the sheet all the same.
  loaded.catch(() => {});
  const closed = new AbortController();
  const answers = new Map();
  let [sheet, wasDeclined] = [null, false];

  // Gives one module its HTTP. Its first request for a card or a site's file gets the same answer as the other's, so
  // the two cost one round trip.
  function sharingWeb() {
    const asked = new Set();
    function http(line, headers, body, most, signal) {
      const [method, url] = line;
      const isShared = method === "GET" && FETCHED_BY_BOTH.test(url) && !asked.has(url) && !closed.signal.aborted;
      if (!isShared) return web.http(line, headers, body, most, signal);
      asked.add(url);
      if (!answers.has(url)) {
        answers.set(url, web.http(line, headers, body, most, closed.signal));
        answers.get(url).catch(() => answers.delete(url));
      }
      return answers.get(url);
    }
    return { ...web, http };
  }

  function close() {
    closed.abort();
    answers.clear();
  }

  function show(markup) {
    if (!markup || closed.signal.aborted) return;
    sheet = new DOMParser().parseFromString(markup, "text/html").querySelector("main");
    sheet.querySelector("#no").onclick = () => {
      if (isFromCheckout) return history.back();
      [sheet, wasDeclined] = [null, true];
      document.body.replaceChildren(notes);
    };
    document.body.className = "sheet";
    document.body.replaceChildren(sheet);
  }

  // Replaces the early sheet by the engine's, with what she has typed and where she was. Returns whether it did.
  function handOver(parts) {
    close();
    const main = parts.find((part) => part.matches("main"));
    if (!sheet || !main.querySelector(".asked")) return false;

    const [controls, top] = [[...main.querySelectorAll(".asked :is(input, select)")], scrollY];
    const isBox = (control) => control.type === "checkbox";
    const twinOf = (old) => controls.find((one) => one.name === old.name && (!isBox(old) || one.value === old.value));
    const focused = document.activeElement;
    // A phone's keyboard stays open only if the focus moves before the old field goes.
    document.body.append(...parts);
    for (const old of sheet.querySelectorAll("input, select")) {
      const twin = twinOf(old);
      if (twin && isBox(old)) twin.checked = old.checked;
      else if (twin) twin.value = old.value;
    }

    const next = sheet.contains(focused) && focused.name ? twinOf(focused) : null;
    const selection = [focused.selectionStart, focused.selectionEnd];
    (next ?? main).focus({ preventScroll: true });
    if (next && typeof selection[0] === "number") next.setSelectionRange(...selection);
    sheet.remove();
    scrollTo(0, top);
    return true;
  }

  return {
    engineWeb: sharingWeb(),
    draw: (code, ...browser) =>
      loaded.then(() => draw(sharingWeb(), code, navigator.language, ...browser)).then(show, () => {}),
    handOver,
    wasDeclined: () => wasDeclined,
    close
  };
}
