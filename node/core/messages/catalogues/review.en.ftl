## Errors.

review-unknown = Nothing called { $id } is waiting for your review.
    .try = allod admin review
review-first = Since the restore, no one has confirmed which systems hold customers’ data, so this reply could leave some out.
    .try = allod admin review
review-gifts-first = Invoices are on hold until the restore has been reviewed.
    .try = allod admin review

## Output.

review-none = Nothing is waiting for your review.
review-waits = The restore needs your review. Until then, keys, counter codes, invoices or confirmations of deletion are on hold.
    .try = allod admin review
review-systems = Customers won’t be told their data has been removed until you confirm which systems keep copies. { $count ->
        [0] The backup doesn’t list any.
       *[other] The backup lists these: { $systems }.
    } Add any that are missing with allod admin system add or allod admin mirror set. Webhooks wait too.
    .try = once the list is complete: allod admin review --approve { $id }
review-key = The key { $name } ({ $scopes }) is turned off, because you may have removed it after the backup.
    .try = allod admin review --approve { $id }, or allod admin key remove { $id }
review-login = The login of { $name } is turned off, because you may have removed it after the backup. Signing in also needs allod admin staff open again.
    .try = allod admin review --approve { $id }, or allod admin staff remove { $name }
review-code = The counter code ({ $made }) is turned off, because you may have withdrawn it after the backup.
    .try = allod admin review --approve { $id }, or allod code remove { $id }
review-old-codes = The relay { $relay } hasn’t turned off your old signs yet. Until it does, a customer can lend through one, and you never get that loan. Allod keeps trying.
    .try = allod relay list; if the relay responds, ask its operator to update it, and take your old signs down
review-gifts = Invoices, and anything else you give or lend customers, are on hold. If you took something back after the backup and the customer was offline, take it back again.
    .try = allod admin review --approve { $id }
review-all = Remove what shouldn’t come back, then approve the rest at once: allod admin review --approve { $id }
review-erasures = If a customer had you delete their data after the newest backup that Allod could find, that data is back. Delete it again, using your own records.
review-phones = Customers who use a phone only come back when they next open Allod.
review-back = Customers who are back since the restore: { $back } of { $count }.
review-restore-lost = Customers who joined after that date need to connect again. Later messages and invoices are no longer here, though customers keep theirs, so don’t reuse an invoice number.
review-restore-off = Invoices are on hold until your review. So are your keys ({ $keys }), counter codes ({ $codes }) and logins ({ $logins }). Create newer ones again.
review-restore-gateway = The gateway will listen on { $address }, as before.
review-restore-no-certificate = The gateway is off, because a backup doesn’t include its certificate and key.
    .try = put them where { $file } says, and remove the # before “address” there
review-restore-trial = If you’re only testing the backup, stop here and remove this folder. Start it only if the old Allod has stopped for good: customers who hear from both need six words from you before they believe this one.
review-restore-next = What to do next:
    {"  "}allod start           starts Allod in the background.
    {"  "}allod admin review    lists what is on hold, and how many customers are back.
review-restore-site = Customers lend you nothing, and your printed codes don’t work, until you publish your new keys on { $site }. Once Allod is running, this prints the file to publish: allod admin domain
review-restore-no-site = You have no verified website, so each customer has to confirm your restore in their Allod. Tell them that you restored a backup, since Allod asks them that.
review-restore-publish-codes = Printed codes work again once the new file is on { $site }. Reprint any that you made before you verified that website.
    .try = allod admin domain > allod.json, then publish that file
review-restore-print-codes = The counter codes you printed no longer work, because a backup doesn’t hold their key. Print them again after your review.
    .try = allod code list, then allod code show ID --png code.png

## The page.

review-title = Review what was restored
review-why = Until you do, customers aren’t told that their details are gone.
review-held = On hold until you approve
review-done = Everything has been reviewed
review-page-systems = Systems that keep copies of customers’ data
review-page-systems-how = { $count ->
        [0] The backup doesn’t list any.
       *[other] The backup lists { $systems }.
    } If you connected a database or another program after the backup, reconnect it first.
review-page-complete = Confirm list
review-page-key-how = It allows: { $scopes }. If you removed it after the backup, remove it again.
review-page-login-how = Login. Remove it if they left or got a new password since. Then reopen the page to employees in Settings.
review-page-code = Counter code ({ $made })
review-page-code-how = Remove it if you withdrew it after the backup. Otherwise print it again: an old sign has stopped working, unless it names your verified website.
review-page-mirror = Your database’s mirror
review-page-gifts = Invoices, and what you lend customers
review-page-gifts-how = First take back again whatever you took back since. Continue after your last invoice number: reusing one changes that customer’s invoice.
review-page-all-how = First remove what shouldn’t come back, and reconnect missing systems.
review-page-all = Approve all
review-page-back = Customers back since the restore: { $back } of { $count }
review-back-soon = Your new key is published. After your review, those who had verified your website are back within minutes of being online. The others have to confirm you themselves.
review-back-later = After your review, a customer is back once they confirm your restore in their Allod. Tell them that you restored a backup.
review-back-by-hand = If a customer has also restored a backup, you confirm them on their page, and they lend again.
review-publish = Publish your new key on your website
review-publish-why = Until then, customers lend you nothing
review-page-turn-on = Turn on
review-page-codes-off = Some codes are off since the restore.
review-page-approved = Approved.

## Help.

help-admin-review = List what is waiting for your review after a restore, and how many customers are back
help-admin-review-approve = Turn this key, code or login back on; also takes systems, gifts or all
