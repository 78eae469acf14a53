#!/usr/bin/env python3
"""Installs the MSI under Wine for a user whose name has a space and an accent, and uses it with a shop on Linux.

    tests/systems/wine.py INSTALLER SHOP

`cargo xtask long windows` builds both, and sets the variables for Wine.
"""

import json
import os
import pathlib
import shutil
import subprocess
import sys
import uuid

from browser import Browser
from job import CITY, NAME, SAMPLES, empty_folder, job
from nodes import Node, eventually, step

PASSPHRASE = "quatre mots à moi"
RUN = r"HKCU\Software\Microsoft\Windows\CurrentVersion\Run"


def wine(*words, check=True):
    # A node that is started holds no pipe of ours, but Wine's own services would.
    with open("wine.log", "w+b") as log:
        subprocess.run(["wine", *words], stdin=subprocess.DEVNULL, stdout=log, stderr=log, check=check, timeout=600)
        log.seek(0)
        return log.read().decode(errors="replace")


def start_wine_anew():
    """Without a server that stays, each command would start and end all of Wine."""
    for option in ["-k", "-w", "-p"]:
        subprocess.run(["wineserver", option], stderr=subprocess.DEVNULL)
    wine("wineboot", "-i")


def opened():
    """Where the browser is sent next."""
    file = pathlib.Path("opened")
    link = eventually("the browser's start", lambda: file.exists() and file.read_text().strip())
    file.unlink()
    return link


def first_visit(browser):
    browser.follow("[value=en]")
    browser.follow("[value=person]")
    browser.fill("#name", NAME)
    browser.follow()
    browser.fill("#p1", PASSPHRASE)
    browser.fill("#p2", PASSPHRASE)
    browser.follow()
    words = browser.texts(".words li")
    browser.follow()
    for number in [label.split()[-1] for label in browser.texts("label")]:
        browser.fill(f"#w{number}", words[int(number) - 1])
    browser.follow()
    browser.follow("main a[href='/first/details']")
    browser.find("#country")
    browser.run("document.querySelector('#country').value = 'FR'")
    for field, text in [("street", "3 rue Mégevand"), ("postcode", "25000"), ("city", "Besançon")]:
        browser.fill(f"#{field}", text)
    browser.follow()
    browser.find("a[href='/connect']")


def lend_on_the_page(browser, shop, launcher):
    waiting, invitation = shop.invite()
    # Windows would run the line that the installer has registered for links. Wine looks only among the machine's.
    registered = wine("reg", "query", r"HKCU\Software\Classes\web+allod\shell\open\command", "/ve")
    assert r'\Programs\Allod\allodw.exe" open -- "%1"' in registered, registered
    wine(str(launcher), "open", "--", f"web+allod:{invitation}")
    browser.go(opened())
    browser.follow()
    words = browser.texts(".words li")
    browser.follow("[value=yes]")
    assert json.loads(waiting.communicate()[0].splitlines()[-1])["words"] == words
    shop.does("ask", NAME, CITY, "--purpose", "delivery", "--reason", "To bring you your lamp.")
    browser.follow("a.brand")
    browser.follow("#todo .button")
    browser.follow("#lend")
    eventually("the loan", lambda: shop.get(CITY, NAME) == "Besançon")
    browser.go("/companies/shop")
    browser.follow("a[href$=city]")
    browser.follow()
    eventually("the revocation", lambda: shop.refused("get", CITY, "--from", NAME).exit == 5)
    browser.go("/import")
    browser.fill("input[type=file]", str(SAMPLES / "camt053/v8.xml"))
    browser.follow()


def ask_as_assistant(browser, person):
    browser.go("/assistants")
    browser.click("#here")
    browser.fill("#pass", PASSPHRASE)
    browser.follow()
    server = json.loads(browser.texts("pre.code")[0])["mcpServers"]["allod"]
    assistant = Node(["wine", server["command"]], None).begin(*server["args"], stdin=subprocess.PIPE)

    def call(number, method, **parameters):
        request = {"jsonrpc": "2.0", "id": number, "method": method, "params": parameters}
        print(json.dumps(request), file=assistant.stdin, flush=True)
        return json.loads(assistant.stdout.readline())["result"]

    call(1, "initialize", protocolVersion="2025-11-25", capabilities={}, clientInfo={"name": "test", "version": "1"})
    print('{"jsonrpc":"2.0","method":"notifications/initialized"}', file=assistant.stdin, flush=True)
    assert "Besançon" not in str(call(2, "tools/call", name="read", arguments={"fields": [CITY]}))
    call(3, "tools/call", name="ask", arguments={"fields": [CITY], "reason": "To find a bakery."})
    assert "passphrase" in person.refused("get", CITY).said
    browser.go("/")
    browser.follow("a[href^='/asks/']")
    browser.fill("#pass", PASSPHRASE)
    browser.follow()
    assert "Besançon" in str(call(4, "tools/call", name="read", arguments={"fields": [CITY]}))
    assistant.communicate()


def type_as_on_windows(person):
    """No shell expands patterns there, and PowerShell needs quotes around an address."""
    os.mkdir("Mes cartes")
    pathlib.Path("Mes cartes/max.vcf").write_text("BEGIN:VCARD\nVERSION:4.0\nFN:Max Roux\nEND:VCARD\n")
    assert person.refused("import", r"Mes cartes\*.csv", "--yes").exit == 4
    assert person.does("import", r"Mes cartes\*", "--yes")["new"] == 1
    assert "On Windows, a file" in person.says("import", "folder", "add", "Mes cartes")
    refusal = json.loads(person.refused("mail", "add", "zoe@nowhere.invalid", "--yes").said.splitlines()[-1])
    assert 'add "zoe@nowhere.invalid" ' in refusal["error"]["try"], refusal


def newer(installer):
    """The same installer as the next version."""
    copy = shutil.copy(installer, "newer.msi")
    new_code = lambda: "{" + str(uuid.uuid4()).upper() + "}"
    change = f"UPDATE Property SET Value = '{new_code()}' WHERE Property = 'ProductCode'"
    summary = ["Allod", "The Allod project", "x64;1033", new_code()]
    subprocess.run(["msibuild", copy, "-q", change, "-s", *summary], check=True)
    return copy


def main(folder, installer, shops_program):
    user = folder / "wine/drive_c/users" / NAME
    programs, home = user / "AppData/Local/Programs/Allod", user / "AppData/Local/allod"
    entry = user / "AppData/Roaming/Microsoft/Windows/Start Menu/Programs/Allod.lnk"
    program = ["wine", str(programs / "allod.exe")]
    person = Node(program, None)
    step("the installer")
    wine("msiexec", "/i", shutil.copy(installer, "allod.msi"), "/qn")
    assert "Programs\\Allod" in wine("reg", "query", r"HKCU\Environment", "/v", "Path")
    job(program, shops_program, kills=30, mail=True)
    # A kill leaves a process that Wine had only begun to start, and that would keep the program's file open.
    start_wine_anew()
    step("the page, from the Start menu on")
    with Browser() as browser, Node(shops_program, "page shop") as shop:
        wine("start", "/unix", str(entry))
        browser.go(opened())
        first_visit(browser)
        lend_on_the_page(browser, shop.init("shop", "company"), programs / "allodw.exe")
        eventually("the upload", lambda: person.does("data", "list", "transaction"))
        type_as_on_windows(person)
        assert home.stat().st_mode & 0o007 == 0, "Wine shows Everyone as these bits"
        assert "allodw.exe" in wine("reg", "query", RUN, "/v", "allod")
        step("an update")
        wine("msiexec", "/i", newer(installer), "/qn")
        assert person.refused("status").exit == 3
        # Wine does not set UPGRADINGPRODUCTCODE, so there an update ends the start at login too.
        assert "It’s running now" in wine(program[1], "service", "install")
        wine("start", "/unix", str(entry))
        browser.go(opened())
        browser.fill("input[type=password]", PASSPHRASE)
        browser.follow()
        assert person.get(CITY) == "Besançon"
        step("an assistant")
        ask_as_assistant(browser, person)
    step("the removal")
    wine("msiexec", "/x", "newer.msi", "/qn")
    assert not programs.exists(), list(programs.iterdir())
    assert not entry.exists() and (home / "vault").exists()
    assert not (home / "control.sock").exists() and "allod" not in wine("reg", "query", RUN, check=False)


if __name__ == "__main__":
    installer, shops_program = map(os.path.abspath, sys.argv[1:])
    with empty_folder() as folder:
        # Wine hands links to xdg-open, and names its user after the variable USER.
        opener = folder / "xdg-open"
        opener.write_text(f'#!/bin/sh\necho "$1" > "{folder}/opening" && mv "{folder}/opening" "{folder}/opened"\n')
        opener.chmod(0o755)
        os.environ.update(WINEPREFIX=str(folder / "wine"), USER=NAME, LC_ALL="C.UTF-8")
        os.environ["PATH"] = f"{folder}:{os.environ['PATH']}"
        os.environ.pop("SSH_CONNECTION", None)
        (folder / "wine").mkdir()
        try:
            start_wine_anew()
            main(folder, installer, [shops_program])
        finally:
            subprocess.run(["wineserver", "-k"])
    step("all of it holds")
