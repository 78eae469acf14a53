// What a page can't do without a script: show what happens by itself, read a code with the camera, take a dropped file.
"use strict";

// `browser` is how the screen was loaded. The phone's app shows all its screens in one document, and brings its own.
function enhance(browser) {
  const main = document.querySelector("main");
  const on = (target, type, listener) => target.addEventListener(type, listener, { signal: browser.left });
  const token = () => new URL(document.querySelector("form[method=post]").action).searchParams.get("token");

  // Changes only what differs, so that the focus stays and a screen reader hears only the news.
  // A form that was touched and a disclosure that is open are left alone.
  const touched = new WeakSet();
  on(document, "input", (event) => event.target.form && touched.add(event.target.form));
  function patch(old, next) {
    const shown = [...old.childNodes].filter((node) => !node.matches?.("#said, #stopped"));
    const same = (one, other) => one.cloneNode().isEqualNode(other.cloneNode());
    const held = (node) => touched.has(node) || node.open;
    for (const node of [...next.childNodes]) {
      const fits = (one) => (one.open ? node.firstChild?.isEqualNode(one.firstChild) : same(one, node));
      const place = shown.findIndex(fits);
      if (place < 0) {
        old.insertBefore(node, shown[0] ?? null);
        continue;
      }
      shown.splice(0, place).forEach((gone) => gone.remove());
      const kept = shown.shift();
      if (!held(kept) && !kept.isEqualNode(node)) patch(kept, node);
    }
    shown.forEach((gone) => gone.remove());
  }

  // A menu closes with Escape, and when the focus moves on.
  const openMenu = () => main.querySelector("details.more[open]");
  on(document, "keydown", ({ key }) => {
    const menu = openMenu();
    if (key !== "Escape" || !menu) return;
    menu.open = false;
    menu.querySelector("summary").focus();
  });
  on(document, "focusin", ({ target }) => {
    const menu = openMenu();
    if (menu && target !== main && !menu.contains(target)) menu.open = false;
  });

  function warn(parent, id, text) {
    if (document.getElementById(id)) return;
    const note = Object.assign(document.createElement("p"), { id, className: "note bad", textContent: text });
    note.setAttribute("role", "alert");
    parent.prepend(note);
  }

  // The answer to a form can't be fetched again, and a page marked as still has nothing that changes.
  // A screen with lent values names another address, which answers 204 until they are out of date.
  const still = new URL(browser.here).searchParams.has("token") || main.querySelector("[data-still]");
  const source = () => main.querySelector("[data-refresh]")?.dataset.refresh ?? (still ? null : browser.here);
  let [looking, again, leaving] = [false, false, false];
  on(window, "beforeunload", () => {
    leaving = true;
    // A download does not leave the page.
    setTimeout(() => (leaving = false), 10000);
  });

  // The content policy lets no form lead to another site, so an order's screen leaves by its link. The shop's page
  // takes that screen's place in the history.
  function returnToShop() {
    const link = main.querySelector("a[data-leave=now]");
    if (link) location.replace(link.href);
  }
  returnToShop();

  // Goes back to the page that opened Allod, past Allod's own screens. A new tab has none, and then a line says so.
  on(main, "click", ({ target }) => {
    if (!target.closest("[data-back]")) return;
    history.go(-1 - (self.navigation?.currentEntry?.index ?? 0));
    setTimeout(() => main.querySelector("#other-tab")?.removeAttribute("hidden"), 1000);
  });

  // Rows must not move under an open menu, so a newer page waits until it closes. Lent values never wait, since they
  // may have been taken back.
  const lentValues = (root) => [...root.querySelectorAll("[data-refresh] mark")].map((one) => one.textContent).join();
  let [waiting, isPressed] = [null, false];
  // Nor may a button move between a finger's touch and its click, which would lose the tap.
  on(main, "pointerdown", () => (isPressed = true));
  for (const type of ["pointerup", "pointercancel"]) {
    on(window, type, () => setTimeout(() => ((isPressed = false), waiting && show(waiting)), 100));
  }
  function show(page) {
    if ((openMenu() || isPressed) && lentValues(main) === lentValues(page)) {
      waiting = page;
      return;
    }
    waiting = null;
    if (openMenu()) openMenu().open = false;
    patch(main, page.querySelector("main"));
    document.title = page.title;
    document.body.className = page.body.className;
    returnToShop();
  }
  // This event does not bubble.
  main.addEventListener("toggle", () => waiting && show(waiting), { capture: true, signal: browser.left });

  async function look() {
    again = true;
    if (!source() || looking) return;
    looking = true;
    while (again && !browser.left?.aborted) {
      again = false;
      try {
        const answer = await browser.fetch(source(), { headers: { "x-by-itself": "1" } });
        if (leaving || browser.isBusy?.() || browser.left?.aborted) again = true;
        else if (answer.redirected || [205, 403].includes(answer.status)) return browser.replace(answer.url);
        else if (answer.status === 200) show(browser.parse(await answer.text()));
        again ||= Boolean(main.querySelector("[data-wait]"));
      } catch {
        // The stream says it when Allod has stopped.
      }
      await new Promise((done) => setTimeout(done, 500));
    }
    looking = false;
  }

  // A download neither leaves the page nor sends news, so the page looks by itself what it changed.
  on(document, "submit", (event) => {
    if (!event.target.matches("[data-download]")) return;
    for (const seconds of [1, 3, 10, 30]) setTimeout(() => ((leaving = false), look()), seconds * 1000);
  });

  browser.listen(look, (hasStopped) => {
    if (!hasStopped) document.querySelector("#stopped")?.remove();
    else if (!leaving) warn(main, "stopped", main.dataset.stopped);
  });

  // The camera: its pictures go to Allod on this computer, which reads them.
  const camera = document.querySelector("[data-camera]");
  if (camera && navigator.mediaDevices?.getUserMedia) {
    const button = Object.assign(document.createElement("button"), {
      type: "button", className: "second", textContent: camera.dataset.camera
    });
    camera.prepend(button);
    button.addEventListener("click", async () => {
      const video = Object.assign(document.createElement("video"), {
        muted: true, playsInline: true, ariaLabel: button.textContent
      });
      const canvas = document.createElement("canvas");
      try {
        video.srcObject = await navigator.mediaDevices.getUserMedia({
          video: { facingMode: "environment", width: 1280 }
        });
        button.replaceWith(video);
        await video.play();
        while (!browser.left?.aborted) {
          [canvas.width, canvas.height] = [video.videoWidth, video.videoHeight];
          canvas.getContext("2d").drawImage(video, 0, 0);
          const body = await new Promise((done) => canvas.toBlob(done, "image/jpeg", 0.8));
          const answer = await browser.fetch(`/connect/frame?token=${token()}`, {
            method: "POST", body, headers: { "x-by-itself": "1" }
          });
          if (browser.left?.aborted) return;
          if (answer.redirected || !answer.ok) return browser.replace(browser.here);
          if (answer.status === 200) {
            document.querySelector("#text").value = await answer.text();
            return document.querySelector("#text").form.requestSubmit();
          }
          await new Promise((done) => setTimeout(done, 250));
        }
      } catch {
        video.replaceWith(button);
        warn(camera, "no-camera", camera.dataset.failed);
      } finally {
        video.srcObject?.getTracks().forEach((track) => track.stop());
      }
    });
  }
  // A picture of a new company's code is read at once, as the camera's is.
  camera?.querySelector("#photo")?.addEventListener("change", ({ target }) => {
    if (target.files.length && !target.form.elements.moved) target.form.requestSubmit();
  });
  // Links of companies' web sites open here, once the person has said so to the browser.
  if (camera && browser.takesLinks && navigator.registerProtocolHandler) {
    try {
      navigator.registerProtocolHandler("web+allod", `${location.origin}/link?to=%s`);
    } catch {
      /* A browser that has none has the picture. */
    }
  }

  // A text to paste elsewhere. Without a script, or without leave to use the clipboard, it can be selected.
  for (const field of document.querySelectorAll("[data-copy]")) {
    const text = field.querySelector("textarea");
    const button = Object.assign(document.createElement("button"), {
      type: "button", className: "second", textContent: field.dataset.copy, ariaLive: "polite"
    });
    field.append(button);
    button.addEventListener("click", async () => {
      text.select();
      await navigator.clipboard.writeText(text.value);
      button.textContent = field.dataset.copied;
    });
  }

  // A short value to paste into a form elsewhere.
  on(main, "click", async ({ target }) => {
    const button = target.closest("[data-copy-value]");
    if (!button) return;
    await navigator.clipboard.writeText(button.dataset.copyValue);
    button.textContent = button.dataset.copied;
  });

  // A screen to print. Without a script, the browser's own menu does it.
  for (const place of document.querySelectorAll("[data-print]")) {
    const button = Object.assign(document.createElement("button"), {
      type: "button", className: "second", textContent: place.dataset.print
    });
    place.append(button);
    button.addEventListener("click", () => print());
  }

  if (main.querySelector("[data-print-now]")) print();

  // A button that copies in one tap. Its form answers with a screen that has the text. Safari only lets the tap itself
  // begin a write, so the clipboard gets a promise. If that fails, the form leads to that screen as usual.
  on(main, "submit", async (event) => {
    const [form, button] = [event.target, event.submitter];
    if (!button?.dataset.copies || !window.ClipboardItem) return;
    event.preventDefault();
    if (button.ariaDisabled) return;
    button.ariaDisabled = "true";

    const text = browser.fetch(form.action, { method: "POST", body: new URLSearchParams(new FormData(form)) })
      .then(async (answer) => browser.parse(await answer.text()).querySelector("[data-copy] textarea").value)
      .then((value) => new Blob([value], { type: "text/plain" }));
    try {
      await Promise.all([text, navigator.clipboard.write([new ClipboardItem({ "text/plain": text })])]);
    } catch {
      return form.submit();
    }

    // The handover refreshes the screen, which must not take the confirmation away at once.
    const label = button.querySelector("span");
    const before = [...label.childNodes];
    touched.add(form);
    label.replaceChildren(button.dataset.copies);
    setTimeout(() => {
      label.replaceChildren(...before);
      button.ariaDisabled = null;
      touched.delete(form);
    }, 2000);
    look();
  });

  // A file dropped anywhere on the page that takes files.
  const files = document.querySelector("input[type=file][multiple]");
  if (files) {
    on(document, "dragover", (event) => event.preventDefault());
    on(document, "drop", (event) => {
      event.preventDefault();
      if (!event.dataTransfer.files.length) return;
      files.files = event.dataTransfer.files;
      // A form with several buttons waits for the person to choose one.
      if (!files.form.querySelector("button[name]")) files.form.requestSubmit();
    });
  }
}

if (document.querySelector("main#page")) {
  enhance({
    here: location.href,
    // The browser would keep sending links to a demo that has ended.
    takesLinks: !document.querySelector(".demo"),
    fetch: (url, options) => fetch(url, options),
    replace: (url) => (url === location.href ? location.reload() : location.replace(url)),
    parse: (text) => new DOMParser().parseFromString(text, "text/html"),
    // A browser has six connections for all tabs, so only a page that is in sight listens.
    listen(look, stopped) {
      let live;
      // An employee whose login has ended must not keep a screen that never refreshes.
      const refused = async () => {
        look();
        if (!document.querySelector("form[action^='/sign-out']")) return;
        const answer = await fetch("/help", { headers: { "x-by-itself": "1" } });
        if (answer.redirected || [401, 403].includes(answer.status)) location.replace("/");
      };
      const listen = () => {
        live?.close();
        if (document.hidden) return;
        live = new EventSource("/live");
        live.addEventListener("news", look);
        live.onopen = () => (stopped(false), look());
        live.onerror = () => (live.readyState === EventSource.CLOSED ? refused() : stopped(true));
      };
      document.addEventListener("visibilitychange", listen);
      listen();
    }
  });
}
