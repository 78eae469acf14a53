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
insights-as-table = Show as a table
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
