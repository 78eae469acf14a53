## Computed answers.

help-answers = Shows the rounded answers, such as "over 18", that you can lend in place of your data
help-answers-more = Allod computes them on this computer, as of the first of the month. Their paths can be read, asked for and lent like any other. They are lent once, nobody has proven them, and whoever gets one does not see what it was computed from.

answers-are-computed = What stands under "answer" is computed by Allod. It can't be written, brought in or removed.
    .try = allod answers
answers-by-name = Computed answers are asked for and lent one by one, without a *.
    .try = allod answers
answers-once = A computed answer is lent once, as it is this month.
    .try = leave out --mode, or use --mode once
answers-of-persons = A company has no computed answers of its own.
    .try = allod ask CUSTOMER answer/age/over-18 --purpose AgeVerification
answers-unknown = There is no computed answer called { $path }.
    .try = allod answers
answers-not-computed = { $path } has not been computed yet.
    .try = allod get { $path }
node-answer-lacks = { $path } needs { $missing ->
        [birthday] your birthday, with its year.
        [address] your postcode, and your country by its name or its two letters.
        [readings] electricity readings for 90 days of the twelve months before this one.
        [hourly_readings] electricity readings by the hour or finer, for 90 days of the twelve months before this one.
       *[statements] bank statements for three of the twelve months before this one.
    }
    .try = { $missing ->
        [birthday] allod set contact/me/birthday
        [address] allod set contact/me/postcode contact/me/country
        [statements] download them from your bank, then: allod import FILE
       *[readings] download them from your supplier or grid operator, then: allod import FILE
    }
import-skip-computed = would look like computed answers, which only Allod makes

source-computed = computed, not proven
answers-column-label = About
answers-fixed = fixed for this month
answers-as-of = They are computed as of { $day }, from the twelve months before, and nobody has proven them. Once one has left, it stays the same for everybody until the month ends.
answers-for-companies = You can ask a customer for these. Their own Allod computes them, and nobody has proven them.
answers-leaving = An answer is computed from your own data and is not proven. That data does not leave. Once lent, the answer stays the same for everybody until the month ends.
answers-held = The lender’s own Allod computed this answer from what they typed or brought in, as of the first of the month in which they lent it. Nobody has proven it.
answers-asked-once = A computed answer is lent once, so you get it as it is this month, without later changes.
answers-own-loan = The computed answers are a separate loan, which does not follow changes. To take it back: allod revoke { $grant }

answers-unproven-label = { $label } (computed, not proven)
answers-mention = the answer “{ $label }” (computed, not proven)
answers-label-age-over-18 = Over 18 or not
answers-label-age-band = Age group
answers-label-home-area = Home area
answers-label-energy-yearly = Electricity used
answers-label-energy-night-share = Electricity used at night
answers-label-spend-monthly = Spending
answers-label-income-monthly = Income

answers-adult = Over 18
answers-minor = Under 18
answers-band = { $number } to { $last } years
answers-band-last = { $number } years or older
answers-area = { $country }, postcode beginning with { $start }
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

answers-from-age-over-18 = From your birthday. It says whether you were 18 or older on the first of the month.
answers-from-age-band = From your birthday.
answers-from-home-area = From your country and the first two characters of your postcode.
answers-from-energy-yearly = From your electricity readings, scaled to a year and rounded to 500 kWh.
answers-from-energy-night-share = From your hourly readings, rounded to 10%.
answers-from-spend-monthly = From your bank statements, without refunds and transfers to yourself, rounded to 250.
answers-from-income-monthly = From all money that came in, without refunds and transfers from yourself, rounded to 500.

answers-place = Answers
answers-page-title = Answers in place of your data
answers-page-lead = A company often needs only an answer, such as “over 18”. It never sees what the answer was computed from.
answers-page-fixed = It has left this month, so it can’t change before the next.
answers-page-delicate = This one is delicate: it always needs a yes of its own.
answers-page-holder = { $peer } has the answer that you lent in { $month }.
answers-page-lacks = For this, Allod needs { $missing ->
        [birthday] your birthday, with its year.
        [address] your postcode, and your country by its name or its two letters.
        [readings] electricity readings for 90 days of the twelve months before this one.
        [hourly_readings] electricity readings by the hour or finer, for 90 days of the twelve months before this one.
       *[statements] bank statements for three of the twelve months before this one.
    }
answers-page-fill = Fill in your details
answers-page-import = Bring in a file
answers-ask-missing = Allod lacks the data for { $things }.
answers-ask-see = See what is missing
answers-asking = Ask for an answer in place of the data
answers-asking-how = “Over 18” is often enough, in place of a birthday. Their own Allod computes it, as of the first of the month, and nobody has proven it. An answer stays as it was lent. The other details still follow changes.
