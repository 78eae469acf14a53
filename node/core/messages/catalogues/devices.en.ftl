## Errors.

lending-to-device = { $peer } is one of your devices, and your devices don’t lend to each other.
    .try = allod device list
not-a-device = That code isn’t from one of your devices, so nothing was linked.
    .try = allod device add
no-such-device = You have no device called { $name }.
    .try = allod device list
no-such-device-loan = None of your linked devices has a loan with the id { $id }.
    .try = allod device list
too-many-devices = You can link up to { $most } devices. Block one that you no longer use first.
    .try = allod device block NAME
node-devices-of-company = Only a person can link devices.
    .try = allod peer invite

## Output.

devices-none = You haven’t linked another device. To link your phone, type: allod device add
devices-invite-how = On your other device, open Settings, then Devices, and scan this. Or run there: allod device add CODE
    It works until { $expires }.
devices-invite-not-drawn = { $why ->
        [locale] The QR code needs a UTF-8 terminal
       *[size] This window is too small for the QR code
    }. To show one in your browser, type allod open, and open Settings, then Devices.
devices-warning = Only continue if both devices are yours and in front of you. The other one will see your contact details and who you lend to, and can take your loans back. No company will ever ask you to do this.
devices-paired = You’ve confirmed { $peer }. It’s linked once it has confirmed this device too.
devices-state-linked = { $peer } is linked. Last contact: { $when }.
devices-state-waiting = { $peer } isn’t linked yet, and gets nothing. If this doesn’t change, block it and start again under Devices on both.
devices-state-ended = { $peer } is no longer linked. It blocked this device, or one of the two was restored from a backup.
devices-blocked = { $peer } is blocked. It gets nothing new from this device, and can’t take anything back.
devices-blocked-loans = Its own loans continue. To end them with its recovery sheet: allod device lost FILE
devices-loan = { $peer } has { $things }. To take it back: allod device revoke { $id }
devices-loan-requested = { $peer } has { $things }. You’ve asked that device to take it back.
devices-loan-blocked = { $peer } had { $things } when that device was last in contact.
devices-loan-taken-back = That device has taken { $things } back from { $peer }, which hasn’t been told yet.
devices-loan-unsent = { delivery-word-queued }. Open Allod on that device.
devices-loan-relayed = { delivery-word-relayed }.
devices-loan-end-relayed = { delivery-word-relayed }. A relay can lose a message, so open Allod on that device until it’s confirmed.
devices-page-ending = You took something back on another device, and it isn’t delivered yet
devices-also-lent = { $device } also lends { $things } to { $peer }. That loan is separate, and you can take it back under Devices.
devices-unlisted = { $count ->
        [one] One older loan is only shown on that device.
       *[other] { $count } older loans are only shown on that device.
    }
devices-newer = It has a newer value for { $things }. To use it here too: allod set { $line }
devices-request-delivered = { $peer } has received your request, and is taking the loan back.
devices-request-waits = Your request is waiting for { $peer }. The loan continues until Allod next runs there.

## Events and history.

event-device = { $peer } sent an update
log-device-marked = agreed to link the two devices
log-device-state = showed its contact details and its list of loans
log-device-take-back = asked for a loan to be taken back

## The page.

devices-page = Devices
devices-page-lead = Link your phone and your computer
devices-page-keeps = Your other devices keep their own details. Remove it there too.
devices-page-reached = Companies and devices that can be reached now
devices-page-link = Link a device
devices-page-how = Linked devices show and can take back each other’s loans. Each keeps its own data and its own 24 words.
devices-page-linked = Linked
devices-page-seen = Last contact: { $when }
devices-page-theirs = Scan the other device’s code
devices-page-ours = Or show this one’s
devices-relay = A phone can only reach this computer through a relay.
devices-page-show-there = Show the code on your computer instead. To show one here, this phone needs a relay of its own.
devices-page-scan = Scan this with your other device
devices-page-until = On that device, open Settings, then Devices. The code works until { $time }. Keep this page open.
devices-page-words = Does your other device show the same six words?
devices-page-computer = Computer
devices-page-lent-from = Lent from { $peer }
devices-page-none-here = You aren’t lending anything from this device
devices-page-take-back-title = Take { $things } back from { $peer }?
devices-page-take-back-how = The loan continues until Allod next runs on { $device }. { $peer } may remember what it has read.
devices-page-requested-before = You asked it to take this back before it was blocked. You won’t hear whether it has.
devices-page-block = Block
devices-page-block-title = Block { $peer }?
devices-page-block-what = It gets nothing new and can’t take anything back. Whoever has it may remember what it has shown.
devices-page-newer = Has newer details about you
devices-page-changed = instead of { $ours }
devices-page-adopt-how = Companies that you keep up to date will get them too.
devices-page-adopt = Use them here too

## Help.

help-device = Link, list or block your other devices, or move Allod to a new one
help-device-list = List your other devices and their loans
help-device-add = Link your phone or another computer; start this on both
help-device-add-code = The code that the other device shows [default: show a code]
help-device-block = Block a lost device for good
help-device-block-name = Its name in allod device list
help-device-revoke = Ask another device to take back one of its loans
help-device-revoke-id = The loan’s id in allod device list
devices-page-loans-go-on = Its own loans continue.
devices-page-block-next = Its own loans continue. You can end them next, with its recovery sheet.
devices-lost-link = Lost a phone? End its loans
devices-lost-title = End your lost phone’s loans?
devices-lost-lead = Use that phone’s recovery sheet. It isn’t kept here.
devices-lost-line = This also ends the loans of a phone restored from that sheet. What you lend from here continues.
devices-lost-do = End its loans
devices-lost-no-sheet = I have no sheet
devices-lost-no-sheet-how = Write to each company. What a phone keeps up to date lapses 90 days after Allod was last opened on it. Other loans last until their end date.
devices-lost-outcome = Your lost phone’s loans
devices-lost-delivered = { delivery-word-delivered }. All loans to { $peer } have ended.
devices-lost-relayed = { delivery-word-relayed } for { $peer }. A relay can lose a message, so use the sheet again later to check.
devices-lost-queued = Not sent. Neither { $peer } nor its relay could be reached.
devices-lost-unsent = Some loans haven’t ended, and Allod won’t try again by itself.
    .try = the same command later
devices-lost-again = Try again
devices-lost-coverage = The phone’s backup is from { $day }, { $time }. Write to any company that it met after that.
devices-lost-backup = The phone’s backup is from { $at }. Write to any company that it met after that.
help-device-lost = End all loans of a lost phone, with its recovery sheet
help-device-lost-sheet = The saved sheet [default: ask for its 24 words, or read stdin]
help-device-lost-relay = The relay that keeps its backup, if you type the words
