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
page-until-some = some { $until }, others longer
page-no-end = until you take it back
page-since = since { $day }
page-since-time = since { $time } today

page-skip = Skip to main content
page-demo = <b>This is a demo.</b> When it ends, Allod deletes anything you’ve added.
page-home = Allod, today
page-places = Sections
page-place-today = Today
page-place-data = My data
page-place-companies = Companies
page-place-settings = Settings
page-help = Help
page-lock = Lock
page-sign-out = Sign out { $name }
page-go-on = Continue
page-save = Save
page-search = Search
page-status = Status
page-see-all = See all
page-actions = Actions
page-menu-more = More:
page-search-customers = Find a customer
page-more = Next page
page-previous = Previous page
page-check = Check
page-stop = Stop
page-later = Later
page-not-now = Not now
page-look-again = Refresh
page-try-again = Try again
page-back-today = Back to Today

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
page-trouble-safe = Nothing has changed.
page-trouble-unsure = If you were making a change, it may not have been saved. Open Allod again to check.

page-kind-contact = Contacts
page-kind-address = Addresses
page-kind-identity = ID documents
page-kind-transaction = Payments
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

page-today-view = View
page-today-scan = Scan a code
page-today-dismiss = Dismiss
page-today-nothing = Nothing to do
page-today-to-do = To do
page-today-later = Remind me later
page-today-is-back = Undone.
page-today-outdated = That page was out of date. Nothing was put off.
page-today-hidden = Hidden ({ $count })
page-today-back-on = Back on { $day }
page-today-removed = Dismissed
page-today-put-back = Put back
page-today-more = See { $count } more
page-asks-all = See all { $count } requests for details
page-today-incomplete = Allod hasn’t read all your data yet, so there may be more.
page-company-asks = { $peer } asks for { $count } { $count ->
        [one] detail
       *[other] details
    } about you
page-ask-summary = Asks for { $count } { $count ->
    [one] detail
   *[other] details
    } { $purpose }
page-asks-title = Requests for your details
page-asks-none = No one is asking you for anything.
page-who-has-what = Who has what
page-companies-none = You aren’t lending anything.
page-companies-unlisted = This copy of your data may not list all your loans.
page-has-unlisted = Loans may be missing here
page-end-takes-unlisted = You take back everything, including loans not listed here
page-moving = Moving? <a href="/move">Change your address</a>
page-address-as-lent = Address when you lent it
page-begin-title = Your address
page-begin-lead = It stays on this device until you lend it.
page-now-title = Get started
page-now-start = Start
page-now-connect = Connect a company
page-now-connect-how = With its code or link. Nothing is lent yet.

page-happened-short = Activity
page-happened-same = Check that nothing is missing
page-happened-search-for = Company or detail
page-happened-searched = Only recent activity was searched.
page-happened-why = See why
page-happened-unusual = More than usual
page-happened-nothing = Nothing to show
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
page-happened-ended-by-restore = After a restore, Allod had to stop lending { $things } to { $peer }.
page-happened-ended-by-allod = Allod stopped lending { $things } to { $peer }.
page-happened-loan-ended = A loan between you and { $peer } has ended: { $things }.
page-happened-closed-by-restore = Allod had to disconnect from { $peer }, since your backup is older than its first answer. Scan its code to lend again.
page-happened-closed-by-allod = Allod ended a connection with { $peer } that could no longer work.
page-happened-closed = The connection with { $peer } has ended.
page-happened-too-old = { $peer } needs to update Allod before it can read something you sent.
page-happened-too-new = { $peer } sent something that needs a newer version of Allod. Update Allod to see it.
page-happened-ignored = { $peer } received something you sent, but won’t act on it.
page-happened-breach = { $peer } reported a data leak: “{ $text }”

page-data-records = Records
page-data-search = Search the company’s data
page-data-reading = Allod is still reading your data
page-data-reading-how = There’s a lot of it, so this may take a minute. You can use everything else in the meantime.
page-about-me = About me
page-records = { $count ->
    [one] 1 item
   *[other] { $count } items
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
    [one] With 1 company
   *[other] With { $count } companies
 }
page-have = { $count ->
        [0] Not lent
        [one] 1 company has this
       *[other] { $count } companies have this
    }
page-found-many = There may be more. Add a word to narrow the search.
page-found-not = Nothing found. Try fewer letters.
page-change = Change
page-change-goes = The new version will be sent to { $peers }.
page-source-typed = Entered by you
page-source-file = From { $file }
page-saved = Saved.
page-saved-have = { delivery-word-delivered }. { $count ->
        [one] { $peers } has the new version.
       *[other] { $peers } have the new version.
    }
page-not-kept = { $thing }: not saved
page-write-integer = Enter a whole number, like 12.
page-write-decimal = Enter a number, like 12.50 or 1,250.
page-write-email = Type the whole email address, such as ana@example.org.
page-write-phone = Type the phone number in digits, such as +44 7700 900123.
page-write-date = Enter the day, the month and the full year, like 17/03/1984 or 17 March 1984.
page-write-instant = Enter the date and time like this: 17 March 2026, 09:30.
page-date-example = (for example, 17/03/1984)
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
page-add = Add
page-add-what = What do you want to add?
page-add-line = Add a detail
page-add-replaces = This replaces “{ $value }”. To keep both, add the new one under another name.
page-add-nothing = Enter at least one detail.
page-add-address = An address
page-add-contact = A person
page-add-identity = An ID document
page-add-preference = A preference
page-add-document = Another document
page-take-back-from = Take back from { $peer }
page-remove = Remove
page-remove-title = Remove “{ $thing }”?
page-remove-gone = It’s removed for good, with all earlier versions. Existing backups don’t change.
page-remove-told = { $count ->
        [one] { $peers } will be told to delete its copy.
       *[other] { $peers } will be told to delete their copies.
    }
page-remove-not = Leave it
page-removed = Removed.
page-undo = Undo

page-companies-all = All
page-companies-empty = No companies yet.
page-end-deletes = { $peer } must delete the copies, but may remember what was read.
page-company-heard = Last contact
page-company-connected-on = Connected
page-company-connection = Terms and connection
page-company-is-away = Unreachable
page-company-has-concerns = Needs a look
page-company-is-pending = Not confirmed
page-company-is-paused = Paused
page-company-is-frozen = Stopped
page-companies-connected = Connected
page-companies-no-match = No companies found.
page-has-nothing = Nothing lent
page-company-used = Last used: { $when }
page-company-it-asks = Asks for details
page-company-away = <b>Unreachable { $since }.</b> Your changes will be sent later.
page-company-frozen = <b>Your history doesn’t match the one { $peer } has.</b> Nothing more is being shared.
page-company-paused = <b>Sharing with { $peer } is paused</b> because your data was restored from a backup.
page-company-unheard = <b>{ $peer } hasn’t reconnected since your data was restored.</b> Sharing is paused in the meantime.
page-company-pending = <b>Not connected yet:</b> { $peer } hasn’t confirmed.
page-resume = Resume lending
page-undelivered-title = { $peer } hasn’t been told that it no longer gets { $things }
page-undelivered-login = Enter password
page-undelivered-new-code = Enter new code
page-undelivered-line = { $reading ->
    [until] It can still read its copy { $until }.
    [over] It could read its copy { $until }.
   *[open] It can still read its copy.
}
page-undelivered-away = { delivery-keep-open } { $peer } has been unreachable { $since }.
page-undelivered-do = You can also write to { $peer } yourself.
page-undelivered-title-copy = { $peer } hasn’t confirmed here that it no longer gets { $things }
page-undelivered-notice = { $peer } hasn’t been told that you took something back
page-undelivered-notice-then = Allod will keep trying. See what else you can do.
page-ended-early = This device’s clock was ahead, so your loan of { $things } to { $peer } ended early. You can lend it again.
page-relocated-which = Is it one of these, at a new address?
page-relocated-choose = Reconnect
page-relocated-title = Reconnect with { $peer }?
page-relocated-lead = Enter any new code from it. Your loans stay as they are.
page-relocated-shows = Whoever made the code learns that you’re looking for a company you know. Only the real { $peer } can respond.
page-relocated-done = { $peer } has proved its identity at its new address.
page-doubt-paused = { $peer } says they restored a backup. Unless their old device objects, the new one takes over on { $at }.
page-doubt-backup-waits = { $peer } says it was restored from a backup. Did it tell you so? Until this is confirmed, the restored copy gets nothing.
page-doubt-home-runs = Someone restored a backup of { $peer } on { $at }, but the old device still runs. The restored copy gets nothing.
page-doubt-twice = A backup of { $peer } was restored more than once. None of these copies gets anything.
page-doubt-declined = You said no to a restored backup of { $peer }. It gets nothing.
page-doubt-loans-ended = Your loans to { $peer } have ended, because both of you restored a backup. Lend again what you still want it to have.
page-doubt-rival = On { $at }, a second computer claimed to be { $peer }, but didn’t replace it. Someone may have a copy of its data. Check with { $peer }. If a copy was stolen, disconnect and then connect again.
page-doubt-contested = Two computers claim to be { $peer }. Nothing more is being shared with either of them. Disconnect, then connect again to the real { $peer }.
page-doubt-we-are-older = Your data here is out of date. { $peer } may still be able to read loans that aren’t listed. Use your newer data, or take everything back.
page-doubt-we-are-replaced = { $peer } says another device has taken your place using a copy of your data. Nothing more is being shared with { $peer }. Let { $peer } know. Disconnect on both sides, then connect again.
page-doubt-we-are-contested = { $peer } has seen two devices claiming to be you, and has stopped sharing with both. Stop Allod on your old device. Disconnect, then connect again.
page-doubt-we-have-a-rival = Someone has a copy of your data. It told { $peer } that it is you, as you learned on { $at }. If it’s yours, stop Allod on the device you no longer use. If not, tell { $peer }, or disconnect and connect again.
page-doubt-we-are-paused = Waiting until { $at }, or until { $peer } confirms it’s you. Loans newer than your backup may still be running.
page-doubt-we-need-a-yes = Waiting for { $peer } to confirm it’s you. Loans newer than your backup may still be running.
page-doubt-we-need-words = { $peer } isn’t sure it’s you, and needs your six words. Loans newer than your backup may still be running.
page-doubt-words = Your six words: <b>{ $words }</b>
page-paused-line = Your loans are paused since the restore
page-doubt-tag = Connection in doubt
page-claim-title = Is this { $peer }?
page-claim-compare = Ask { $peer }. Its Allod shows these six words:
page-claim-ask-words = If { $peer } did restore a backup, ask for the six words that its Allod shows.
page-claim-words = Six words
page-claim-what = A thief could restore that backup too. If you say yes, this copy gets everything you lend { $peer }.
page-claim-no = Say no
page-claim-yes = Yes, it is
page-claim-accepted = You confirmed { $peer }. It’s back the next time its Allod connects.
page-claim-declined = You said no. The restored copy of { $peer } gets nothing.
page-again-ask = No answer. Connect again?
page-again-title = Connect again to { $peer }?
page-again-why = { $peer } may just be offline. If it restored a backup from before you connected, it no longer knows you.
page-again-warning = Ask { $peer } first. A thief of its backup can show you the same code, and pass for it.
page-again-what = This takes back everything you lent { $peer }. Send any open request again afterwards.
page-again-link = Connect again
page-again-scan = The old connection has ended. Now scan the code of { $peer }.
page-resumed = { $peer } has it again.
page-company-why = { $until }, { $purposes }.
page-gifts-title = Given or lent to you
page-held-lent = Lent to you
page-gift-running = Yours to keep, with updates
page-gift-ended = No more updates
page-gift-see = Show in My data
page-gift-counts = Does it count as yours?
page-gift-remove-title = Remove what { $peer } gave you?
page-gift-remove-what = It will be permanently removed from this device. Anything you changed yourself will be kept.
page-refuse = Refuse
page-refuse-title = Refuse what { $peer } gives you?
page-refuse-what = The company will be told, and you won’t receive any more.
page-refuse-remove = Also remove what I have, permanently
page-give-back = Give back
page-give-back-title = Give this back to { $peer }?
page-give-back-what = Your copy will be removed and the company will be told.
page-gift-stays = { $peer } keeps what you gave it permanently. Only the updates will stop.
page-happened-gift = { $peer } gave you something to keep: { $things }.
page-happened-gift-stopped = { $peer } stopped sending updates to { $things }.
page-happened-gift-refused = You refused { $things } from { $peer }.
page-happened-you-gave-back = You gave { $things } back to { $peer }.
page-happened-gave-back = { $peer } gave back { $things }.
page-company-told = Shared with you
page-company-rename = Rename
page-company-call = What do you want to call it?
page-renamed = Renamed to { $peer }.
page-used-title = { $count ->
    [one] Used once in { $month }
   *[other] Used { $count } times in { $month }
 }
page-used-month = { $count ->
    [one] 1 use this month
   *[other] { $count } uses this month
 }
page-used-chart = Uses per month
page-used-unusual = <b>More than usual.</b> Until now, it’s been about { $count ->
        [one] once
       *[other] { $count } times
    } a month.
page-used-counted = These figures are self-reported.
page-used-what = Detail
page-used-for = Purpose
page-used-times = Times
page-end-what = Disconnecting doesn’t cancel a contract.
page-end-link = Disconnect
page-end-title = Disconnect from { $peer }?
page-end-takes = You take back everything
page-end-silence = { $peer } can no longer ask you for anything.
page-end-lent-you = What { $peer } lent you is removed. You keep what was given, such as bills.
page-ended = You and { $peer } are no longer connected.

page-take-back = Take back
page-take-back-all = Take back everything
page-take-back-title = Take back { $things } from { $peer }?
page-take-back-nothing-new = But nothing new is sent.
page-take-back-drop = It must delete its copy
page-take-back-remembers = It may remember what it read
page-take-back-remembers-person = They may remember what they read
page-take-back-drop-then = You’ll see when that’s confirmed.
page-take-back-keeps = { $peer } keeps { $things }.
page-take-back-leave = Keep lending
page-taken-title = Taken back
page-taken-done = Done
page-taken-you = You took it back
page-taken-heard = { delivery-word-delivered } to { $peer }
page-taken-unheard = { $peer } hasn’t been told yet
page-taken-waiting = Waiting for { $peer } to confirm deletion
page-taken-dropped = { $peer } says it has removed its copy
page-taken-unlisted = Allod can’t tell here whether { $peer } has removed its copy
page-take-back-unlisted = Loans made from another copy of your data end too
page-take-back-all-title = Take back everything from { $peer }?
page-taken-until = If it doesn’t respond, it may be able to read its copy until { $day }.

page-ask-by-code = Anyone can print a code.
page-ask-details = Details
page-ask-for = For
page-lend-line = You can take it back, but not undo what was read or passed on.
page-ask-not-on-phone = You can’t lend this from a phone. It needs a computer that stays on.
page-ask-answers = Only the answer is sent, not the data behind it. It isn’t proven.
page-ask-sensitive = Sensitive
page-ask-their-reason = Reason
page-ask-over = This request is closed
page-ask-choice = (optional)
page-ask-benefit = In return
page-ask-ends = Ends
page-ask-ends-taken = When I take it back
page-ask-until-other = Another date
page-ask-until-which = Last day
page-ask-no-day = Choose an end date for the loan.
page-ask-follow = Keep details updated
page-ask-once = It gets this once, as it is now.
page-ask-reference = No copy is kept. Each look is fetched from this computer.
page-ask-lend = Lend
page-ask-later = Decide later
page-ask-nothing-ticked = Nothing was lent. Tick what you want to lend.
page-ask-blank = Fill in { $things }, or untick it. Nothing has been lent yet.
page-ask-changed = Your details have changed since you opened this page. Check them before you lend.
page-ask-check-date = Check the date before you lend it.
page-lent-done = You’ve lent { $things } to { $peer } { $until }.
page-no-why = Say no with a reason
page-no-why-how = Your reason, for { $peer }
page-no-done = You said no. Nothing was lent.

page-connect-title = Connect a company
page-connect-title-shop = Connect a customer
page-connect-lead = Connecting doesn’t lend anything.
page-connect-theirs = Their code
page-connect-camera = Scan with camera
page-connect-no-camera = Allod can’t use your camera. Allow access in your browser, or choose a picture of the code.
page-connect-picture = Picture of the code
page-connect-text = Or paste its text
page-connect-ours = Your code
page-connect-ours-how = Works once, for two minutes
page-connect-reach = Let other computers reach this one
page-connect-reach-how = Your code needs this. It lends nothing, but it stays on, so a public Wi-Fi could recognise this computer.
page-connect-show = Show my code
page-connect-until = Works once, until { $time }. Keep this page open.
page-connect-as-text = Send it as text
page-connect-no-code = There’s no code in this picture.
page-connect-no-answer = The company isn’t responding. Is this device online?
page-connect-not-a-code = Allod can’t use this code. Part of it may be missing.
page-connect-calling = Looking for the company
page-connected = { $peer } is connected. You haven’t lent anything yet.
page-connect-failed = Not connected
page-connect-nothing-lent = Nothing was lent.
page-connect-new-code = Get a new code from the company’s own screen.
page-connect-interrupted = That attempt to connect was interrupted. Scan the code again.
page-words-title = Does { $peer } show the same six words?
page-words-how = Look at their screen, or have the words read out.
page-words-account = This connects you to the account “{ $account }”. If it isn’t yours, stop here.
page-words-others = { $count ->
        [one] Someone else tried this code too.
       *[other] { $count } others tried this code too.
    } Compare the words carefully.
page-words-same = They match
page-words-differ = They’re different
page-words-stopped-why = The words didn’t match, so someone may be intercepting the connection.
page-waiting-title = Waiting for { $peer } to confirm
page-waiting-open = Keep this page open.
page-link-title = A company wants to connect with you

page-settings-doing = This device
page-settings-runs = Allod is running
page-settings-companies = Companies online
page-settings-online = { $online } of { $count }
page-settings-copied = Last backup
page-settings-in = Unlocking
page-checked-title = Checks
page-checked-gaps = What this system doesn’t protect you from
page-checked-gaps-lead = You can’t change this with a setting. Only import files if you know where they came from. If you connect an email account or your downloads, files from strangers are imported too. Lock Allod before you run a program you don’t trust.
page-checked-others = { $count } checks passed
page-copy-title = Backups
page-copy-do = Back up now
page-copy-words-first = First save your 24 words
page-passphrase-change = Change your passphrase
page-copy-needed = Backup needed
page-settings-at-relay = Backup at a relay
page-settings-off = Off
page-copy-never = You haven’t backed up yet
page-passphrase = Passphrase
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
page-words-check = Check your 24 words
page-words-right = All 24 words are correct.
page-leaving = Export your data
page-leaving-what = For other programs. Anyone who has these files can read them.
page-export-contacts = Contacts (vCard)
page-export-events = Events (iCalendar)
page-export-payments = Payments (CSV)
page-export-energy = Meter readings (CSV)
page-leaving-do = Everything (ZIP)

page-open = Open
page-locked-title = Allod is locked
page-locked-lead = Companies can’t reach you until you unlock it.
page-closed-title = This page has closed
page-closed-lead = Allod is still running.
page-locked-wrong = That’s not the right passphrase. Is Caps Lock on?
page-locked-wrong-words = Those aren’t the right words. Check the spelling and the order.
page-forgotten = Forgotten it? Use your 24 words

page-first-what = Your data stays on this device. You lend a company what it needs, and can take it back. What a company has is always <mark>marked</mark>.
page-first-benefit = Your bills, contracts and details in one place
page-first-try-do = Try it with a bank statement first
page-first-language = Continue in English
page-first-before = Used Allod before?
page-first-use-words = Restore a backup
page-first-language-word = Language
page-first-back = Back
page-first-step = Step { $number } of 5
page-first-name = What’s your name?
page-first-name-where = As it appears on your post. Companies see it when you connect to them.
page-first-name-none = Enter your name.
page-first-passphrase = Choose your passphrase
page-restart-title = When this computer restarts
page-restart-what = Otherwise, companies can’t reach you until you enter your passphrase.
page-keyring = Unlock Allod when I log in
page-keyring-means = This computer stores your passphrase, so anyone who gets into it can get into Allod.
page-keyring-failed = This computer couldn’t store your passphrase. After a restart, Allod will stay locked until you enter it.
page-keyring-stays = Allod will now stay locked after a restart, but it couldn’t remove your passphrase. Remove “Allod” from this computer’s saved passwords.
page-notice-locked = Companies can’t reach you until you unlock it.
page-notice-asks = Nothing is lent until you say yes.
page-notice-ends = A loan to { $peer } ends on { $day }
page-notice-ends-then = You don’t need to do anything. You may be asked again.
page-first-words = Write these 24 words down on paper
page-first-words-why = They unlock Allod if you forget your passphrase. They don’t contain any of your data, so if you lose this computer you’ll also need a backup.
page-first-words-once = You won’t be able to see them later
page-first-words-care = Allod shows them until you’ve confirmed three of them, then forgets them. Anyone who sees them can unlock everything you have here, so don’t photograph or email them.
page-first-words-done = I’ve written them down
page-first-words-again = See the words again
page-first-check = What are words { $one }, { $two } and { $three }?
page-first-check-wrong = <b>At least one word is wrong.</b> Check what you wrote down, or see the words again.
page-first-check-right = <span class="done">All three are correct.</span> Keep the paper with your passport.
page-first-word = Word { $number }
page-first-details = Your details
page-first-details-why = All optional. They stay on this computer until you lend them.
page-field-street = House number and street
page-field-postcode = Postcode
page-field-city = City
page-field-country = Country
page-field-email = Email
page-label-contact-birthday = Date of birth
page-restore-title = Restore your data
page-restore-file = Backup file
page-restore-file-how = Choose the newest file in your backup folder. You’ll type your 24 words next.
page-restore-unread = That file couldn’t be read. If it’s very large, type this in a terminal: allod backup restore FILE
page-restore-words-how = Type the 24 words that you wrote down at setup, to open { $file }.
page-restore-at-relay = My backup is at a relay
page-restore-relay = The relay’s address
page-restore-sheet = I have my phone’s recovery sheet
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
help-open = Open Allod in the browser, after setting it up and starting it if needed
help-open-link = The link from a company’s website: web+allod:…
help-open-print = Print the address instead of opening it
page-ask-risks = Terms and risks
page-ask-only-marked = Only what’s marked is sent. You can leave anything out, but they may then be unable to serve you.
page-learn-more = Learn more
page-happened-moved = You sent { $peer } your new address.
