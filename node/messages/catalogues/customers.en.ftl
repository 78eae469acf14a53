## A company's customers.

customers-quoted = “{ $name }”

customers-did-joined = connected with you
customers-did-lent = lent you their { $things }
customers-did-moved = has a new address
customers-did-changed = changed their { $things }
customers-did-removed = removed their { $things }
customers-did-took-back = took back their { $things }
customers-did-left = is no longer connected

customers-see = See your customers

downloads-too-many = You have { $most } downloads that you haven’t confirmed are gone, so you can’t download any more.
    .try = allod customer download list
downloads-nobody = No connected customers match, so there’s nothing to download.
    .try = allod customer list

## A company with several shards. The page calls them groups, except where the reader has to tell the operator.

shards-missing = { $count ->
        [one] Shard { $shards } isn’t responding, so its
       *[other] Shards { $shards } aren’t responding, so their
    } customers are left out.
page-shards-missing = Some customers are missing here
page-shards-operator = If this continues, tell whoever runs your Allod that { $count ->
        [0] the database isn’t responding.
        [one] group { $shards } isn’t responding.
       *[other] groups { $shards } aren’t responding.
    }
page-shards-incomplete = Some information can’t be shown right now
page-shards-away = This can’t be shown right now
page-shards-away-why = The computer that looks after some of your customers isn’t responding. Try again in a minute.
page-shards-away-unsure = If you were changing something, it may or may not have been saved. Check again when it’s back.
page-shards-groups = Customer groups
page-shards-group = Group { $shard }
page-shards-records = Your customers are kept in several groups, and each group has its own records. These are the records for group { $shard }.
page-shards-asks = Only group { $shard } is listed here.
page-shards-copy = This only covers group { $shard } of your customers. Every other group has its own, on that group’s computer.
page-shards-request = This customer is in group { $shard }, and Allod has only checked that group’s records. If you imported records about them into another group, you’ll need to deal with those yourself.
customers-did-returned = scanned again
customers-short-number = No. { $number }
customers-shared-number = Shared number
