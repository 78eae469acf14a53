// Shows a notification for each push of one relay. A push is empty, and this worker never opens the home.
"use strict";

// A relay's clock may be a little ahead of the phone's.
const CLOCK_SKEW_S = 300;

// Every push must show a notification, or an iPhone ends the subscription. So this works without its texts too.
async function notify() {
  const stored = caches.match(registration.scope, { cacheName: "push" });
  const { news, reminder, remind_at_s } = await stored.then((answer) => answer.json()).catch(() => ({}));
  const isReminder = remind_at_s && Date.now() / 1000 > remind_at_s - CLOCK_SKEW_S;
  const body = isReminder ? reminder : news;
  await registration.showNotification("Allod", { body, icon: "/icon.png", tag: "allod", renotify: true });
}

// A second tab would take the home over from the first.
async function openApp() {
  const [tab] = await clients.matchAll({ type: "window", includeUncontrolled: true });
  await (tab?.focus() ?? clients.openWindow("/"));
}

addEventListener("install", () => skipWaiting());
addEventListener("push", (event) => event.waitUntil(notify()));
addEventListener("notificationclick", (event) => {
  event.notification.close();
  event.waitUntil(openApp());
});
