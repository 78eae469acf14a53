// Shows the screens in this one document, as a browser shows pages.
//
// No link and no form may reach the app's host or the browser's history, since both can name companies and values. So
// the address bar never changes, and the content policy forbids sending any form.

const REDIRECTS_MAX = 10;
// The fields in which she answers a request.
const ANSWERS = ".asked :is(input:not([type=hidden]), select)";

const isBox = (control) => ["checkbox", "radio"].includes(control.type);
const keyOf = (control) => `${control.name} ${isBox(control) ? control.value : ""}`;
const codeOf = (path) => new URL(path ?? "/", location.origin).searchParams.get("text");

// Keeps what she has typed for a code's request until the next screen, since a phone may reload the tab at any time.
function saveDraft() {
  const valueOf = (control) => [keyOf(control), isBox(control) ? control.checked : control.value];
  const values = [...document.querySelectorAll(ANSWERS)].map(valueOf);
  const code = codeOf(history.state?.path);
  if (code && values.length) sessionStorage.draft = JSON.stringify({ code, values });
}

// Fills that draft into the screen at `path` if it is for the same code, and otherwise forgets it.
function restoreDraft(path) {
  const draft = JSON.parse(sessionStorage.draft ?? "null");
  if (!draft || draft.code !== codeOf(path)) return sessionStorage.removeItem("draft");

  const values = new Map(draft.values);
  for (const control of document.querySelectorAll(ANSWERS)) {
    if (values.has(keyOf(control))) control[isBox(control) ? "checked" : "value"] = values.get(keyOf(control));
  }
}

// A browser may deny that storage.
function ifAllowed(action) {
  try {
    action();
  } catch {
    // She types it again.
  }
}

// `request` answers a request with its status, headers and body. Gives the functions that the shell needs.
export function screens(request) {
  let [shown, pending, posts, look] = [new AbortController(), 0, 0, () => {}];
  // Counts the news, since a screen that is still being built can't listen yet.
  let news = 0;

  // Like `fetch`, but the app answers.
  async function ask(url, options = {}) {
    let sent = new Request(new URL(url, location.origin), options);
    let [address, redirected] = [new URL(url, location.origin), false];
    for (let turn = 0; turn < REDIRECTS_MAX; turn++) {
      const [kind, body] = [sent.headers.get("content-type") ?? "", new Uint8Array(await sent.arrayBuffer())];
      const [path, isRefresh] = [address.pathname + address.search, sent.headers.has("x-by-itself")];
      const [status, pairs, bytes] = await request(sent.method, path, kind, isRefresh, body);
      const headers = new Headers(pairs);
      if (!headers.has("location")) {
        const text = async () => new TextDecoder().decode(bytes);
        return { status, ok: status < 300, redirected, url: address.href, headers, bytes, text };
      }
      [address, redirected] = [new URL(headers.get("location"), address), true];
      sent = new Request(address, { headers: options.headers });
    }
    throw new Error("too many redirects");
  }

  function parse(text) {
    const page = new DOMParser().parseFromString(text, "text/html");
    page.title = "Allod";
    page.querySelectorAll("script").forEach((script) => script.remove());
    for (const link of page.querySelectorAll("a[href]")) {
      const to = link.getAttribute("href");
      // A shop knows its checkout only in the tab that left it.
      if (/^[a-z]+:/i.test(to)) link.target = link.matches("[data-leave]") ? "_self" : "_blank";
      else Object.assign(link, { href: to.startsWith("#") ? to : "#" }).dataset.to = to;
    }
    return page;
  }

  function save(answer) {
    const href = URL.createObjectURL(new Blob([answer.bytes], { type: "application/octet-stream" }));
    const download = /filename="([^"]*)"/.exec(answer.headers.get("content-disposition"))?.[1] ?? "allod";
    Object.assign(document.createElement("a"), { href, download }).click();
    setTimeout(() => URL.revokeObjectURL(href), 60000);
  }

  function reveal(hash) {
    const target = document.getElementById(hash.slice(1));
    target?.scrollIntoView();
    return target;
  }

  function replaceScreen(parts) {
    document.body.replaceChildren(...parts);
    scrollTo(0, 0);
    (document.querySelector("[autofocus]") ?? document.querySelector("main")).focus({ preventScroll: true });
  }

  // Loads a screen. `step` is the method of `history` that records it. `handOver` may put its parts into the document
  // itself, and then returns true.
  async function go(url, options = {}, step = "pushState", handOver = () => false) {
    const [turn, isPost] = [++pending, options.method === "POST"];
    const newsBefore = news;
    posts += isPost;
    document.body.ariaBusy = true;
    const answer = await ask(url, options).finally(() => (posts -= isPost));
    if (turn !== pending) return;
    document.body.ariaBusy = null;
    if (answer.headers.has("content-disposition")) return save(answer);
    const page = parse(await answer.text());
    const here = new URL(answer.url);
    // The answer to a form can't be loaded again, so the history keeps the screen before it.
    if (!isPost || answer.redirected) history[step]({ path: here.pathname + here.search + here.hash }, "");
    shown.abort();
    shown = new AbortController();
    document.documentElement.lang = page.documentElement.lang;
    document.body.className = page.body.className;
    const parts = [...page.body.children];
    if (!handOver(parts)) replaceScreen(parts);
    ifAllowed(() => restoreDraft(isPost ? null : here.href));
    reveal(here.hash);
    document.querySelector("[autofocus]")?.scrollIntoView({ block: "center" });
    enhance({
      here: here.href,
      left: shown.signal,
      fetch: ask,
      parse,
      isBusy: () => Boolean(document.body.ariaBusy),
      replace: (url) => go(url, {}, "replaceState"),
      listen: (looks) => (look = looks)
    });
    if (news !== newsBefore || document.querySelector("[data-wait]")) look();
    // A screen leaves by itself once the passphrase is needed again.
    const idle = setTimeout(look, 1000 * (parseInt(answer.headers.get("refresh")) || 86400));
    shown.signal.onabort = () => clearTimeout(idle);
  }

  document.addEventListener("click", (event) => {
    const to = event.target.closest?.("a[data-to]")?.dataset.to;
    if (to === undefined) return;
    event.preventDefault();
    if (to.startsWith("#")) reveal(to)?.focus();
    else if (!posts) go(new URL(to, new URL(history.state?.path ?? "/", location.origin)));
  });
  document.addEventListener("submit", (event) => {
    event.preventDefault();
    const [form, button] = [event.target, event.submitter];
    // A form that Enter must not send begins with a button that has the method "dialog".
    if (posts || button?.getAttribute("formmethod") === "dialog") return;
    // Safari before 16.4 ignores a button that is passed to `FormData`, and a no would then read as a yes.
    const fields = new FormData(form);
    if (button?.name) fields.append(button.name, button.value);
    const here = new URL(history.state?.path ?? "/", location.origin);
    const url = new URL(button?.getAttribute("formaction") ?? form.getAttribute("action") ?? here, here);
    if (form.getAttribute("method") !== "post") {
      url.search = new URLSearchParams(fields);
      return go(url);
    }
    const hasFiles = form.getAttribute("enctype") === "multipart/form-data";
    // The history must not lead back to a form that would lend a second time.
    const step = form.closest("[data-once]") ? "replaceState" : "pushState";
    go(url, { method: "POST", body: hasFiles ? fields : new URLSearchParams(fields) }, step);
  });
  document.addEventListener("input", () => ifAllowed(saveDraft));
  addEventListener("popstate", ({ state }) => state?.path && go(state.path, {}, "replaceState"));

  return {
    open: (path, handOver) => go(path, {}, "replaceState", handOver),
    look() {
      news++;
      look();
    },
    isSending: () => posts > 0,
    // Nothing that was under way is shown afterwards.
    close: () => (pending++, shown.abort(), (look = () => {}))
  };
}
