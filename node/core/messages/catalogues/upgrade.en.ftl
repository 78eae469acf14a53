# What an upgrade could not bring over. A note stays after its user has acted, so each is true then too.

check-upgrade = update
upgrade-notes = After the update
upgrade-signs = Signs printed before the update no longer work. Print new ones.
    .try = allod code list, then allod code show ID --png code.png
upgrade-domain-file = Upload your website’s file again, unless you have since the update.
    .try = allod admin domain
upgrade-invitation = An invitation from before the update no longer works. Send a new one.
    .try = allod pair
upgrade-scan = A scan from before the update never reached its company. Scan that code again.
    .try = allod pair
upgrade-check-in = Your last scan at { $peer } before the update wasn’t sent. Scan its code again.
    .try = allod pair
upgrade-earlier-address = { $peer } once got another of your addresses, which its loan’s history no longer shows.
    .try = ask it to delete that one: allod message send { $peer }
upgrade-address = Next time you lend { $peer } an address, check which one it gets.
    .try = allod loans
upgrade-older-peer = { $peer } must update Allod. Until then, it gets only what you take back.
    .try = ask them to update Allod
