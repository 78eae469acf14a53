#!/usr/bin/env python3
"""Keeps a file equal to what a shop's customers lend. It uses only Python's standard library.

    allod admin system add crm
    allod admin key add crm --system crm --scope feed read:delivery
    ALLOD_GATEWAY=http://127.0.0.1:8470 ALLOD_KEY=allod_… python3 follow_customers.py copy.json
"""

import datetime, http.client, json, os, pathlib, sys, time, urllib.request

FILE = pathlib.Path(sys.argv[1])
copy = json.loads(FILE.read_text()) if FILE.exists() else {"cursor": None, "people": {}}


def call(path, body=None):
    headers = {"Authorization": f"Bearer {os.environ['ALLOD_KEY']}"}
    request = urllib.request.Request(os.environ["ALLOD_GATEWAY"] + path, body and json.dumps(body).encode(), headers)
    with urllib.request.urlopen(request, timeout=30) as response:
        return json.load(response)


def save():
    """Drops what may no longer be read, even while Allod is away, and writes the rest to the disk."""
    now = datetime.datetime.now(datetime.timezone.utc).strftime("%Y-%m-%dT%H:%M:%S.%f")
    readable = lambda lent: [record for record in lent if (record["readable_until"] or "9999") > now]
    copy["people"] = {person: kept for person, lent in copy["people"].items() if (kept := readable(lent))}
    with open(f"{FILE}.new", "w") as file:
        json.dump(copy, file)
        file.flush()
        os.fsync(file.fileno())
    os.replace(file.name, FILE)


def follow():
    page = call("/v1/feed?wait=10" + (f"&after={copy['cursor']}" if copy["cursor"] else ""))
    if page.get("restarted"):  # Allod was restored, and lists everybody again.
        copy["people"] = {}
    for item in page["items"]:
        copy["people"][item["person"]] = call(f"/v1/people/{item['person']}")["lent"]
    copy["cursor"] = page["cursor"]
    save()
    # Only now are customers told that what they took back is gone.
    call("/v1/feed/done", {"cursor": page["cursor"]})


while True:
    try:
        follow()
    except (OSError, http.client.HTTPException) as error:
        print(f"{error}: trying again", file=sys.stderr)
        save()
        time.sleep(2)
