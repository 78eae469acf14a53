"""Section 25 of docs/protocol/relay.md: a company's proof of its allowance."""

from primitives import sign, verify_key


def relay_allowance(check, file, _):
    seed = bytes.fromhex(file["seed"])
    signature = sign(seed, b"allod/market/company/1", (20_800).to_bytes(8, "big") + b"https://two.example")
    check.same("a company's proof", f"20800.{verify_key(seed).hex()}.{signature.hex()}", file["allowance_proof"])
