## Errors.

review-unknown = Nothing called { $id } is waiting for your review.
    .try = allod admin review
review-first = Since the restore, no one has confirmed which systems hold customers’ data, so this reply could leave some out.
    .try = allod admin review
review-gifts-first = Invoices are on hold until the restore has been reviewed.
    .try = allod admin review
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
review-restore-print-codes = The counter codes you printed no longer work, because a backup doesn’t hold their key. Print them again after your review.
    .try = allod code list, then allod code show ID --png code.png
