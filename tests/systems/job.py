#!/usr/bin/env python3
"""Does the whole job with one build of Allod as the person, on any system. It needs only Python 3.9.

    tests/systems/job.py [--shop PROGRAM] [--kills N] [--mail] WORD...

The words start the person's program, such as `qemu-aarch64 /path/allod`. The shop runs the same, unless `--shop` names
another. `--mail` adds a mail account, whose server needs Linux, root, Dovecot and Postfix.
"""

import argparse
import contextlib
import json
import os
import pathlib
import random
import shutil
import tempfile
import threading
import time
import zipfile

from documents import keep_a_bill, keep_steps, use_a_mail_account
from nodes import Node, Refused, eventually, step

NAME = "Zoë Müller"
SAMPLES = pathlib.Path(__file__).resolve().parent.parent / "samples"
CITY = "contact/me/city"


def lend_and_take_back(person, shop):
    waiting, invitation = shop.invite()
    accepted = person.does("peer", "accept", invitation, "--yes")
    assert json.loads(waiting.communicate()[0].splitlines()[-1])["words"] == accepted["words"]
    person.does("set", f"contact/me/name={NAME}", f"{CITY}=Besançon", "contact/me/country=France")
    grant = person.does("lend", "shop", CITY, "--purpose", "delivery", "--yes")["grant"]
    eventually("the loan", lambda: shop.get(CITY, NAME) == "Besançon")
    person.does("set", f"{CITY}=Nîmes")
    eventually("the change", lambda: shop.get(CITY, NAME) == "Nîmes")
    person.does("revoke", grant)
    eventually("the purge", lambda: person.does("loans", "show", grant)["purge"] == "confirmed")
    assert shop.refused("get", CITY, "--from", NAME).exit == 5


def bring_in_files(person):
    for sample in ["xlsx/bank.xlsx", "csv/german-latin1.csv"]:
        copy = shutil.copy(SAMPLES / sample, f"relevé de {pathlib.Path(sample).name}")
        assert person.does("import", copy, "--yes")["new"] > 0, sample
    with zipfile.ZipFile("bank.zip", "w", zipfile.ZIP_DEFLATED) as archive:
        archive.write(SAMPLES / "camt053/v8.xml", "2026/v8.xml")
    assert '"new":1' in person.says("import", "bank.zip", "--yes", "--json")
    os.mkdir("Téléchargements")
    person.does("import", "folder", "add", "Téléchargements")
    pathlib.Path("Téléchargements/léa.vcf").write_bytes(b"BEGIN:VCARD\r\nVERSION:4.0\r\nFN:Lea Roux\r\nEND:VCARD\r\n")
    eventually("the collected file", lambda: person.get("contact/lea-roux/name") == "Lea Roux")


def write_a_letter(person):
    person.does("company", "add", "Ondelle: l’eau?", "--email", "privacy@ondelle.example")
    os.mkdir("lettres")
    person.does("letter", "write", "Ondelle: l’eau?", "access", "--yes", "--to", "lettres")
    letters = {file.suffix: file.read_bytes() for file in pathlib.Path("lettres").iterdir()}
    assert letters[".pdf"].startswith(b"%PDF") and NAME.encode() in letters[".txt"], letters.keys()


def survive_kills(person, shop, home, kills):
    """Each kill follows a commit at once, while three commands write. Taking back also replaces the vault."""
    values, revoked, imported, count = {}, [], [], iter(range(10**9))

    def write():
        path, value = f"note/n{next(count)}/text", random.randbytes(600).hex()
        person.does("set", f"{path}={value}")
        values[path] = value

    def lend():
        grant = person.does("lend", "shop", CITY, "--purpose", "delivery", "--yes")["grant"]
        person.does("revoke", grant)
        revoked.append(grant)

    def bring():
        file = pathlib.Path(f"cards{(number := next(count))}.vcf")
        file.write_text("".join(f"BEGIN:VCARD\nVERSION:4.0\nFN:c{number} x{n}\nEND:VCARD\n" for n in range(50)))
        person.does("import", str(file), "--yes")
        imported.append(f"contact/c{number}-x49/name")

    def until_refused(work):
        with contextlib.suppress(Refused):
            while True:
                work()

    for _ in range(kills):
        threads = [threading.Thread(target=until_refused, args=[work]) for work in (write, lend, bring)]
        before, commits = len(values), pathlib.Path(home, "store/commits")
        for thread in threads:
            thread.start()
        eventually("a write", lambda: len(values) > before)
        time.sleep(random.uniform(0, 1.5))
        seen, end = commits.read_bytes(), time.monotonic() + 60
        while commits.read_bytes() == seen:
            assert time.monotonic() < end, "nothing is written"
            time.sleep(0.001)
        person.kill()
        for thread in threads:
            thread.join()
        person.start()
    for path, value in values.items():
        assert person.get(path) == value, path
    for path in imported:
        person.get(path)
    for grant in revoked:
        eventually("the purge", lambda: person.does("loans", "show", grant)["purge"] == "confirmed")
    assert person.does("log", "--verify")["ok"] and shop.does("log", "--verify")["ok"]
    print(f"    {len(values)} values, {len(imported)} imports and {len(revoked)} revocations hold")


def restore(source, program, home):
    """Restores a backup of `source` with another program, and compares their records."""
    source.does("backup", "create", f"{home}.backup")
    with Node(program, home) as copy:
        copy.does("backup", "restore", f"{home}.backup", "--no-passphrase", stdin=source.phrase)
        lines = lambda node: sorted(json.dumps(item) for item in node.does("data", "list", "--limit", "1000"))
        wanted = lines(source)
        # Two nodes with the same keys must not run at once.
        source.stop()
        assert wanted and lines(copy.start()) == wanted
        for number, bill in enumerate(copy.does("bill", "list")):
            copy.does("bill", "save", bill["document"], "--to", f"{home} {number}.pdf")
            assert pathlib.Path(f"{home} {number}.pdf").read_bytes().startswith(b"%PDF")
        copy.stop()


def job(program, shops_program, kills, mail):
    """Runs in an empty working folder."""
    step("the demo")
    Node(program, None).says("demo")
    with Node(program, NAME) as person, Node(shops_program, "shop") as shop:
        person.init(NAME, "person")
        shop.init("shop", "company").does("set", "price/1/net=12.50")
        step("lending and taking back")
        lend_and_take_back(person, shop)
        step("files and a letter")
        bring_in_files(person)
        write_a_letter(person)
        step("a bill and a health export")
        keep_a_bill(person)
        keep_steps(person)
        if mail:
            step("an email account")
            use_a_mail_account(person)
        step(f"{kills} kills")
        survive_kills(person, shop, NAME, kills)
        step("the doctor")
        for check in person.does("doctor")["checks"]:
            assert check["ok"], check
            if check["name"] == "defences":
                print("   ", check["detail"])
        step("backups, each restored by the other program")
        restore(person, shops_program, "her copy")
        restore(shop, program, "its copy")


@contextlib.contextmanager
def empty_folder():
    before, folder = os.getcwd(), tempfile.mkdtemp(prefix="allod-")
    os.chdir(folder)
    try:
        yield pathlib.Path(folder)
    finally:
        os.chdir(before)
        shutil.rmtree(folder, ignore_errors=True)


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--shop")
    parser.add_argument("--kills", type=int, default=30)
    parser.add_argument("--mail", action="store_true")
    parser.add_argument("program", nargs="+")
    given = parser.parse_args()
    words = [*given.program[:-1], os.path.abspath(given.program[-1])]
    shops = [os.path.abspath(given.shop)] if given.shop else words
    with empty_folder():
        job(words, shops, given.kills, given.mail)
    step("all of it holds")
