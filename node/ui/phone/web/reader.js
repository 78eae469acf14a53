// The worker that reads QR codes. It has no keys, and the shell ends it if it fails or takes too long.
import load, { read } from "./qr.js";

const loaded = load();
onmessage = async ({ data }) => {
  try {
    await loaded;
    postMessage({ text: read(data) ?? null });
  } catch {
    postMessage({ hasFailed: true });
  }
};
