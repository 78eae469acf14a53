## Help

help-data-search = Search your own details, best match first
help-data-search-text = Words, or their first few letters; accents and capitals don’t matter
help-data-search-from = Search what this company or person lends you; each value shown counts as a use
help-data-search-purpose = What you’re reading it for; required if it’s lent for several purposes
help-data-search-limit = Show at most N values [default: 50]
help-data-search-more = A search finds up to 2,000 of your own values; allod data query finds them all. Anything lent to you by reference has no copy here, so it isn’t searched.

## Refusals, and empty answers

node-bad-query = SQLite can’t run this query: { $why }.
    .try = allod data query "SELECT sql FROM sqlite_schema"
node-query-only-reads = A query must be a single SELECT, and can only read.
    .try = allod data query "SELECT name, city FROM contact"
node-query-too-large = This query needed too much time or memory, so Allod stopped it.
    .try = ask for fewer rows, with WHERE or LIMIT
node-never-paid = None of your payments went to "{ $name }".
    .try = allod data search { $name }
search-nothing = No results. Try fewer words or letters.
search-nothing-lent = No results in the copies you’re currently allowed to read.
insights-months = Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec
page-kind-renewal = Notes on contracts
page-kind-steps = Steps
page-kind-sleep = Sleep
page-label-steps-count = Steps
page-label-sleep-hours_asleep = Hours asleep
page-label-sleep-hours_in_bed = Hours in bed
page-label-health-device = Device type
insights-day-title = { $day } · { $group ->
        [sleep] { $amount } asleep
        [in_bed] { $amount } in bed
        [pulse] average pulse of { $amount }
       *[other] { $amount }
    }
insights-unit-steps = steps

## Columns and groups

insights-group-cash = Cash
insights-group-taxes = Taxes
insights-group-insurance = Insurance
insights-group-home = Housing
insights-group-energy = Energy and water
insights-group-phone = Phone and internet
insights-group-restaurants = Eating out
insights-group-groceries = Groceries
insights-group-transport = Transport
insights-group-travel = Travel
insights-group-health = Health
insights-group-leisure = Leisure
insights-group-shopping = Shopping
insights-group-bank = Bank fees
insights-group-care = Hair and beauty
insights-group-education = School and childcare
insights-group-giving = Donations
insights-group-loans = Loans
insights-group-services = Services
insights-group-transfers = Transfers
insights-group-card = Card (not itemised)
insights-group-income = Income
insights-group-refunds = Refunds (deducted)
insights-group-own = Transfers to your own accounts
insights-group-repaid = Card repayments (purchases already counted)
insights-group-future = Payments dated in the future
insights-group-other = Other
insights-group-electricity = Electricity
insights-group-gas = Gas
insights-group-water = Water
insights-group-fed-in = Electricity exported
insights-group-generated = Electricity generated
insights-group-net = Net electricity
insights-group-sleep = Sleep
insights-group-in-bed = Time in bed
insights-group-weight = Weight
insights-group-pulse = Pulse
insights-group-steps = Steps
