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
demo-customer-failed = The made-up customer couldn’t be started: { $why }.
    .try = allod demo

## Output.

keys-none = There are no keys. To create one: allod admin key add NAME --scope SCOPE
keys-added = This is the secret for key { $key }. Save it now, because Allod can’t show it again:
keys-added-where = Send it to { $url } as "Authorization: Bearer SECRET".
keys-added-nowhere = Allod is running without its gateway, so the key can’t be used yet.
    .try = restart it with: allod run --gateway 127.0.0.1:8400
keys-removed = The key { $key } ({ $name }) no longer works.
keys-column-key = Key
keys-column-name = Name
keys-column-scopes = Scopes
systems-none = No systems are registered. If a program keeps copies of what customers lend: allod admin system add NAME
systems-added = From now on, a customer who takes something back will only be told it’s been removed once { $name } has confirmed this.
    .try = allod admin key add { $name } --system { $name } --scope feed read:delivery
systems-added-secret = This secret signs its webhooks. Save it now, because Allod won’t show it again:
systems-remove-ask = Has { $name } removed all its copies? Its keys will stop working, and customers will be told that what they took back has been removed.
systems-removed = { $name } has been removed, and its keys no longer work. Nothing is waiting for it any more.
systems-column-system = System
systems-column-behind = People not confirmed
systems-column-rights = Replies to requests
systems-column-webhook = Webhook
systems-yes = yes
systems-no = no
systems-webhook-redirects = failing: it redirects ({ $status }); use the final address
systems-webhook-missing = not in the backup: allod admin system webhook { $name } --url URL
systems-webhook-fails = failing: { $status ->
    [0] no answer
   *[other] it answers { $status }
 }
systems-webhook-moved = { $name } is now notified at the address you entered.
systems-webhook-overlap = For the next 24 hours, until { $until }, each webhook is also signed with the previous secret. Give your program the new one before then.
systems-title = Webhooks
systems-webhook-failed = { $status ->
    [0] The last notification got no answer.
   *[other] The last notification was answered with status { $status }.
 } Allod keeps trying.
systems-webhook-failing = Not reachable
systems-webhook-move = Enter a new address
systems-webhook-address = Address, starting with https://
systems-webhook-address-how = Waiting notifications go there too. It isn’t shown again, as it may hold a secret.
systems-webhook-renew = Replace the secret
systems-webhook-renew-how = For 24 hours, each webhook is signed with both the new secret and the previous one.
gateway-label = Gateway
gateway-runs = Your programs call { $url }
demo-customer-runs =
    { $name } is a made-up customer, and has confirmed these words: { $words }
    To see your requests: allod --home { $home } request list
    To lend what you asked: allod --home { $home } request answer ASK --yes
    To stop: allod --home { $home } stop

## Help.

help-admin-key = Manage the API keys with which your programs call the gateway
help-admin-key-list = List the keys that your programs use to call the gateway
help-admin-key-add = Create a key and show its secret once
help-admin-key-add-name = What you want to call the key
help-admin-key-add-scope = What it may do: connect, ask, feed, give, rights, offers, messages, metrics, or read:PURPOSE; you can list several
help-admin-key-add-system = The system that keeps what this key reads, as named in allod admin system list
help-admin-key-remove = Revoke a key immediately
help-admin-key-remove-key = Its name, its id, or the first few characters of its id
help-admin-system = Register your programs that keep copies of lent details
help-admin-system-list = List your programs that keep copies, and how up to date each one is
help-admin-system-add = Register a program that keeps copies; customers then only get confirmation once it has removed what they took back
help-admin-system-add-name = What you want to call it: letters and digits, with - _ or . between them
help-admin-system-add-rights = It must also supply its part of every reply to a customer’s request
help-admin-system-add-webhook = Notify it at this URL when something changes
help-admin-system-webhook = Change the address or the secret of a system’s webhook, without losing a notification
help-admin-system-webhook-name = Its name in allod admin system list
help-admin-system-webhook-url = Notify it at this URL from now on
help-admin-system-webhook-new-secret = Create a new secret; the previous one also signs for 24 hours
help-admin-system-remove = Remove a system and its keys, which declares that its copies are gone
help-admin-system-remove-name = Its name in allod admin system list
help-run-gateway = For a company: let its programs call this address using a key [default: as in config.toml]
help-run-gateway-announce = Where standbys reach this gateway [default: where it listens, or this machine’s address]
help-run-tls-cert = The gateway’s certificate with its chain, as PEM; required unless it’s on 127.0.0.1
help-run-tls-key = The private key for that certificate, as PEM
help-demo-customer = Start a made-up customer who accepts your invitation and keeps running
help-demo-customer-invitation = Your invitation, which starts with ALLOD:
