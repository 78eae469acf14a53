## Errors.

keys-unauthorized = This call has no key, or its key is unknown or no longer valid.
    .try = send the header "Authorization: Bearer SECRET", with the secret from allod admin key add; after a restore: allod admin review
keys-unknown = No key has the name or id { $name }.
    .try = allod admin key list
keys-bad-name = A key name must be 1 to { $most } bytes long, on one line.
    .try = allod admin key add site --scope connect
keys-bad-scope = { $has-word ->
        [yes] "{ $word }" isn’t a scope.
       *[no] A key needs a scope.
    } The scopes are connect, ask, feed, give, rights, offers, messages, metrics and read:PURPOSE.
    .try = allod admin key add crm --scope feed read:delivery
keys-too-many = You already have { $most } keys. That’s the limit.
    .try = allod admin key remove KEY
system-is-mirror = The name "mirror" is reserved for the copy in PostgreSQL, which has its own commands and no keys.
    .try = allod admin mirror --help
gateway-no-person = No customer has the id { $id }.
    .try = the full "person" value from GET /v1/people, which starts with c-
give-empty = There’s nothing to give: the record has no values.
    .try = again with at least one value
give-taken = { $record } already exists, and is about someone else or no one. Nothing was changed.
    .try = a different id, or see who it’s about: allod data list { $record }
give-refused = { $peer } has refused records of the kind { $kind }. Nothing was changed.
    .try = if they have changed their mind: allod lend { $peer } '{ $kind }/*/NAME' --purpose service --mode give
give-own-details = { $record } is for your company’s own details, and can’t be given this way. Nothing was changed.
    .try = an id other than “me”
node-gateway-address = "{ $address }" isn’t an address with a port.
    .try = allod run --gateway 127.0.0.1:8400
node-gateway-port = The gateway can’t listen on { $address }: { $why }.
    .try = the same command with another port or address
node-gateway-needs-tls = The gateway at { $address } needs both a certificate and its key. They’re only optional on 127.0.0.1 or [::1].
    .try = the same command with --tls-cert FILE --tls-key FILE, or with tls_cert and tls_key under [gateway] in config.toml
node-gateway-tls = { $fault ->
        [certificate] { $path } doesn’t contain a certificate in PEM format.
        [key] { $path } doesn’t contain a private key in PEM format.
       *[other] The key in { $path } doesn’t match the certificate, or is a type that Allod can’t use.
    }
    .try = give the certificate with its chain as --tls-cert, and its key, without a passphrase, as --tls-key
node-gateway-no-route = The gateway has nothing at { $path }.
    .try = GET /v1/openapi.json
node-gateway-away = { $cause ->
        [locked] Allod is locked, so it can’t check keys or respond.
        [busy] Allod is handling too many calls right now.
        [relocation-under-way] Allod is moving to another computer.
       *[other] Allod is stopping.
    }
    .try = { $cause ->
        [locked] allod unlock, then call again
       *[other] again in a few seconds
    }
node-gateway-shard-away = { $cause ->
        [down] No Allod is serving shard { $shard } right now, so its customers can’t be reached.
        [no-gateway] The Allod serving shard { $shard } has no gateway, so this one can’t pass calls to it.
        [certificate] The server at the address for shard { $shard } doesn’t have that shard’s certificate, so nothing was sent there.
        [in-doubt] Shard { $shard } received the call but didn’t respond. It may have processed it.
        [unknown] The database isn’t responding, so this Allod can’t tell which one is serving.
       *[other] Shard { $shard } isn’t responding at its gateway address.
    }
    .try = { $cause ->
        [no-gateway] start it with: allod run --gateway HOST:PORT
        [certificate] check the address it announces to its standbys: allod run --gateway-announce HOST:PORT
        [no-answer] again in a few seconds, then check the address it announces to its standbys: allod run --gateway-announce HOST:PORT
       *[other] again in a few seconds
    }
node-gateway-lacks-scope = This key doesn’t have the scope { $scope }.
    .try = allod admin key add NAME --scope { $scope }
node-gateway-needs-system = Only a key that belongs to a system can make this call.
    .try = allod admin system add NAME, then: allod admin key add NAME --system NAME --scope SCOPE
node-gateway-call-reused = This Idempotency-Key was already used for another request.
    .try = a new Idempotency-Key, or exactly the same method, path and body as the first time
node-gateway-call-under-way = The first call with this Idempotency-Key is still under way.
    .try = repeat the call after the seconds in Retry-After
node-gateway-call-answer-lost = The first call with this Idempotency-Key made its change, but its response was lost. It wasn’t carried out again.
    .try = treat the call as done; with a new Idempotency-Key it would be carried out a second time
node-gateway-call-outdated = Something about this customer has changed since the first call with this Idempotency-Key, so its values aren’t handed out again.
    .try = a new Idempotency-Key, which tells the customer that they were handed over again
node-gateway-call-too-many = Allod has no room to remember another call from this key. Nothing was changed.
    .try = again later, since each call is remembered for 24 hours
system-no-webhook = { $name } has no webhook, so there’s no secret to replace.
    .try = allod admin system webhook { $name } --url https://crm.example/allod
node-gateway-bad-webhook = A webhook URL must start with https:// and be no longer than 2,048 bytes.
    .try = allod admin system add crm --webhook https://crm.example/allod
node-gateway-private-webhook = Webhooks can only go to public https:// addresses, unless the private_webhooks setting allows others.
    .try = set private_webhooks = true under [gateway] in config.toml, then restart Allod
systems-webhook-failing = Not reachable
gateway-label = Gateway
gateway-runs = Your programs call { $url }
help-run-gateway = For a company: let its programs call this address using a key [default: as in config.toml]
help-run-gateway-announce = Where standbys reach this gateway [default: where it listens, or this machine’s address]
help-run-tls-cert = The gateway’s certificate with its chain, as PEM; required unless it’s on 127.0.0.1
help-run-tls-key = The private key for that certificate, as PEM
