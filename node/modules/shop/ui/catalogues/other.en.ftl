address-other-for-carrier = This customer lent another address for { $name }. Its label may differ from the one shown here.
# A company’s own records of its customers, beside what they lend.

customers-column-record = Your record
customers-unconnected = Not connected
customers-in-allod = In Allod: { $name }
downloads-form-connected = Customers who have never connected aren’t in the file.
label-withdraw = Withdraw
relays-lost-title = Lost messages
relays-lost-relay = Relay
relays-lost-lead = These customers may have taken their details back. Don’t use those details until you hear from them.
relays-check-silent = A relay isn’t responding
relays-check-lost = A relay has lost messages
relays-check-single = Add a second relay
relays-check-codes = Print a new counter code
relays-check-certificate = Check the gateway’s certificate
restore-key-why = After you restore a backup, each customer has to confirm it’s you. A site you verified beforehand does that for all of them.
restore-key-missing = This file has a new key that confirms your restore, and Allod hasn’t seen it on your website yet. Publish it in place of the old file to get your customers back, then check: allod admin domain
restore-key-upload = Your restore changed this file. Upload it again to get your customers back.
restore-key-old-file = { $site } still has the file from before your restore. Upload the new one. If you just did, your web host may need a few minutes.
restore-key-published = Your website confirms your restore. Customers who are online are back within ten minutes, and the others when they open Allod. Anyone who hadn’t verified this website before has to confirm you themselves.
secret-page-title = To enter again
secret-page-enter = Enter it
secret-page-mirror = Needs its URL again. Deletions wait until then.
secret-page-mirror-how = If your old Allod has stopped for good, put the URL in a file and type: allod admin mirror set --url-file FILE
secret-page-proxy = Not contacted until you re-enter its proxy’s password
secret-page-mail = Not read until you re-enter its password
secret-page-webhook = Not notified until you re-enter its webhook’s address
secret-page-webhook-how = Backups don’t hold its address or secret. Enter the address again to get a new secret.
page-settings-firm = Your company
## Starting, stopping and restarting a node on a computer.

starting-title = Allod is still reading your customers.
starting-today = Until it is done, things that need your attention may be missing here. Your customers and programs are already being served.
starting-table = Until it is done, customers may be missing from this list and from the search.
