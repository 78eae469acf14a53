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
insights-none = There’s nothing to add up yet. To get statements, meter readings or health data as files: allod import --how
insights-empty = Import a bank statement to see where your money goes.
insights-energy = Energy
insights-average = Average month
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
insights-dearer = Up from { $before } to { $price }
insights-notice = One update this week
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
search-unconfirmed = Not confirmed: { $sender }
## Refusals, and empty answers

query-nothing = No rows match.
insights-none-then = There’s nothing for these dates.
insights-none-renews = Allod needs three months of payments to find a monthly contract, and two years for a yearly one. It hasn’t found any yet.
insights-no-readings = Download your meter readings from your supplier’s website.
insights-each-reading = All readings: { $kind }

## Spending

insights-in-currency = In { $unit }
insights-without-currency = Without a currency
insights-left-over = { $count ->
        [one] One entry is
       *[other] { $count } entries are
    } left out: there are too many meters, units or currencies.
insights-whole-year = Whole year
insights-nothing-then = Your statements show nothing { $when }.
insights-by-company = Companies
insights-no-currency = The file with these payments doesn’t give a currency.
insights-by-month = Spending by month
insights-by-category = Categories
insights-spending-guessed = Allod guesses the categories, and what doesn’t count as spending. To see what it left out: allod spending left-out
insights-left-out-guessed = Allod uses descriptions, your name and your accounts to guess which payments are refunds, transfers to your own accounts or card repayments. It can be wrong. A refund is deducted in the month it arrives.
insights-got-back = Got back, net

## Contracts

insights-end-it = Cancel contract
insights-cancelled-short = cancelled
insights-debit-check = This may be the final bill. If not, ask for a refund or ask your bank to stop these payments.
insights-notice-debit = You were charged again for a cancelled contract.
insights-next-renewal = Next renewal
insights-notice-renews = A contract renews on { $day }.
insights-notice-dearer = The price of a contract went up.

## Energy

insights-compared-days = { $days ->
        [one] over 1 day compared
       *[other] over { $days } days compared
    }
insights-health-empty = Import your Apple Health export to see each day here.
insights-health-periods = Periods
insights-health-by-day = By day
insights-health-by-month = By month
insights-health-by-year = By year
insights-health-average = on average
insights-health-method = How it’s counted
insights-health-means = Each figure is the average for the days that have data.
insights-in-bed-only = Time in bed is only shown for nights when no device measured your sleep.
insights-how-steps = If several devices in Apple Health counted the same minutes, Allod counts them once: the watch first, then the phone, then the others. The result is close to the figure in the Health app, but may not match it.
insights-how-sleep = A night counts towards the day you wake up: sleep from 18:00 onwards goes to the next day. Minutes measured by several devices only count once. The result is close to the figure in the Health app, but may not match it.
insights-how-weight = A day’s weight is the average from one device or app: the watch if there is one, then the phone, then the first in alphabetical order. The Health app may show a different figure.
insights-how-pulse = A day’s pulse is the average of all measurements from one device, including during exercise: the watch if there is one, then the phone, then the first in alphabetical order. It isn’t your resting pulse, and the Health app may show a different figure.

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
