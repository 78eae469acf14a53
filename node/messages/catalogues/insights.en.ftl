## Help

help-search = Finds words in your own things, best match first
help-search-text = Words, or their first letters; accents and capitals don’t matter
help-search-from = Search what this company or person lends you; each value shown counts as a use
help-search-purpose = What you read it for; needed if it is lent for several purposes
help-search-limit = Show at most N values [default: 50]
help-search-more = A search finds up to 2,000 of your own values; allod query finds all. What is lent to you by reference has no copy here, so it is not searched.
help-query = Reads your own records with SQL
help-query-sql = One SELECT, as SQLite reads it
help-query-more = Each kind is a table and each thing a column, with id first. sum() is exact, except in a query with OVER. To see the tables: allod query "SELECT sql FROM sqlite_schema"
help-insights = Shows what you spent and used, and what renews
help-insights-what = spend, income, left-out (what is no spending), renews, energy, steps, sleep, weight, pulse, or a company’s name [default: spend]
help-insights-since = The first day: a date, or how long ago (90d)
help-insights-until = The last day
help-insights-by = day, month or year [default: month; year for a company]
help-insights-more = { insights-guessed } { insights-left-out-guessed } Each currency is added up by itself.

## Refusals, and empty answers

node-bad-query = SQLite can’t run this query: { $why }.
    .try = allod query "SELECT sql FROM sqlite_schema"
node-query-only-reads = A query is one SELECT, and can only read.
    .try = allod query "SELECT name, city FROM contact"
node-query-too-large = This query needs too much time or memory, so Allod stopped it.
    .try = ask for fewer rows, with WHERE or LIMIT
node-never-paid = None of your payments went to "{ $name }".
    .try = allod search { $name }
insights-renews-no-period = The list of contracts takes no --since, --until or --by.
    .try = allod insights renews
search-nothing = Nothing was found. Try fewer words or letters.
search-nothing-lent = Nothing was found in the copies that you may read now.
query-nothing = No row matches.
insights-none-spend = There are no payments yet. To get a file from your bank: allod import --how
insights-none-income = Allod has found no income in your statements.
insights-none-energy = There are no meter readings yet. To get a file of them: allod import --how
insights-none-steps = There are no steps yet. To get them from an iPhone: allod import --how health. Or bring in a table with the columns date and steps: allod import FILE --kind steps
insights-none-sleep = There are no nights yet. To get them from an iPhone: allod import --how health
insights-none-weight = There is no weight yet. To get it from an iPhone: allod import --how health
insights-none-pulse = There is no pulse yet. To get it from an iPhone: allod import --how health
insights-none-left-out = Allod has found no refund, no transfer to your own accounts and no repayment of a card to leave out.
insights-none-then = There is nothing for these days.
insights-none-renews = Allod needs three months of payments to find a monthly contract, and two years for a yearly one. It has found none so far.
insights-empty = Bring in a file from your bank or your electricity supplier. You then see where your money goes, what renews and what became dearer.
insights-no-readings = There are no meter readings yet. Your supplier’s website has them as a file.

## Spending

insights-place = Insights
insights-title = Your year in figures
insights-lead = Worked out on this computer from your own files, and from what you asked for or accepted. Nobody else sees it.
insights-missing = Missing something?
insights-as-table = The same as a table
insights-months = Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec
insights-spent = You spent { $amount } { $when }
insights-spent-so-far = You have spent { $amount } so far { $when }
insights-total = You spent { $amount } in { $count ->
        [one] one payment
       *[other] { $count } payments
    }.
insights-average = The dotted line is the average of the earlier months: { $amount }.
insights-average-all = The dotted line is the average of these months: { $amount }.
insights-when-in = in { $name }
insights-when-on = on { $day }
insights-when-between = from { $since } to { $until }
insights-when-since = since { $day }
insights-when-until = up to { $day }
insights-when-ever = in all
insights-choose = Month or year
insights-whole-year = Whole year
insights-nothing-then = Your statements show nothing { $when }.
insights-came-in = You received { $amount } { $when }.
insights-total-income = You received { $amount } in { $count ->
        [one] one payment
       *[other] { $count } payments
    }.
insights-income = What came in
insights-by-company = Who got the most
insights-by-payer = Who paid you the most
insights-all-companies = See all of them
insights-open-to-correct = Open one to correct its payments.
insights-next-payments = To see the payments behind a figure: allod payments --category groceries --since 30d
insights-no-currency = The file of these payments names no currency.
insights-by-month = Spending by month
insights-by-category = Where the money went
insights-guessed = Categories are guessed from your bank’s labels.
insights-card = “A card without details” is what you repaid on a card. Bring in that card’s own statement to see what you bought.
insights-left-out = Not counted as spending
insights-left-out-guessed = Allod guesses which payments are refunds, go to your own accounts or repay a card, from labels, your name and your accounts. It can be wrong. A refund comes off in the month in which it arrives.
insights-nothing-spent = None of these payments counts as spending
insights-future = { $count ->
        [one] One payment of { $amount } is dated in the future. It counts from its day on.
       *[other] { $count } payments, { $amount } in all, are dated in the future. Each counts from its day on.
    }
insights-skipped = { $count ->
        [one] One record is
       *[other] { $count } records are
    } in none of these figures: there are more meters, units or currencies than Allod adds up.
insights-got-back = You got back { $amount } more than you spent { $when }
insights-total-back = You got back { $amount } more than you spent.
insights-week-back = You got back { $amount } more than you spent in the week to { $day }
insights-week-refunds = It took off { $amount } that looks like money back.
insights-week = You spent { $amount } in the week to { $day }
insights-week-count = Allod counts { $count ->
        [0] no payment
        [one] one payment
       *[other] { $count } payments
    }.
insights-week-most = The largest part went to { $name }.
insights-stale-title = Allod knows no spending after { $day }
insights-was-expected = was expected on { $day }
insights-stale = Bring in a newer file to see what came since.

## Contracts

insights-contracts = { $count ->
        [0] No regular payments so far
        [one] You have one regular payment
       *[other] You have { $count } regular payments
    }
insights-renew-soon = { $count ->
        [one] One contract renews
       *[other] { $count } contracts renew
    } within two months
insights-renews-lead = Allod reads this from your payments. No company tells it.
insights-renews = { $name } renews for { $months ->
        [12] a year
       *[other] { $months } months
    }
insights-renews-on = about { $amount } on <b>{ $day }</b>
insights-renews-why = Your payments suggest it: you pay { $months ->
        [12] once a year
       *[other] every { $months } months
    }, and last paid { $amount } on { $day }.
insights-price = { $amount } { $months ->
        [1] a month
        [12] a year
       *[other] every { $months } months
    }
insights-price-weeks = { $amount } { $weeks ->
        [1] a week
       *[other] every { $weeks } weeks
    }
insights-price-paused = { $amount } a month, { $count } times a year
insights-end-it = Write to end it
insights-cancelled = You cancelled a contract with { $name }
insights-cancelled-short = cancelled
insights-cancelled-when = You gave notice on { $sent }.{ $has-last ->
        [yes] { " " }The last day is { $sure ->
            [1] { $last }
           *[0] likely { $last }
        }.
       *[no] { "" }
    }
insights-debit-late = { $name } charged { $amount } on { $day }, after the contract’s last day
insights-debit-since = { $name } charged { $amount } on { $day }, after you cancelled
insights-debit-check = It may be the last bill. If it is not, ask for it back, or ask your bank to stop these payments.
insights-notice-debit = A cancelled contract was charged again.
insights-keep = I want to keep it
insights-kept = You keep { $name }. Allod will remind you before the renewal after this one.
page-kind-renewal = Contracts that you keep
insights-dearer = { $name } became dearer
insights-dearer-by = <b>{ $amount } more</b> a year
insights-dearer-why = You have paid { $price } since { $day }. Before, it was { $before }.
insights-dearer-title = What became dearer
insights-dearer-count = and { $count } became dearer
insights-rose = on { $day }, from { $before }
insights-all-title = All your regular payments
insights-all-cost = { $count ->
        [one] It costs
       *[other] These { $count } cost
    } you about { $amount } a month.
insights-all-caption = By what they cost a year
insights-notice = One thing this week
insights-notice-renews = A contract renews on { $day }.
insights-notice-dearer = A contract became dearer.
insights-found = Allod found { $count ->
        [one] one regular payment
       *[other] { $count } regular payments
    }, about { $amount } a month
insights-found-dearest = What costs the most
insights-found-others = { $count ->
        [one] There is one more.
       *[other] There are { $count } more.
    }
insights-found-guessed = Allod guesses this from the rhythm of your payments.
insights-found-see = See all of them, and when they renew
insights-found-next = This is guessed from the rhythm of your payments. To see when they renew: allod insights renews
insights-found-waiting = Allod is still looking for your contracts.

## One company

insights-charged = You have paid { $name } { $amount } since { $year }
insights-you-pay = You pay about { $price }.
insights-one-regular = One regular payment is about { $price }.
insights-among-others = Allod takes { $regular } of these { $all } payments for regular ones. The total and the chart count all of them.
insights-see-these = See these payments
insights-total-by-year = What you paid { $name } each year
insights-can-do = What you can do
insights-see-payments = See each payment
insights-see-company = See what { $name } has about you

## Energy

insights-used = { $group ->
        [electricity] You used { $amount } of electricity
        [steps] You walked { $amount }
       *[other] { $what }: { $amount }
    } in { $month }
insights-used-so-far = { $group ->
        [electricity] You have used { $amount } of electricity
        [steps] You have walked { $amount }
       *[other] { $what }: { $amount }
    } so far { $when }
insights-used-by-month = { $what } by month
insights-beside = See it beside the year before
insights-way = { $percent }% { $way ->
        [less] less
       *[more] more
    }
insights-against = { $percent ->
        [0] { $what }: about the same as
       *[other] { insights-differs } than
    } in { $year }
insights-differs = { $group ->
        [electricity] You used { insights-way } electricity
       *[other] { $what }: { insights-way }
    }
insights-against-line = { $amount } in { $year } and { $before } the year before, over the { $days ->
        [one] one day
       *[other] { $days } days
    } with readings in both years.
insights-one-year = Bring in the readings of the year before, and Allod compares the two.
insights-pairs = Each pair: { $before } on the left, { $year } on the right.
insights-sources = Where the figures come from
page-kind-steps = Steps
page-kind-sleep = Sleep
page-label-steps-count = Steps
page-label-sleep-hours_asleep = Hours asleep
page-label-sleep-hours_in_bed = Hours in bed
page-label-health-device = Sort of device
insights-health-title = Your steps, sleep, weight and pulse
insights-health-see = See your steps, sleep, weight and pulse
insights-health-lead = All of this is delicate, so each thing needs its own yes before it is lent. You can lend a day’s figure without the measurements behind it.
insights-health-empty = Bring in an export of Apple Health, and you see each day here.
insights-health-periods = Periods
insights-health-by-day = By day
insights-health-by-month = By month
insights-health-by-year = By year
insights-health-figure = { $group ->
        [steps] You walked { $amount }
        [sleep] You slept { $amount }{ insights-health-nightly }
        [in_bed] You were in bed for { $amount }{ insights-health-nightly }
        [weight] You weighed { $amount }{ insights-health-average }
       *[other] Your pulse averaged { $amount }
    } { $when }
insights-day-title = { $day } · { $group ->
        [sleep] { $amount } asleep
        [in_bed] { $amount } in bed
        [pulse] average pulse of { $amount }
       *[other] { $amount }
    }
insights-health-nightly = { $by ->
        [day] {""}
       *[other] {" "}a night, on average,
    }
insights-health-average = { $by ->
        [day] {""}
       *[other] {" "}on average
    }
insights-health-means = Each figure is the average of the days that have one.
insights-in-bed-only = Time in bed is shown only for the nights on which no device measured your sleep.
insights-how-steps = Where several devices in Apple Health counted the same minutes, Allod counts them once: the watch first, then the phone, then the others. This comes close to the figure in the Health app, but may differ from it.
insights-how-sleep = A night belongs to the day on which you wake up: sleep from 18:00 on counts for the next day. Minutes that several devices measured count once. This comes close to the figure in the Health app, but may differ from it.
insights-how-weight = A day’s weight is the average of one device or app: the watch, else the phone, else the first by name. The Health app may show another figure.
insights-how-pulse = A day’s pulse is the average of all measurements of one device, sport included: the watch, else the phone, else the first by name. It is not your resting pulse, and the Health app may show another figure.
insights-unit-steps = steps

## Columns and groups

insights-column-twelve = 12 months
insights-column-payer = Paid by
insights-column-day = Day
insights-column-month = Month
insights-column-year = Year
insights-column-spent = Spent
insights-column-amount = Amount
insights-column-why = What it seems to be
insights-column-sum = Amount
insights-column-before = A year before
insights-column-category = Category
insights-column-company = Paid to
insights-column-next = Expected
insights-column-yearly = A year
insights-column-payments = Payments
insights-column-price = Price
insights-column-rose = Became dearer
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
insights-group-card = A card without details
insights-group-income = Income
insights-group-refunds = Refunds, taken off
insights-group-own = Transfers to your own accounts
insights-group-repaid = Repayments of a card whose payments are counted
insights-group-future = Payments dated in the future
insights-group-other = Other
insights-group-electricity = Electricity
insights-group-gas = Gas
insights-group-water = Water
insights-group-fed-in = Electricity fed in
insights-group-net = Net electricity
insights-group-sleep = Sleep
insights-group-in-bed = Time in bed
insights-group-weight = Weight
insights-group-pulse = Pulse
insights-group-steps = Steps
