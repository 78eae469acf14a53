## Errors.

node-quote-requests-bad-category = The categories are energy, phone, insurance, bank, home, moving, vehicles, travel, shopping and other.
    .try = choose one of these, such as --category energy
node-quote-requests-bad-area = Allod needs to know your area: a country such as FR, or a region such as FR-69.
    .try = add --area FR, with your own country
node-quote-requests-refused = Your quote request wasn’t published: { $problem ->
        [limit] { $relay } refused it because one of its limits has been reached.
       *[refused] { $relay } refused it.
    }
    .try = try again tomorrow, or add another relay that hosts a market: allod relay add URL
node-quote-requests-preview-changed = The information to be sent has changed since you saw it, so it wasn’t sent.
    .try = start again, and check what will be sent
node-quote-requests-fits-several = Offer { $id } matches more than one of your quote requests.
    .try = allod offer accept { $id } --quote-request { $quote_request }
node-quote-requests-not-eligible = You can’t choose this offer because its requirement { $answer } isn’t met. The company hasn’t been told anything.
    .try = allod offer list { $quote_request }
node-quote-requests-asks-missing = This offer asks for { $path }, which Allod doesn’t have. The company hasn’t been told anything.
    .try = { $how ->
        [computed] allod data short-answers
       *[typed] allod set { $path }
    }
node-quote-requests-offer-gone = This offer has been withdrawn or replaced. The company hasn’t been told anything.
    .try = allod offer list { $quote_request }
node-quote-requests-seller-denied = The website { $domain } doesn’t confirm that this offer is its own, so your choice wasn’t sent.
    .try = choose another offer; to hide this one: allod offer block { $domain }
node-quote-requests-seller-silent = The website { $domain } didn’t respond, so Allod can’t check that this offer is its own. Your choice wasn’t sent.
    .try = check your connection, then try again
node-quote-requests-choice-failed = Your choice failed, and nothing was lent: { $why ->
        [declined] { $from } said no to your terms.
        [ended] the offer from { $from } has ended.
       *[other] it couldn’t be completed with { $from }.
    }
    .try = allod quote list
quote-requests-price-missing = An offer needs a price, or a file that contains one.
    .try = add --price "620.00 EUR", or --file FILE
node-quote-requests-not-blocked = { $domain } isn’t on your list of blocked websites.
    .try = allod offer blocked
help-any-quote-request = The quote request’s id, or the start of it
help-any-tell = A computed answer to include, such as answer/energy/yearly; up to three
help-any-say = One sentence that companies can read
