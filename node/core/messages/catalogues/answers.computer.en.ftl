## Computed answers.

answers-column-label = About
answers-as-of = They’re computed as of { $day }, from the previous 12 months, and aren’t proven. Once sent, a figure from your statements or readings stays the same for everyone until the end of the month.
answers-for-companies = You can ask a customer for these. Their own Allod computes them, and they aren’t proven.
answers-asked-once = A computed answer is lent once, so you get this month’s value and no updates.
answers-own-loan = The computed answers are a separate loan, which isn’t updated. To take it back: allod take-back { $grant }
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
answers-ask-missing = Allod doesn’t have the data for { $things }.
answers-ask-see = See what’s missing
