## The place "To buy".

page-place-buy = To buy
wishes-page-title = { $count ->
        [0] Say what you want, and compare offers at home
        [one] You are looking for one thing
       *[other] You are looking for { $count } things
    }
wishes-page-lead = Prices come to you, and your own data judges them on this computer. You decide who hears of a wish.
wishes-page-new = Say what you want
wishes-page-private = Allod has sent this wish to nobody.
wishes-page-asked = You asked { $peers } for an offer.
wishes-page-public = Anybody can read the wish at { $markets }.
wishes-page-back = Back to the offers
wishes-page-close = Close this wish
wishes-page-close-title = Close this wish?
wishes-page-close-what = No more offers come for it, and you can’t choose one any more.
wishes-page-close-told = Whoever has the wish learns that it has ended, and not why.
wishes-page-close-choice = The choice that still waits is called off, and nothing is lent.

## A new wish.

wishes-page-compare-offers = Compare offers
wishes-page-new-title = What do you want to buy?
wishes-page-new-lead = The wish stays on this computer until you send it somewhere.
wishes-page-new-markets = If you use a market, Allod reads its offers for this category and country. The market sees that, and your internet address.
wishes-page-guessed = What is filled in is a guess from your payments. Change what is wrong.
wishes-page-exists = You already have a wish of this category. You can make another under To buy.
wishes-page-less-than = Pay less than at { $from }
wishes-page-text = In your own words
wishes-page-text-hint = Only you see this.
wishes-page-text-wrong = Write a few words, so that you find this wish again.
wishes-page-category = Category
wishes-page-category-none = Choose one
wishes-page-category-wrong = Choose a category.
wishes-page-area = Country
wishes-page-area-hint = Two letters, such as FR. For your area alone, add the beginning of the postcode: FR-69.
wishes-page-area-wrong = Write the country as two letters, such as FR, or an area such as FR-69.
wishes-page-paid-now = The company that you pay now
wishes-page-paid-now-hint = If there is one. It is not told.
wishes-page-more = Highest price, last day and terms
wishes-page-max = The most that you want to pay in the first year
wishes-page-max-hint = Only you see this.
wishes-page-currency = Currency
wishes-page-currency-wrong = Write the currency as three letters, such as EUR.
wishes-page-amount-wrong = Write an amount such as 12.50, with two decimals at most.
wishes-page-until = Last day
wishes-page-until-hint = A wish lasts 30 days, unless you name an earlier day.
wishes-page-until-wrong = Choose a day within the next 30.
wishes-page-terms = Your terms
wishes-page-terms-usual = Your usual terms
wishes-page-keep = Keep this wish
wishes-page-kept = Your wish is kept.

## Typing an offer in.

wishes-page-current-title = What do you pay now?
wishes-page-type-title = Type in an offer
wishes-page-type-lead = Copy the prices with taxes from a bill or a price list, and leave empty what does not apply. They stay on this computer.
wishes-page-from = Company
wishes-page-from-wrong = Name the company.
wishes-page-name = Name of the offer
wishes-page-name-hint = If it has one.
wishes-page-monthly = Fixed price a month
wishes-page-monthly-hint = Without what depends on your use.
wishes-page-kwh = Price of a kWh of electricity
wishes-page-kwh-hint = Such as 0.2016, and not in cents.
wishes-page-kwh-wrong = Write the price of a kWh, such as 0.2016.
wishes-page-has-off-peak = Some hours are cheaper
wishes-page-off-peak = Price of an off-peak kWh
wishes-page-hours = Off-peak hours
wishes-page-hours-hint = Such as 22:00-06:00. Leave it empty if they are those of your meter.
wishes-page-hours-wrong = Write the hours as 22:00-06:00, with a comma between several.
wishes-page-zone = Time zone of these hours
wishes-page-zone-wrong = Write a time zone such as Europe/Paris.
wishes-page-once = Paid once
wishes-page-once-hint = The whole price of a purchase, or a fee to join.
wishes-page-price-wrong = Type in at least one price.
wishes-page-is-current = This is what I have now
wishes-page-is-current-hint = The other offers then say what they save.
wishes-page-compare = Compare
wishes-page-change = Change
wishes-page-remove = Remove
wishes-page-meter-hours = The off-peak hours of your meter
wishes-page-meter-hours-hint = They are on your bill, such as 22:00-06:00 or 01:30-07:30, 12:30-14:30. They stay on this computer.
wishes-page-meter-needed = An offer needs your off-peak hours
wishes-page-meter-known = Your off-peak hours: { $hours }

## Offers side by side.

wishes-page-count = { $count ->
        [0] No offer to compare
        [one] One offer
       *[other] { $count } offers
    }
wishes-page-saves = { $peer } would save you { $saves } in the first year
wishes-page-saves-about = { $peer } would save you about { $saves } in the first year
wishes-page-chosen = You chose { $peer }
wishes-page-waiting = Your choice waits for { $peer }
wishes-page-cancel = Cancel this choice, and keep the wish
wishes-page-your-choice = Your choice
wishes-page-see-lent = See what { $peer } has, or take it back
wishes-page-outside = The contract and the payment happen outside Allod. Choosing here does not commit you to buy, and ends no contract that you have.
wishes-page-about = about
wishes-page-lowest = The lowest price
wishes-page-first-year = in the first year, with taxes
wishes-page-no-price = No price yet
wishes-page-needs-readings = Allod needs your electricity readings for it.
wishes-page-needs-hours = Allod needs the off-peak hours of your meter for it.
wishes-page-readings-how = A price by kWh needs your own electricity readings. Download them from your grid operator or supplier, by the half hour if you can, and bring the file in.
wishes-page-not-eligible = You can’t choose it: one of its criteria is not met.
wishes-page-against-terms = It does not take your terms, so you can’t choose it under them.
wishes-page-row-price = Made up of
wishes-page-row-other = It also says
wishes-page-row-criteria = Its criteria
wishes-page-row-learns = Gets, if you choose it
wishes-page-row-terms = Your terms
wishes-page-row-origin = Comes from
wishes-page-unstated = not stated
wishes-page-no-criteria = none
wishes-page-percent = { $number }%
wishes-page-met = Met
wishes-page-not-met = Not met.
wishes-page-answer-own = Yours: { $value }.
wishes-page-answer-missing = Allod has too little data to tell.
wishes-page-answer-unknown = Allod can’t test this.
wishes-page-learns-nothing = None of your things
wishes-page-keeps = For { $count } { $unit ->
        [years] { $count ->
            [one] year
           *[other] years
        }
       *[days] { $count ->
            [one] day
           *[other] days
        }
    }
wishes-page-choose = Choose
wishes-page-see-terms = See its terms
wishes-page-usage = Prices by kWh come from your own readings, which stay on this computer: { $kwh } in { $days ->
        [one] one day
       *[other] { $days } days
    }, from { $from } to { $to }. Next year’s use may differ.
wishes-page-reads = When you open this wish, Allod reads the offers at { $markets }. A market sees your internet address, the category and the country.
wishes-page-chart = What it would have cost, month by month
wishes-page-chart-which = Offer in the chart
wishes-page-chart-sides = In each month, <b>{ $left }</b> is on the left and <b>{ $right }</b> on the right.
wishes-page-chart-note = What is paid once is left out.
wishes-page-chart-partial = Some months have readings for only a part of their days.
wishes-page-part-of = { $month } (in part)
wishes-page-ways = Get more to compare
wishes-page-way-current = Type in what you pay now
wishes-page-way-current-how = Each offer then says what it saves.
wishes-page-way-type = Type in an offer
wishes-page-way-type-how = From a leaflet, a web site or a letter. Nobody is told.
wishes-page-way-ask = Ask a company
wishes-page-way-ask-how = In your name: through Allod if you are connected, or else by letter.
wishes-page-way-follow = See the standing offers of your companies
wishes-page-way-follow-how = The company learns that this category interests you, until you stop following it.
wishes-page-way-publish = Ask companies that you don’t know
wishes-page-way-publish-how = The wish goes to a market, without your name. You first see what leaves.

## Asking and publishing.

wishes-page-ask-title = Which company do you want to ask?
wishes-page-ask-title-lead = It learns that the wish is yours, with its category, its area ({ $area }) and its last day. Nothing leaves before the next screen.
wishes-page-publish-title = Ask companies that you don’t know
wishes-page-publish-title-lead = Anybody can read a published wish: its category, its area ({ $area }), its last day, and what you add. Nothing leaves before the next screen.
wishes-page-who = One of your companies
wishes-page-who-none = Choose one
wishes-page-who-connected = { $peer }, through Allod
wishes-page-who-letter = { $peer }, by letter
wishes-page-who-other = Or the name of another
wishes-page-who-other-hint = Allod adds it to your companies and writes a letter, which you send.
wishes-page-tell = What else may leave?
wishes-page-tell-how = Only what is <mark>marked</mark>, and { $count } answers at most. The data behind an answer stays with you.
wishes-page-tell-none = Allod has too little data for a rounded answer, such as your yearly use of electricity. You can ask without one.
wishes-page-tell-wrong = Too many answers are ticked.
wishes-page-say = A sentence of your own
wishes-page-say-hint = If you like. It leaves as you write it.
wishes-page-look = See what would leave
wishes-page-leaves-allod = Ask { $peer } for an offer?
wishes-page-leaves-market = Publish this wish?
wishes-page-leaves-letter = Your letter to { $peer }
wishes-page-letter-lead = Allod does not send it: you do, by mail or by post. When the answer comes, type its prices in.
wishes-page-stays-read = You can close the wish at any time. Whoever has read it may remember it.
wishes-page-send = Send what is marked
wishes-page-publish = Publish what is marked
wishes-page-sent = { $peer } has your wish. Its offer will appear here.
wishes-page-sent-later = { $peer } does not have your wish yet. It goes out as soon as it can.
wishes-page-no-market = This needs a market that you can use, and you have none.

## Choosing.

wishes-page-choose-title = Choose { $peer }?
wishes-page-choose-yes = Choose { $peer }
wishes-page-goes = This goes to { $peer }, until { $day }
wishes-page-asks = { $peer } asks for { $things }
wishes-page-take-back = You can take it back at any time. From then on { $peer } gets nothing new.
wishes-page-may-remember = { $peer } may remember what it has read, also after you take it back.
wishes-page-missing = It also needs { $things }
wishes-page-missing-how = You can choose the offer once this is filled in. Saving lends nothing.
wishes-page-delicate = This offer requires { $things }, which is delicate. Tick to lend it, or choose another offer.
wishes-page-reveals = Tell { $from } that this is true of you: { $criterion }. That is delicate. It is no loan, so you can’t take it back.
wishes-page-delicate-income = This offer requires your income, which is delicate. Tick to lend it, or choose another offer.
wishes-page-their-terms = Its terms, not yours
wishes-page-their-terms-how = { $peer } does not take your terms. If you choose it, you lend under these.
wishes-page-choice-closes = Choosing ends the wish. Allod tells the other companies only that it has ended.

## Where offers come from.

wishes-page-sources = Where offers come from
wishes-page-markets = Markets
wishes-page-markets-see = See or add your markets
wishes-page-market-how = A market is a notice board for wishes and offers, which anybody can run. Get the address of one from an association or a friend whom you trust. Without one, you can still type offers in and ask companies yourself.
wishes-page-market-add = Add a market
wishes-page-followed = Companies whose offers you follow
wishes-page-followed-none = None. You can begin on the screen of a company with which you are connected, or on that of a wish.
wishes-page-follow = Follow { $peer }
wishes-page-unfollow = Stop following
wishes-page-follow-begin = Follow its offers
wishes-page-follow-change = Change which offers you follow
wishes-page-follow-which = { $peer } learns what you tick. Tick nothing to stop.
wishes-page-following = You follow its standing offers: { $categories }. { $count ->
        [0] It has sent none.
        [one] It has sent one, which you see in a wish of that category.
       *[other] It has sent { $count }, which you see in a wish of their category.
    }
wishes-page-block = Block this web site
wishes-page-block-title = Block { $peer }?
wishes-page-block-what = You no longer see offers from this web site, or from any name under it. It is not told, and you can undo this.
wishes-page-blocked = Blocked web sites
wishes-page-unblock = Unblock

## Today.

wishes-page-news = { $count ->
        [one] An offer
       *[other] { $count } offers
    } for “{ $text }”
wishes-page-news-from = From { $peers }. Nothing is lent until you choose.
wishes-page-news-failed = Your choice for “{ $text }” failed
wishes-page-notice = You have an offer.
wishes-page-notice-failed = Your choice of an offer failed.
wishes-page-notice-line = Nothing is lent. Open Allod to compare.
