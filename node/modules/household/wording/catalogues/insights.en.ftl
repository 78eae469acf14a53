insights-so-far = so far { $when }
insights-when-in = in { $name }
insights-when-on = on { $day }
insights-when-between = from { $since } to { $until }
insights-when-since = since { $day }
insights-when-until = up to { $day }
insights-when-ever = in total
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
insights-found = Allod found { $count ->
        [one] one regular payment
       *[other] { $count } regular payments
    }, about { $amount } a month
