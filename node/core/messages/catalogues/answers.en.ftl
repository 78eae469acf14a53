answers-are-computed = Everything under "answer" is computed by Allod. It can’t be edited, imported or removed.
    .try = allod data short-answers
answers-by-name = Computed answers must be asked for and lent one at a time, without a *.
    .try = allod data short-answers
answers-once = A computed answer is lent once, with this month’s value.
    .try = leave out --mode, or use --mode once
answers-of-persons = A company has no computed answers of its own.
    .try = allod ask CUSTOMER answer/age/over-18 --purpose AgeVerification
answers-unknown = There is no computed answer called { $path }.
    .try = allod data short-answers
answers-not-computed = { $path } hasn’t been computed yet.
    .try = allod get { $path }
node-answer-lacks = { $path } needs { $missing ->
        [birthday] your date of birth, including the year.
        [address] your postcode and country (its name or two-letter code).
        [readings] electricity readings for 90 days in the last 12 full months.
        [hourly_readings] hourly (or more frequent) electricity readings for 90 days in the last 12 full months.
       *[statements] bank statements for three of the last 12 full months.
    }
    .try = { $missing ->
        [birthday] allod set contact/me/birthday
        [address] allod set contact/me/postcode contact/me/country
        [statements] download them from your bank, then: allod import FILE
       *[readings] download them from your supplier or network operator, then: allod import FILE
    }
import-skip-computed = would look like computed answers, which only Allod can create

source-computed = computed, not proven
answers-leaving = An answer is computed from your own data and isn’t proven. The data itself isn’t sent. Once lent, a figure from your statements or readings stays the same for everyone until the end of the month.
answers-held = The lender’s own Allod computed this answer from data they entered or imported, as of the first of the month they lent it. It isn’t proven.

answers-unproven-label = { $label } (computed, not proven)
answers-mention = a short answer ({ $label })
answers-label-age-over-18 = Age check
answers-label-age-band = Age group
answers-label-home-area = Home area
answers-label-energy-yearly = Electricity used
answers-label-energy-night-share = Electricity used at night
answers-label-spend-monthly = Spending
answers-label-income-monthly = Income

answers-adult = 18 or over
answers-minor = Under 18
answers-band = { $number } to { $last } years
answers-band-last = { $number } years or older
answers-area = { $country }, postcode starting with { $start }
answers-yearly = About { $number } kWh a year
answers-yearly-least = Less than { $number } kWh a year
answers-yearly-most = About { $number } kWh a year, or more
answers-night = About { $number }% from 22:00 to 06:00
answers-night-least = Less than { $number }% from 22:00 to 06:00
answers-monthly = { $has-currency ->
        [yes] About { $before }{ $number }{ $after } a month
       *[no] About { $number } a month, in an unknown currency
    }
answers-monthly-least = { $has-currency ->
        [yes] Less than { $before }{ $number }{ $after } a month
       *[no] Less than { $number } a month, in an unknown currency
    }
answers-monthly-most = { $has-currency ->
        [yes] About { $before }{ $number }{ $after } a month, or more
       *[no] About { $number } a month or more, in an unknown currency
    }
