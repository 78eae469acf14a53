"""Section 7.7 of docs/protocol/connections.md: announcements on the local network."""

import ipaddress

from primitives import Refused, derive, sha256, sign, verifies, verify_key
from sealing import aad, sealed_with, u32, u64, unseal

SEALED_AS = "allod/pairing-message/1"
SIGNED_AS = b"allod/announcement/1"


def _fingerprint(company_key):
    return sha256(b"allod/code/company/1", company_key)[:16]


def _bound_to(case):
    host = ipaddress.ip_address(case["host"]).packed
    return aad(b"announcement", u32(len(host)), host)


def _read(key, company, case):
    """The statement of the first entry that counts. `company` is None if a person is sought."""
    bound_to = _bound_to(case)
    for entry in case["entries"][:4]:
        try:
            plain = unseal(key, SEALED_AS, bound_to, bytes.fromhex(entry), "none")
        except Refused:
            continue
        statement, proof = plain[:28], plain[28:]
        if len(plain) != 124 or abs(int.from_bytes(statement[:8], "little") - case["now"]) > 600_000:
            continue
        if company is None:
            is_genuine = proof == bytes(96)
        else:
            is_genuine = _fingerprint(proof[:32]) == company and verifies(proof[:32], SIGNED_AS, bound_to + statement, proof[32:])
        if is_genuine:
            return statement
    return None


def protocol_announcements(check, file, _):
    seed = bytes.fromhex(file["company_seed"])
    psk = bytes.fromhex(file["restore_psk"])
    company = _fingerprint(verify_key(seed))
    keys = {"company": sha256(b"allod/announcement/company/1", company),
            "inviter": derive(psk, b"allod/announcement/person/1\1"),
            "scanner": derive(psk, b"allod/announcement/person/1\2")}
    listener = file["listener"]
    ports = listener["tcp_port"].to_bytes(2, "little") + listener["quic_port"].to_bytes(2, "little")
    statement = u64(file["at"]) + ports + bytes.fromhex(listener["key_hash"])

    drawn = bytes([file["random_byte"]]) * 32
    for case in file["cases"][:2]:
        bound_to = _bound_to(case)
        proof = verify_key(seed) + sign(seed, SIGNED_AS, bound_to + statement) if case["sought"] == "company" else bytes(96)
        entry = sealed_with(drawn, keys[case["sought"]], SEALED_AS, bound_to, statement + proof, "none")
        filler = sealed_with(drawn, drawn, SEALED_AS, bound_to, statement + bytes(96), "none")
        check.same(case["name"], [one.hex() for one in sorted([entry] + [filler] * 3)], case["entries"])

    for case in file["cases"]:
        read = _read(keys[case["sought"]], company if case["sought"] == "company" else None, case)
        check.same(case["name"], {statement: "taken", None: "dropped"}[read], case["outcome"])
