"""Writes the archive of a store with two shards, for `older_home/two_shards.rs` to open.

    make_shards.py PROGRAM postgres ARCHIVE

PROGRAM must be one that could still add a shard. `shop` serves shard 0 and `alice`, and `second`
serves shard 1 and `ben`. Each of the two lends a city and has an open order. `carol` is not
connected yet. The company has a mirror, a login, a connector that has read the whole feed, and a
printed code without a relay, which `second` made.

It needs what `make.py` needs.
"""

import http.client
import json
import time
import zipfile
from pathlib import Path
from typing import Any

from make import CLOCK_SHIFT_SECONDS, Story, eventually, main, write_private

NODES = {"alice": "shop", "ben": "second"}
CITIES = {"alice": "Arles", "ben": "Brest", "carol": "Caen"}


class TwoShards(Story):
    def call_gateway(self, method: str, path: str, body: Any = None) -> Any:
        connection = http.client.HTTPConnection(self.expected["gateways"]["shop"])
        headers = {"authorization": f"Bearer {self.expected['key']}"}
        connection.request(method, path, body and json.dumps(body), headers)
        response = connection.getresponse()
        if response.status != 200:
            raise RuntimeError(f"{path}: {response.read()!r}")
        return json.load(response)

    def add_shard(self) -> None:
        self.run("second", "admin store join --url-file database.url --secret-file store.secret --shard new")
        self.expected["gateways"] = {"shop": f"{self.host}:8400", "second": f"{self.host}:8410"}

        settings = Path("second/config.toml")
        listen = f'listen = ["/ip4/{self.host}/tcp/4010"]'
        lines = [listen if line.startswith("listen =") else line for line in settings.read_text().splitlines()]
        lines += ["[gateway]", f'address = "{self.expected["gateways"]["second"]}"']
        settings.write_text("\n".join(lines) + "\n")
        self.start("second")
        for node in NODES.values():
            self.wait_for(node, "admin domain", "tcp/4010")
            self.wait_for(node, "admin domain", "tcp/4001")

    def open_checkout(self) -> None:
        self.run("shop", f"relay add {self.relay} --yes")
        self.run("shop", "admin app https://app.example")
        checkout = self.run("shop", "checkout set https://shop.example/checkout --to checkout")
        Path(".well-known/allod.json").write_text(checkout["files"][0]["text"])
        self.expected["checkout"] = checkout["link"]

    def make_person(self, name: str) -> None:
        self.init(name, "--no-passphrase")
        self.start(name)
        self.run(name, f"relay add {self.relay} --yes")
        self.run(name, f"set contact/me/name={name} contact/me/street='8 rue Haute' contact/me/postcode=69003")
        self.run(name, f"set contact/me/city={CITIES[name]} contact/me/country=FR")

    def serve_customer(self, name: str, node: str) -> None:
        inviting = self.spawn(node, "peer invite --yes")
        self.run(name, f"peer accept {self.next_answer(inviting)['invitation']} --yes")
        inviting.wait()
        self.run(name, "lend shop contact/me/city --purpose delivery --yes")
        self.wait_for(node, f"get contact/me/city --from {name}", CITIES[name])

        parcel = self.run(name, f"peer accept '{self.expected['checkout']}' --lend --yes")["parcel"]
        self.wait_for(node, f"parcel {parcel} --order {name}-1", CITIES[name])
        self.expected[name] = {"id": self.run(node, f"peer show {name}")["id"], "parcel": parcel}

    def follow_feed(self) -> None:
        self.run("shop", "admin system add crm")
        self.expected["key"] = self.run("shop", "admin key add crm --system crm --scope feed read:delivery")["secret"]
        page = self.call_gateway("GET", "/v1/feed")
        while page["items"]:
            page = self.call_gateway("GET", f"/v1/feed?wait=5&after={page['cursor']}")
        self.call_gateway("POST", "/v1/feed/done", {"cursor": page["cursor"]})
        self.expected["cursor"] = page["cursor"]

    def tell(self) -> None:
        self.start_servers()
        self.stop("proxied-relay", "removed-relay")
        self.init("shop", "--kind company --no-passphrase")
        self.start("shop")
        self.publish_domain()
        self.move_shop_into_postgres()
        self.add_shard()

        code = self.run("second", "code add --ask contact/me/city --purpose delivery")
        assert code["shards"] == [0, 1], code
        self.expected["code"] = code["code"]
        self.open_checkout()
        for name in CITIES:
            self.make_person(name)
        for name, node in NODES.items():
            self.serve_customer(name, node)

        write_private("sam.password", self.run("shop", "admin staff add sam --role serve")["password"])
        self.follow_feed()
        eventually("the mirror is current", lambda: self.run("shop", "admin mirror")["state"] == "current")
        self.stop(*self.processes)
        self.expected["made_at_seconds"] = int(time.time()) + CLOCK_SHIFT_SECONDS
        self.expected["relay_answers"] = {}

    def write_archive(self) -> None:
        files = self.kept_files()
        files |= {str(file): file.read_bytes() for file in sorted(Path("second").iterdir()) if file.is_file()}

        # The test's web server reads these names.
        files["web.pem"], files["web.key"] = files.pop("server.pem"), files.pop("server.key")
        files["root.pem"] = Path("root.pem").read_bytes()
        files["www/.well-known/allod.json"] = Path(".well-known/allod.json").read_bytes()
        files["expected.json"] = json.dumps(self.expected, indent=1).encode()

        with zipfile.ZipFile(self.archive, "x") as archive:
            for name, content in files.items():
                archive.writestr(zipfile.ZipInfo(name), content, zipfile.ZIP_DEFLATED, 9)


if __name__ == "__main__":
    main(TwoShards)
