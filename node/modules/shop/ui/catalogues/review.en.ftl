## Output.

review-none = Nothing is waiting for your review.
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
review-gifts = Invoices, and anything else you give or lend customers, are on hold. If you took something back after the backup and the customer was offline, take it back again.
    .try = allod admin review --approve { $id }
review-all = Remove what shouldn’t come back, then approve the rest at once: allod admin review --approve { $id }
review-erasures = If a customer had you delete their data after the newest backup that Allod could find, that data is back. Delete it again, using your own records.
review-phones = Customers who use a phone only come back when they next open Allod.
review-back = Customers who are back since the restore: { $back } of { $count }.
review-restore-publish-codes = Printed codes work again once the new file is on { $site }. Reprint any that you made before you verified that website.
    .try = allod admin domain > allod.json, then publish that file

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
