## Help

help-data-search = Search your own details, best match first
help-data-search-text = Words, or their first few letters; accents and capitals don’t matter
help-data-search-from = Search what this company or person lends you; each value shown counts as a use
help-data-search-purpose = What you’re reading it for; required if it’s lent for several purposes
help-data-search-limit = Show at most N values [default: 50]
help-data-search-more = A search finds up to 2,000 of your own values; allod data query finds them all. Anything lent to you by reference has no copy here, so it isn’t searched.
help-data-query = Read your own records with SQL
help-data-query-sql = A single SELECT, in SQLite syntax
help-data-query-more = Each kind is a table and each detail a column, with id first. sum() is exact, except in a query with OVER. To see the tables: allod data query "SELECT sql FROM sqlite_schema"
help-spending = Show where your money goes, and list the payments behind it
help-spending-show = Show what you’ve spent and used, as allod spending does
help-spending-what = spend, income, left-out (not counted as spending), energy, steps, sleep, weight, pulse, or a company’s name [default: spend]
help-spending-show-what = { help-spending-what }
help-spending-since = The start date, or how long ago (90d)
help-spending-show-since = { help-spending-since }
help-spending-until = The end date
help-spending-show-until = { help-spending-until }
help-spending-by = day, month or year [default: month; year for a company]
help-spending-show-by = { help-spending-by }
help-spending-more = { insights-guessed } { insights-left-out-guessed } Each currency is added up separately.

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
insights-none = There’s nothing to add up yet. To get statements, meter readings or health data as files: allod import --how
insights-empty = Import a bank statement to see where your money goes.

## Spending

insights-place = Spending
insights-energy = Energy
insights-so-far = so far { $when }
insights-months = Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec
insights-average = Average month
insights-when-in = in { $name }
insights-when-on = on { $day }
insights-when-between = from { $since } to { $until }
insights-when-since = since { $day }
insights-when-until = up to { $day }
insights-when-ever = in total
insights-choose = Month or year
insights-income = Money in
insights-guessed = Categories are guessed from your bank’s descriptions.
insights-card = “Card (not itemised)” is what you paid off on a card. Import that card’s statement to see what you bought.
insights-left-out = Not counted as spending
insights-future = { $count ->
        [one] Not counted yet: one payment of { $amount } dated in the future.
       *[other] Not counted yet: { $count } payments dated in the future, { $amount } in total.
    }
insights-skipped = { $count ->
        [one] One record is
       *[other] { $count } records are
    } left out of these figures: there are more meters, units or currencies than Allod can add up.

## Contracts

insights-renews = Renews for { $months ->
        [12] a year
       *[other] { $months } months
    }, { $sure ->
        [1] { $amount }
       *[other] about { $amount }
    }
insights-price = { $amount } { $months ->
        [1] a month
        [12] a year
       *[other] every { $months } months
    }
insights-price-weeks = { $amount } { $weeks ->
        [1] a week
       *[other] every { $weeks } weeks
    }
insights-price-paused = { $amount } a month ({ $count } times a year)
insights-debit-late = { $name } charged { $amount } on { $day }, after the contract’s end date
insights-debit-since = { $name } charged { $amount } on { $day }, after you cancelled
page-kind-renewal = Notes on contracts
insights-dearer = Up from { $before } to { $price }
insights-notice = One update this week
insights-found = Allod found { $count ->
        [one] one regular payment
       *[other] { $count } regular payments
    }, about { $amount } a month
insights-found-guessed = This is Allod’s guess, based on the pattern of your payments.
insights-found-waiting = Allod is still looking for your contracts.

## Energy

insights-against = Compared with { $year }
insights-change = { $percent ->
        [0] The same
       *[other] { $percent }% { $less ->
            [1] less
           *[0] more
        }
    }
insights-before = was { $amount }
insights-pairs = Left: { $before }. Right: { $year }.
insights-sources = Sources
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
search-unconfirmed = Not confirmed: { $sender }
