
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

page-skip = Skip to main content
page-demo = <b>This is a demo.</b> When it ends, Allod deletes anything you’ve added.
page-home = Allod, today
page-places = Sections
page-place-today = Today
page-place-data = My data
page-place-companies = Companies
page-place-settings = Settings
page-lock = Lock
page-sign-out = Sign out { $name }
page-go-on = Continue
page-save = Save
page-search = Search
page-more = Next page
page-previous = Previous page
page-check = Check
page-stop = Stop
page-later = Later
page-not-now = Not now
page-look-again = Refresh
page-try-again = Try again
page-back-today = Back to Today
page-back-company = Back to { $peer }

page-come-in = Open Allod from its icon
page-come-in-how = Choose Allod from your computer’s menu, or run this in a terminal:
page-nothing-there = Page not found
page-stopped = Allod has stopped. Nothing has been lost. Open it again.
page-demo-ended = The demo has ended.
page-trouble-stopped = Allod has stopped
page-trouble-silent = Allod isn’t responding
page-trouble-gone = This is no longer available
page-trouble-away = The company can’t be reached right now
page-trouble-damaged = Some of your data is damaged or doesn’t match the other side’s
page-trouble-refused = Allod couldn’t do that
page-standby = This Allod is on standby
page-standby-lead = Another machine is serving these customers, so open the page there. If it stops or fails, this one will take over automatically.
page-database-awaited = Allod is waiting for the database
page-database-awaited-lead = You can’t see or change anything until the database responds. Allod will then continue automatically.
page-shard-left = This Allod is shutting down
page-shard-left-lead = It no longer serves these customers. Open the page on the machine that serves them now.
page-try-now = Try again
page-trouble-safe = Nothing has changed.
page-trouble-unsure = If you were making a change, it may not have been saved. Open Allod again to check.

page-kind-contact = Contacts
page-kind-address = Addresses
page-kind-identity = ID documents
page-kind-transaction = Money
page-kind-consumption = Energy
page-kind-event = Calendar
page-kind-order = Orders
page-kind-document = Documents
page-kind-preference = Preferences
page-kind-account = Accounts
page-kind-measurement = Measurements
page-kind-request = Your letters
page-kind-answer_file = Replies from companies
page-kind-answer = Computed answers
page-kind-intent = Your quote requests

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
page-for-ServicePersonalisation = to personalise its service for you
page-for-PersonalisedBenefits = to offer you benefits
page-for-ProvideProductRecommendations = to recommend products to you
page-for-ServiceUsageAnalytics = to measure how its service is used
page-for-DirectMarketing = to send you marketing
page-for-TargetedAdvertising = to show you targeted ads
page-for-SellDataToThirdParties = to sell your data to others
page-for-ResearchAndDevelopment = for research
page-for-DataAltruism = for the public good
page-for-VendorSelectionAssessment = to make you an offer
page-for-RightsFulfilment = to reply to your request

page-your = your { $thing }
page-their = their { $thing }
page-thing-address = Address
page-thing-exists = Record reference
page-thing-of = { $thing } ({ $record })
page-thing-all = { $thing }, for everything in { $kind }
page-value-none = nothing yet
page-column-values = { $count } { $count ->
        [one] value
       *[other] values
    }
page-column-all = all of them
page-column-many = all of them: { $count } values or more
page-file-size = a { $kib } KB file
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
            [0] Nothing needs your attention.
            [one] You have one update.
           *[other] You have { $news } updates.
        }
        [one] One item needs your attention.
       *[other] { $count } items need your attention.
    }
page-today-view = View
page-today-done = Done
page-today-ignore = Ignore
page-today-later = Later
page-today-is-done = Removed from Today. Nothing else has changed.
page-today-is-put-off = This will be back on { $day }.
page-today-is-back = Undone.
page-today-outdated = That page was out of date, so nothing was put off. Here’s today’s list.
page-today-hidden = Done or put off ({ $count })
page-today-back-on = Back on { $day }
page-today-removed = Removed from Today
page-today-put-back = Put back
page-today-more = See { $count } more
page-today-nothing-else = Nothing else needs your attention this week.
page-today-incomplete = Allod hasn’t read all your data yet, so there may be more.
page-company-asks = { $peer } asks for { $count } { $count ->
        [one] detail
       *[other] details
    } about you
page-ask-why-short = This is { $purpose }. { $needed ->
        [0] Everything is optional.
        [one] One detail is listed as required.
       *[other] { $needed } details are listed as required.
    }
page-ask-see = See what it’s asking for
page-asks-all = See all { $count }
page-asks-title = { $count ->
        [0] No one is asking you for anything
        [one] One request for details is waiting for your response
       *[other] { $count } requests for details are waiting for your response
    }
page-who-has-what = Who has what
page-companies-none = You aren’t lending anything.
page-companies-unlisted = This copy of your data may not list all your loans
page-company-unlisted = { $peer } may have details that this copy doesn’t list
page-has-unlisted = loans may be missing here
page-end-takes-unlisted = You’ll take back everything, including loans that this copy doesn’t list.
page-all-companies = All { $count } companies
page-moving = Moving? <a href="/move">Change your address once</a>, and get a checklist of who to tell.
page-address-as-lent = Address when you lent it
page-begin-title = Welcome{ $named ->
        [0] {""}
       *[other] , { $name }
    }. Start with your address.
page-begin-lead = Enter it once. It stays on this device until you lend it to a company.
page-begin-keep = Save my address
page-begin-other = Or start another way
page-now-title = You’re all set{ $named ->
        [0] {""}
       *[other] , { $name }
    }. What’s next?
page-now-import = Import a file
page-now-import-how = Allod looks through a file from your bank for renewals and price rises. It can read your contacts and emails too, all on this computer.
page-now-connect = Connect a company
page-now-connect-how = Use the Allod code or link it gave you. Connecting doesn’t lend anything.
page-now-no-hurry = There’s no rush. You’ll also find these under My data and Companies.

page-happened-short = Activity
page-happened-title = All activity
page-happened-same = You and each company keep the same list. <a href="/settings/check">Check that nothing is missing</a>
page-happened-search = Search activity
page-happened-search-for = A company or one of your details
page-happened-searched = Only the most recent activity was searched. Each company’s page has its full list.
page-happened-nothing = Nothing yet.
page-happened-used = { $peer } used { $things }{ $count ->
        [one] {""}
       *[other] {" "}{ $count } times
    }.
page-happened-used-unknown = { $peer } used something that isn’t listed here.
page-happened-used-since = { $peer } has used { $things } more than once since { $day }.
page-happened-read = { $peer } read { $things }.
page-happened-lent = You lent { $things } to { $peer } { $purpose }.
page-happened-lent-you = { $peer } shared something with you: { $things }.
page-happened-taken-back = You took back { $things } from { $peer }.
page-happened-took-back = { $peer } took back { $things }.
page-happened-dropped = { $peer } says it has removed its copy of { $things }.
page-happened-asked = { $peer } asked for { $things } { $purpose }.
page-happened-said-no = You said no to { $peer }.
page-happened-refused = { $peer } said no to you.
page-happened-withdrew = { $peer } withdrew its request for details.
page-happened-connected = You connected to { $peer }.
page-happened-ended = You disconnected from { $peer }.
page-happened-ended-there = { $peer } disconnected from you.
page-happened-too-old = { $peer } needs to update Allod before it can read something you sent.
page-happened-too-new = { $peer } sent something that needs a newer version of Allod. Update Allod to see it.
page-happened-ignored = { $peer } received something you sent, but won’t act on it.
page-happened-breach = { $peer } reported a data leak: “{ $text }”

page-data-records = Records
page-data-import = Import a file
page-data-search = Search all your data
page-data-search-for = A name, a city, an amount
page-data-reading = Allod is still reading your data
page-data-reading-how = There’s a lot of it, so this may take a minute. You can use everything else in the meantime.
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
page-records-consumption = { $count ->
    [one] 1 reading
   *[other] { $count } readings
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
page-have-nobody = You aren’t lending this to anyone, and Allod doesn’t know of any company that has it.
page-found-title = { $count ->
        [0] No results for “{ $words }”
        [one] One result for “{ $words }”
       *[other] { $count } results for “{ $words }”
    }
page-found-many = The first { $count } results for “{ $words }”
page-found-not = Can’t find it? Try fewer letters, or <a href="/data">add it</a>.
page-record-marked = Companies have the <mark>marked</mark> details.
page-change = Change
page-change-it = Change it
page-change-goes = { $count ->
        [one] The new version will be sent to { $peers }.
       *[other] The new version will be sent to { $peers }.
    }
page-source-typed = Entered by you
page-source-file = From { $file }
page-saved = Saved.
page-saved-have = { told-word-delivered }. { $count ->
        [one] { $peers } has the new version.
       *[other] { $peers } have the new version.
    }
page-not-kept = { $thing }: not saved
page-write-integer = Enter a whole number, like 12.
page-write-decimal = Enter a number, like 12.50 or 1,250.
page-write-date = Enter the day, the month and the full year, like 17/03/1984 or 17 March 1984.
page-write-instant = Enter the date and time like this: 17 March 2026, 09:30.
page-date-example = For example, 17/03/1984
page-date-read = { $typed } was saved as { $day }.
page-add-birthday = Add your date of birth
page-technical = Technical information
page-their-labels = The company’s headings
page-thing-type = { $thing } (type)
page-reading-drawn = Used
page-reading-fed-in = Exported
page-reading-generated = Generated
page-reading-measured = Actual
page-reading-estimated = Estimated
page-details-kept = Your details are saved on this device.
page-add = Add something
page-add-what = What do you want to add?
page-add-line = Add a detail
page-add-lead = Fill in as much or as little as you like. It stays on this device.
page-add-nothing = Enter at least one detail.
page-add-address = An address
page-add-contact = A person
page-add-identity = An ID document, such as a passport
page-add-preference = A preference, such as a shoe size
page-add-document = Something else
page-write-down = Value
page-remove = Remove
page-remove-record = Remove this record
page-remove-title = Remove “{ $thing }”?
page-remove-gone = This removes it permanently, along with all earlier versions. Backups you’ve already made won’t change.
page-remove-told = { $count ->
        [one] { $peers } will be told to delete its copy.
       *[other] { $peers } will be told to delete their copies.
    }
page-remove-do = Remove it
page-remove-not = Leave it
page-removed = Removed.

page-import-title = Import a file
page-import-lead = Allod reads the file on this computer. It isn’t sent to anyone.
page-import-choose = Choose files, or drop them here
page-import-several = You can add several at once, or an archive just as you received it.
page-import-read = Import
page-import-kind = If Allod doesn’t recognise your file
page-import-kind-what = What does the file contain?
page-import-kind-self = Let Allod work it out
page-import-where = Where to find these files
page-table-title = How should Allod read { $file }?
page-table-lead = Allod isn’t sure, so nothing has been imported yet. You’ll be able to check the result first.
page-table-correct-lead = Nothing will change until you’ve checked the result and confirmed.
page-table-waits = { $file } needs your input
page-table-answer = Choose how to read it
page-table-cells = The start of the file
page-table-guess = Allod’s guess
page-table-now = How Allod reads it now
page-table-questions = Your choices
page-table-others = Change something else
page-table-show = Preview the import
page-table-more = Something still isn’t clear. Check the questions below.
page-table-check = Are these payments right?
page-table-no-payments = These rows won’t count as payments
page-table-check-readings = Are these readings right?
page-import-replace = Replace my values with the ones in this file
page-table-remembers = If you say yes, Allod will import { $file } and read the next file with this layout in the same way.
page-table-confirm = Yes, import them
page-table-change = No, change my choices
page-table-read = How Allod read it
page-table-read-as-before = Read using your choices for an earlier file
page-table-correct = Not right? Choose how to read this file
page-import-passed-over = { $count ->
        [one] One file in the archive was skipped
       *[other] { $count } files in the archive were skipped
    }
page-import-brought = What you imported
page-import-nothing = Nothing was imported from { $file }
page-import-new = { $count ->
        [0] Nothing new in this file
        [one] One new record
       *[other] { $count } new records
    }
page-import-files = { $read ->
        [one] { $read } of { $count } files was read
       *[other] { $read } of { $count } files were read
    }
page-import-only-here = It’s saved on this computer. Companies only get what you lend them.
page-import-is-new = New
page-import-changed = Changed
page-import-before = Unchanged
page-import-left-out = Skipped or worth checking
page-import-held = { $count ->
        [one] One value needs your decision.
       *[other] { $count } values need your decision.
    }
page-import-held-how = The file doesn’t match what companies have. Nothing will change until you choose.
page-import-held-by = ({ $peer } has it)
page-import-held-see = Compare them
page-import-unnamed = a file
page-held-title = This file would change what { $peers } { $count ->
        [one] has
       *[other] have
    }
page-held-lead = { $file } doesn’t match what you have here. Choose which is right. Only the marked values are kept, and any changes are sent to the companies.
page-held-now = Current value
page-held-file = From { $file }
page-held-have = { $peers } { $count ->
        [one] has it.
       *[other] have it.
    }
page-held-get = { $peers } would get it too.
page-held-until = Nothing will change until you choose.
page-held-keep = Keep what’s marked
page-held-kept = { $count ->
        [0] Nothing has changed.
        [one] The new value has been saved. Companies will get it if they can be reached.
       *[other] The { $count } new values have been saved. Companies will get them if they can be reached.
    }
page-undo-held = Companies have some of this
page-undo-held-how = Everything else has been undone. If you undo these too, the companies will get the old values again.
page-undo-held-do = Undo these too
page-import-pdf = Is it a bank statement? Download it from your bank as a CSV file instead.
page-import-spending = See where your money goes
page-import-see = See what was imported
page-import-more = Import more
page-undo = Undo
page-undo-this = Undo this whole import
page-undo-title = Undo the import of { $file }?
page-undo-when = Imported: { $when }.
page-undo-new = { $count ->
        [0] It didn’t add anything new.
        [one] The record it added will be removed from My data.
       *[other] The { $count } records it added will be removed from My data.
    }
page-undo-changed = Anything it changed will go back to how it was.
page-undo-by-hand = Any changes you’ve made yourself since then will be kept.
page-undo-file = The file itself stays where it is. You can import it again.
page-undo-do = Undo import
page-undo-leave = Leave it
page-undone = undone
page-undone-now = The import has been undone.

page-companies-all = All
page-companies-search = A company’s name
page-companies-found = { $count ->
        [0] No companies match “{ $words }”
        [one] One company matches “{ $words }”
       *[other] { $count } companies match “{ $words }”
    }
page-companies-connect = Connect
page-companies-title = { $count ->
        [0] You aren’t lending anything to anyone
        [one] You’re lending to one company
       *[other] You’re lending to { $count } companies
    }
page-companies-empty = Does a company you use have an Allod code or link? Connect it, and you decide what it gets.
page-things-until = { $count } { $count ->
        [one] detail
       *[other] details
    } { $until }
page-has-nothing = nothing lent
page-company-used = Last used: { $when }.
page-company-it-asks = { $count ->
        [one] It’s asking for one detail.
       *[other] It’s asking for { $count } details.
    }
page-company-away = <b>Unreachable { $since }.</b> Your changes will wait here and be sent when it can be reached again.
page-company-frozen = <b>Your history doesn’t match the one { $peer } has.</b> Nothing more is being shared with it.
page-company-paused = <b>Your loans to { $peer } are paused</b> because your data was restored from a backup.
page-paused-see = Resume them or take them back
page-company-pending = <b>Not connected yet:</b> it hasn’t confirmed.
page-resume = Resume lending
page-untold-title = { $peer } hasn’t been told that it no longer gets { $things }
page-untold-line = { $status } { $reading ->
    [until] It can still read its copy { $until }.
    [over] It could read its copy { $until }, and that time has now passed.
   *[open] It can read its copy until it’s been told.
 }
page-untold-away = { told-keep-open } { $peer } has been unreachable { $since }.
page-untold-do = Allod will keep trying while it’s running. You can also write to { $peer } and tell it to stop using this. If it has moved, ask it for a new code.
page-untold-do-wait = Allod will keep trying while it’s running. You can also write to { $peer } yourself.
page-untold-do-market = { page-untold-do-wait } If the market stays down, ask for a new code.
page-untold-title-copy = { $peer } hasn’t confirmed here that it no longer gets { $things }
page-untold-what = What you can do
page-untold-notice = { $peer } hasn’t been told that you took something back
page-untold-notice-then = Allod will keep trying. See what else you can do.
page-ended-early = This device’s clock was ahead, so your loan of { $things } to { $peer } ended early. You can lend it again.
page-relocated-link = I have a new code from { $peer }
page-relocated-which = Is this a company you already know, at a new address?
page-relocated-which-how = If so, don’t connect it again. These companies can’t be reached at the moment:
page-relocated-choose = This is { $peer }, which I already know
page-relocated-title = Reconnect with { $peer }
page-relocated-lead = If { $peer } has moved, any new code from it will tell Allod where it is now.
page-relocated-proof = Only the real { $peer } can respond. Everything you’ve lent or taken back stays as it is.
page-relocated-shows = Whoever made the code will learn that you’re looking for a company you know. Unless it’s { $peer }, they won’t see anything you lend.
page-relocated-new-code = Ask { $peer } directly for a new code.
page-relocated-do = Yes, this code is from { $peer }
page-relocated-done = { $peer } has proved its identity at its new address.
page-doubt-paused = { $peer } says it restored its data from a backup. In case that backup was stolen, it won’t get anything from you until { $at }. Before you say yes, ask { $peer } whether it really did this.
page-doubt-backup-waits = A computer says it’s { $peer }, restored from a backup of { $at }. Ask them before you say yes.
page-doubt-rival = On { $at }, a second computer claimed to be { $peer }, but didn’t replace it. Someone may have a copy of its data. Check with { $peer }. If a copy was stolen, disconnect and then connect again.
page-doubt-rival-let-in = On { $at }, two computers claimed to be { $peer }, and one restored from a backup has since taken over. If you do nothing, it will get what you lend within three days. Check with { $peer }.
page-doubt-contested = Two computers claim to be { $peer }. Nothing more is being shared with either of them. Disconnect, then connect again to the real { $peer }.
page-doubt-we-are-older = Your data here is out of date. { $peer } may still be able to read loans that aren’t listed. Use your newer data, or take everything back.
page-doubt-we-are-replaced = { $peer } says another device has taken your place using a copy of your data. Nothing more is being shared with { $peer }. Let { $peer } know. Disconnect on both sides, then connect again.
page-doubt-we-are-contested = { $peer } has seen two devices claiming to be you, and has stopped sharing with both. Stop Allod on your old device. Disconnect, then connect again.
page-doubt-we-have-a-rival = On { $at }, { $peer } saw a second device claiming to be you. That device has a copy of your data. If it’s yours, stop Allod on the one you no longer use. If not, disconnect and then connect again.
page-doubt-we-are-paused = Because you restored your data, { $peer } won’t lend you anything until { $at }. You can wait, or tell { $peer } it was you.
page-doubt-publish = If you had verified your website, publishing your new key there ends the pause for all customers who checked it.
page-doubt-we-are-connected = { $peer } is still connected to another of your devices and won’t accept this one. Stop Allod on your old device. If it isn’t running there, tell { $peer }.
page-doubt-we-need-a-yes = { $peer } needs to approve this backup of your data because it’s very old, has been restored too often or is in use elsewhere. Tell { $peer } it was you, and leave Allod running.
page-doubt-yes = Yes, this is { $peer }
page-doubt-accepted = { $peer } will be accepted the next time it connects.
page-doubt-end = Disconnect
page-resumed = { $peer } has it again.
page-company-title = { $count ->
        [0] You aren’t lending anything to { $peer }
        [one] { $peer } has one of your details
       *[other] { $peer } has { $count } of your details
    }
page-company-why = { $until }, { $purposes }.
page-company-since = Connected since { $since }. Last heard from: { $heard }.
page-gifts-title = What it gives or lends you
page-held-lent = Lent to you. The company can take it back.
page-gift-running = Yours to keep. Updates arrive automatically.
page-gift-ended = No more updates will arrive.
page-gift-see = See it in your data
page-gift-counts = Does it count as yours?
page-gift-remove = Remove
page-gift-remove-title = Remove what { $peer } gave you?
page-gift-remove-what = It will be permanently removed from this device. Anything you changed yourself will be kept.
page-refuse = Refuse
page-refuse-title = Refuse what { $peer } gives you?
page-refuse-what = The company will be told, and you won’t receive any more. You can keep what you already have or remove it permanently.
page-refuse-keep = Refuse and keep what I have
page-refuse-remove = Refuse and remove it
page-give-back = Give back
page-give-back-title = Give this back to { $peer }?
page-give-back-what = Your copy will be removed and the company will be told.
page-gift-stays = { $peer } keeps what you gave it permanently. Only the updates will stop.
page-give-back-leave = Leave it as it is
page-happened-gift = { $peer } gave you something to keep: { $things }.
page-happened-gift-stopped = { $peer } stopped sending updates to { $things }.
page-happened-gift-refused = You refused { $things } from { $peer }.
page-happened-you-gave-back = You gave { $things } back to { $peer }.
page-happened-gave-back = { $peer } gave back { $things }.
page-company-told = What it shared with you
page-company-rename = Rename this company
page-company-call = What do you want to call it?
page-renamed = Renamed to { $peer }.
page-used-title = { $count ->
        [one] It used your details once in { $month }
       *[other] It used your details { $count } times in { $month }
    }
page-used-month = { $count ->
        [0] Not used this month
        [one] Used once this month
       *[other] Used { $count } times this month
    }
page-used-chart = Uses per month
page-used-unusual = <b>More than usual.</b> Until now, it’s been about { $count ->
        [one] once
       *[other] { $count } times
    } a month.
page-used-counted = { $peer } does the counting itself and signs the figures.
page-used-see = See when and why
page-used-caption = Uses in { $month }
page-used-what = What it used
page-used-for = Purpose
page-used-times = Times
page-end-short = Disconnect from { $peer }
page-end-what = { $count ->
        [0] It won’t be able to ask you for anything else.
       *[other] This takes everything back, and it won’t be able to ask you for anything else.
    } Disconnecting doesn’t cancel a contract. To do that, write to { $peer }.
page-end-link = Disconnect
page-end-title = Disconnect from { $peer }?
page-end-takes = { $count ->
        [0] You aren’t lending anything to { $peer } at the moment.
        [one] You’ll take back the one detail { $peer } has. It must delete its copy.
        [2] You’ll take back both details { $peer } has. It must delete its copies.
       *[other] You’ll take back all { $count } details { $peer } has. It must delete its copies.
    }
page-end-silence = { $peer } won’t be able to ask you for anything unless you connect again.
page-end-lent-you = Anything { $peer } lent you will be removed too. You keep what it gave you, such as invoices.
page-end-do = Disconnect from { $peer }
page-end-not = Stay connected
page-ended = You and { $peer } are no longer connected.

page-take-back = Take back
page-take-back-all = Take back everything
page-take-back-title = Take back { $things } from { $peer }?
page-take-back-nothing-new = From now on, it won’t get anything new.
page-take-back-drop = It must delete its copy and tell you. You’ll see when it says it has.
page-may-remember = It may remember what it has already read.
page-take-back-keeps = { $peer } will keep { $things }.
page-take-back-do = Take it back
page-take-back-leave = Keep lending it
page-taken-title = You took back { $things }
page-taken-title-all = Taken back
page-taken-you = You took it back
page-taken-you-at = { $at }. It won’t get anything new.
page-taken-heard = { told-word-delivered } to { $peer }
page-taken-unheard = { $peer } hasn’t been told yet
page-taken-waiting = Waiting for { $peer } to say it has removed its copy
page-taken-dropped = { told-word-confirmed }: { $peer } says it has removed its copy
page-taken-unlisted = This copy of your data can’t show whether { $peer } has removed what another copy lent
page-take-back-unlisted = This also ends the loans that another copy of your data has made, which aren’t listed here.
page-take-back-all-title = Take back everything from { $peer }?
page-taken-until = This usually takes a few minutes. If it doesn’t respond, it may be able to read its copy until { $day }.

page-ask-title-plain = { $peer } asks for details
page-ask-reason = Reason: “{ $reason }”
page-ask-purpose = It wants this { $purpose }.
page-ask-words = You compared the six words with it on { $day }.
page-ask-by-code = You connected on { $day } without comparing the six words.
page-ask-over = You no longer need to respond to this request
page-ask-exactly = This is exactly what { $peer } would get
page-ask-untick = Untick anything you don’t want to lend. Only what’s <mark>marked</mark> will be sent.
page-ask-marked = Only what’s <mark>marked</mark> will be sent
page-ask-delicate = This is sensitive. It will only be sent if you tick it yourself.
page-ask-needed = required
page-ask-choice = optional
page-ask-stays-needed = <b>Stays with you.</b> { $peer } says it needs this.
page-ask-stays = <b>Stays with you</b> unless you tick it.
page-ask-benefit = In return, { $peer } offers: “{ $benefit }”.
page-ask-until = When should it end?
page-ask-ends = Loan ends
page-ask-ends-taken = When I take it back
page-ask-until-taken = Until I take it back
page-ask-until-other = Another date
page-ask-until-which = Choose a date
page-ask-no-day = Choose an end date for the loan.
page-ask-follow = Keep it up to date
page-ask-follow-how = { $peer } gets any changes.
page-ask-once = It gets this once, as it is now.
page-ask-reference = It doesn’t keep a copy. It asks this computer each time it wants to look.
page-ask-cannot-undo = What you can’t undo
page-ask-may-remember = You can take it back at any time, but { $peer } may remember what it has already read.
page-ask-lend = Lend what’s marked
page-ask-no = Say no
page-ask-later = Decide later
page-ask-nothing-ticked = You didn’t tick anything, so nothing was lent. Tick what you want to lend, or say no.
page-ask-blank = Fill in { $things }, or untick it. Nothing has been lent yet.
page-ask-check-date = Check the date before you lend it.
page-lent-done = You’ve lent { $things } to { $peer } { $until }.
page-lent-take-back = Take something back
page-no-learns = Nothing will be lent. { $peer } will be told that you said no.
page-no-why = Do you want to say why?
page-no-why-how = This is optional. Anything you write here will be sent to { $peer }.
page-no-do = Decline this request
page-no-done = You said no. Nothing was lent.

page-connect-title = Connect a company
page-connect-lead = Connecting doesn’t lend anything. It just lets you contact each other.
page-connect-theirs = The company shows you a code
page-connect-where = On its website, in a letter or at the counter.
page-connect-camera = Scan it with your camera
page-connect-no-camera = Allod can’t use your camera. Allow access in your browser, or choose a picture of the code.
page-connect-picture = Take or choose a picture of it
page-connect-text = Or paste it as text
page-connect-link = A link on the company’s website takes you straight to the next step.
page-connect-ours = Or show it yours
page-connect-ours-how = It works for one company and lasts two minutes.
page-connect-reach = Let other computers reach this one
page-connect-reach-how = Your code won’t work without this, and it stays switched on. They won’t get anything unless you lend it.
page-connect-show = Show my code
page-connect-scan = Let the company scan this
page-connect-until = One company can scan this until { $time }. Keep this page open.
page-connect-code = Code for the company to scan
page-connect-as-text = Send it as text
page-connect-wrong = Ask the company for a new code, or try entering this one another way.
page-connect-no-code = There’s no code in this picture.
page-connect-no-answer = The company isn’t responding. Is this device online?
page-connect-not-a-code = Allod can’t use this code. Part of it may be missing.
page-connect-calling = Looking for the company
page-connect-calling-how = This takes a few seconds.
page-connected = { $peer } is connected. You haven’t lent anything yet.
page-connect-failed = Not connected
page-connect-nothing-lent = None of your details were lent.
page-connect-new-code = Ask the company for a new code, and get it from the company’s own screen.
page-connect-again = Try with a new code
page-connect-interrupted = That attempt to connect was interrupted. Scan the code again.
page-words-title = Does { $peer } show the same six words?
page-words-how = Look at its screen, or ask for them to be read out. That way, you know no one is intercepting the connection.
page-words-account = This connects you to the account “{ $account }”. If it isn’t yours, stop here.
page-words-others = { $count ->
        [one] Someone else tried this code too.
       *[other] { $count } others tried this code too.
    } Compare the words carefully.
page-words-same = Yes, they match
page-words-differ = No, they’re different
page-words-stopped = Not connected. You were right to stop.
page-words-stopped-why = <b>The words didn’t match, so someone may be intercepting your connection to the company.</b>
page-waiting-title = Now { $peer } needs to confirm
page-waiting-how = They see the same six words and confirm them at their end.
page-waiting-you = You’ve confirmed
page-waiting-them = Waiting for { $peer }
page-waiting-open = Keep this page open.
page-waiting-then = Connected
page-waiting-nothing = You haven’t lent anything yet. Once connected, they can ask you for details, and you can say no.
page-link-title = A company wants to connect with you

page-move-link = I’m moving house
page-move-not-know = Don’t want one of them to know?
page-move-take-back = Take your address back first
page-moved-has = received
page-moved-waits = waiting
page-moved-away = It’s been unreachable { $since }. It will only get your new address if it can be reached again while this computer is on.

page-settings-well = Everything’s fine
page-settings-copy-first = You don’t have a recent backup
page-settings-doing = Allod’s status
page-settings-runs = Allod is running on this device
page-settings-companies = Companies that can be reached now
page-settings-online = { $online } of { $count }
page-settings-copied = Last backup
page-settings-check = Check everything now
page-settings-in = Unlocking Allod
page-checked-title = { $count ->
        [0] Checked just now: everything’s fine
        [one] One item needs checking
       *[other] { $count } items need checking
    }
page-checked-but-gaps = Checked just now: there’s nothing you need to do
page-checked-gaps = What this system doesn’t protect you from
page-checked-gaps-lead = You can’t change this with a setting. Only import files if you know where they came from. If you connect a mailbox or your downloads, files from strangers are imported too. Lock Allod before you run a program you don’t trust.
page-checked-well = OK
page-checked-others = { $count } checks of your data, this device and what you lend
page-copy-title = Back up your data
page-copy-what = One file with everything in it. You can open it on any device with your 24 words.
page-copy-do = Back up now
page-copy-days = Your last backup is { $count } days old.
page-copy-never = You haven’t backed up your data yet. If this device breaks, you’ll lose all of it.
page-passphrase = Passphrase
page-passphrase-what = It unlocks Allod on this device.
page-passphrase-now = Current passphrase
page-passphrase-new = New passphrase
page-passphrase-set = Set a passphrase
page-passphrase-again = Type it again
page-passphrase-none = Enter a passphrase.
page-passphrase-weak = That passphrase is too easy to guess. Use at least ten characters, ideally several words, and avoid common passwords.
page-passphrase-suggestion = Need an idea? These random words make a good one:
page-passphrase-differs = The passphrases don’t match. Type them again.
page-passphrase-changed = Your passphrase has been changed.
page-passphrase-is-set = Your passphrase has been set.
page-words-word = Your 24 words
page-words-what = They unlock Allod if you forget your passphrase. If you lose this device, you’ll also need a backup. Keep the paper with your passport.
page-words-check = Check that you still have them
page-words-right = All 24 words are correct.
page-lock-what = This page closes automatically after 30 minutes, but Allod keeps running. If you lock Allod, companies can’t reach you until you unlock it.
page-lock-now = Lock now
page-language-use = Use this language
page-leaving = Export your data
page-leaving-what = Everything you have here, in one file that other programs can read.
page-export-contacts = Save your contacts for an address book (vCard)
page-export-events = Save your events for a calendar (iCalendar)
page-export-payments = Save your payments for a spreadsheet (CSV)
page-export-energy = Save your meter readings for a spreadsheet (CSV)
page-leaving-do = Export everything

page-open = Open
page-locked-title = Allod is locked
page-locked-lead = Your data is locked, and companies can’t reach you until you unlock it.
page-closed-title = This page has closed
page-closed-lead = Allod is still running. Open the page again to see your data.
page-locked-wrong = That’s not the right passphrase. Is Caps Lock on?
page-locked-wrong-words = Those aren’t the right words. Check the spelling and the order.
page-forgotten = Forgotten it? Use your 24 words

page-first-what = Your data stays on this device. You lend a company what it needs, and can take it back. What a company has is always <mark>marked</mark>.
page-first-benefit = Give Allod a file from your bank and it will show you:
page-first-gain-renews = what renews soon
page-first-gain-dearer = which prices went up
page-first-gain-letters = a letter to cancel a contract
page-first-try-offer = Want to see how it works first?
page-first-try-do = Try it with my statement
page-first-try = See your regular payments
page-first-try-how = Allod looks through a statement to find your contracts, what they cost and which prices went up. The file stays on this computer.
page-first-try-file = A statement from your bank
page-first-try-where = On your bank’s website, look for “Export” or “Download” and choose CSV or OFX. Include as many months as you can.
page-first-try-see = Show my payments
page-first-try-skip = Continue without a file
page-first-try-none = Allod can’t read any payments in this file. It reads CSV, OFX, QIF and CAMT, but not PDF.
page-first-try-read = It read { $count ->
        [one] one line
       *[other] { $count } lines
    } of your statement, on this computer.
page-first-try-no-contract = Allod read { $count ->
        [one] one line
       *[other] { $count } lines
    } but hasn’t found any contracts yet
page-first-try-unsure = Allod has a question about this file
page-first-try-later = It isn’t sure what each column means. It will ask you straight after the next steps.
page-first-try-not-kept = Nothing has been saved yet
page-first-try-keep-how = Choose a passphrase and write down your 24 words. Allod will then save this file, warn you before a contract renews and write the letter to cancel it.
page-first-try-keep = Save and continue
page-first-try-other = Use a different file, or skip this
page-first-try-kept = Your statement has been imported. You’ll find its contracts and figures under My data.
page-first-try-not-in = Your statement hasn’t been imported yet.
page-first-language = Continue in English
page-first-before = Used Allod before?
page-first-use-words = Use your 24 words
page-first-language-word = Language
page-first-back = Back
page-first-your-name = Your name
page-first-step = Step { $number } of 5
page-first-name = What’s your name?
page-first-name-where = As it appears on your post. Companies see it when you connect to them.
page-first-name-none = Enter your name. Keep it short, and leave out characters such as /.
page-first-passphrase = Choose your passphrase
page-first-passphrase-how = Four or five words that only you would put together. They unlock Allod on this computer.
page-restart-title = When this computer restarts
page-restart-what = Allod stays locked until you enter your passphrase. Until then, companies can’t reach you or ask for details.
page-keyring = Unlock Allod when I log in
page-keyring-means = This computer will store your passphrase with your other passwords. Anyone who gets into your computer can get into Allod too. You can change this later.
page-keyring-opens = Allod will unlock when you log in.
page-keyring-failed = This computer couldn’t store your passphrase. After a restart, Allod will stay locked until you enter it.
page-keyring-stays = Allod will now stay locked after a restart, but it couldn’t remove your passphrase. Remove “Allod” from this computer’s saved passwords.
page-notice-locked = Companies can’t reach you until you unlock it.
page-notice-asks = Nothing is lent until you say yes.
page-notice-no-answer = There’s no reply yet.
page-notice-ends = A loan to { $peer } ends on { $day }
page-notice-ends-then = You don’t need to do anything. You may be asked again.
page-first-words = Write these 24 words down on paper
page-first-words-why = They unlock Allod if you forget your passphrase. They don’t contain any of your data, so if you lose this computer you’ll also need a backup.
page-first-words-once = You won’t be able to see them later
page-first-words-care = Allod shows them until you’ve confirmed three of them, then forgets them. Anyone who sees them can unlock everything you have here, so don’t photograph or email them.
page-first-words-done = I’ve written them down
page-first-words-again = See the words again
page-first-check = What are words { $one }, { $two } and { $three }?
page-first-check-why = This checks that you wrote them down correctly.
page-first-check-wrong = <b>At least one word is wrong.</b> Check what you wrote down, or see the words again.
page-first-check-right = <span class="best">All three are correct.</span> Keep the paper with your passport.
page-first-word = Word { $number }
page-first-details = Enter your details once
page-first-details-why = They stay on this computer until you lend them. Fill in as much or as little as you like.
page-first-details-keep = Save my details
page-field-name = Name
page-field-street = House number and street
page-field-postcode = Postcode
page-field-city = City
page-field-country = Country
page-field-phone = Phone
page-field-email = Email
page-label-contact-birthday = Date of birth
page-restore-title = Restore your data
page-restore-lead = You’ll need your backup and your 24 words.
page-restore-file = Backup file
page-restore-market = Or the address of the market that keeps it
page-restore-one = Either choose a backup file or enter a market’s address.
page-restore-words = Your 24 words
page-restore-passphrase = A passphrase for this computer
page-restore-do = Restore
page-restored = Your data has been restored. Don’t start Allod on your old device again.
page-restored-at = The backup is from { $day }, { $time }. Anything you changed after that is missing.

open-done = Opening Allod in your browser.
open-failed-how = Restart your computer and try again. To see what went wrong, run “allod open” in a terminal.
open-no-browser = It needs a browser such as Firefox or Chromium.
open-by-hand = Open this address on this computer within a minute, in Firefox, Chrome, Chromium, Edge or Brave. Safari can’t open it.
cli-open-failed = Allod couldn’t start.
    .try = allod run
help-open = Opens Allod in the browser, after setting it up and starting it if needed
help-open-link = The link from a company’s website: web+allod:…
help-open-print = Print the address instead of opening it
