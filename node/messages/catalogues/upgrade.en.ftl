# What an upgrade could not bring over.

check-upgrade = update
upgrade-notes = After the update
upgrade-signs = Your printed signs no longer work. Print new ones.
    .try = allod code list, then allod code show ID --png code.png
upgrade-domain-file = The file on your website is out of date. Upload it again.
    .try = allod admin domain
upgrade-invitation = An unused invitation no longer works. Send a new one.
    .try = allod pair
upgrade-scan = A code that you scanned never reached its company. Scan it again.
    .try = allod pair
upgrade-check-in = Your details weren’t sent to { $peer }. Scan its code again.
    .try = allod pair
upgrade-restore = { $peer } restored a backup, and you hadn’t confirmed it. Ask them to restore again.
    .try = compare the six words with them before you say yes
upgrade-address = Next time you lend { $peer } an address, check which one it gets.
    .try = allod loans
