## Errors.

reference-on-phone = This company wants to look up your details each time instead of keeping a copy. That needs a computer that stays on, so you can’t lend this from a phone.
    .try = Allod on a computer
node-markets-code-not-for-phones = This code doesn’t work on a phone, because it names no market. Use it on a computer, or ask for a new code that has one.
    .try = Allod on a computer
node-company-on-phone = This is a company’s backup. It can only be restored on a computer.
    .try = allod restore FILE
node-passphrase-on-phone = A passphrase can’t protect the data that a browser stores, so you can’t set one on a phone.
    .try = your phone’s screen lock

## The page.

phone-welcome = Welcome to Allod
phone-welcome-line = Lend your details. Take them back.
phone-name = Your name, shown to companies you connect with
phone-restore = Restore a backup
phone-trust = Hosts this app, so could read everything in it.
phone-shared-domain = This app’s site, { $host }, shares its domain with this company or its market. They could read everything in it. Get Allod from an independent site.
phone-home-screen = First, add Allod to your Home Screen
phone-home-screen-how = Tap Share, then Add to Home Screen, and scan again from there. In a tab, your iPhone clears your data after seven days without a visit.
phone-not-lasting = Your browser may clear Allod’s data. Taking back would then need a backup.
phone-no-backup = If you lose this phone or its browser is cleared, you can’t take them back.
phone-no-backup-title = Loans not backed up
phone-open-by = Open Allod again by <b>{ $day }</b>, or your updated loans pause until you do.
phone-words-why = You’ll need them to open a backup. They don’t contain any of your data.
phone-words-show = Show them
phone-checked = Your history with each company is intact
phone-passphrase-what = It locks the app’s screens, but not the data that your browser stores. Only your phone’s screen lock protects that.
phone-passphrase-remove = Remove the passphrase
phone-passphrase-removed = Your passphrase has been removed.
phone-restored-open = On a phone, Allod has no passphrase. Keep your screen lock on.
phone-own-code = To show a code, this phone needs a market of its own.
markets-reach-phone = Your phone only needs its own market to show a code.

## What the app says without its engine. `cargo xtask web` puts these into index.html, so they are plain single lines.

shell-starting = Allod is starting. If nothing happens, switch on JavaScript or update your browser.
shell-lacking = This browser can’t run Allod. Open the link in an up-to-date version of Safari, Chrome or Firefox, and not in a private tab or inside another app.
shell-shared-address = Allod won’t start here, because other pages at this address could read your data. Whoever provides it must give it a web address of its own.
shell-no-storage = Your browser won’t let Allod store its data. Allow this site to store data, leave private browsing or free up some space.
shell-not-loaded = Allod couldn’t be downloaded. Check your internet connection.
shell-elsewhere = Allod is now open in another tab. You can close this one.
shell-not-saved = Allod couldn’t save to this phone, so it has stopped. Free up some space if it’s full. Then open Allod again, and check whether your last step was saved.
shell-crashed = Allod has stopped unexpectedly. Open it again, and check whether your last step was saved.
shell-unreadable = Allod can’t open the data on this phone, and hasn’t changed it.
shell-again = Open Allod again
