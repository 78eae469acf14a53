"""Drives nodes from outside, on any system. A program is a list of words, so that it may begin with wine or qemu.

Paths are relative to the working folder, which every system and emulator understands.
"""

import json
import socket
import subprocess
import time

PATIENCE_SECONDS = 60


class Refused(AssertionError):
    def __init__(self, words, done):
        super().__init__(f"{' '.join(words)}: exit {done.returncode}: {done.stderr[-600:]}")
        self.exit, self.said = done.returncode, done.stderr


def eventually(what, check):
    """Repeats `check` until it returns something, and returns that."""
    end, last = time.monotonic() + PATIENCE_SECONDS, None
    while time.monotonic() < end:
        try:
            if last := check():
                return last
        except AssertionError as problem:
            last = problem
        time.sleep(0.1)
    raise AssertionError(f"{what} did not happen; last: {last}")


def step(what):
    print(time.strftime("%H:%M:%S"), what, flush=True)


class Node:
    """A home of `None` is the usual one of its system."""

    def __init__(self, program, home):
        self.words, self.daemon = [*program, *(["--home", home] if home else [])], None
        with socket.socket() as probe:
            probe.bind(("127.0.0.1", 0))
            port = probe.getsockname()[1]
        self.listen = ["--listen", f"/ip4/127.0.0.1/tcp/{port}", "--listen", f"/ip4/127.0.0.1/udp/{port}/quic-v1"]

    def __enter__(self):
        return self

    def __exit__(self, *_):
        if self.daemon:
            self.kill()

    def begin(self, *words, **streams):
        streams = {"stdin": subprocess.DEVNULL, "stdout": subprocess.PIPE, **streams}
        return subprocess.Popen([*self.words, *words], encoding="utf-8", **streams)

    def says(self, *words, stdin=""):
        done = subprocess.run([*self.words, *words], input=stdin, capture_output=True, encoding="utf-8", timeout=600)
        if done.returncode:
            raise Refused(words, done)
        return done.stdout

    def does(self, *words, stdin=""):
        """The last line of its JSON, or the items of a listing."""
        answer = json.loads(self.says(*words, "--json", stdin=stdin).strip().splitlines()[-1])
        return answer.get("items", answer)

    def refused(self, *words):
        try:
            answer = self.does(*words)
        except Refused as refusal:
            return refusal
        raise AssertionError(f"{' '.join(words)} was not refused: {answer}")

    def get(self, path, *peer):
        return self.does("get", path, *(["--from", *peer] if peer else []))[0]["value"]

    def init(self, name, kind):
        self.phrase = " ".join(self.does("init", "--name", name, "--kind", kind, "--no-passphrase")["phrase"])
        return self.start()

    def start(self):
        with open("daemons.log", "ab") as log:
            self.daemon = self.begin("run", "--json", *self.listen, stderr=log)
        ready = self.daemon.stdout.readline()
        assert '"ready":true' in ready, f"it did not start: {open('daemons.log', encoding='utf-8').read()[-1000:]}"
        return self

    def kill(self):
        self.daemon.kill()
        self.daemon.wait()
        self.daemon = None

    def stop(self):
        self.does("stop")
        assert self.daemon.wait(PATIENCE_SECONDS) == 0
        self.daemon = None

    def invite(self):
        """Returns the waiting command, and its invitation."""
        waiting = self.begin("peer", "invite", "--yes", "--json")
        return waiting, json.loads(waiting.stdout.readline())["invitation"]
