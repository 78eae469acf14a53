## A company's customers.

customers-quoted = “{ $name }”

customers-did-joined = connected with you
customers-did-lent = lent you their { $things }
customers-did-moved = has a new address
customers-did-changed = changed their { $things }
customers-did-removed = removed their { $things }
customers-did-took-back = took back their { $things }
customers-did-left = is no longer connected


downloads-too-many = You have { $most } downloads that you haven’t confirmed are gone, so you can’t download any more.
    .try = allod customer download list
downloads-nobody = No connected customers match, so there’s nothing to download.
    .try = allod customer list

customers-did-returned = scanned again
customers-short-number = No. { $number }
customers-shared-number = Shared number
