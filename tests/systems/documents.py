"""The parts of the job with bills, health and mail."""

import contextlib
import email.message
import imaplib
import json
import pathlib
import ssl
import subprocess
import sys
import tempfile
import zipfile

from nodes import eventually

MAILSERVER = [sys.executable, str(pathlib.Path(__file__).resolve().parent.parent / "mailserver.py")]
HERS, ITS = "zoe@post.example", "privacy@belvoir.example"


def bill(reference, total):
    """A PDF that only prints the bill."""
    lines = ["Belvoir Ltd", "Invoice", f"Invoice number {reference}", "Invoice date 2026-03-05", f"Total {total} EUR"]
    drawn = "".join(f"BT /F 10 Tf 40 {800 - 14 * row} Td ({line}) Tj ET\n" for row, line in enumerate(lines))
    font = "/Font<</F<</Type/Font/Subtype/Type1/BaseFont/Helvetica/Encoding/WinAnsiEncoding>>>>"
    objects = [
        "<</Type/Catalog/Pages 2 0 R>>",
        "<</Type/Pages/Kids[3 0 R]/Count 1>>",
        f"<</Type/Page/Parent 2 0 R/MediaBox[0 0 595 842]/Contents 4 0 R/Resources<<{font}>>>>",
        f"<</Length {len(drawn)}>>stream\n{drawn}\nendstream",
    ]
    file, table = "%PDF-1.4\n", "xref\n0 5\n0000000000 65535 f \n"
    for number, content in enumerate(objects, 1):
        table += f"{len(file):010} 00000 n \n"
        file += f"{number} 0 obj\n{content}\nendobj\n"
    return f"{file}{table}trailer<</Size 5/Root 1 0 R>>\nstartxref\n{len(file)}\n%%EOF\n".encode()


def keep_a_bill(person):
    pathlib.Path("facture d’été.pdf").write_bytes(original := bill("B-1", "64.20"))
    person.does("import", "facture d’été.pdf", "--yes")
    [found] = person.does("bill", "list")
    assert (found["reference"], found["amount"]) == ("B-1", "64.20"), found
    person.does("bill", "save", found["document"], "--to", "copie.pdf")
    assert pathlib.Path("copie.pdf").read_bytes() == original
    person.does("export", "--to", "tout.zip")
    with zipfile.ZipFile("tout.zip") as archive:
        assert archive.read("allod.originals/facture d-été.pdf") == original


def keep_steps(person):
    record = (
        '<Record type="HKQuantityTypeIdentifierStepCount" sourceName="{}" unit="count" value="{}" '
        'startDate="2026-03-02 {}:00 +0100" endDate="2026-03-02 {}:00 +0100"/>'
    )
    records = record.format("iPhone", 2000, "09:00", "09:20") + record.format("Watch", 2200, "09:10", "09:30")
    with zipfile.ZipFile("santé.zip", "w", zipfile.ZIP_DEFLATED) as archive:
        archive.writestr("apple_health_export/export.xml", f"<HealthData>{records}</HealthData>")
    person.does("import", "santé.zip", "--yes")
    assert str(person.get("steps/2026-03-02/count")) == "3200"


@contextlib.contextmanager
def provider():
    with tempfile.TemporaryDirectory(prefix="allod-mail-") as folder:
        try:
            yield json.loads(subprocess.check_output([*MAILSERVER, "up", folder, HERS, ITS]))
        finally:
            subprocess.run([*MAILSERVER, "down", folder])


def inbox(server, address):
    imap = imaplib.IMAP4_SSL("localhost", server["imaps"], ssl_context=ssl.create_default_context(cafile=server["ca"]))
    imap.login(address, server["passwords"][address])
    return imap


def deliver(server, subject, headers, file=None):
    mail = email.message.EmailMessage()
    mail["Authentication-Results"] = "mx.post.example; dmarc=pass header.from=belvoir.example"
    for name, value in {"From": f"Belvoir <{ITS}>", "To": HERS, "Subject": subject, **headers}.items():
        mail[name] = value
    mail.set_content("Bonjour.")
    if file:
        mail.add_attachment(file, "application", "pdf", filename="CON:facture?.pdf")
    with inbox(server, HERS) as imap:
        imap.append("INBOX", None, None, mail.as_bytes())


def use_a_mail_account(person):
    with provider() as server:
        pathlib.Path("ca.pem").write_bytes(pathlib.Path(server["ca"]).read_bytes())
        (password := pathlib.Path("password")).touch(0o600)
        password.write_text(server["passwords"][HERS])
        deliver(server, "Votre facture", {"Message-ID": "<1@belvoir.example>"}, bill("B-2", "12.00"))
        servers = "--imap imaps://localhost:{imaps} --smtp smtp://localhost:{submission}".format(**server).split()
        add = ["mail", "add", HERS, *servers, "--password-file", "password", "--yes"]
        assert "certificate" in person.refused(*add).said, "the system does not know this authority"
        person.does(*add, "--ca", "ca.pem")
        person.does("mail", "sync")
        assert {"B-1", "B-2"} == {found["reference"] for found in person.does("bill", "list")}

        person.does("company", "add", "Belvoir privacy", "--email", ITS)
        request = person.does("letter", "write", "Belvoir privacy", "access", "--yes", "--to", "lettres")["request"]
        person.does("letter", "send", request, "--yes")
        with inbox(server, ITS) as imap:
            eventually("the letter", lambda: imap.select()[1] == [b"1"])
            letter = email.message_from_bytes(imap.fetch("1", "(RFC822)")[1][0][1])
        deliver(server, "Re: vos données", {"Message-ID": "<2@belvoir.example>", "In-Reply-To": letter["Message-ID"]})
        person.does("mail", "sync")
        assert "vos données" in person.says("letter", "show", request)
        person.does("mail", "remove", HERS)
