"""Drives the program from outside, by its command line alone."""

import contextlib
import json
import os
import pathlib
import signal
import socket
import subprocess
import time


class Refused(Exception):
    def __init__(self, args, code, error, stderr):
        super().__init__(f"{' '.join(map(str, args))} -> exit {code} {error or stderr[-300:]}")
        self.exit, self.error, self.stderr = code, error or {}, stderr

    @property
    def code(self):
        return self.error.get("code")


def free_port():
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        return probe.getsockname()[1]


class Node:
    def __init__(self, exe, base, name):
        self.exe, self.name, self.home = exe, name, pathlib.Path(base) / name
        port = free_port()
        self.listen = [f"/ip4/127.0.0.1/tcp/{port}", f"/ip4/127.0.0.1/udp/{port}/quic-v1"]
        self.process, self.ready, self.phrase = None, None, None

    def argv(self, *args):
        return [str(self.exe), "--home", str(self.home), *map(str, args)]

    def raw(self, *args, stdin=None, timeout=60):
        return subprocess.run(self.argv(*args), input=stdin, capture_output=True, text=True, timeout=timeout)

    def do(self, *args, stdin=None, timeout=60):
        """The command's JSON answer (of a listing, its items); raises Refused with exit code and error code."""
        done = self.raw(*args, "--json", stdin=stdin, timeout=timeout)
        if done.returncode:
            error = None
            for line in reversed(done.stderr.strip().splitlines()):
                with contextlib.suppress(ValueError, AttributeError):
                    error = json.loads(line).get("error")
                    if error:
                        break
            if error is None:
                with contextlib.suppress(ValueError, AttributeError):
                    error = json.loads(done.stderr).get("error")
            raise Refused(args, done.returncode, error, done.stderr)
        text = done.stdout.strip()
        try:
            answer = json.loads(text)
        except ValueError:
            return [json.loads(line) for line in text.splitlines() if line.strip()]
        return answer["items"] if isinstance(answer, dict) and "items" in answer else answer

    def refused(self, *args, stdin=None):
        try:
            answer = self.do(*args, stdin=stdin)
        except Refused as refusal:
            return refusal
        raise AssertionError(f"{self.name}: {' '.join(map(str, args))} was not refused: {str(answer)[:200]}")

    def init(self, kind=None):
        answer = self.do("init", "--name", self.name, "--no-passphrase", *(["--kind", kind] if kind else []))
        self.phrase = answer["phrase"]
        return self

    def start(self, env=None, wait=30):
        log = open(self.home / "outside.log", "ab")
        self.process = subprocess.Popen(
            self.argv("run", *(part for address in self.listen for part in ("--listen", address)), "--json"),
            stdout=subprocess.PIPE,
            stderr=log,
            text=True,
            env={**os.environ, **(env or {})},
        )
        end = time.time() + wait
        line = self.process.stdout.readline()
        assert line and time.time() < end, f"{self.name} did not start: see {self.home}/outside.log"
        self.ready = json.loads(line)
        assert self.ready.get("ready") is True, line
        return self

    def kill(self):
        self.process.send_signal(signal.SIGKILL)
        self.process.wait()

    def stop(self):
        if self.process and self.process.poll() is None:
            self.process.terminate()
            try:
                self.process.wait(20)
            except subprocess.TimeoutExpired:
                self.kill()

    def get(self, path, peer=None):
        answer = self.do("get", path, *(["--from", peer] if peer else []))
        answer = answer[0] if isinstance(answer, list) else answer
        return answer["value"]


def pair(owner, company):
    """Pairs two running nodes by an invitation. Returns what each calls the other, and the invitation."""
    waiting = subprocess.Popen(owner.argv("peer", "invite", "--yes", "--json"), stdout=subprocess.PIPE, text=True)
    invitation = json.loads(waiting.stdout.readline())["invitation"]
    accepted = company.do("peer", "accept", invitation, "--yes")
    accepted = accepted[-1] if isinstance(accepted, list) else accepted
    rest, _ = waiting.communicate(timeout=30)
    shown = json.loads(rest.strip().splitlines()[-1])
    assert shown["words"] == accepted["words"] and len(shown["words"]) == 6, (shown, accepted)
    assert shown["confirmed"] and accepted["confirmed"]
    return shown["peer"], accepted["peer"], invitation


def eventually(check, seconds=20, every=0.1, what="it"):
    end, last = time.time() + seconds, None
    while time.time() < end:
        try:
            last = check()
            if last:
                return last
        except (Refused, KeyError, IndexError) as problem:
            last = problem
        time.sleep(every)
    raise AssertionError(f"{what} did not happen in {seconds} s; last: {last}")
