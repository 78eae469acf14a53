"""Section 36 of docs/protocol/checkout.md: parcel codes, states and pages."""

import re

from primitives import sha256

ALPHABET = "0123456789ABCDEFGHJKMNPQRSTVWXYZ"


def _with_check(digits):
    weighted = (2 * digit if place % 2 == 0 else digit for place, digit in enumerate(reversed(digits)))
    check = -sum(value // 32 + value % 32 for value in weighted) % 32
    text = "".join(ALPHABET[digit] for digit in [*digits, check])
    return f"{text[:4]}-{text[4:8]}-{text[8:]}"


def parcel_code(tag, grant):
    bits = int.from_bytes(sha256(b"allod/parcel/1", tag, grant)[:7], "big") >> 1
    return _with_check([bits >> 5 * place & 31 for place in range(10, -1, -1)])


def _read_code(text):
    text = re.sub(r"[\s-]", "", text).upper()
    if len(text) == 17:
        text = text.removeprefix("ALLOD")
    text = text.translate(str.maketrans("ILO", "110"))
    if len(text) != 12 or not set(text) <= set(ALPHABET):
        return "malformed"

    code = _with_check([ALPHABET.index(letter) for letter in text[:11]])
    return code if code[-1] == text[-1] else "mistyped"


def _state(link):
    found = re.search(r"&checkout=([A-Za-z0-9_-]*)", link)
    return found[1] if found and 16 <= len(found[1]) <= 64 else None


def _is_page(page, domain):
    found = re.fullmatch(r"https://([^/?:]*)(?::([0-9]+))?([/?][A-Za-z0-9._~:/?\[\]@!$&'()*+,;=%-]*)?", page)
    return bool(found) and found[1].lower() == domain and int(found[2] or 443) < 65_536 and len(page) <= 1_024


def protocol_checkout(check, file, _):
    for case in file["codes"]:
        check.same("a parcel code", parcel_code(bytes.fromhex(case["tag"]), bytes.fromhex(case["grant"])), case["code"])
    for case in file["typed"]:
        check.same(case["text"], _read_code(case["text"]), case["outcome"])
    for case in file["links"]:
        check.same(case["link"], _state(case["link"]), case["state"])
    for case in file["pages"]:
        check.same(case["page"], _is_page(case["page"], file["domain"]), case["is_valid"])
