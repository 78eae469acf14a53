// Installs the app, and subscribes it to the pushes of relays.
//
// A worker's registration takes one relay's key. So each relay has a scope of its own, and gets another endpoint.

const SCOPES = "/push/";
// The cache from which push.js reads its texts.
const TEXTS = "push";

const canNotify = Boolean(self.PushManager && self.Notification);
// The browser's offer to install the app, until it is used.
let installer = null;
let wasInstalled = false;
// Ends when she has answered the browser's question about notifications.
let permission = Promise.resolve();

async function scopeOf(relay) {
  const hash = new Uint8Array(await crypto.subtle.digest("SHA-256", new TextEncoder().encode(relay)));
  const name = Array.from(hash.subarray(0, 12), (byte) => byte.toString(16).padStart(2, "0")).join("");
  return `${location.origin}${SCOPES}${name}/`;
}

function activated(registration) {
  return new Promise((done, fail) => {
    if (registration.active) return done();
    const worker = registration.installing ?? registration.waiting;
    worker.onstatechange = () => {
      if (registration.active) done();
      else if (worker.state === "redundant") fail(new Error("the worker did not start"));
    };
  });
}

// Gives the relay's endpoint. A relay that has lost its disk has a new key, which needs a new subscription.
async function subscribe(request) {
  const { relay, key, ...texts } = JSON.parse(request);
  const scope = await scopeOf(relay);
  const registration = await navigator.serviceWorker.register("/push.js", { scope });
  await activated(registration);
  await (await caches.open(TEXTS)).put(scope, new Response(JSON.stringify(texts)));

  const bytes = Uint8Array.from(atob(key.replaceAll("-", "+").replaceAll("_", "/")), (letter) => letter.charCodeAt(0));
  const old = await registration.pushManager.getSubscription();
  if (old && String(new Uint8Array(old.options.applicationServerKey)) === String(bytes)) return old.endpoint;
  await old?.unsubscribe();
  return (await registration.pushManager.subscribe({ userVisibleOnly: true, applicationServerKey: bytes })).endpoint;
}

// Ends the subscriptions of all other relays, so that none of them can wake the phone, whatever it remembers.
async function keepSubscriptions(relays) {
  const kept = await Promise.all(relays.map(scopeOf));
  for (const registration of await navigator.serviceWorker.getRegistrations()) {
    const { scope } = registration;
    if (!scope.startsWith(location.origin + SCOPES) || kept.includes(scope)) continue;
    await (await registration.pushManager?.getSubscription())?.unsubscribe();
    await (await caches.open(TEXTS)).delete(scope);
    await registration.unregister();
  }
}

// An app that runs out of sight collects its news itself, so no relay would push.
async function announce(body) {
  if (!document.hidden) return;
  const registrations = await navigator.serviceWorker.getRegistrations();
  const registration = registrations.find(({ scope }) => scope.startsWith(location.origin + SCOPES));
  await registration?.showNotification("Allod", { body, icon: "/icon.png", tag: "allod", renotify: true });
}

// Listens for the browser's offer and for the two buttons that need a tap of their own. `onChange` is called when
// `describe` has changed. Gives the functions that the shell needs.
export function device(onChange) {
  addEventListener("beforeinstallprompt", (event) => {
    // The offer comes after her first loan, and not while she reads a request.
    event.preventDefault();
    installer = event;
    onChange();
  });
  addEventListener("appinstalled", () => {
    wasInstalled = true;
    onChange();
  });
  document.addEventListener("click", ({ target }) => {
    if (target.closest?.("[data-notify]")) permission = Notification.requestPermission();
    if (target.closest?.("[data-install]") && installer) {
      installer.prompt().finally(onChange);
      installer = null;
    }
  });

  return {
    calls: { subscribe, keep_subscriptions: keepSubscriptions, announce, permission: () => permission },
    describe: () => ({
      is_installed: wasInstalled || navigator.standalone === true || matchMedia("(display-mode: standalone)").matches,
      is_iphone_app: navigator.standalone === true && navigator.maxTouchPoints > 0,
      can_install: Boolean(installer),
      permission: canNotify ? Notification.permission : "unsupported"
    })
  };
}
