## Errors.

reference-on-phone = This company wants to look up your details each time instead of keeping a copy. That needs a computer that stays on, so you can’t lend this from a phone.
    .try = Allod on a computer
node-relays-code-not-for-phones = This code doesn’t work on a phone, because it names no relay. Use it on a computer, or ask for a new code that has one.
    .try = Allod on a computer
node-company-on-phone = This is a company’s backup. It can only be restored on a computer.
    .try = allod backup restore FILE

## The page.

phone-welcome = Welcome to Allod
phone-welcome-line = Nothing is lent until you agree.
phone-restore = Restore a backup
phone-trust = Hosts this app, so could read your details.
phone-shared-domain = This app’s site, { $host }, shares its domain with this company or its relay. They could read everything in it. Get Allod from an independent site.
phone-no-backup = If you lose this phone or its browser is cleared, you can’t take them back.
phone-no-backup-title = Loans not backed up
phone-checked = Your history with each company is intact
phone-restored-open = On a phone, Allod has no passphrase. Keep your screen lock on.
phone-own-code = To show a code, this phone needs a relay of its own.
relays-reach-phone = Your phone only needs its own relay to show a code.

## What the app says without its engine. `cargo xtask web` puts these into index.html, so they are plain single lines.

shell-starting = Allod is starting…
shell-no-script = Allod needs JavaScript. Switch it on for this site.
shell-lacking = This browser can’t run Allod. In an iPhone’s Lockdown Mode, allow this site. Otherwise use an up-to-date Safari, Chrome or Firefox, outside private tabs and other apps.
shell-in-other-app = Another app has opened this page in its own browser, which could lose your loans. Open it in Safari, Chrome or Firefox from that app’s menu.
shell-shared-address = Allod won’t start here, because other pages at this address could read your data. Whoever provides it must give it a web address of its own.
shell-no-storage = Your browser won’t let Allod store its data. Allow this site to store data, leave private browsing or free up some space.
shell-not-loaded = Allod couldn’t be downloaded. Check your internet connection.
shell-elsewhere = Allod is now open in another tab. You can close this one.
shell-not-saved = Allod couldn’t save to this phone, so it has stopped. Free up some space if it’s full. Then open Allod again, and check whether your last step was saved.
shell-crashed = Allod has stopped unexpectedly. Open it again, and check whether your last step was saved.
shell-unreadable = Allod can’t open the data on this phone, and hasn’t changed it.
shell-back = Go back and type it
shell-again = Open Allod again
phone-checking = Checking for messages…
phone-quiet = Allod hasn’t checked for messages, so your companies can’t tell when you scan a code.
phone-quiet-check = Check now
phone-not-checked = Allod couldn’t check for messages. Some may be waiting.
phone-lend-line = Taking back needs this browser or a backup. It can’t undo what was read or passed on.
phone-lend-line-private = <b>Don’t use a private tab:</b> taking back needs this browser or a backup. It can’t undo a read.
phone-app-from = App from { $host }
phone-sent-through = Sent sealed through { $relays }
phone-app-from-first = App from { $host }, which could read your details.
phone-new-relays = { $count ->
    [one] New relay: { $relays }. It sees your IP address.
   *[other] New relays: { $relays }. They see your IP address.
}
phone-about-relay = What a relay does
phone-sheet-loading = Allod is still loading. You can start typing.
phone-sheet-opening = Allod is still loading.
phone-sheet-more = It asks for more, which appears in a moment.
phone-welcome-lend = Lend { $details }.
phone-welcome-details = your details
phone-welcome-take-back = Take them back.
phone-scan-there = Already have Allod? Scan there.
phone-language = English
