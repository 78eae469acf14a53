
## A company's customers.

help-customers = Lists a company’s customers, searches them, or saves them for a spreadsheet
help-customers-search = Part of a name or customer number. With --purpose, also whole words of what they lend
help-customers-purpose = Show what is lent for this purpose. Each value counts as a use, and its customer is told
help-customers-csv = Save the table in this new file. The download is recorded, and can’t be taken back
help-downloads = Lists the files that customers were saved in, and which of them you have to delete
help-downloads-gone = Says that a file and all its copies are gone
help-downloads-gone-download = The id of the download, such as d-27znhewh

customers-empty = No customer has connected yet.
customers-empty-search = No name or customer number fits. To search what customers lend, add --purpose.
customers-empty-purpose = Nobody who lends for this purpose fits.
customers-unchecked = { $name } (not checked)
customers-column-id = Id
customers-column-name = Customer
customers-column-self-named = Name not checked
customers-column-number = Customer number
customers-column-since = Since
customers-column-connected = Connected
customers-column-lends = Lends
customers-column-last = Last change
customers-column-rest = Other things
customers-as-of = as of
customers-file-stem = customers
customers-file-stem-incomplete = customers-incomplete

customers-title = { $count ->
        [0] No customer has connected yet
        [one] One customer
       *[other] { $count } customers
    }
customers-lending = { $count ->
        [0] Nobody lends you anything for this
        [one] One customer lends for this
       *[other] { $count } customers lend for this
    }
customers-found = { $count ->
        [0] No customer with “{ $words }”
        [one] One customer with “{ $words }”
       *[other] { $count } customers with “{ $words }”
    }
customers-none-how = Put your code on the counter or in a letter. Whoever scans it appears here.
customers-search = Name, number or city
customers-purpose = Show values, for this purpose
customers-no-purpose = Show no values
customers-show = Show
customers-name-a-purpose = Only names and customer numbers were searched. To search what customers lend, such as a city, choose what you need it for.
customers-whole-words = In what customers lend, only whole words are found: “Lyon”, but not “Ly”.
customers-counted = What is marked is lent to you. Showing it counts as one use, and each of these customers is told.
customers-uncounted = No lent value is shown, so nothing counts as a use.
customers-quoted = “{ $name }”
customers-quoted-means = A name in quotation marks is what a customer calls themselves. Nobody has checked it.
customers-self-named = calls themselves this
customers-number = No. { $number }
customers-closed = no longer connected
customers-frozen = nothing can be shared at present
customers-nothing = lends nothing
customers-more = others

customers-did-joined = connected with you
customers-did-lent = lent you their { $things }
customers-did-moved = has a new address
customers-did-changed = changed their { $things }
customers-did-removed = removed their { $things }
customers-did-took-back = took back their { $things }
customers-did-left = is no longer connected
customers-deeds = What customers did
customers-deeds-kept = The last 200 things. Several of one kind by one customer may stand as one.
customers-deeds-more = See earlier ones

customers-today = { $count ->
        [0] Nothing needs you.
        [one] One thing needs you.
       *[other] { $count } things need you.
    }
customers-welcome = Welcome, { $name }. Now let your customers connect.
customers-welcome-lead = They lend you what you need, and keep it up to date. Leave this computer on, so that they can reach it.
customers-way-code = Make your counter code
customers-way-code-how = Print it for the counter or a letter. Whoever scans it is connected, and is asked for what you need.
customers-way-list = Bring in your customer list
customers-way-list-how = It stays on this computer. You link its rows to the customers who connect.
customers-counts = { $count ->
        [one] One customer is connected.
       *[other] { $count } customers are connected.
    } { $lending ->
        [0] Nobody lends you anything.
        [one] One lends you something.
       *[other] { $lending } lend you something.
    }
customers-see = See your customers
customers-unreachable = Only this computer can reach your Allod, so no customer can connect from elsewhere. Check its network.
customers-request = { $who } waits for your answer
customers-request-due = A request about their data. Answer by { $day }.
customers-request-late = A request about their data. The answer was due on { $day }.
customers-request-notice = A customer waits for your answer
customers-request-new = A customer has sent a request about their data
customers-request-new-how = Today shows by when you have to answer.
customers-requests-all = See all { $count } requests
customers-propose = { $count ->
        [one] One customer proposes
       *[other] { $count } customers propose
    } terms
customers-propose-how = Read them, and say whether you accept them.
customers-held = { $count ->
        [one] One customer waits
       *[other] { $count } customers wait
    } to hear that you dropped their data
customers-held-why = Allod has dropped its own copy, and has waited { $since } for: { $systems }. If this lasts, ask whoever looks after your systems.
customers-held-notice = One of your systems has not dropped what was taken back
customers-held-notice-why = Customers are not told that their data is dropped until it has.

downloads-too-many = You have { $most } downloads that you have not said are gone, and can’t make more.
    .try = allod downloads
downloads-nobody = No customer fits, so there is nothing to download.
    .try = allod customers
downloads-written-values = { $count ->
        [one] One customer is
       *[other] { $count } customers are
    } in { $file }, and will be told of it. When one takes back, “allod downloads” names the file to delete.
downloads-written-names = { $count ->
        [one] One customer is
       *[other] { $count } customers are
    } in { $file }, without any lent value. To save values too, add --purpose.
downloads-none = There is no download to look after.
downloads-column-rows = Customers
downloads-column-delete = Delete it because of
downloads-column-file = File
downloads-forgotten = Noted. That file is no longer listed.
downloads-forgotten-partly = Noted. Some customers can’t be reached now, so that file may be listed again later. Then say once more that it is gone.
downloads-form = Download for a spreadsheet
downloads-form-values = <b>A download can’t be taken back.</b> Each customer in it reads that you downloaded their data. When one of them takes it back, you have to delete the file, and Today names it.
downloads-form-names = The file holds names and customer numbers, and no lent value. To include values, choose above what you need them for. When you erase one of these customers, Today names the file to delete.
downloads-form-do = { $count ->
        [one] Download this customer (CSV)
       *[other] Download these { $count } customers (CSV)
    }
downloads-title = { $due ->
        [0] { $count ->
            [0] No download to look after
            [one] Your download may stay
           *[other] Your { $count } downloads may stay
        }
        [one] Delete one file
       *[other] Delete { $due } files
    }
downloads-lead = Allod can’t reach into a file that you downloaded. It tells you here, and on Today, when one has to go.
downloads-holds = { $count ->
        [one] One customer
       *[other] { $count } customers
    }, on { $day }.
downloads-no-values = No lent values.
downloads-due = Delete it.
downloads-delete = Delete the file { $file }
downloads-why = You downloaded it on { $day }. It holds data that you may no longer keep, of { $people }. Delete its copies and printouts too.
downloads-say-gone = The file is gone
downloads-notice = Delete a file that you downloaded
downloads-notice-why = It holds data of a customer that you may no longer keep.

## A company with several shards. The page calls them groups, except where the reader has to tell the operator.

shards-missing = { $count ->
        [one] Shard { $shards } does not answer, so its
       *[other] Shards { $shards } do not answer, so their
    } customers are left out.
shards-only-this = This covers only shard { $shard }, one of the company’s { $count }. “allod customers” lists the customers of all.
shards-names = Names are looked up on this shard only. For a customer of another, give the id from “allod customers”.
shards-records-of-one = This customer is on shard { $shard }, one of { $count }. An answer covers only the records of that shard.
watching-shards-missing = The customers of { $count ->
        [one] shard
       *[other] shards
    } { $shards } may not have been told, since no answer came from there. You still have to tell them.
    .try = run the same command again once all shards are up; whoever still has the notice open does not get it twice
ask-everybody-shards-missing = The customers of { $count ->
        [one] shard
       *[other] shards
    } { $shards } may not have been asked, since no answer came from there.
    .try = run the same command again once all shards are up; whoever lends it or still has the question is not asked twice
page-shards-missing = Some customers can’t be shown now, and are left out of the lists and counts here.
page-shards-operator = If this lasts, tell whoever runs your Allod that { $count ->
        [0] the database does not answer.
        [one] shard { $shards } does not answer.
       *[other] shards { $shards } do not answer.
    }
page-shards-incomplete = Not everything can be shown now
page-shards-away = This can’t be shown now
page-shards-away-why = The computer that looks after some of your customers does not answer. Try again in a minute.
page-shards-away-unsure = If you were changing something, it may or may not have been saved. Look again when it answers.
page-shards-groups = Groups of customers
page-shards-group = Group { $shard }
page-shards-records = Your customers are kept in several groups, and each group has its own records. These are those of group { $shard }.
page-shards-list = Your customers are kept in several groups, and each group has its own list. This is that of group { $shard }. Its rows can be linked only to customers of this group.
page-shards-import = What you bring in here is kept with group { $shard } of your customers, and can be linked only to them. For another group, bring it in on that group’s computer.
page-shards-asks = This shows only what customers of group { $shard } ask. Today counts all groups.
page-shards-copy = This covers only group { $shard } of your customers. Each other group has its own, on its computer.
page-shards-request = This customer is in group { $shard }, and Allod has looked only at that group’s records. If you brought in records about them with another group, see to those yourself.
page-shards-not-asked = Some customers were not asked this time. To include them, ask again when all can be shown.
page-shards-leak-title = Some customers have not been told yet
page-shards-leak-again = They can’t be reached now, and Allod does not try again by itself. Keep this screen open, and send the report again. Whoever still has it open does not get it twice.
page-shards-leak-do = Send it again
