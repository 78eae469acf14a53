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
systems-webhook-move = Enter a new address
systems-webhook-address = Address, starting with https://
systems-webhook-address-how = Waiting notifications go there too. It isn’t shown again, as it may hold a secret.
systems-webhook-renew = Replace the secret
systems-webhook-renew-how = For 24 hours, each webhook is signed with both the new secret and the previous one.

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
