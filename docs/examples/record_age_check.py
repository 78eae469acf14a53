#!/usr/bin/env python3
"""Records in Allod what your own wallet verifier found. It uses only Python's standard library.

    ALLOD_GATEWAY=http://127.0.0.1:8470 ALLOD_KEY=allod_… python3 record_age_check.py PERSON < result.json

The key needs the scope `give`. The result looks like {"verified": true, "claims": {"age_over_18": true}, "issuer": "…"}:
adapt `fields_of` to your verifier. Fetch it from the verifier on your server, and never take it from the browser.
PERSON is the `c-` id of the customer who was signed in when you began this verification.
"""

import datetime
import json
import os
import sys
import urllib.request


def fields_of(result):
    """The result alone, or None if nothing was proven. The proof itself is never sent to Allod."""
    over_18 = (result.get("claims") or {}).get("age_over_18")
    if result.get("verified") is not True or not isinstance(over_18, bool):
        return None
    issuer = str(result.get("issuer", "")).encode()[:128].decode(errors="ignore")
    return {"over_18": over_18, "how": "wallet", "issuer": issuer, "on": datetime.date.today().isoformat()}


def record(person, fields):
    url = f"{os.environ['ALLOD_GATEWAY'].rstrip('/')}/v1/people/{person}/records/check/{person}.wallet.{fields['on']}"
    headers = {"Authorization": f"Bearer {os.environ['ALLOD_KEY']}", "Content-Type": "application/json"}
    urllib.request.urlopen(urllib.request.Request(url, json.dumps({"fields": fields}).encode(), headers, method="PUT"))


if __name__ == "__main__":
    fields = fields_of(json.load(sys.stdin))
    if fields is None:
        sys.exit("The verifier did not prove an age, so nothing was recorded.")
    record(sys.argv[1], fields)
