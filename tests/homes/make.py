"""Writes an archive of homes and backups for `older_home.rs` to open: make.py PROGRAM ARCHIVE

Run it once for each release, and name the archive after the version. A published one is never made again.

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
ADDRESS = "contact/me/street contact/me/postcode contact/me/city contact/me/country"
STATEMENT = "Date,Description,Amount,Currency\n" + "".join(
    f"2023-{month}-15,Ondelle,-19.99,EUR\n" for month in ["09", "10", "11", "12"]
)
# A PNG of one grey pixel.
PHOTO = bytes.fromhex(
    "89504e470d0a1a0a0000000d49484452000000010000000108000000003a7e9b55"
    "0000000a49444154789c636800000082008177cd72b60000000049454e44ae426082"
)


def start(home, line, *more):
    command = [PROGRAM, "--home", home, "--json", *line.split(), *more]
    return subprocess.Popen(command, env=ENVIRONMENT, stdout=subprocess.PIPE, text=True)


def run(home, line, *more):
    process = start(home, line, *more)
    output = process.communicate()[0]
    assert process.returncode == 0, (line, output)
    return json.loads(output)


def connect():
    inviting = start("shop", "peer invite --yes")
    invitation = json.loads(inviting.stdout.readline())["invitation"]
    run("alice", f"peer accept {invitation} --yes")
    customer = json.loads(inviting.stdout.readline())["peer"]
    inviting.wait()
    run("shop", f"peer rename {customer} alice")


def lend():
    run("alice", "set contact/me/city=Paris contact/me/email=alice@example.org")
    run("alice", "set contact/me/postcode=75011 contact/me/country=FR", "contact/me/street=12 rue des Lilas")
    run("alice", f"lend shop {ADDRESS} --purpose delivery --yes")
    revoked = run("alice", "lend shop contact/me/email --purpose care --yes")["grant"]
    run("shop", "get contact/me/email --from alice")
    run("alice", f"take-back {revoked} --yes")
    while any(grant["purge"] == "awaited" for grant in run("alice", "loans --given")["items"]):
        time.sleep(0.2)


def fill_household():
    pathlib.Path("statement.csv").write_text(STATEMENT)
    run("alice", "import statement.csv")
    run("alice", "contract correct Ondelle --amount 24.99 --name Internet")
    pathlib.Path("bill.png").write_bytes(PHOTO)
    run("alice", "bill add bill.png --company Plumber --amount 120.50 --due 2024-01-31 --currency EUR")


def fill_shop():
    run("shop", "set note/hours/text=mornings")
    pathlib.Path("sam.password").write_text(run("shop", "admin staff add sam --role serve")["password"])


with tempfile.TemporaryDirectory() as folder, zipfile.ZipFile(ARCHIVE, "w") as archive:
    os.chdir(folder)
    daemons = []
    try:
        for home, kind in [("alice", "person"), ("shop", "company")]:
            phrase = run(home, f"init --name {home} --kind {kind} --no-passphrase")["phrase"]
            pathlib.Path(f"{home}.words").write_text(" ".join(phrase))
            daemons.append(start(home, f"run --listen {LISTEN[home]}"))
            daemons[-1].stdout.readline()
        connect()
        lend()
        fill_household()
        fill_shop()
        for home in LISTEN:
            run(home, f"backup create {home}.backup")
    finally:
        for daemon in daemons:
            daemon.terminate()
            daemon.wait()

    for pattern in ["*.words", "*.password", "*.backup", "*/config.toml", "*/vault", "*/store/**/*"]:
        for file in sorted(pathlib.Path().glob(pattern)):
            if file.is_file():
                archive.writestr(zipfile.ZipInfo(str(file)), file.read_bytes(), zipfile.ZIP_DEFLATED)
