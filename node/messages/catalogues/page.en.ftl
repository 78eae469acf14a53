
# The page. A sentence may hold <b> and <mark>; what is put into it is escaped.

page-months = January|February|March|April|May|June|July|August|September|October|November|December
page-weekdays = Monday|Tuesday|Wednesday|Thursday|Friday|Saturday|Sunday
page-today-word = Today
page-yesterday-word = Yesterday
page-and = and
page-others = { $count } others
page-yes = yes
page-no = no
page-until = until <b>{ $day }</b>
page-until-time = until <b>{ $time } today</b>
page-no-end = until you take it back
page-since = since { $day }
page-since-time = since { $time } today
page-never = never
page-from = from { $peer }

page-skip = Skip to the page
page-home = Allod, today
page-places = Places
page-place-today = Today
page-place-data = My data
page-place-companies = Companies
page-place-settings = Settings
page-lock = Lock
page-go-on = Continue
page-keep = Keep it
page-save = Save
page-search = Search
page-more = Next page
page-previous = Previous page
page-check = Check
page-stop = Stop
page-later = Later
page-not-now = Not now
page-look-again = Look again
page-try-again = Try again
page-back-today = Back to Today
page-back-company = Back to { $peer }

page-come-in = Open Allod from its icon
page-come-in-how = Choose Allod in your computer’s menu. In a terminal, this does the same:
page-nothing-there = There is nothing at this address
page-stopped = Allod has stopped. Nothing is lost. Open it again.
page-trouble-stopped = Allod has stopped
page-trouble-silent = Allod doesn’t answer
page-trouble-gone = That isn’t here any more
page-trouble-away = The company can’t be reached now
page-trouble-damaged = Some of your data is damaged, or differs from the other side’s
page-trouble-refused = Allod couldn’t do that
page-standby = This Allod stands by
page-standby-lead = Another machine serves these customers, so open the page there. If it stops or fails, this one takes over by itself.
page-database-awaited = Allod is waiting for the database
page-database-awaited-lead = Nothing can be shown or changed until the database answers. Allod then goes on by itself.
page-shard-left = This Allod is stopping
page-shard-left-lead = It no longer serves these customers. Open the page on the machine that serves them now.
page-try-now = Try again
page-trouble-safe = Everything is as it was before.
page-trouble-unsure = If you were changing something, it may or may not have been saved. Open Allod again and look.

page-kind-contact = Contacts
page-kind-address = Addresses
page-kind-identity = Papers
page-kind-transaction = Money
page-kind-consumption = Energy
page-kind-event = Calendar
page-kind-order = Orders
page-kind-document = Documents
page-kind-preference = Preferences
page-kind-account = Accounts
page-kind-measurement = Measurements
page-kind-request = Your letters
page-kind-answer_file = Answers from companies
page-kind-answer = Computed answers
page-kind-intent = Wishes

page-for-RequestedServiceProvision = to provide what you asked for
page-for-DeliveryOfGoods = to deliver your order
page-for-PaymentManagement = to handle your payment
page-for-CustomerCare = to answer your questions
page-for-CustomerOrderManagement = to handle your order
page-for-CustomerClaimsManagement = to handle your claim
page-for-IdentityVerification = to check who you are
page-for-AgeVerification = to check your age
page-for-FraudPreventionAndDetection = to prevent fraud
page-for-LegalCompliance = to comply with the law
page-for-ServicePersonalisation = to fit its service to you
page-for-PersonalisedBenefits = to offer you benefits
page-for-ProvideProductRecommendations = to recommend products to you
page-for-ServiceUsageAnalytics = to measure how its service is used
page-for-DirectMarketing = to send you advertising
page-for-TargetedAdvertising = to show you advertising made for you
page-for-SellDataToThirdParties = to sell your data to others
page-for-ResearchAndDevelopment = for research
page-for-DataAltruism = for the common good
page-for-VendorSelectionAssessment = to make you an offer
page-for-RightsFulfilment = to answer a request of yours

page-your = your { $thing }
page-their = their { $thing }
page-thing-address = Address
page-thing-exists = That it exists
page-thing-of = { $thing } ({ $record })
page-thing-all = { $thing }, for all of { $kind }
page-value-none = nothing yet
page-column-values = { $count } { $count ->
        [one] value
       *[other] values
    }
page-column-all = all of them
page-column-many = all of them: { $count } values or more
page-file-size = a file of { $kib } KB
page-calls-itself = It calls itself “{ $name }”; nobody has checked this.

page-today-title = { $part ->
        [morning] Good morning
        [evening] Good evening
       *[day] Hello
    }{ $named ->
        [0] {""}
       *[other] , { $name }
    }. { $count ->
        [0] { $news ->
            [0] Nothing needs you.
            [one] One thing to know.
           *[other] { $news } things to know.
        }
        [one] One thing needs you.
       *[other] { $count } things need you.
    }
page-today-also = { $count ->
        [one] One more thing to know
       *[other] { $count } more things to know
    }
page-today-more = See { $count } more
page-today-nothing-else = Nothing else needs you this week.
page-today-incomplete = Allod has not read all your data yet, so there may be more.
page-company-asks = { $peer } asks for { $count } { $count ->
        [one] thing
       *[other] things
    } about you
page-ask-why-short = This is { $purpose }. { $needed ->
        [0] All of it is your choice.
        [one] One thing is listed as needed.
       *[other] { $needed } things are listed as needed.
    }
page-ask-see = See what is asked
page-asks-all = See all { $count }
page-asks-title = { $count ->
        [0] Nobody is asking you for anything
        [one] One company is waiting for your answer
       *[other] { $count } requests are waiting for your answer
    }
page-who-has-what = Who has what
page-companies-none = You lend nothing.
page-all-companies = All { $count } companies
page-moving = Moving? <a href="/move">Change your address once</a>, and each company that you keep up to date gets the new one.
page-address-as-lent = Address when you lent it
page-begin-title = Welcome{ $named ->
        [0] {""}
       *[other] , { $name }
    }. Start with your address.
page-begin-lead = Write it down once. It stays on this computer until you lend it to a company.
page-begin-keep = Keep my address
page-begin-other = Or begin another way
page-now-title = Allod is yours{ $named ->
        [0] {""}
       *[other] , { $name }
    }. What now?
page-now-import = Bring in a file
page-now-import-how = In a file from your bank, Allod finds what renews and what became dearer. It reads your contacts and mail too, all on this computer.
page-now-connect = Connect a company
page-now-connect-how = It gave you a code or a link for Allod. Connecting lends nothing.
page-now-no-hurry = No hurry. Both are also under My data and Companies.

page-happened-short = What happened
page-happened-title = Everything that happened
page-happened-same = You and each company keep the same list. <a href="/settings/check">Check that nothing is missing</a>
page-happened-search = Search what happened
page-happened-search-for = A company, or a thing of yours
page-happened-searched = Only the most recent lines were searched. Each company’s page has its whole list.
page-happened-nothing = Nothing yet.
page-happened-used = { $peer } used { $things }{ $count ->
        [one] {""}
       *[other] {" "}{ $count } times
    }.
page-happened-used-unknown = { $peer } used something that is not listed here.
page-happened-read = { $peer } read { $things }.
page-happened-lent = You lent { $things } to { $peer } { $purpose }.
page-happened-lent-you = { $peer } told you something: { $things }.
page-happened-taken-back = You took back { $things } from { $peer }.
page-happened-took-back = { $peer } took back { $things }.
page-happened-dropped = { $peer } says that it dropped its copy of { $things }.
page-happened-asked = { $peer } asked for { $things } { $purpose }.
page-happened-said-no = You said no to { $peer }.
page-happened-refused = { $peer } said no to you.
page-happened-withdrew = { $peer } withdrew its request.
page-happened-connected = You connected { $peer }.
page-happened-ended = You disconnected from { $peer }.
page-happened-ended-there = { $peer } disconnected from you.
page-happened-too-old = { $peer } has to update Allod before it can read something you sent.
page-happened-too-new = { $peer } sent something that needs a newer Allod. Update Allod to see it.
page-happened-ignored = { $peer } received something you sent, but will not act on it.
page-happened-breach = { $peer } reports a data leak: “{ $text }”

page-data-records = Records
page-data-import = Bring in a file
page-data-search = Search all your data
page-data-search-for = A name, a city, an amount
page-data-reading = Allod is still reading your data
page-data-reading-how = There is a lot of it, so this may take a minute. Everything else works meanwhile.
page-about-me = About me
page-records = { $count } { $count ->
        [one] record
       *[other] records
    }
page-records-transaction = { $count ->
        [one] 1 payment
       *[other] { $count } payments
    }
page-records-contact = { $count ->
        [one] 1 person
       *[other] { $count } people
    }
page-have-some = { $count ->
        [0] not lent
        [one] 1 company has some of it
       *[other] { $count } companies have some of it
    }
page-have = { $count ->
        [0] Not lent
        [one] 1 company has this
       *[other] { $count } companies have this
    }
page-have-nobody = You lend it to nobody, and Allod knows no company that has it.
page-found-title = { $count ->
        [0] Nothing with “{ $words }”
        [one] One thing with “{ $words }”
       *[other] { $count } things with “{ $words }”
    }
page-found-many = The first { $count } things with “{ $words }”
page-found-not = Not here? Try fewer letters, or <a href="/data">add it</a>.
page-record-marked = Companies have what is <mark>marked</mark>. You lend nothing else.
page-change = Change
page-change-it = Change it
page-change-goes = { $count ->
        [one] { $peers } gets the new one at once.
       *[other] { $peers } get the new one at once.
    }
page-source-typed = Typed by you
page-source-file = From { $file }
page-saved = Saved.
page-saved-have = { $count ->
        [one] { $peers } has the new one.
       *[other] { $peers } have the new one.
    }
page-saved-wait = { $count ->
        [one] { $peers } gets it if it can be reached again, so leave Allod running.
       *[other] { $peers } get it if they can be reached again, so leave Allod running.
    }
page-not-kept = { $thing }: not saved
page-write-integer = Write only a whole number, like 12.
page-write-decimal = Write only a number, like 12.50.
page-write-date = Write the day like this: 1991-04-17.
page-details-kept = Your details are kept on this computer.
page-add = Add something
page-add-what = What is it?
page-add-line = Add a line
page-add-lead = Leave out what you like. It stays on this computer.
page-add-nothing = Fill in at least one line.
page-add-address = An address
page-add-contact = A person
page-add-identity = A paper, such as a passport
page-add-preference = A preference, such as a shoe size
page-add-document = Something else
page-write-down = Write it down
page-remove = Remove
page-remove-record = Remove all of this
page-remove-title = Remove “{ $thing }”?
page-remove-gone = It is gone for good, with all its earlier versions. Copies of your data that were saved earlier are not changed.
page-remove-told = { $count ->
        [one] { $peers } is told to drop its copy.
       *[other] { $peers } are told to drop their copies.
    }
page-remove-do = Remove it
page-remove-not = Leave it
page-removed = Removed.

page-import-title = Bring in a file
page-import-lead = Allod reads it on this computer. The file is not sent to anyone.
page-import-choose = Choose files, or drop them here
page-import-several = Several at once, or an archive as it came.
page-import-read = Read them
page-import-kind = If Allod doesn’t recognise your file
page-import-kind-what = What are the rows?
page-import-kind-self = Let Allod find out
page-import-where = Where to find such files
page-table-title = How should Allod read { $file }?
page-table-lead = Allod is not sure, so nothing has come in yet. You see the payments again before they do.
page-table-correct-lead = Nothing changes until you have seen the payments again and said yes.
page-table-waits = { $file } waits for your answer
page-table-answer = Say how to read it
page-table-cells = The file begins like this
page-table-guess = Allod’s guess
page-table-now = How Allod reads it now
page-table-questions = Your answers
page-table-others = Change something else
page-table-show = Show how it would come in
page-table-more = Something is still not clear. Look at the questions below.
page-table-check = Are these payments right?
page-table-no-payments = These rows will not count as payments
page-table-remembers = If you say yes, { $file } comes in, and Allod reads the next file of this shape in the same way.
page-table-confirm = Yes, bring them in
page-table-change = No, change my answers
page-table-read = How Allod read it
page-table-read-as-before = Read as you said for an earlier file
page-table-correct = Not right? Say how to read this file
page-import-passed-over = { $count ->
        [one] One file of the archive was left out
       *[other] { $count } files of the archive were left out
    }
page-import-brought = What you brought in
page-import-nothing = Nothing was taken from { $file }
page-import-new = { $count ->
        [0] Nothing new in this file
        [one] One new record
       *[other] { $count } new records
    }
page-import-files = { $read ->
        [one] { $read } of { $count } files was read
       *[other] { $read } of { $count } files were read
    }
page-import-only-here = It is saved on this computer. Companies get only what you lend them.
page-import-is-new = New
page-import-changed = Changed
page-import-before = As before
page-import-left-out = Left out or worth a look
page-import-held = { $count ->
        [one] One value waits for you.
       *[other] { $count } values wait for you.
    }
page-import-held-how = The file differs from what companies have. Until you choose, nothing changes.
page-import-held-by = ({ $peer } has it)
page-import-held-see = Compare them
page-import-unnamed = a file
page-held-title = This file would change what { $peers } { $count ->
        [one] has
       *[other] have
    }
page-held-lead = { $file } differs from what you have here. Choose what is right. Only what is marked is kept, and companies have it.
page-held-now = As it is now
page-held-file = From { $file }
page-held-have = { $peers } { $count ->
        [one] has it.
       *[other] have it.
    }
page-held-get = { $peers } would get it at once.
page-held-until = Until you choose, everything stays as it is now.
page-held-keep = Keep what is marked
page-held-kept = { $count ->
        [0] Everything stays as it was.
        [one] The new value is kept, and companies have it.
       *[other] The { $count } new values are kept, and companies have them.
    }
page-undo-held = Companies have some of this
page-undo-held-how = Everything else is undone. If you undo these too, the companies get the old values again.
page-undo-held-do = Undo these too
page-import-pdf = Is it a bank statement? Get it from your bank as a CSV file.
page-import-spending = See where your money goes
page-import-see = See what came in
page-import-more = Bring in more
page-undo = Undo
page-undo-this = Undo all that you just brought in
page-undo-title = Undo what { $file } brought?
page-undo-when = You brought it in: { $when }.
page-undo-new = { $count ->
        [0] It brought nothing new.
        [one] The record that it brought leaves My data.
       *[other] The { $count } records that it brought leave My data.
    }
page-undo-changed = What it changed goes back to how it was.
page-undo-by-hand = What you changed by hand since then stays.
page-undo-file = The file itself stays where it is. You can bring it in again.
page-undo-do = Undo it
page-undo-leave = Leave it
page-undone = undone
page-undone-now = It is undone.

page-companies-all = All
page-companies-search = A company’s name
page-companies-found = { $count ->
        [0] No company with “{ $words }”
        [one] One company with “{ $words }”
       *[other] { $count } companies with “{ $words }”
    }
page-companies-connect = Connect
page-companies-title = { $count ->
        [0] You lend nothing to anyone
        [one] You lend something to one company
       *[other] You lend something to { $count } companies
    }
page-companies-empty = Does one of your companies show a code or a link for Allod? Connect it, and you decide what it gets.
page-things-until = { $count } { $count ->
        [one] thing
       *[other] things
    } { $until }
page-has-nothing = nothing is lent
page-company-used = Last use: { $when }.
page-company-it-asks = { $count ->
        [one] It asks for one thing.
       *[other] It asks for { $count } things.
    }
page-company-away = <b>Can’t be reached { $since }.</b> What you change waits here and goes out when it can be reached again.
page-company-frozen = <b>You and { $peer } have different histories.</b> Nothing more is shared with it.
page-company-paused = <b>What you lend to { $peer } is paused</b> because your data was restored from a copy.
page-company-pending = <b>Not connected yet:</b> it has not said yes.
page-resume = Lend it again
page-untold-title = { $peer } has not heard that it no longer gets { $things }
page-untold-line = { $peer } could not be reached { $since }. { $reading ->
    [until] Its copy can still be read { $until }.
    [over] Its copy could be read { $until }, and that time is over.
   *[open] Its copy can be read until the news arrives.
 }
page-untold-do = Allod keeps trying while it runs. You can also write to { $peer } and tell it to stop using this. If it has moved, ask it for a new code.
page-untold-what = What you can do
page-untold-notice = { $peer } has not heard that you took something back
page-untold-notice-then = Allod keeps trying. See what else you can do.
page-ended-early = The clock of this computer ran ahead, and that ended your loan of { $things } to { $peer } before its time. You can lend it again.
page-relocated-link = I have a new code from { $peer }
page-relocated-which = Is this a company that you know, at a new address?
page-relocated-which-how = Then don’t connect it a second time. These can’t be reached at present:
page-relocated-choose = This is { $peer }, which I know
page-relocated-title = Find { $peer } again
page-relocated-lead = If { $peer } has moved, any new code of its own tells Allod where it is now.
page-relocated-proof = Only the real { $peer } can answer. All that you lent or took back stays as it is.
page-relocated-shows = Whoever made the code learns that you look for a company that you know. Unless it is { $peer }, it learns nothing that you lend.
page-relocated-new-code = Ask { $peer } itself for a new code.
page-relocated-do = Yes, this code is from { $peer }
page-relocated-done = { $peer } has proved who it is at its new address.
page-doubt-paused = { $peer } says it restored its data from a copy. In case that copy was stolen, it gets nothing from you until { $at }. Before you say yes, ask { $peer } whether it did this.
page-doubt-backup-waits = A computer says it is { $peer }, restored from a copy that last heard from you on { $at }. It gets nothing unless you say yes. Before you say yes, ask { $peer } whether it did this.
page-doubt-rival = On { $at } a second computer said it was { $peer }, and did not take its place. Somebody may have a copy of that data. Ask { $peer }. If a copy was stolen, end the connection and connect again.
page-doubt-rival-let-in = On { $at } two computers said they were { $peer }, and a restored copy has since taken its place. If you do nothing, it gets what you lend within three days. Ask { $peer }.
page-doubt-contested = Two computers say they are { $peer }. Nothing more is shared with either of them. End the connection, then connect again with the real { $peer }.
page-doubt-we-are-older = Your data here is an older copy than the one { $peer } knows. { $peer } may still read what you lent from the newer copy, even if it is not listed here. Use the newer copy if you have it. Otherwise end the connection, then connect again.
page-doubt-we-are-replaced = { $peer } says that another computer has taken your place with a copy of your data. Nothing more is shared with { $peer }. Tell { $peer }. End the connection on both sides, then connect again.
page-doubt-we-are-contested = { $peer } has met two computers that say they are you, and shares nothing more with either. Stop Allod on your old computer. End the connection, then connect again.
page-doubt-we-have-a-rival = On { $at } { $peer } met a second computer that said it was you. That computer has a copy of your data. If it is yours, stop Allod on the one that you no longer use. If not, end the connection and connect again.
page-doubt-we-are-paused = Because you restored your data, { $peer } lends you nothing until { $at }. Wait, or tell { $peer } that it was you.
page-doubt-we-are-connected = { $peer } is still connected to another computer of yours, and does not let this one in. Stop Allod on your old computer. If that one is not running, tell { $peer }.
page-doubt-we-need-a-yes = { $peer } has to say yes to this copy of your data: it is very old, was restored too often, or is in use elsewhere. Tell { $peer } that it was you, and leave Allod running.
page-doubt-yes = Yes, this is { $peer }
page-doubt-accepted = { $peer } is let in the next time it connects.
page-doubt-end = End the connection
page-resumed = { $peer } has it again.
page-company-title = { $count ->
        [0] You lend nothing to { $peer }
        [one] { $peer } has one thing of yours
       *[other] { $peer } has { $count } things of yours
    }
page-company-why = { $until }, { $purposes }.
page-company-since = Connected since { $since }. Last heard from: { $heard }.
page-gifts-title = What it gives or lends you
page-held-lent = Lent to you. The company can take it back.
page-gift-running = Yours to keep. Changes arrive by themselves.
page-gift-ended = Nothing more arrives.
page-gift-see = See it in your data
page-gift-counts = Does it count as yours?
page-gift-remove = Remove
page-gift-remove-title = Remove what { $peer } gave you?
page-gift-remove-what = It is removed from this computer for good. What you changed yourself stays.
page-refuse = Refuse
page-refuse-title = Refuse what { $peer } gives you?
page-refuse-what = The company is told, and no more of it arrives. You can keep what you already have, or remove it for good.
page-refuse-keep = Refuse, and keep what I have
page-refuse-remove = Refuse, and remove it
page-give-back = Give back
page-give-back-title = Give this back to { $peer }?
page-give-back-what = Your copy is dropped, and the company is told.
page-gift-stays = What you gave for good stays with { $peer }. Only later changes stop.
page-give-back-leave = Change nothing
page-happened-gift = { $peer } gave you something to keep: { $things }.
page-happened-gift-stopped = { $peer } sends no more changes of { $things }.
page-happened-gift-refused = You refused { $things } from { $peer }.
page-happened-you-gave-back = You gave { $things } back to { $peer }.
page-happened-gave-back = { $peer } gave back { $things }.
page-company-told = What it told you
page-company-rename = Call it something else
page-company-call = What do you want to call it?
page-renamed = The name is { $peer } now.
page-used-title = { $count ->
        [one] It used your things once in { $month }
       *[other] It used your things { $count } times in { $month }
    }
page-used-month = { $count ->
        [0] Not used this month
        [one] Used once this month
       *[other] Used { $count } times this month
    }
page-used-chart = Uses each month
page-used-unusual = <b>More than usual.</b> Until now it was about { $count ->
        [one] once
       *[other] { $count } times
    } a month.
page-used-counted = { $peer } counts this itself and signs it.
page-used-see = See when and why
page-used-caption = Uses in { $month }
page-used-what = What it used
page-used-for = What for
page-used-times = Times
page-end-short = Disconnect from { $peer }
page-end-what = { $count ->
        [0] It can’t ask you for anything again.
       *[other] You take everything back, and it can’t ask you for anything again.
    } This does not end a contract. For that, write to { $peer }.
page-end-link = Disconnect
page-end-title = Disconnect from { $peer }?
page-end-takes = { $count ->
        [0] You lend nothing to { $peer } now.
        [one] You take back the one thing that { $peer } has. It must drop its copy.
       *[other] You take back all { $count } things that { $peer } has. It must drop its copies.
    }
page-end-silence = { $peer } can’t ask you for anything again, unless you connect it once more.
page-end-lent-you = What { $peer } told you is removed too.
page-end-do = Disconnect from { $peer }
page-end-not = Stay connected
page-ended = You and { $peer } are no longer connected.

page-take-back = Take back
page-take-back-all = Take back everything
page-take-back-title = Take back { $things } from { $peer }?
page-take-back-nothing-new = From now on it gets nothing new.
page-take-back-drop = It must drop its copy and say so. You see when it has.
page-may-remember = It may remember what it has already read.
page-take-back-keeps = { $peer } keeps { $things }.
page-take-back-do = Take it back
page-take-back-leave = Leave it lent
page-taken-title = You took back { $things }
page-taken-title-all = It is taken back
page-taken-you = You took it back
page-taken-you-at = { $at }. It gets nothing new.
page-taken-heard = { $peer } has been told
page-taken-unheard = { $peer } has not been told yet
page-taken-away = { $peer } can’t be reached now. It hears of this if it can be reached again.
page-taken-waiting = Waiting for { $peer } to say that it dropped its copy
page-taken-dropped = { $peer } says that it dropped its copy
page-taken-until = Usually within minutes. If it doesn’t answer, it may read its copy until { $day }.

page-ask-title-plain = { $peer } asks
page-ask-reason = Why: “{ $reason }”
page-ask-purpose = It wants this { $purpose }.
page-ask-words = You compared the six words with it on { $day }.
page-ask-by-code = You connected by a counter code or a chosen offer on { $day }, without comparing the six words.
page-ask-over = This request no longer needs an answer
page-ask-exactly = Exactly this would go to { $peer }
page-ask-untick = Untick what you want to keep. Only what is <mark>marked</mark> goes.
page-ask-delicate = This is delicate. It goes only if you tick it yourself.
page-ask-needed = needed
page-ask-choice = your choice
page-ask-stays-needed = <b>Stays with you.</b> { $peer } says that it needs this.
page-ask-stays = <b>Stays with you</b> unless you tick it.
page-ask-benefit = In return, { $peer } offers: “{ $benefit }”.
page-ask-missing = Add { $things }, if you like
page-ask-until = Until when?
page-ask-until-asked = { $peer } asks for this day.
page-ask-until-taken = Until I take it back
page-ask-until-shorter = In 3 months. It can ask you again.
page-ask-until-other = Another day
page-ask-until-which = Which day
page-ask-no-day = Choose the last day of the loan.
page-ask-follow = Keep it up to date
page-ask-follow-how = When you change any of this here, { $peer } gets the new version.
page-ask-once = It gets this once, as it is now.
page-ask-reference = It keeps no copy: each time it looks, it asks this computer.
page-ask-cannot-undo = What you can’t undo
page-ask-may-remember = You can take it back at any time. From then on { $peer } gets nothing new. It may remember what it has already read.
page-ask-lend = Lend what is marked
page-ask-no = Say no
page-ask-later = Decide later
page-ask-back = What is asked
page-ask-nothing-ticked = Nothing was ticked, so nothing was lent. Tick what may go, or say no.
page-lent-title = Lent to { $peer } { $until }
page-lent-has = { $count ->
        [one] It has it now.
       *[other] It has these { $count } things now.
    }
page-lent-waits = It gets this as soon as it can be reached.
page-lent-stayed = Stayed with you: { $things }.
page-lent-see = Each time it uses something, you see it under <a href="/">Today</a>.
page-lent-take-back = Take something back
page-no-title = Say no to { $peer }?
page-no-learns = Everything stays with you. { $peer } learns that you said no.
page-no-why = Do you want to say why?
page-no-why-how = You don’t have to. What you write here goes to { $peer }.
page-no-done = You said no. Everything stays with you.

page-connect-title = Connect a company
page-connect-lead = Connecting lends nothing. It only lets you two talk.
page-connect-theirs = The company shows you a code
page-connect-where = On its web site, on a letter or at the counter.
page-connect-camera = Read it with the camera
page-connect-no-camera = The camera can’t be used. Allow it in your browser, or choose a picture of the code.
page-connect-picture = Take or choose a picture of it
page-connect-text = Or paste its text
page-connect-link = A link on the company’s web site brings you straight to the next step.
page-connect-ours = Or show it yours
page-connect-ours-how = One company can scan it, within two minutes.
page-connect-reach = Let other computers reach this one
page-connect-reach-how = Your code only works with this, and it stays on. They get nothing unless you lend it.
page-connect-show = Show my code
page-connect-scan = Let the company scan this
page-connect-until = One company can scan this until { $time }. Keep this page open.
page-connect-code = Code for the company to scan
page-connect-as-text = Send it as text
page-connect-wrong = Ask the company for a new code, or enter this one in another way.
page-connect-no-code = There is no code in this picture.
page-connect-no-answer = The company doesn’t answer. Is this computer online?
page-connect-not-a-code = Allod can’t use this code. Part of it may be missing.
page-connect-calling = Looking for the company
page-connect-calling-how = This takes a few seconds.
page-connected = { $peer } is connected. Nothing is lent yet.
page-connect-failed = Not connected
page-connect-nothing-lent = Nothing was lent, and nobody learned anything.
page-connect-new-code = Ask the company for a new code, and look at it on the company’s own screen.
page-connect-again = Try with a new code
page-words-title = Does { $peer } show the same six words?
page-words-how = Look at its screen, or have them read out. This way you know that nobody stands between you.
page-words-account = This connects you to the account “{ $account }”. If it is not yours, stop here.
page-words-others = { $count ->
        [one] Somebody else tried this code too.
       *[other] { $count } others tried this code too.
    } Compare the words with care.
page-words-same = Yes, the same six words
page-words-differ = No, they differ
page-words-stopped = Not connected. You were right to stop.
page-words-stopped-why = <b>The words were different, so somebody may stand between you and the company.</b>
page-waiting-title = Now { $peer } has to say yes
page-waiting-how = The other side sees the same six words and confirms them there.
page-waiting-you = You said yes
page-waiting-them = Waiting for { $peer }
page-waiting-open = Keep this page open.
page-waiting-then = Connected
page-waiting-nothing = Nothing is lent yet. The other side can then ask you for something, and you can say no.
page-link-title = A company wants to connect with you

page-move-link = I am moving house
page-move-title = Change your address once
page-move-now = Now:
page-move-who = { $count ->
        [0] No company gets the new address
        [one] This company has your address and gets the new one
       *[other] These { $count } companies have your address and get the new one
    }
page-move-old = { $count ->
        [one] { $peers } keeps the old address: you don’t keep it up to date.
       *[other] { $peers } keep the old address: you don’t keep them up to date.
    }
page-move-not-know = Don’t want one of them to know?
page-move-take-back = Take your address back first
page-move-do = Change my address
page-move-whole = Fill in the street, the postcode and the city, so that nobody gets half an address.
page-moved-title = { $count ->
        [0] Your address is changed
        [one] { $have ->
            [0] Your new address is on its way
           *[other] The company has your new address
        }
       *[other] { $have } of { $count } companies { $have ->
            [one] has
           *[other] have
        } your new address
    }
page-moved-has = has it
page-moved-many = { $count } companies get your new address
page-moved-waits = waiting
page-moved-away = It can’t be reached { $since }. It gets your new address only if it can be reached again while this computer is on.

page-settings-well = All is well
page-settings-copy-first = You have no recent backup
page-settings-doing = How Allod is doing
page-settings-runs = Allod runs on this computer
page-settings-companies = Companies that can be reached now
page-settings-online = { $online } of { $count }
page-settings-copied = Last copy of your data
page-settings-check = Check everything now
page-settings-in = Getting in
page-checked-title = { $count ->
        [0] Checked just now: all is well
        [one] One thing needs a look
       *[other] { $count } things need a look
    }
page-checked-but-gaps = Checked just now: there is nothing for you to do
page-checked-gaps = What this system does not protect you from
page-checked-gaps-lead = No setting changes this. Bring in only files whose origin you know: a connected mailbox or your downloads bring those of strangers too. Lock Allod before you run a program that you doubt.
page-checked-well = fine
page-checked-others = { $count } checks of your data, this computer and what you lend
page-copy-title = A copy of your data
page-copy-what = One file with everything. Your 24 words open it on any computer.
page-copy-do = Save a copy now
page-copy-days = The last copy of your data is { $count } days old.
page-copy-never = There is no copy of your data yet. If this computer breaks, all of it is lost.
page-passphrase = Passphrase
page-passphrase-what = It opens Allod on this computer.
page-passphrase-now = Current passphrase
page-passphrase-new = New passphrase
page-passphrase-again = Type it again
page-passphrase-none = The passphrase is empty.
page-passphrase-weak = That passphrase is too easy to guess. Use at least ten characters, ideally several words, and no common password.
page-passphrase-suggestion = Need an idea? These random words make a good one:
page-passphrase-differs = The two are not the same. Type them once more.
page-passphrase-changed = Your passphrase is changed.
page-words-word = Your 24 words
page-words-what = They open Allod if you forget the passphrase. If you lose this computer, you also need a backup. Keep the paper where you keep your passport.
page-words-check = Check that you still have them
page-words-right = All 24 words are right.
page-lock-what = This page closes itself after 30 minutes; Allod keeps running. If you lock Allod, companies can’t reach you until you open it again.
page-lock-now = Lock now
page-language-use = Use this language
page-leaving = Leaving
page-leaving-what = Everything that you have here, as one file that other programs can read.
page-export-contacts = Save your contacts for an address book (vCard)
page-export-events = Save your events for a calendar (iCalendar)
page-export-payments = Save your payments for a spreadsheet (CSV)
page-export-energy = Save your meter readings for a spreadsheet (CSV)
page-leaving-do = Take everything with you

page-open = Open
page-locked-title = Allod is locked
page-locked-lead = Your data is closed, and companies can’t reach you until you open it.
page-closed-title = This page has closed
page-closed-lead = Allod keeps running. Open the page to see your data again.
page-locked-wrong = That passphrase doesn’t open it. Is Caps Lock on?
page-locked-wrong-words = These words don’t open it. Check their spelling and their order.
page-forgotten = Forgotten? Use your 24 words

page-first-what = Your data stays on this computer. You lend a company what it needs, and take it back. What a company has is always <mark>marked</mark>.
page-first-benefit = Give Allod a file from your bank, and it shows you:
page-first-gain-renews = what renews soon
page-first-gain-dearer = what became dearer
page-first-gain-letters = the letter that ends a contract
page-first-try-offer = Want to see it work first?
page-first-try-do = Try it with my bank’s file
page-first-try = See what you pay regularly
page-first-try-how = Allod finds your contracts in a statement, with what they cost and what became dearer. The file stays on this computer.
page-first-try-file = A statement from your bank
page-first-try-where = On your bank’s website, look for “Export” or “Download”, and choose CSV or OFX. Take as many months as it offers.
page-first-try-see = Show what is in it
page-first-try-skip = Go on without a file
page-first-try-none = Allod can’t read any payments in this file. It reads CSV, OFX, QIF and CAMT, but no PDF.
page-first-try-read = It read { $count ->
        [one] one line
       *[other] { $count } lines
    } of your statement, on this computer.
page-first-try-no-contract = Allod read { $count ->
        [one] one line
       *[other] { $count } lines
    }, and found no contract yet
page-first-try-unsure = Allod has a question about this file
page-first-try-later = It is not sure what each column means. It asks you right after the next steps.
page-first-try-not-kept = Nothing is kept yet
page-first-try-keep-how = Choose a passphrase and write down your 24 words. Allod then keeps this file, warns you before a contract renews, and writes the letter that ends it.
page-first-try-keep = Keep it, and go on
page-first-try-other = Use another file, or none
page-first-try-kept = Your statement is in. Its contracts and figures are under My data.
page-first-try-not-in = Your statement is not in yet.
page-first-language = Continue in English
page-first-before = Had Allod before?
page-first-use-words = Use your 24 words
page-first-language-word = Language
page-first-your-name = Your name
page-first-step = Step { $number } of 5
page-first-name = What is your name?
page-first-name-where = As it appears on your letters. A company sees it when you connect it.
page-first-name-none = Write down a short name, without characters such as /.
page-first-passphrase = Choose your passphrase
page-first-passphrase-how = Four or five words that only you would put together. They open Allod on this computer.
page-restart-title = When this computer restarts
page-restart-what = Allod stays locked until you type your passphrase. Until then companies can’t reach you, and their requests have to wait.
page-keyring = Open Allod when I log in
page-keyring-means = This computer then keeps your passphrase beside your other passwords. Whoever gets into your computer gets into Allod too. You can change this later.
page-keyring-opens = Allod opens when you log in.
page-keyring-failed = This computer could not keep your passphrase. After a restart, Allod stays locked until you type it.
page-keyring-stays = Allod now stays locked after a restart, but it could not remove your passphrase. Remove “Allod” from this computer’s saved passwords.
page-notice-locked = Companies can’t reach you until you open it.
page-notice-asks = Nothing is lent until you say yes.
page-notice-no-answer = There is no answer yet.
page-notice-ends = A loan to { $peer } ends on { $day }
page-notice-ends-then = You don’t have to do anything. You may be asked again.
page-first-words = Write these 24 words on paper
page-first-words-why = They open Allod if you forget your passphrase. They hold none of your data: if you lose this computer, you also need a backup.
page-first-words-once = You can’t see them again later
page-first-words-care = Allod shows them until you have typed three of them back, then it forgets them. Whoever reads them can open all that you have here, so don’t photograph them or send them by email.
page-first-words-done = I wrote them down
page-first-words-again = See the words again
page-first-check = What are words { $one }, { $two } and { $three }?
page-first-check-why = So you know that your paper is right.
page-first-check-wrong = <b>Not all three are right.</b> Look at your paper, or see the words again.
page-first-check-right = <span class="best">All three are right.</span> Keep the paper where you keep your passport.
page-first-word = Word { $number }
page-first-details = Write your details down once
page-first-details-why = They stay on this computer until you lend them. Leave out what you like.
page-first-details-keep = Keep them
page-field-name = Name
page-field-street = Street and number
page-field-postcode = Postcode
page-field-city = City
page-field-phone = Phone
page-field-email = Email
page-restore-title = Bring your data back
page-restore-lead = You need the copy that you saved, and your 24 words.
page-restore-file = The copy
page-restore-words = Your 24 words
page-restore-passphrase = A passphrase for this computer
page-restore-do = Bring it back
page-restored = Your data is back. Don’t start Allod on the old computer any more.

open-done = Allod opens in your browser.
open-failed-how = Restart the computer and try again. In a terminal, “allod open” says why.
open-no-browser = It needs a browser such as Firefox or Chromium.
open-by-hand = Open this address on this computer within a minute, in Firefox, Chrome, Chromium, Edge or Brave. Safari can’t open it.
cli-open-failed = Allod could not be started.
    .try = allod run
help-open = Opens Allod in the browser, after setting it up and starting it if needed
help-open-link = What a company’s web site gave you: web+allod:…
help-open-print = Print the address instead of opening it
