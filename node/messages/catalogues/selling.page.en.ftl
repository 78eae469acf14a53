## A company's offers.

offers-place = Offers
offers-place-standing = For everybody
offers-place-wishes = Wishes
offers-place-all = All you offered
offers-title = { $count ->
    [0] You have no offer for everybody yet
    [one] You have one offer for everybody
   *[other] You have { $count } offers for everybody
 }
offers-lead = People compare your offers on their own computer. You learn who somebody is when they choose one.
offers-write = Write an offer
offers-reach = Who sees them
offers-reach-followers = { $count ->
    [0] No customer follows your offers yet. Each customer decides that in their own Allod.
    [one] One customer follows your offers.
    [10000] At least { $count } customers follow your offers.
   *[other] { $count } customers follow your offers.
 }
offers-reach-markets = You sell at { $markets }, where anybody can find your offers and post a wish.
offers-reach-needs = People who are not your customers yet meet you at a market. To sell there you need two things:
offers-reach-domain = Prove that your web site is yours
offers-reach-market = Add a market under Settings, with what you sell and where
offers-all-title = All that you offered
offers-all-none = You have offered nothing lately
offers-all-how = Your offers for everybody and your answers to wishes, newest first. One that has ended stays here for at least a week, or a year if it was chosen.
offers-for-customer = Answers a wish of { $peer }.
offers-for-stranger = Answers a wish at a market.
offers-chosen-count = { $count ->
    [one] Chosen by one person
    [1000] Chosen by at least { $count } people
   *[other] Chosen by { $count } people
 }
offers-chosen-how = A customer’s screen shows what they lend you. The contract and the payment are between you and them, outside Allod.
offers-who-may = Who may choose it
offers-no-criteria = Everybody
offers-only-wisher = Only the person who wrote this wish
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
offers-terms-none = None. Say which terms you accept, for the offers that you make from then on
offers-terms-theirs = You sign this customer’s terms if the offer is chosen.
offers-change = Change this offer
offers-change-how = This takes the place of the present offer. Those who chose that one stay your customers.
offers-publish = Publish the offer
offers-publish-how = It goes to the customers who follow your offers, and to your markets. There anybody can read it, with the name of your web site.
offers-saved = Your offer is saved.
offers-withdraw = Withdraw this offer
offers-withdraw-title = Withdraw “{ $name }”?
offers-withdraw-how = Allod tells all who have it, and they can then no longer choose it. Those who chose it stay your customers.
offers-withdraw-quote-how = The person may still see it, since Allod can’t take it out of their box. A choice of it will be refused.
offers-withdrawn-said = The offer is withdrawn.
offers-keep = Keep it

## The form.

offers-which-category = What do you offer?
offers-go-on = Continue
offers-not-stated = not stated
offers-form-rest = This offer came from a file, and has rates, criteria or requests that this form does not show. They stay as they are.
offers-form-name = Name of the offer
offers-form-areas = Where
offers-form-areas-how = Countries such as FR, or parts such as FR-69 for the postcodes that begin with 69. Put commas between them.
offers-form-price = Price
offers-form-price-how = With taxes. Leave empty what does not apply. People see what the first year would cost them.
offers-form-price-once = Paid once
offers-form-price-monthly = Each month
offers-form-price-currency = Currency
offers-form-price-kwh = Each kWh
offers-form-kwh-how = Without a price per kWh, people read that their use is not counted, and see no saving for your offer. If your price includes all use, write 0.
offers-form-price-rates = Each off-peak kWh
offers-form-hours = Off-peak hours
offers-form-hours-how = Such as 22:00-06:00. If empty, those of each customer’s meter apply.
offers-form-price-zone = Time zone of those hours
offers-form-price-zone-how = Such as Europe/Paris.
offers-form-asks = What do you need to know?
offers-form-asks-how = People see this beside your price, and lend it only when they choose your offer. Ask for a way to reach them.
offers-form-facts = Conditions and details
offers-form-facts-how = People compare these side by side. What you leave empty is shown as not stated.
offers-form-requires = Limit who may choose it
offers-form-requires-how = People read these criteria, and their own Allod tests them on rounded figures. Nothing is proven, so check what matters before you sign a contract.
offers-form-adult = Only people over 18
offers-form-min = At least
offers-form-max = At most
offers-unit-age-band = The lower end of the group: 0, 18, 26, 35, 50 or 65 years.
offers-unit-spend-monthly = A month, in the currency of your price.
offers-unit-income-monthly = A month, in the currency of your price.
offers-unit-energy-yearly = In kWh a year.
offers-unit-energy-night-share = In percent, from 22:00 to 06:00.
offers-form-valid = Can be chosen until
offers-form-terms = The offer says that you take the customers’ terms that you accept under Settings.
offers-wrong-name = Give the offer a short name.
offers-wrong-taken = You already have an offer with this name. Change that one, or choose another name.
offers-wrong-areas = Say where the offer can be had, such as FR or FR-69. Name each area once.
offers-wrong-price = Fill in at least one price. If it is free, write 0.
offers-wrong-price-currency = Write the currency as three letters, such as EUR.
offers-wrong-price-zone = Write the time zone like this: Europe/Paris.
offers-wrong-hours = Write the off-peak hours like this: 22:00-06:00.
offers-wrong-valid = Choose a last day within the next year.
offers-wrong-requires = A criterion needs numbers, and its “at least” can’t be above its “at most”.
offers-wrong-missing = Off-peak hours need both prices of a kWh.
offers-wrong-number = Write the amount as a number without a sign, such as 15.50.
offers-wrong-integer = Write a whole number, such as 12.
offers-wrong-other = Something in this offer is too long, or can’t be read.

## Wishes.

offers-wishes-title = { $count ->
    [0] No wish is open
    [one] One wish is open
   *[other] { $count } wishes are open
 }
offers-wishes-found = { $count ->
    [0] No open wish fits
    [one] One open wish fits
   *[other] { $count } open wishes fit
 }
offers-wishes-whence = Where wishes come from
offers-wishes-whence-how = A customer can ask you for an offer from their own Allod.
offers-filter-from = From
offers-filter-category = Category
offers-filter-area = Area, such as FR-69
offers-filter-any = All
offers-from-customers = Your customers
offers-from-markets = Markets
offers-wish-title = { $category } in { $area }
offers-wish-tells = Tells, without proof: { $answers }
offers-wish-of-customer = Your customer { $who }
offers-wish-of-stranger = Somebody at a market, who gives no name
offers-wish-answered = You answered
offers-wish-gone = That wish is no longer open.
offers-wish-full = You have made three offers for this wish, which is the limit.
offers-wish-unproven = The person’s own Allod worked these answers out. They are rounded, and nobody has proven them.
offers-wish-terms = The customer’s terms
offers-wish-terms-accepted = You accept these terms.
offers-wish-terms-open = You don’t accept these terms so far. The customer sees whether your offer takes them.
offers-take-terms = Sign this customer’s terms if the offer is chosen
offers-reuse-title = Answer with one of your offers
offers-reuse = Send that offer
offers-answer-title = Answer with a price
offers-answer = Send the offer
offers-answer-how = Only this customer gets it.
offers-answer-market-how = Only this person can read it. Allod leaves it at the markets that the wish names, which see your web site and your internet address. If it is chosen, Allod connects you by itself.

## Today.

offers-today-wishes = { $count ->
    [one] A wish of a customer has no offer yet
   *[other] { $count } wishes of customers have no offer yet
 }
offers-today-how = Answer with a price, or with one of your offers.
offers-today-markets = { $count ->
    [one] One wish is open at your markets
   *[other] { $count } wishes are open at your markets
 }
offers-today-chosen = { $who } chose { $offer }.
