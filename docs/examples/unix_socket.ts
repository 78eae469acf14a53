// Lets a client from OpenAPI Generator's `typescript-fetch` call a node's control socket.
//
//     const ana = new Configuration({ fetchApi: fetchOver("ana/control.sock") });
import { request } from "node:http";
import { Readable } from "node:stream";

/** A `fetch` that sends each request to this Unix socket, whatever host its URL names. */
export function fetchOver(socketPath: string): typeof fetch {
  return (url, init = {}) =>
    new Promise((resolve, reject) => {
      const options = {
        socketPath,
        method: init.method,
        headers: init.headers as Record<string, string>,
        signal: init.signal ?? undefined,
      };
      const call = request(String(url), options, (answer) => {
        const body = Readable.toWeb(answer) as ReadableStream;
        const headers = answer.headers as Record<string, string>;
        resolve(new Response(body, { status: answer.statusCode, headers }));
      });
      call.on("error", reject).end(init.body);
    });
}
