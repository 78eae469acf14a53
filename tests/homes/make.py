"""Writes the archive of homes and backups that `older_home.rs` opens: make.py PROGRAM ARCHIVE

It needs libfaketime. The nodes run in 2024, so that every test finds them long unused, whatever today's date is.
"""

import glob
import json
import os
import pathlib
import subprocess
import sys
import tempfile
import time
import zipfile

PROGRAM, ARCHIVE = map(os.path.abspath, sys.argv[1:])
LISTEN = {"alice": "/ip4/127.5.0.1/tcp/4002", "shop": "/ip4/127.5.0.1/tcp/4001"}
ENVIRONMENT = {
    "LD_PRELOAD": glob.glob("/usr/lib/*/faketime/libfaketimeMT.so.1")[0],
    "FAKETIME": str(1_704_110_400 - int(time.time())),
    "FAKETIME_DONT_FAKE_MONOTONIC": "1",
}


def start(home, line):
    command = [PROGRAM, "--home", home, "--json", *line.split()]
    return subprocess.Popen(command, env=ENVIRONMENT, stdout=subprocess.PIPE, text=True)


def run(home, line):
    process = start(home, line)
    output = process.communicate()[0]
    assert process.returncode == 0, (line, output)
    return json.loads(output)


def fill():
    inviting = start("shop", "invite --yes")
    invitation = json.loads(inviting.stdout.readline())["invitation"]
    run("alice", f"accept {invitation} --yes")
    customer = json.loads(inviting.stdout.readline())["peer"]
    inviting.wait()
    run("shop", f"peers rename {customer} alice")

    run("shop", "set note/hours/text=mornings")
    run("alice", "set contact/me/city=Paris contact/me/email=alice@example.org")
    run("alice", "grant shop contact/me/city --purpose care --yes")
    revoked = run("alice", "grant shop contact/me/email --purpose care --yes")["grant"]
    run("shop", "get contact/me/email --from alice")
    run("alice", f"revoke {revoked} --yes")
    while any(grant["purge"] == "awaited" for grant in run("alice", "grants --given")["items"]):
        time.sleep(0.2)


with tempfile.TemporaryDirectory() as folder, zipfile.ZipFile(ARCHIVE, "w") as archive:
    os.chdir(folder)
    daemons = []
    try:
        for home, kind in [("alice", "person"), ("shop", "vendor")]:
            phrase = run(home, f"init --name {home} --kind {kind} --no-passphrase")["phrase"]
            pathlib.Path(f"{home}.words").write_text(" ".join(phrase))
            daemons.append(start(home, f"run --listen {LISTEN[home]}"))
            daemons[-1].stdout.readline()
        fill()
        for home in LISTEN:
            run(home, f"backup {home}.backup")
    finally:
        for daemon in daemons:
            daemon.terminate()
            daemon.wait()

    for pattern in ["*.words", "*.backup", "*/config.toml", "*/vault", "*/store/**/*"]:
        for file in sorted(pathlib.Path().glob(pattern)):
            if file.is_file():
                archive.writestr(zipfile.ZipInfo(str(file)), file.read_bytes(), zipfile.ZIP_DEFLATED)
