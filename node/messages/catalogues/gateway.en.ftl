## Errors.

keys-unauthorized = This call has no key, or one that is unknown or has ended.
    .try = send the header "Authorization: Bearer SECRET", with the secret from allod keys add; after a restore: allod review
keys-unknown = No key has the name or id { $name }.
    .try = allod keys
keys-bad-name = The name of a key has from 1 to { $most } bytes, on one line.
    .try = allod keys add site --scope connect
keys-bad-scope = { $has-word ->
        [yes] "{ $word }" is not a scope.
       *[no] A key needs a scope.
    } There are connect, ask, feed, give, rights, offers, metrics and read:PURPOSE.
    .try = allod keys add crm --scope feed read:delivery
keys-too-many = There are already { $most } keys, and there can't be more.
    .try = allod keys remove KEY
system-is-mirror = The name "mirror" belongs to the copy in PostgreSQL, which has its own commands and no keys.
    .try = allod mirror --help
gateway-no-person = No customer has the id { $id }.
    .try = the whole "person" of GET /v1/people, which begins with c-
give-empty = There is nothing to give: the record has no values.
    .try = the same with at least one value
give-taken = { $record } exists already, and is about somebody else or about nobody. Nothing was changed.
    .try = another id, or see whom it is about: allod list { $record }
give-refused = { $peer } has refused records of the kind { $kind }. Nothing was changed.
    .try = if they have changed their mind: allod grant { $peer } '{ $kind }/*/NAME' --purpose service --mode give
give-own-details = { $record } is for your company’s own details, and can’t be given this way. Nothing was changed.
    .try = another id than “me”
node-company-conflict = Another shard changed { $sort ->
        [record] { $item }
        [system] the system { $item }
        [key] this key
        [domain] the domain
        [mirror] the mirror
       *[other] the same thing
    } first, so your change of it does not count.
    .try = look at how it is now, and repeat your change if you still want it
node-company-not-shared = This shard does not know the company's keys and systems yet, because shard 0 has not run since its move.
    .try = on a machine of shard 0: allod run
node-company-unread = The database did not give what the company's shards share. Nothing was changed.
    .try = repeat this when the database answers; to see why it does not: allod doctor
node-company-unconfirmed = The change is made on this shard, but the database has not confirmed it for the others. Allod keeps trying.
    .try = when the database answers, look whether the change holds; to see why it does not: allod doctor
node-gateway-address = "{ $address }" is not an address with a port.
    .try = allod run --gateway 127.0.0.1:8400
node-gateway-port = The gateway can't listen at { $address }: { $why }.
    .try = the same with another port or address
node-gateway-needs-tls = The gateway at { $address } needs both a certificate and its key. It can do without them only on 127.0.0.1 or [::1].
    .try = the same with --tls-cert FILE --tls-key FILE, or with tls_cert and tls_key under [gateway] in config.toml
node-gateway-tls = { $fault ->
        [certificate] { $path } holds no certificate in the PEM format.
        [key] { $path } holds no private key in the PEM format.
       *[other] The key in { $path } does not belong to the certificate, or is of a type that Allod can't use.
    }
    .try = give the certificate with its chain as --tls-cert, and its key, without a passphrase, as --tls-key
node-gateway-no-route = The gateway has nothing at { $path }.
    .try = GET /v1/openapi.json
node-gateway-away = { $cause ->
        [locked] Allod is locked, so it can neither check a key nor answer.
        [busy] Allod has too many calls right now.
       *[other] Allod is stopping.
    }
    .try = { $cause ->
        [locked] allod unlock, then call again
       *[other] again in a few seconds
    }
node-gateway-shard-away = { $cause ->
        [down] Shard { $shard } is not running, so its customers can't be reached.
        [no-gateway] Shard { $shard } runs without a gateway, so the other shards can't reach its customers.
        [certificate] What answers at the address of shard { $shard } does not have its certificate, so nothing was sent there.
        [in-doubt] Shard { $shard } got the call and did not answer. It may have carried it out.
        [unknown] The database does not answer, so Allod can't tell which shards are running.
       *[other] Shard { $shard } does not answer at the address of its gateway.
    }
    .try = { $cause ->
        [no-gateway] start it with: allod run --gateway HOST:PORT
        [certificate] check the address that it gives the others: allod run --gateway-announce HOST:PORT
        [no-answer] again in a few seconds, then check the address that it gives the others: allod run --gateway-announce HOST:PORT
       *[other] again in a few seconds
    }
node-gateway-lacks-scope = This key does not have the scope { $scope }.
    .try = allod keys add NAME --scope { $scope }
node-gateway-needs-system = Only a key that belongs to a system can make this call.
    .try = allod systems add NAME, then: allod keys add NAME --system NAME --scope SCOPE
node-gateway-bad-webhook = The address of a webhook begins with https:// and has at most 2,048 bytes.
    .try = allod systems add crm --webhook https://crm.example/allod
node-gateway-private-webhook = A webhook goes only to a public https:// address, unless the setting private_webhooks allows others.
    .try = write private_webhooks = true under [gateway] in config.toml, and start Allod again
demo-customer-failed = The made-up customer could not be started: { $why }.
    .try = allod demo

## Output.

keys-none = There is no key. To make one: allod keys add NAME --scope SCOPE
keys-added = This is the secret of the key { $key }. Keep it now, since Allod can't show it again:
keys-added-where = Send it to { $url } as "Authorization: Bearer SECRET".
keys-added-nowhere = Allod runs without its gateway, so the key can't be used yet.
    .try = start it again with: allod run --gateway 127.0.0.1:8400
keys-removed = The key { $key } ({ $name }) no longer works.
keys-column-key = Key
keys-column-name = Name
keys-column-scopes = Scopes
systems-none = No system is registered. If a program keeps copies of what customers lend: allod systems add NAME
systems-added = From now on, a customer who takes something back hears that it was dropped only after { $name } has confirmed it.
    .try = allod keys add { $name } --system { $name } --scope feed read:delivery
systems-added-secret = This secret signs its webhooks. Keep it now, since Allod won't show it again:
systems-remove-ask = Does { $name } hold no copy any more? Its keys will end, and customers will hear that what they took back was dropped.
systems-removed = { $name } is removed, and its keys no longer work. Nothing waits for it any more.
systems-column-system = System
systems-column-behind = People not confirmed
systems-column-rights = Answers requests
systems-column-webhook = Webhook
systems-yes = yes
systems-no = no
gateway-label = Gateway
gateway-runs = Your programs call { $url }
demo-customer-runs =
    { $name } is a made-up customer, and has confirmed these words: { $words }
    To see your requests: allod --home { $home } asks
    To lend what you asked: allod --home { $home } answer ASK --yes
    To stop: allod --home { $home } stop

## Help.

help-keys = For a company: lists the keys with which its programs call the gateway
help-keys-add = Makes a key, and shows its secret once
help-keys-add-name = What you want to call the key
help-keys-add-scope = What it may do: connect, ask, feed, give, rights, offers, metrics, or read:PURPOSE; several can follow
help-keys-add-system = The system that keeps what this key reads, by its name in allod systems
help-keys-remove = Ends a key at once
help-keys-remove-key = Its name, its id, or the first letters of its id
help-systems = For a company: lists its programs that keep copies, and how far each has come
help-systems-add = Registers such a program; customers then wait until it has dropped what they took back
help-systems-add-name = What you want to call it: letters and digits, with - _ or . between them
help-systems-add-rights = It also owes a part of every answer to a customer's request
help-systems-add-webhook = Tell it at this address when something changed
help-systems-remove = Removes a system and its keys, which declares that its copies are gone
help-systems-remove-name = Its name in allod systems
help-run-gateway = For a company: let its programs call at this address, with a key [default: as in config.toml]
help-run-gateway-announce = Where the company's other shards reach this gateway [default: where it listens, or this machine's address]
help-run-tls-cert = The gateway's certificate with its chain, as PEM; needed unless it is on 127.0.0.1
help-run-tls-key = The private key of that certificate, as PEM
help-demo-customer = Starts a made-up customer who accepts your invitation and keeps running
help-demo-customer-invitation = Your invitation, which begins with ALLOD:
