
## A company's customers.

help-customers = Lists a company’s customers, connected or not, searches them, or saves them for a spreadsheet
help-customers-search = Part of a name or customer number, or words in your own record. With --purpose, also whole words in what they lend
help-customers-purpose = Show what is lent for this purpose. Each value counts as a use, and the customer is told
help-customers-csv = Save those who have connected in this new file. The download is recorded and can’t be taken back
help-downloads = Lists your downloaded customer files, and which ones you must delete
help-downloads-gone = Confirms that a file and all its copies are gone
help-downloads-gone-download = The download’s id, such as d-27znhewh

customers-empty = You don’t have any customers yet.
customers-empty-search = Nothing matches in names, customer numbers or your own records. To search what customers lend, add --purpose.
customers-empty-purpose = No matches among customers who lend for this purpose.
customers-unchecked = { $name } (not checked)
customers-column-id = Id
customers-column-name = Customer
customers-column-self-named = Name not checked
customers-column-number = Customer number
customers-column-since = Since
customers-column-connected = Connected
customers-column-lends = Lends
customers-column-last = Last change
customers-column-rest = Other details
customers-as-of = as of
customers-file-stem = customers
customers-file-stem-incomplete = customers-incomplete

customers-title = { $count ->
        [0] No customers yet
        [one] One customer
       *[other] { $count } customers
    }
customers-lending = { $count ->
        [0] No one is lending you anything for this
        [one] One customer is lending you details for this
       *[other] { $count } customers are lending you details for this
    }
customers-found = { $count ->
        [0] No customers match “{ $words }”
        [one] One customer matches “{ $words }”
       *[other] { $count } customers match “{ $words }”
    }
customers-none-how = Put your code on the counter or in a letter. Anyone who scans it will appear here.
customers-search = Name, number or city
customers-purpose = Show values for this purpose
customers-no-purpose = Don’t show values
customers-show = Show
customers-name-a-purpose = Names, customer numbers and your own records were searched. To search what customers lend, choose what you need it for.
customers-whole-words = Lent details only match on whole words: “Lyon”, but not “Ly”.
customers-counted = Marked details are lent to you. Showing them counts as one use, and each of these customers is told.
customers-uncounted = No lent values are shown, so nothing counts as a use.
customers-quoted = “{ $name }”
customers-quoted-means = A name in quotation marks is what a customer calls themselves. Nobody has checked it.
customers-self-named = name they gave
customers-number = No. { $number }
customers-closed = no longer connected
customers-frozen = nothing can be shared at the moment
customers-paused = paused since your restore
customers-nothing = nothing lent
customers-more = others

customers-did-joined = connected with you
customers-did-lent = lent you their { $things }
customers-did-moved = has a new address
customers-did-changed = changed their { $things }
customers-did-removed = removed their { $things }
customers-did-took-back = took back their { $things }
customers-did-left = is no longer connected
customers-deeds = Customer activity
customers-deeds-kept = The last 200 updates. Similar updates from the same customer may be shown as one.
customers-deeds-more = See earlier activity

customers-today = { $count ->
        [0] Nothing needs your attention.
        [one] One item needs your attention.
       *[other] { $count } items need your attention.
    }
customers-welcome = Welcome, { $name }. Now let your customers connect.
customers-welcome-lead = They lend you what you need and keep it up to date. Leave this computer on so they can reach it.
customers-way-code = Create your counter code
customers-way-code-how = Print it for the counter or a letter. Anyone who scans it is connected and asked for what you need.
customers-way-list = Import your customer list
customers-way-list-how = It stays on this computer. Each row is linked to the customer you give its number to.
customers-counts = { $count ->
        [one] One customer is connected.
       *[other] { $count } customers are connected.
    } { $lending ->
        [0] No one is lending you anything.
        [one] One is lending you details.
       *[other] { $lending } are lending you details.
    }
customers-see = See your customers
customers-unreachable = Only this computer can reach your Allod, so customers can’t connect from anywhere else. Check its network settings.
customers-request = { $who } is waiting for your reply
customers-request-due = A request about their data. Reply by { $day }.
customers-request-late = A request about their data. Your reply was due on { $day }.
customers-request-notice = A customer is waiting for your reply
customers-request-new = A customer has sent a request about their data
customers-request-new-how = You can see the deadline for replying on the Today page.
customers-requests-all = See all { $count } requests
customers-propose = { $count ->
        [one] One customer has proposed
       *[other] { $count } customers have proposed
    } terms
customers-propose-how = Read them and say whether you accept them.
customers-held = { $count ->
        [one] One customer is waiting
       *[other] { $count } customers are waiting
    } to hear that you’ve removed their data
customers-held-why = Allod has removed its own copy and has been waiting { $since } for: { $systems }. If this continues, ask whoever looks after your systems.
customers-held-notice = One of your systems hasn’t confirmed that it removed what was taken back
customers-held-notice-why = Until it does, customers won’t be told that their data has been removed.

downloads-too-many = You have { $most } downloads that you haven’t confirmed are gone, so you can’t download any more.
    .try = allod downloads
downloads-nobody = No connected customers match, so there’s nothing to download.
    .try = allod customers
downloads-written-values = { $count ->
        [one] One customer is
       *[other] { $count } customers are
    } in { $file } and will be told. If anyone takes their details back, “allod downloads” shows which file to delete.
downloads-written-names = { $count ->
        [one] One customer is
       *[other] { $count } customers are
    } in { $file }, without any lent values. To save values too, add --purpose.
downloads-none = There are no downloads to keep track of.
downloads-column-rows = Customers
downloads-column-delete = Delete because of
downloads-column-file = File
downloads-forgotten = Noted. That file is no longer listed.
downloads-forgotten-partly = Noted. Some customers can’t be reached right now, so that file may be listed again later. If it is, confirm again that it’s gone.
downloads-form = Download for a spreadsheet
downloads-form-values = <b>A download can’t be taken back.</b> Each customer in it will see that you downloaded their data. If any of them takes it back, you must delete the file. The Today page will show you which one.
downloads-zeros = If you open the file with a double-click, a spreadsheet drops the first 0 of a postcode and the + of a phone number. Import it instead, with those columns as text.
downloads-form-names = The file contains names and customer numbers, but no lent values. To include values, choose a purpose above. If you erase one of these customers, the Today page will show you which file to delete.
downloads-form-do = { $count ->
        [one] Download this customer (CSV)
       *[other] Download these { $count } customers (CSV)
    }
downloads-title = { $due ->
        [0] { $count ->
            [0] No downloads to keep track of
            [one] You can keep your download
           *[other] You can keep your { $count } downloads
        }
        [one] Delete one file
       *[other] Delete { $due } files
    }
downloads-lead = Allod can’t change a file you’ve downloaded. It tells you here and on the Today page when you need to delete one.
downloads-holds = { $count ->
        [one] One customer
       *[other] { $count } customers
    }, on { $day }.
downloads-no-values = No lent values.
downloads-due = Delete it.
downloads-delete = Delete the file { $file }
downloads-why = You downloaded it on { $day }. It contains data about { $people } that you’re no longer allowed to keep. Delete any copies and printouts too.
downloads-say-gone = I’ve removed the file
downloads-notice = Delete a file you downloaded
downloads-notice-why = It contains customer data that you’re no longer allowed to keep.

## A company with several shards. The page calls them groups, except where the reader has to tell the operator.

shards-missing = { $count ->
        [one] Shard { $shards } isn’t responding, so its
       *[other] Shards { $shards } aren’t responding, so their
    } customers are left out.
shards-only-this = This only covers shard { $shard }, one of the company’s { $count }. “allod customers” lists customers from all of them.
shards-names = Names are only looked up on this shard. For a customer on another shard, use the id from “allod customers”.
shards-records-of-one = This customer is on shard { $shard }, one of { $count }. A reply only covers that shard’s records.
watching-shards-missing = Customers on { $count ->
        [one] shard
       *[other] shards
    } { $shards } may not have been told, because there was no response. You still have to tell them.
    .try = run the same command again once all shards are up; anyone who still has the notice open won’t get it twice
ask-everybody-shards-missing = Customers on { $count ->
        [one] shard
       *[other] shards
    } { $shards } may not have been asked, because there was no response.
    .try = run the same command again once all shards are up; anyone who already lends it or still has the request open won’t be asked twice
page-shards-missing = Some customers can’t be shown right now, so they’re missing from the lists and counts here.
page-shards-operator = If this continues, tell whoever runs your Allod that { $count ->
        [0] the database isn’t responding.
        [one] shard { $shards } isn’t responding.
       *[other] shards { $shards } aren’t responding.
    }
page-shards-incomplete = Some information can’t be shown right now
page-shards-away = This can’t be shown right now
page-shards-away-why = The computer that looks after some of your customers isn’t responding. Try again in a minute.
page-shards-away-unsure = If you were changing something, it may or may not have been saved. Check again when it’s back.
page-shards-groups = Customer groups
page-shards-group = Group { $shard }
page-shards-records = Your customers are kept in several groups, and each group has its own records. These are the records for group { $shard }.
page-shards-import = Anything you import here is kept with customer group { $shard }, and can only be linked to customers in that group. For another group, import it on that group’s computer.
page-shards-asks = This only shows what customers in group { $shard } are asking for. The Today page counts all groups.
page-shards-copy = This only covers group { $shard } of your customers. Every other group has its own, on that group’s computer.
page-shards-request = This customer is in group { $shard }, and Allod has only checked that group’s records. If you imported records about them into another group, you’ll need to deal with those yourself.
page-shards-not-asked = Some customers weren’t asked this time. To include them, ask again when all customers can be shown.
page-shards-leak-title = Some customers haven’t been told yet
page-shards-leak-again = They can’t be reached right now, and Allod won’t try again automatically. Keep this screen open and send the report again. Anyone who still has it open won’t get it twice.
page-shards-leak-do = Send it again
