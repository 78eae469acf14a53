## A company's customers.

help-customer = List or search your customers; with list --csv, save them for a spreadsheet
help-customer-list = List your customers, connected or not, search them, or save them for a spreadsheet
help-customer-list-search = Part of a name or customer number, or words in your own record. With --purpose, also whole words in what they lend
help-customer-list-purpose = Show what is lent for this purpose. Each value counts as a use, and the customer is told
help-customer-list-csv = Save those who have connected in this new file. The download is recorded and can’t be taken back
help-customer-download = Keep track of the customer files you’ve downloaded
help-customer-download-list = List your downloaded customer files, and which ones you must delete
help-customer-download-gone = Confirm that a file and all its copies are gone
help-customer-download-gone-download = The download’s id, such as d-27znhewh

customers-empty = You don’t have any customers yet.
customers-empty-search = Nothing matches in names, customer numbers or your own records. To search what customers lend, add --purpose.
customers-empty-purpose = No matches among customers who lend for this purpose.
customers-unchecked = { $name } (not checked)
customers-column-last = Last change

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
customers-none-how = Anyone who scans your code appears here.
customers-purpose = Show details lent for
customers-name-a-purpose = No match in names, numbers or your records. Choose a purpose to search lent details too.
customers-whole-words = Lent details only match on whole words: “Lyon”, but not “Ly”.
customers-counted = Showing counts as a use, and each customer is told.
customers-number = Customer number { $number }
customers-closed = no longer connected
customers-frozen = Blocked
customers-search-records = Search your own records
customers-disconnected = Disconnected
customers-on-pause = Paused since restore
customers-paused = paused after a restore
customers-more = others

customers-deeds = Customer activity
customers-deeds-kept = The last 200 updates

customers-welcome-lead = Leave this computer on, so that customers can reach it.
customers-way-code = Create your counter code
customers-way-code-how = Customers scan it to lend you their details.
customers-way-carrier = Name your carrier
customers-way-carrier-how = Do it before the first scan: it gets only the addresses lent after that.
customers-way-list = Import your customer list
customers-way-list-how = It stays on this computer.
customers-request-due = Request about their data, due { $day }
customers-request-notice = A customer is waiting for your reply
customers-requests-all = See all { $count } requests
customers-today-others = { $count } more will appear as you deal with these.
customers-propose = { $count ->
    [one] One customer proposed terms
   *[other] { $count } customers proposed terms
}
customers-held = { $count ->
    [one] Deletion for one customer unconfirmed { $since }
   *[other] Deletion for { $count } customers unconfirmed { $since }
}
customers-held-notice = One of your systems hasn’t confirmed that it removed what was taken back
customers-held-notice-why = Until it does, customers won’t be told that their data has been removed.

downloads-written-values = { $count ->
        [one] One customer is
       *[other] { $count } customers are
    } in { $file } and will be told. If anyone takes their details back, “allod customer download list” shows which file to delete.
downloads-written-names = { $count ->
        [one] One customer is
       *[other] { $count } customers are
    } in { $file }, without any lent values. To save values too, add --purpose.
downloads-none = There are no downloads to keep track of.
downloads-column-rows = Customers
downloads-column-delete = Delete because of
downloads-column-file = File
downloads-forgotten = Noted. That file is no longer listed.
downloads-form = Download for a spreadsheet
downloads-form-values = <b>A download can’t be taken back.</b> Each customer in it is told. If one takes their details back, you must delete the file.
downloads-zeros = If you open the file with a double-click, a spreadsheet drops the first 0 of a postcode and the + of a phone number. Import it instead, with those columns as text.
downloads-form-names = It has names and numbers, but no lent details. If you erase one of these customers, you must delete the file.
downloads-form-do = { $count ->
        [one] Download this customer (CSV)
       *[other] Download these { $count } customers (CSV)
    }
downloads-lead = Files you download are listed here, so you know when to delete one.
downloads-no-values = No lent details
downloads-due = To delete
downloads-keep = Can be kept
downloads-why = Delete it and any copies: it has details of { $people }
downloads-say-gone = I’ve removed it
downloads-notice = Delete a file you downloaded
downloads-notice-why = It contains customer data that you’re no longer allowed to keep.
customers-shares-number = { $name } (shared number)
