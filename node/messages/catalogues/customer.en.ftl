
# A company's screen of one customer.

page-serve-title = { $count ->
        [0] { $peer } lends you nothing
        [one] { $peer } lends you one thing
       *[other] { $peer } lends you { $count } things
    }
page-company-since-shop = Connected since { $since }. Last heard from: { $heard }.
page-serve-number = Customer number <b>{ $number }</b>.
page-serve-named = You typed this name yourself.
page-serve-resume = Go on with this customer
page-serve-requests = Their requests
page-serve-their-terms = Their terms
page-serve-lends = What they lend
page-serve-no-end = until they take it back
page-serve-mode-follow = Changes reach you by themselves.
page-serve-mode-once = As it was when they lent it.
page-serve-mode-reference = You have no copy: it is read on their computer each time.
page-serve-unheard = This can’t be read until the computer of { $peer } has been online again.
page-serve-show-for = To see it, say what you need it for
page-serve-show-why = A few words, if you like
page-serve-show-counts = Showing it counts as one use. { $peer } sees that, with the purpose and these words.
page-serve-show = Show it, as one use
page-serve-values = What { $peer } lends you
page-serve-values-only = Use it only for this: <b>{ $purpose }</b>.
page-serve-values-none = Nothing can be read for this now, so no use was counted.
page-serve-values-counted = This counted as one use, and { $peer } is told of it. Allod can’t take back what you copy from here: you must drop that yourself when the loan ends.
page-serve-values-as-of = Lent once ({ $day }), without later changes: { $things }.
page-serve-values-cut = They lend more than this screen can show.
page-serve-values-live = Not shown, because you have no copy: { $things }.
page-serve-ended = No longer lent
page-serve-taken-back = Taken back.
page-serve-given-back = You gave it back.
page-serve-expired = Its time ran out.
page-serve-dropped = Allod has dropped the copy, and confirms that to them.
page-serve-dropping = You may no longer use it. Allod has not yet confirmed to them that the copies are dropped.
page-serve-waits = <b>Waiting for { $systems }.</b> Allod has dropped its own copy. { $peer } is told so only when { $count ->
        [one] this system has
       *[other] these systems have
    } done the same.
page-serve-asked = What you asked for
page-serve-ask-open = No answer yet.
page-serve-ask-granted = They said yes.
page-serve-ask-partly = They said yes to a part.
page-serve-ask-declined = They said no.
page-serve-ask-withdrawn = Withdrawn.
page-serve-withdraw = Withdraw the request
page-serve-withdrawn = You withdrew the request.
page-serve-records = Your records about them
page-serve-records-more = There are more than these { $count }. You find the others under <a href="/data">Records</a>.
page-serve-given = given to them
page-serve-gives = What you give or lend them
page-serve-gift = Theirs to keep. New ones and changes that this covers go to them by themselves.
page-serve-loan = Lent to them. You can take it back.
page-serve-refused = They refused any more of this.
page-serve-stop = Stop

page-serve-who = Who this is
page-serve-by-code = { $peer } came by your counter code or by choosing an offer, which anybody can do. These six words also stand on their own page, under your company’s name.
page-serve-shared = { $count ->
        [one] One other customer has this number too.
       *[other] { $count } other customers have this number too.
    }
page-serve-link = Link a customer number
page-serve-relink = Change the customer number
page-serve-unlink = Take the number away
page-serve-link-title = Which of your customers is { $peer }?
page-serve-link-how = As it stands in your customer list or your till. The customer never sees it.
page-serve-same = Their page shows the same six words
page-serve-same-how = Have somebody whom you know to be this customer read them to you, or show them. Don’t read them out yourself.
page-serve-link-sure = Be sure who it is
page-serve-link-gets = Anybody can choose any name. What you file under this number can go to { $peer }, for example when they ask what you have about them.
page-serve-link-do = Link this number
page-serve-link-empty = Type the customer number.
page-serve-link-compare = Nothing was linked. Compare the six words first.
page-serve-linked = { $peer } has the customer number { $number } now.
page-serve-unlinked = { $peer } has no customer number now. The records that are about them stay so.
page-serve-end-loans = All loans between you and { $peer } end, and Allod drops what they lent you.
page-serve-end-silence = You can’t ask { $peer } for anything or give them anything, unless they connect again.
page-serve-end-records = Your own records about { $peer } stay. They can still ask to see them, or ask you to delete them.

page-serve-ask = Ask for something
page-serve-ask-title = Ask { $peer } for something
page-serve-ask-sent = { $peer } has your request. You get nothing until they say yes.
page-serve-ask-queued = { $peer } gets your request when they can be reached.
page-serve-all = Ask all your customers
page-serve-all-count = See how many would be asked
page-serve-all-confirm = { $count ->
        [0] There is nobody to ask
        [one] Ask one customer?
       *[other] Ask { $count } customers?
    }
page-serve-all-then = Each of them decides alone. Whoever said no before, or took it back, is asked again. You can withdraw the request only one customer at a time.
page-serve-all-send = { $count ->
        [one] Send it to one customer
       *[other] Send it to { $count } customers
    }
page-serve-all-last = Your request of { $day }
page-serve-all-running = Asked so far: { $count }. You can leave this page: Allod goes on, also after a restart.
page-serve-all-stopped = The disk was full, so Allod stopped. Asked until then: { $count }. Make room and send the same request again: nobody gets it twice.

page-kind-invoice = Invoices
page-label-invoice-number = Invoice number
page-label-invoice-date = Date
page-label-invoice-total = Total
page-label-invoice-currency = Currency
page-label-invoice-text = What it is for
page-serve-invoice = Give an invoice
page-serve-invoice-title = Give { $peer } an invoice
page-serve-invoice-text = What was bought, and how to pay. You can leave this empty.
page-serve-invoice-keeps = { $peer } keeps the invoice for good. Later changes to it, and other invoices that you file about them, can go to them too.
page-serve-invoice-do = Give the invoice
page-serve-invoice-bad-number = Type the invoice’s number, with 40 characters at most.
page-serve-invoice-bad-date = Choose the invoice’s date.
page-serve-invoice-bad-total = Write the total as a number, like 12.50.
page-serve-invoice-bad-currency = Write the currency with three letters, like EUR.
page-serve-invoice-exists = You already have an invoice { $number }. Nothing was changed, and nothing was sent.
page-serve-invoice-given = { $peer } has invoice { $number }.
page-serve-invoice-queued = Invoice { $number } is saved. { $peer } gets it when they can be reached.

# A company's terms, leaks and web site.

page-serve-terms = Your customers’ terms
page-serve-terms-title = { $count ->
        [0] You sign no terms in advance
        [one] You sign one set of terms in advance
       *[other] You sign { $count } sets of terms in advance
    }
page-serve-terms-lead = Some customers lend only after you have signed their terms. Allod signs at once those that you accept here. For others it asks you each time.
page-serve-terms-waiting = Waiting for your answer
page-serve-terms-which = Which do you accept?
page-serve-terms-voice = They are written as the customer says them to you.
page-serve-terms-binding = A signature binds your company. If you untick a set later, what was signed until then still holds.
page-serve-terms-do = Accept what is ticked

page-serve-leak = Report a data leak
page-serve-leak-lead = Allod tells everybody who lent you these things, also those who have left. Customers who never lent them through Allod are not told.
page-serve-leak-what = What may somebody else have?
page-serve-leak-everything = All the usual details about themselves
page-serve-leak-other = Something else
page-serve-leak-other-how = As Allod writes it, such as transaction/*/amount. Put spaces between several.
page-serve-leak-since = Since when?
page-serve-leak-since-how = If you don’t know, leave it empty. Then everybody who ever lent it is told.
page-serve-leak-text = What happened?
page-serve-leak-text-how = Say what may follow, what you did about it, and whom to contact.
page-serve-leak-count = See how many would be told
page-serve-leak-confirm = { $count ->
        [0] Nobody lent you this in that time
        [one] Tell one person?
       *[other] Tell { $count } people?
    }
page-serve-leak-final = The report is signed. It stays in their history and in yours.
page-serve-leak-send = { $count ->
        [one] Send it to one person
       *[other] Send it to { $count } people
    }
page-serve-leak-told = { $count ->
        [0] Your report has reached nobody yet.
        [one] Your report has reached one person.
       *[other] Your report has reached { $count } people.
    }
page-serve-leak-queued = { $count ->
        [one] One person gets it when they can be reached.
       *[other] { $count } people get it when they can be reached.
    } Tell them in another way too.
page-serve-leak-untold = { $peers } can’t get it, because their Allod is too old. Tell them in another way.

page-serve-site = Prove your web site
page-serve-site-lead = Anybody can use your company’s name. With a small file on your web site, customers read that the site confirms you.
page-serve-site-name = Your web site
page-serve-site-name-how = Such as shop.example. You must be able to put a file there.
page-serve-site-warns = While the file is missing from the site that you name, customers may see a warning.
page-serve-site-is = You named { $site }
page-serve-site-file = Save this file
page-serve-site-download = Download allod.json
page-serve-site-put = Put it on your web site, at exactly this address
page-serve-site-put-how = Whoever looks after your site can do it. The file holds no secret. It must stay there, and the address must not lead on to another.
page-serve-site-check = Check that it is there
page-serve-site-check-do = Check now
page-serve-site-proven = { $site } confirms you. Your customers read that once their Allod has checked it too.
page-serve-site-denied = { $site } does not confirm you yet: the file is not there, or it is another one.
page-serve-site-unchecked = { $site } gave no answer over HTTPS. Look at the spelling, and check again later.
page-serve-site-other = Name another web site
page-serve-site-remove = Drop the proof
page-serve-site-remove-what = Your customers will see a warning until you prove a web site again.

# What a person does from a company's screen.

page-lend-link = Lend something
page-lend-for = What do you lend to { $peer } for?
page-lend-for-only = { $peer } may use it for this, and for nothing else. Next you choose what it gets.
page-lend-other-purpose = Another purpose
page-lend-title = What do you lend to { $peer }?
page-lend-purpose = It may use this only { $purpose }.
page-lend-has = For this it already has { $things }.
page-lend-nothing = There is nothing more to lend. Add something to your details.
page-lend-tick = Tick what it may have. Only what is <mark>marked</mark> goes.
page-lend-nothing-ticked = Nothing was ticked, so nothing was lent.
page-lend-done = You lent { $things } to { $peer }.
page-lend-queued = You lent { $things } to { $peer }. It gets this as soon as it can be reached.
page-lend-requests = Ask { $peer } about your data
page-lend-see = See what it has
page-lend-correct = Have it corrected
page-lend-erase = Ask it to delete
page-used-kept = Kept in its own database; what is read there is not counted
page-happened-kept = { $peer } keeps { $things } in its own database; what is read there is not counted.
page-company-unconfirmed = { $peer } has been told that it no longer gets { $things }. It has not yet confirmed that its copies are dropped.
