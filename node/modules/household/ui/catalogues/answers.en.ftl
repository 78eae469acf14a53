## Computed answers.

help-data-short-answers = Show the rounded answers, such as "18 or over", that you can lend instead of your data
help-data-short-answers-more = Allod computes them on this computer, as of the first of the month. Their paths can be read, asked for and lent like any other. They’re lent once and aren’t proven. Whoever gets one can’t see the data behind it.
answers-fixed = sent this month

answers-place = Short answers
## Computed answers.

answers-column-label = About
answers-as-of = They’re computed as of { $day }, from the previous 12 months, and aren’t proven. Once sent, a figure from your statements or readings stays the same for everyone until the end of the month.
answers-for-companies = You can ask a customer for these. Their own Allod computes them, and they aren’t proven.
answers-from-age-band = From your date of birth
answers-from-home-area = From your country and postcode
answers-from-energy-yearly = From your readings, or the usage you entered
answers-from-energy-night-share = From your hourly readings
answers-from-spend-monthly = From your bank statements
answers-page-lead = Lend “18 or over” instead of your date of birth.
answers-page-holder = Lent to { $peer } in { $month }
answers-page-lacks = Needs { $missing ->
        [birthday] your date of birth, with the year
        [address] your postcode and country
        [readings] 90 days of electricity readings from the last 12 full months
        [hourly_readings] 90 days of hourly readings from the last 12 full months
       *[statements] bank statements for three of the last 12 full months
    }
answers-page-fill = Fill in
