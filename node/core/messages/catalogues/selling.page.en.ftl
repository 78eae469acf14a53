## A company's offers.

offers-place-standing = Public
offers-place-quote-requests = Quote requests
offers-place-all = All offers
offers-write = New offer
offers-empty = No offers yet. People compare them in their own Allod.
offers-reach = Your reach
offers-reach-followers = Customers who follow your offers
offers-reach-domain = Verify your website to sell there
offers-for-customer = Reply to { $peer }
offers-for-stranger = Reply at a market
offers-customer-chose = { $count ->
    [one] Chosen offer
   *[other] Chosen offers
 }
offers-chosen-next = Choosing isn’t buying: send the contract or confirm the order yourself.
offers-who-may = Who can choose it
offers-no-criteria = Everyone
offers-only-requester = Only the person who asked
offers-you-get = You ask for
offers-kept-for = { $purpose }, for { $span }
offers-years = { $count ->
    [one] one year
   *[other] { $count } years
 }
offers-days = { $count ->
    [one] one day
   *[other] { $count } days
 }
offers-terms-none = None accepted
offers-terms-theirs = Theirs, signed if the offer is chosen
offers-change = Change offer
offers-change-how = This replaces the current offer. Anyone who chose it stays your customer.
offers-publish-how = It goes to customers who follow you and to your markets, where anyone can read it and see your website.
offers-withdraw-title = Withdraw “{ $name }”?
offers-withdraw-how = Once told, people can’t choose it any more. Anyone who chose it stays your customer.
offers-withdrawn-said = The offer has been withdrawn.

## The form.

offers-which-category = What are you offering?
offers-not-stated = not stated
offers-form-rest = Parts of this offer came from a file. They aren’t shown here, and won’t change.
offers-form-areas = Where
offers-form-areas-how = (such as FR, or FR-69, FR-38)
offers-form-price = Price, with tax
offers-form-price-once = One-off price
offers-form-price-kwh = Price per kWh
offers-form-kwh-how = (0 if usage is included)
offers-form-price-rates = Price per off-peak kWh
offers-form-asks-how = Include a way to reach them.
offers-form-keeps = Kept for
offers-form-facts = Conditions and details
offers-form-requires = Limit who can choose it
offers-form-requires-how = People see these limits. Their answers are rounded and not proven.
offers-form-adult = Only people aged 18 or over
offers-form-min = At least
offers-form-max = At most
offers-unit-age-band = Start of the group: 0, 18, 26, 35, 50 or 65
offers-unit-monthly = Per month, in your price’s currency
offers-unit-energy-yearly = kWh a year
offers-unit-energy-night-share = Percentage used from 22:00 to 06:00
offers-wrong-name = Give the offer a short name.
offers-wrong-taken = You already have an offer with this name. Change that one, or choose another name.
offers-wrong-areas = Enter where the offer is available, such as FR or FR-69. List each area only once.
offers-wrong-valid = Choose an end date within the next year.
offers-wrong-requires = Use numbers for a requirement. “At least” can’t be higher than “At most”.
offers-wrong-missing = If you set off-peak hours, enter both prices per kWh.
offers-wrong-number = Enter the amount as a number with no sign or symbol, such as 15.50.
offers-wrong-integer = Enter a whole number, such as 12.
offers-wrong-other = Something in this offer is too long, or can’t be read.

## Quote requests.

offers-filter-area = Area, such as FR-69
offers-filter-any = All
offers-quote-requests-none = No open quote requests.
offers-from-customers = Your customers
offers-from-markets = Markets
offers-quote-request-title = { $category } in { $area }
offers-quote-request-of-stranger = Someone at a market
offers-quote-request-answered = Replied
offers-quote-request-unanswered = Not answered
offers-quote-request-gone = That quote request is no longer open.
offers-quote-request-full = You’ve made three offers, which is the limit.
offers-quote-request-unproven = Not proven
offers-quote-request-terms = Customer terms
offers-quote-request-terms-accepted = Their terms, which you accept
offers-quote-request-terms-open = Their terms, which you haven’t accepted
offers-take-terms = Sign this customer’s terms if the offer is chosen
offers-reuse-title = Existing offer
offers-answer = Send the offer
offers-answer-how = Only this customer will get it.
offers-answer-relay-how = Only this person can read it. Their markets see your website and IP address. If they choose it, you’re connected.

## Today.

offers-today-quote-requests = { $count ->
        [one] One is waiting for your offer
       *[other] { $count } are waiting for your offer
    }
offers-today-relays = Quote requests at your markets
offers-today-chosen = Chose “{ $offer }”: send the contract
offers-today-chosen-many = { $count ->
        [1000] Chosen by at least { $count } customers
       *[other] Chosen by { $count } customers
    }
offers-today-customer = View customer
offers-notice-chosen = A customer chose one of your offers.
offers-notice-chosen-how = Open Allod to see who it is.
