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
query-nothing = No rows match.
insights-none = There’s nothing to add up yet. To get statements, meter readings or health data as files: allod import --how
insights-none-then = There’s nothing for these dates.
insights-none-renews = Allod needs three months of payments to find a monthly contract, and two years for a yearly one. It hasn’t found any yet.
insights-empty = Import a bank statement to see where your money goes.
insights-no-readings = Download your meter readings from your supplier’s website.
insights-each-reading = All readings: { $kind }

## Spending

insights-place = Spending
insights-energy = Energy
insights-so-far = so far { $when }
insights-in-currency = In { $unit }
insights-without-currency = Without a currency
insights-left-over = { $count ->
        [one] One entry is
       *[other] { $count } entries are
    } left out: there are too many meters, units or currencies.
insights-as-table = Show as a table
insights-months = Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec
insights-average = Average month
insights-when-in = in { $name }
insights-when-on = on { $day }
insights-when-between = from { $since } to { $until }
insights-when-since = since { $day }
insights-when-until = up to { $day }
insights-when-ever = in total
insights-choose = Month or year
insights-whole-year = Whole year
insights-nothing-then = Your statements show nothing { $when }.
insights-income = Money in
insights-by-company = Companies
insights-no-currency = The file with these payments doesn’t give a currency.
insights-by-month = Spending by month
insights-by-category = Categories
insights-guessed = Categories are guessed from your bank’s descriptions.
insights-spending-guessed = Allod guesses the categories, and what doesn’t count as spending. To see what it left out: allod spending left-out
insights-card = “Card (not itemised)” is what you paid off on a card. Import that card’s statement to see what you bought.
insights-left-out = Not counted as spending
insights-left-out-guessed = Allod uses descriptions, your name and your accounts to guess which payments are refunds, transfers to your own accounts or card repayments. It can be wrong. A refund is deducted in the month it arrives.
insights-future = { $count ->
        [one] Not counted yet: one payment of { $amount } dated in the future.
       *[other] Not counted yet: { $count } payments dated in the future, { $amount } in total.
    }
insights-skipped = { $count ->
        [one] One record is
       *[other] { $count } records are
    } left out of these figures: there are more meters, units or currencies than Allod can add up.
insights-got-back = Got back, net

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
insights-end-it = Cancel contract
insights-cancelled-short = cancelled
insights-debit-late = { $name } charged { $amount } on { $day }, after the contract’s end date
insights-debit-since = { $name } charged { $amount } on { $day }, after you cancelled
insights-debit-check = This may be the final bill. If not, ask for a refund or ask your bank to stop these payments.
insights-notice-debit = You were charged again for a cancelled contract.
insights-next-renewal = Next renewal
page-kind-renewal = Notes on contracts
insights-dearer = Up from { $before } to { $price }
insights-notice = One update this week
insights-notice-renews = A contract renews on { $day }.
insights-notice-dearer = The price of a contract went up.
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
insights-compared-days = { $days ->
        [one] over 1 day compared
       *[other] over { $days } days compared
    }
insights-pairs = Left: { $before }. Right: { $year }.
insights-sources = Sources
page-kind-steps = Steps
page-kind-sleep = Sleep
page-label-steps-count = Steps
page-label-sleep-hours_asleep = Hours asleep
page-label-sleep-hours_in_bed = Hours in bed
page-label-health-device = Device type
insights-health-empty = Import your Apple Health export to see each day here.
insights-health-periods = Periods
insights-health-by-day = By day
insights-health-by-month = By month
insights-health-by-year = By year
insights-day-title = { $day } · { $group ->
        [sleep] { $amount } asleep
        [in_bed] { $amount } in bed
        [pulse] average pulse of { $amount }
       *[other] { $amount }
    }
insights-health-average = on average
insights-health-method = How it’s counted
insights-health-means = Each figure is the average for the days that have data.
insights-in-bed-only = Time in bed is only shown for nights when no device measured your sleep.
insights-how-steps = If several devices in Apple Health counted the same minutes, Allod counts them once: the watch first, then the phone, then the others. The result is close to the figure in the Health app, but may not match it.
insights-how-sleep = A night counts towards the day you wake up: sleep from 18:00 onwards goes to the next day. Minutes measured by several devices only count once. The result is close to the figure in the Health app, but may not match it.
insights-how-weight = A day’s weight is the average from one device or app: the watch if there is one, then the phone, then the first in alphabetical order. The Health app may show a different figure.
insights-how-pulse = A day’s pulse is the average of all measurements from one device, including during exercise: the watch if there is one, then the phone, then the first in alphabetical order. It isn’t your resting pulse, and the Health app may show a different figure.
insights-unit-steps = steps

## Columns and groups

insights-column-twelve = 12 months
insights-column-payer = Paid by
insights-column-day = Day
insights-column-month = Month
insights-column-year = Year
insights-column-spent = Spent
insights-column-category = Category
insights-column-company = Paid to
insights-column-next = Expected
insights-column-rose = Price went up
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
