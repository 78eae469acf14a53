// Keeps the app's files, so that it starts without its host. It sees no screen and no value.
//
// A new version is fetched whole and checked beside the old one. It takes over once no tab shows the old one.
"use strict";

const CACHE = "VERSION";
// The path of each file, and its SHA-256 in hex.
const FILES = {};

const base64 = (hex) => btoa(String.fromCharCode(...hex.match(/../g).map((byte) => parseInt(byte, 16))));

addEventListener("install", (event) => {
  const requests = Object.entries(FILES).map(([path, sum]) => {
    const integrity = `sha256-${base64(sum)}`;
    // The files in a version's folder never change, so what the browser has just downloaded is good.
    return new Request(path, { integrity, cache: path.startsWith(CACHE) ? "force-cache" : "reload" });
  });
  event.waitUntil(caches.open(CACHE).then((cache) => cache.addAll(requests)));
});

addEventListener("activate", (event) => {
  // The cache "push" holds the texts of notifications.
  const older = (names) => names.filter((name) => ![CACHE, "push"].includes(name)).map((name) => caches.delete(name));
  event.waitUntil(caches.keys().then((names) => Promise.all(older(names))).then(() => clients.claim()));
});

addEventListener("fetch", (event) => {
  const url = new URL(event.request.url);
  const path = url.pathname === "/" || url.pathname === "/index.html" ? "./" : url.pathname.slice(1);
  if (url.origin !== location.origin || !(path in FILES)) return;
  event.respondWith(caches.match(path, { cacheName: CACHE }).then((kept) => kept ?? fetch(event.request)));
});
