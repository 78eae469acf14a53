"""Serves the working folder under a strict Content-Security-Policy, and notes each request in ../requests.

The script is sent without an encoding.
"""
import http.server

POLICY = "default-src 'none'; script-src 'self'; form-action 'self'; require-trusted-types-for 'script'"


class Handler(http.server.SimpleHTTPRequestHandler):
    def end_headers(self):
        self.send_header("Content-Security-Policy", POLICY)
        super().end_headers()

    def log_request(self, *_):
        with open("../requests", "a") as requests:
            print(self.command, self.path, file=requests)


server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler)
print(server.server_port, flush=True)
server.serve_forever()
