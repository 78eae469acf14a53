## Errors.

code-only-companies = Only a company can have a counter code.
    .try = for a single-use invitation: allod peer invite
only-first-shard = Only the Allod of shard 0 takes new customers, and changes your codes, your checkout or your website. This one serves the customers that it already has.
    .try = the same command on the machine that serves shard 0
code-too-many = You already have { $most } counter codes. That’s the limit.
    .try = allod code list, then allod code remove with one you no longer use
code-not-found = You don’t have a counter code with the id { $id }.
    .try = allod code list
code-withdrawn = The company has withdrawn this code.
    .try = ask the company for its current code
code-unknown-there = This code leads nowhere. The company may have switched it off, or replaced it.
    .try = ask the company for its current code
code-not-proved = The response to this code wasn’t signed by the company that created it.
    .try = another network, or ask the company for its current code
code-needs-check-in = This is a company’s counter code, not an invitation.
    .try = allod peer accept with the same code
opening-unanswered = { $peer } hasn’t responded to your first scan yet, so this invitation can’t link your account.
    .try = the same invitation once you have a number from the company
card-key-unproven = { $peer } hasn’t confirmed to you that this code is theirs. Nothing was lent.
    .try = again in a moment; if it still fails, tell the staff
opening-may-be-lost = { $peer } never answered your first scan, and hasn’t confirmed that this code is theirs. Nothing more was lent.
    .try = ask the staff; if they have printed new codes: allod peer forget { $peer }, then the same command again
card-expired = { $peer } hasn’t renewed this code for too long. Nothing was sent.
    .try = again once the company’s Allod has been online
code-outdated = { $peer } no longer uses this code. Nothing was sent.
    .try = ask the company for its current code
code-not-of-site = { $site } doesn’t confirm that this code is theirs. Nothing was sent.
    .try = ask the company for its current code; if this is it, the company needs to update its website
checkout-unverified = The shop’s website doesn’t confirm this checkout, or didn’t answer. Nothing was sent.
    .try = go back to the shop and type your address
checkout-needs-address = An order needs a name and a whole address. Nothing was sent.
    .try = lend both, or go back to the shop and type your address
order-needs-address = Allod doesn’t know where order { $order } goes, so you have to choose its address. Nothing was sent.
    .try = the same command with --address contact/me for your home, or with a saved address
checkout-needs-recipient = This address has no recipient’s name for the label. Nothing was sent.
    .try = allod set { $record }/recipient NAME
checkout-terms-unsigned = { $peer } hasn’t signed your terms, and an order can’t wait for that. Nothing was sent.
    .try = accept the shop’s terms, or go back to the shop and type your address
checkout-not-sent = Your address didn’t get through to the shop, so Allod has taken it back. It won’t be sent later.
    .try = again, or go back to the shop and type your address
order-is-fixed = This loan belongs to an order, whose address can’t be swapped for another.
    .try = ask the shop to change or cancel the order
code-silent = There was no response from the address in this code.
    .try = check that this computer is online; if it is, tell the company
code-busy = The company can’t take new customers right now.
    .try = again later, or tell the company
code-no-phones = Phones can’t use this code. They need one that was created after you added a relay.
code-dead-for-phones = Phones can no longer use this code, because you’ve removed every relay in it. Print a new one.

## The page.

page-code-dead-now = Phones can no longer use the counter code you created on { $day }. Print a new one.
node-code-beyond-phones = A code can’t ask for { $what }, because customers can’t answer that on a phone.
    .try = the same command without it, and allod ask for it once they’re connected
code-too-much-for-phones = This code asks for something that customers can’t answer on a phone. Create a new one.
app-page-none = Without an app address, a phone’s camera will open nothing.
