## Wishes.

wishes-category-energy = Energy
wishes-category-phone = Phone and internet
wishes-category-insurance = Insurance
wishes-category-bank = Banking
wishes-category-home = Home
wishes-category-moving = Moving house
wishes-category-vehicles = Vehicles
wishes-category-travel = Travel
wishes-category-shopping = Shopping
wishes-category-other = Other
wishes-state-private = at home
wishes-state-queued = waits for a market
wishes-state-published = published
wishes-state-sent = sent in your name
wishes-state-chosen = offer chosen
wishes-state-closed = closed
wishes-column-wish = Wish
wishes-column-category = Category
wishes-column-sent = Sent to
wishes-column-offers = Offers
wishes-column-site = Web site
wishes-last-day = Last day
wishes-sentence = Your sentence
wishes-added = Your wish { $id } is open until { $day }. It stays on this computer.
wishes-next-type = To type in an offer: allod offer add { $id } --from NAME --price AMOUNT
wishes-next-list = To compare offers: allod offer list { $id }
wishes-next-choose = To choose one: allod offer accept OFFER
wishes-none = You have no wish yet. To make one: allod intent add "Cheaper electricity" --category energy
wishes-closed = The wish is closed.
wishes-closing = { $markets } may still show it. Allod keeps asking for it to be taken down.
wishes-leaves-market = This goes to { $markets }, where anybody can read it:
wishes-stays-market = Your name, the title of your wish, your highest price, your terms and your readings stay on this computer.
wishes-market-sees = The market sees your internet address. A rare wish, a quiet market, or sending the same wish in your name can show who you are.
wishes-ask-publish = Publish this wish?
wishes-published = Your wish is at { $markets }. Companies see it after the market’s next round, and their offers wait there for you. Allod fetches them once an hour and whenever you compare offers, so Today may name one an hour late.
wishes-queued = No market has your wish yet. Allod keeps trying while it runs.
wishes-market-of-peer = { $market } is left out: it is under the web site of { $peer }, and { $peer } knows you. A wish that is there already stays, and Allod fetches the answers to it until you close it.
wishes-market-unreachable = { $market } did not answer.
wishes-market-refused = { $market } refused.
wishes-market-limit = { $market } refused, since one of its limits is reached.
wishes-market-partly = Only a part of the offers at { $market } could be read.
wishes-leaves-peer = This goes to { $peer }, in your name:
wishes-under = Under these terms:
wishes-stays-peer = The title of your wish, your highest price and your readings stay on this computer.
wishes-also-published = This wish is also published at { $markets }. { $peer } can match the two, and so learn that the published one is yours.
wishes-ask-send = Ask { $peer } for an offer?

## The letter.

wishes-letter-subject = Request for an offer: { $category }
wishes-letter-opening = I am comparing offers, and would like to have yours. This is what I am looking for:
wishes-letter-area = Country or area
wishes-letter-wanted = I ask you to answer in writing by { $day }, with all prices including taxes, how long I would be bound, the conditions that I must meet, and the personal data that you would need.
wishes-letter-terms = I ask you also to say whether you accept these terms for my personal data:
wishes-letter-only = This request is no order. I give you my details only so that you can answer it, and not for advertising.
wishes-letter-written = This is a letter for you to send to { $peer }: { $files }. Check the address first. When the answer comes: allod offer add { $id } --from NAME --price AMOUNT

## Offers.

wishes-typed = The offer from { $from } is noted as { $offer }.
wishes-typed-current = What you have now at { $from } is noted as { $offer }. The others are compared with it.
wishes-removed = The offer is removed.
wishes-offers-none = There is no offer for this wish yet.
wishes-left-out = { $count ->
        [one] One standing offer of a web site that you blocked is left out.
       *[other] { $count } standing offers of web sites that you blocked are left out.
    }
wishes-usage = Prices by kWh come from your own readings: { $kwh } kWh in { $days ->
        [one] one day.
       *[other] { $days } days.
    }
wishes-offer-priced = { $from }, “{ $name }”: { $price } in the first year
wishes-offer-about = { $from }, “{ $name }”: about { $price } in the first year
wishes-offer-unpriced = { $from }, “{ $name }”: no price yet
wishes-unpriced-no-readings = Allod needs your electricity readings for it: allod import FILE
wishes-unpriced-no-off-peak = Allod needs your meter’s off-peak hours, such as: allod set preference/energy/off_peak=22:00-06:00
wishes-unpriced-unknown-zone = Its hours are in a time zone that Allod does not know.
wishes-unpriced-two-clocks = It mixes your meter’s hours with hours in another time zone than yours, so Allod gives it no price.
wishes-unpriced-out-of-range = Its numbers, or your readings, are too large to be real.
wishes-estimated-few-days = An estimate: your readings cover less than a year, and were scaled up.
wishes-estimated-coarse-readings = An estimate: readings of whole days were spread evenly over their hours.
wishes-offer-current = This is what you have now.
wishes-offer-same = It costs the same as what you have now.
wishes-offer-saves = It saves { $saves } against what you have now.
wishes-offer-dearer = It costs { $saves } more than what you have now.
wishes-offer-over-max = It is above your highest price.
wishes-offer-omits-kwh = It names no price per kWh, so what you use is not counted.
wishes-offer-other-currency = It is in another currency, so Allod does not compare it with the others.
wishes-price-once = { $price } once
wishes-price-monthly = { $price } a month
wishes-price-kwh = { $price } a kWh
wishes-price-rate = { $price } a kWh ({ $when })
wishes-price-meter = off-peak hours
wishes-price-zone = not your time but that of
wishes-weekdays = Mon|Tue|Wed|Thu|Fri|Sat|Sun
wishes-needs-min = at least { $number }
wishes-needs-max = at most { $number }
wishes-needs-met = You meet its criterion “{ $label }” ({ $wanted }).
wishes-needs-failed = You don’t meet its criterion “{ $label }” ({ $wanted }). Your answer: { $value }.
wishes-needs-missing = Allod has too little data for its criterion “{ $label }” ({ $wanted }), so it counts as not met. See: allod answers
wishes-needs-unknown = Allod can’t test its criterion “{ $label }” ({ $wanted }), so it counts as not met.
wishes-quoted = “{ $text }”
wishes-offer-adds = The company adds: “{ $name }”: { $value }
wishes-offer-asks = If you choose it, it gets { $things } for { $keeps } ({ $purpose }).
wishes-offer-takes-terms = You can choose it under your terms.
wishes-offer-against-terms = It does not take your terms.
wishes-offer-typed = You typed it in.
wishes-offer-of-peer = It comes from { $peer }, with which you are connected, and whose web site your Allod has checked.
wishes-offer-unchecked = It comes from { $peer }, with which you are connected. No web site confirms that name.
wishes-offer-by-market = A market says that it comes from this web site. Your Allod checks that only when you choose it.
wishes-offer-by-me = It was found at a market, and is signed by a company whose web site your Allod has checked.
wishes-offer-valid = It is valid until { $day }.
wishes-follows = { $peer } is asked to show you its standing offers: { $categories }.
wishes-unfollowed = You no longer see the standing offers that { $peer } sends its customers.
wishes-follows-none = You follow the offers of no company. To begin: allod offer follow WHO
wishes-blocked = You no longer see offers from { $domain }, or from any name under it. It is not told.
wishes-unblocked = You see offers from { $domain } again.
wishes-blocked-none = You have blocked no web site.

## Choosing.

wishes-lends = You lend this to { $from } until { $day } ({ $purpose }):
wishes-lends-changes = Until the loan ends, { $from } also gets the changes that you make later.
wishes-lends-once = A computed answer is lent once, without later changes.
wishes-lends-nothing = { $from } learns that you chose it. It asks for none of your things.
wishes-lends-none-named = { $from } learns that you chose it. You named none of the things that it asks for, so none is lent.
wishes-introduced = You will be connected with { $from }, which learns that your Allod calls you “{ $name }”, and may see your internet address.
wishes-learns-met = { $from } also learns that you meet its criteria.
wishes-reveals = Choosing tells { $from } that “{ $label }” is { $wanted } for you. That is delicate. It is no loan, so you can’t take it back.
wishes-asks-site = Allod first asks the web site { $site } whether this offer is its own. That site sees your internet address.
wishes-asks-markets = Your choice is sealed, and left for the company at { $markets }, which sees your internet address. The new connection goes on there.
wishes-watched = Your choice has no way round { $market }, which is under the web site of { $peer }. { $peer } knows you, and could learn that you chose another company, and which.
wishes-waits = If the company is away, Allod keeps trying for three days at most. You can cancel until something is lent.
wishes-cancelled = No choice waits for this wish now. Its offers are kept.
wishes-ask-choose = Choose the offer from { $from }?
wishes-outside = The contract and the payment happen outside Allod.
wishes-chose-lent = You chose “{ $name }” from { $from }, and have lent what it asks for.
wishes-chose-queued = You chose “{ $name }” from { $from }.
wishes-chose-failed = Your choice of “{ $name }” from { $from } failed, and nothing was lent.
wishes-choice-unposted = Nothing is lent yet, and no market has taken your choice. Allod keeps trying while it runs, until three days after your choice or the end of the offer.
wishes-choice-seller = Nothing is lent yet, since { $from } has not answered. Leave Allod running: it goes on by itself, until three days after your choice or the end of the offer.
wishes-choice-terms = Nothing is lent until { $from } has signed your terms. Allod waits until three days after your choice or the end of the offer.
wishes-choice-away = { $from } can’t be reached now. It gets your choice and what you lend when it can be reached again.
wishes-choice-cancelled = You cancelled your choice of “{ $name }”. Nothing was lent.
wishes-choice-late = { $from } did not answer in time, so Allod stopped waiting.
wishes-choice-unproven = { $from } connected, and then no longer showed that the web site is its own. It stays among your connections until you forget it.
wishes-choice-ended = The offer ended first.
wishes-choice-declined = { $from } said no to your terms.
wishes-choice-gone = You are no longer connected with { $from }.
wishes-choice-impossible = Something that was to be lent is no longer there, or your terms have changed or could not be signed.

## Errors.

node-wishes-bad-category = The categories are energy, phone, insurance, bank, home, moving, vehicles, travel, shopping and other.
    .try = name one of them, such as --category energy
node-wishes-bad-area = Allod needs to know where you want this: a country such as FR, or a part of it such as FR-69.
    .try = add --area FR, with your own country
node-wishes-market-of-peer = No market can have your wish: { $market } is under the web site of { $peer }, and { $peer } knows you.
    .try = add another market: allod market add URL
node-wishes-refused = Your wish is not published: { $problem ->
        [limit] { $market } refused it, since one of its limits is reached.
       *[refused] { $market } refused it.
    }
    .try = try again tomorrow, or add another market: allod market add URL
node-wishes-preview-changed = What would leave has changed since you saw it, so it was not sent.
    .try = do it again, and look at what would leave now
node-wishes-fits-several = The offer { $id } fits several of your wishes.
    .try = allod offer accept { $id } --intent { $wish }
node-wishes-not-eligible = You can’t choose this offer, since its criterion { $answer } is not met. The company was told nothing.
    .try = allod offer list { $wish }
node-wishes-asks-missing = This offer asks for { $path }, which Allod does not have. The company was told nothing.
    .try = { $how ->
        [computed] allod answers
       *[typed] allod set { $path }
    }
node-wishes-offer-gone = This offer has been withdrawn or replaced. The company was told nothing.
    .try = allod offer list { $wish }
node-wishes-seller-denied = The web site { $domain } does not confirm that this offer is its own, so your choice was not sent.
    .try = choose another offer; to hide this one: allod offer block { $domain }
node-wishes-seller-silent = The web site { $domain } did not answer, so Allod can’t tell whether this offer is its own. Your choice was not sent.
    .try = check your connection, then try again
node-wishes-choice-failed = Your choice failed, and nothing was lent: { $why ->
        [declined] { $from } said no to your terms.
        [ended] the offer from { $from } has ended.
       *[other] it could not be completed with { $from }.
    }
    .try = allod intent list
wishes-reveals-unnamed = Choosing would tell { $from } that “{ $label }” is { $wanted } for you. That is delicate, so you have to name it, with each thing that you lend. The company was told nothing.
    .try = { $example }
wishes-from-missing = An offer needs the name of its company.
    .try = allod offer add WISH --from NAME --price AMOUNT
wishes-price-missing = An offer needs a price, or a file that has one.
    .try = add --price "620.00 EUR", or --file FILE
wishes-bad-site = "{ $name }" is not the name of a web site. Write a name with accents in its xn-- form.
    .try = a name such as shop.example
wishes-shared-ending = { $name } is the ending of many web sites that have nothing to do with each other, so it is not blocked.
    .try = the whole name of one, such as shop.{ $name }
node-wishes-not-blocked = { $domain } is not on your list of blocked web sites.
    .try = allod offer blocked

## Help.

help-intent = Says what you want to buy, and asks companies for offers
help-intent-more = A wish stays on this computer until you publish or send it. Its text and your highest price never leave.
help-intent-add = Keeps a new wish at home
help-intent-add-text = What you want, in your own words. They never leave
help-intent-add-category = energy, phone, insurance, bank, home, moving, vehicles, travel, shopping or other
help-intent-add-area = A country such as FR, or a part such as FR-69 [else your country]
help-intent-add-max = The most that you would pay in the first year, such as "620.00 EUR". It never leaves
help-intent-add-until = When the wish ends, within 30 days [else 30d]
help-intent-add-terms = The terms that a company must take [else your usual ones]
help-intent-list = Shows your wishes
help-intent-publish = Posts a wish at your markets, after showing what leaves
help-intent-send = Asks one company for an offer in your name, through Allod or by letter
help-intent-send-who = The company
help-intent-send-to = The file or folder for the letter, if the company has no Allod
help-intent-close = Ends a wish, also at its markets
help-any-intent = The id of the wish, or its first letters
help-any-tell = A computed answer that goes along, such as answer/energy/yearly; up to three
help-any-say = One sentence that companies can read
help-offer = Compares and chooses offers; for a company, publishes and makes them
help-offer-more = Offers are judged on this computer. When your Allod reads a market’s offers, that market sees your internet address, the category and the country.
help-offer-list = Compares the offers for a wish: those that you can have first, then the cheapest
help-offer-list-offline = Contact no market
help-offer-add = Types in an offer, or what you have now
help-offer-add-from = The company’s name
help-offer-add-price = A price that is paid once, such as "620.00 EUR"
help-offer-add-file = An offer’s file, for a price by month or by kWh
help-offer-add-current = This is what you have now
help-offer-remove = Removes an offer that you typed in
help-offer-remove-offer = The id of the offer, or its first letters
help-offer-accept = Chooses an offer, after showing what leaves
help-offer-accept-offer = The id of the offer, or its first letters
help-offer-accept-only = Lend only this of what the offer asks for; a delicate thing is lent only if it is named
help-offer-accept-terms = Other terms than those of the wish
help-offer-accept-intent = The wish, if the offer fits several
help-offer-cancel = Cancels a choice that still waits, and keeps the wish with its offers
help-offer-follow = Asks a connected company to show you its standing offers
help-offer-follow-who = The company
help-offer-follow-category = Only this category, which the company learns [else all]
help-offer-unfollow = Stops following a company’s offers
help-offer-unfollow-who = The company
help-offer-followed = Shows whose offers you follow
help-offer-block = Hides all offers of a web site, and cancels a choice that waits for it
help-offer-block-domain = Its name, such as shop.example
help-offer-unblock = Shows a web site’s offers again
help-offer-unblock-domain = Its name, such as shop.example
help-offer-blocked = Shows the web sites that you blocked
