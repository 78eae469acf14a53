## A company's offers.

offers-place = Offers
offers-place-standing = Public
offers-place-wishes = Quote requests
offers-place-all = All offers
offers-title = { $count ->
    [0] You don’t have any public offers yet
    [one] You have one public offer
   *[other] You have { $count } public offers
 }
offers-lead = People compare your offers on their own computer. You find out who they are when they choose one.
offers-write = Create an offer
offers-reach = Who sees them
offers-reach-followers = { $count ->
    [0] No customers follow your offers yet. They can choose to in their own Allod.
    [one] One customer follows your offers.
    [10000] At least { $count } customers follow your offers.
   *[other] { $count } customers follow your offers.
 }
offers-reach-markets = You sell at { $markets }, where anyone can find your offers and post a quote request.
offers-reach-needs = People who aren’t your customers yet can find you at a market. To sell there, you first need to:
offers-reach-domain = Verify your website
offers-reach-market = Add a market in Settings, with what you sell and where
offers-all-title = All your offers
offers-all-none = You haven’t made any offers recently
offers-all-how = Your public offers and replies to quote requests, newest first. After an offer ends, it stays here for at least a week, or a year if it was chosen.
offers-for-customer = In reply to a quote request from { $peer }.
offers-for-stranger = In reply to a quote request at a market.
offers-chosen-count = { $count ->
    [one] Chosen by one person
    [1000] Chosen by at least { $count } people
   *[other] Chosen by { $count } people
 }
offers-chosen-how = Open a customer’s page to see what they lend you.
offers-customer-chose = { $count ->
    [one] Chosen offer
   *[other] Chosen offers
 }
offers-chosen-next = If you haven’t yet, send the contract or confirm the order, outside Allod. Choosing an offer doesn’t commit a customer to buying.
offers-who-may = Who can choose it
offers-no-criteria = Everyone
offers-only-wisher = Only the person who made this quote request
offers-criterion = { $label }: { $bounds }
offers-bound-min = at least { $value }
offers-bound-max = at most { $value }
offers-bound-is = { $value }
offers-you-get = You ask for
offers-asks-nothing = Nothing
offers-kept-for = { $purpose }, for { $span }
offers-years = { $count ->
    [one] one year
   *[other] { $count } years
 }
offers-days = { $count ->
    [one] one day
   *[other] { $count } days
 }
offers-terms-none = None. Choose which terms you accept for future offers
offers-terms-theirs = You’ll sign this customer’s terms if the offer is chosen.
offers-change = Change this offer
offers-change-how = This replaces the current offer. Anyone who chose that one is still your customer.
offers-publish = Publish the offer
offers-publish-how = It will be sent to customers who follow your offers and to your markets, where anyone can read it and see the name of your website.
offers-saved = Your offer has been saved.
offers-withdraw = Withdraw this offer
offers-withdraw-title = Withdraw “{ $name }”?
offers-withdraw-how = Allod will tell everyone who has it, and after that they won’t be able to choose it. Anyone who already chose it is still your customer.
offers-withdraw-quote-how = The person may still see it, because Allod can’t remove it from their inbox. They’ll be turned down if they choose it.
offers-withdrawn-said = The offer has been withdrawn.
offers-keep = Keep it

## The form.

offers-which-category = What are you offering?
offers-go-on = Continue
offers-not-stated = not stated
offers-form-rest = This offer came from a file and has rates, requirements or requests for details that this form doesn’t show. They won’t be changed.
offers-form-name = Offer name
offers-form-areas = Where
offers-form-areas-how = Countries such as FR, or regions such as FR-69 for postcodes starting with 69. Separate them with commas.
offers-form-price = Price
offers-form-price-how = Include tax. Leave blank any that don’t apply. People will see what the first year would cost them.
offers-form-price-once = One-off
offers-form-price-monthly = Per month
offers-form-price-currency = Currency
offers-form-price-kwh = Per kWh
offers-form-kwh-how = Without a price per kWh, people are told their usage isn’t included, and no saving is shown for your offer. If your price covers all usage, enter 0.
offers-form-price-rates = Per off-peak kWh
offers-form-hours = Off-peak hours
offers-form-hours-how = For example 22:00-06:00. Leave blank to use each customer’s meter hours.
offers-form-price-zone = Time zone for these hours
offers-form-price-zone-how = For example Europe/Paris.
offers-form-asks = What do you need to know?
offers-form-asks-how = People see this next to your price, and only lend it if they choose your offer. Ask for a way to contact them.
offers-form-facts = Conditions and details
offers-form-facts-how = People compare these side by side. Anything you leave blank is shown as not stated.
offers-form-requires = Limit who can choose it
offers-form-requires-how = People can see these requirements, and their own Allod checks them against rounded figures. Nothing is proven, so check anything important before you sign a contract.
offers-form-adult = Only people aged 18 or over
offers-form-min = At least
offers-form-max = At most
offers-unit-age-band = The lower end of the age group: 0, 18, 26, 35, 50 or 65 years.
offers-unit-spend-monthly = Per month, in the same currency as your price.
offers-unit-income-monthly = Per month, in the same currency as your price.
offers-unit-energy-yearly = In kWh a year.
offers-unit-energy-night-share = As a percentage, from 22:00 to 06:00.
offers-form-valid = Available until
offers-form-terms = The offer will list the customer terms you’ve accepted in Settings.
offers-wrong-name = Give the offer a short name.
offers-wrong-taken = You already have an offer with this name. Change that one, or choose another name.
offers-wrong-areas = Enter where the offer is available, such as FR or FR-69. List each area only once.
offers-wrong-price = Enter at least one price. If it’s free, enter 0.
offers-wrong-price-currency = Enter the currency as three letters, such as EUR.
offers-wrong-price-zone = Enter the time zone like this: Europe/Paris.
offers-wrong-hours = Enter the off-peak hours like this: 22:00-06:00.
offers-wrong-valid = Choose an end date within the next year.
offers-wrong-requires = Use numbers for a requirement. “At least” can’t be higher than “At most”.
offers-wrong-missing = If you set off-peak hours, enter both prices per kWh.
offers-wrong-number = Enter the amount as a number with no sign or symbol, such as 15.50.
offers-wrong-integer = Enter a whole number, such as 12.
offers-wrong-other = Something in this offer is too long, or can’t be read.

## Wishes.

offers-wishes-title = { $count ->
    [0] No open quote requests
    [one] One open quote request
   *[other] { $count } open quote requests
 }
offers-wishes-found = { $count ->
    [0] No open quote requests match
    [one] One open quote request matches
   *[other] { $count } open quote requests match
 }
offers-wishes-whence = Where quote requests come from
offers-wishes-whence-how = A customer can ask you for an offer from their own Allod.
offers-filter-from = From
offers-filter-category = Category
offers-filter-area = Area, such as FR-69
offers-filter-any = All
offers-from-customers = Your customers
offers-from-markets = Markets
offers-wish-title = { $category } in { $area }
offers-wish-tells = Computed answers: { $answers }
offers-wish-of-customer = Your customer { $who }
offers-wish-of-stranger = Someone at a market (no name given)
offers-wish-answered = You replied
offers-wish-gone = That quote request is no longer open.
offers-wish-full = You’ve made three offers for this quote request, which is the limit.
offers-wish-unproven = The person’s own Allod worked out these answers. They’re rounded and haven’t been proven.
offers-wish-terms = The customer’s terms
offers-wish-terms-accepted = You accept these terms.
offers-wish-terms-open = You haven’t accepted these terms yet. The customer can see whether your offer accepts them.
offers-take-terms = Sign this customer’s terms if the offer is chosen
offers-reuse-title = Reply with one of your offers
offers-reuse = Send that offer
offers-answer-title = Reply with a price
offers-answer = Send the offer
offers-answer-how = Only this customer will get it.
offers-answer-market-how = Only this person can read it. Allod leaves it at the markets listed in the quote request, which see your website and IP address. If it’s chosen, Allod connects you automatically.

## Today.

offers-today-wishes = { $count ->
    [one] A customer’s quote request is waiting for an offer
   *[other] { $count } customer quote requests are waiting for an offer
 }
offers-today-how = Reply with a price or one of your offers.
offers-today-markets = { $count ->
    [one] One quote request is open at your markets
   *[other] { $count } quote requests are open at your markets
 }
offers-today-chosen = { $count ->
    [one] A customer
    [1000] At least { $count } customers
   *[other] { $count } customers
 } chose “{ $offer }”
offers-today-customer = View customer
offers-notice-chosen = A customer chose one of your offers.
offers-notice-chosen-how = Open Allod to see who it is.
