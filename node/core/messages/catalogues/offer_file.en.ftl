## An offer's file

node-bad-offer = { $fault ->
    [json] The offer’s JSON has a mistake on line { $detail }
    [too-large] The offer is too large
    [missing] The offer is missing “{ $member }”
    [unknown] Offers can’t contain “{ $member }”
    [repeated] The offer’s “{ $member }” repeats an earlier one
    [no-amount] The offer’s “{ $member }” doesn’t give an amount
    [criterion] No one could meet the offer’s “{ $member }”
    [object] The offer, or its section “{ $member }”, isn’t a JSON object
   *[other] The offer’s “{ $member }” can’t be read
 }.
    .try = { $fault ->
        [json] check that line for a missing comma, bracket or quotation mark
        [too-large] shorten its text and lists
        [missing] add it; "name" and "price" are always needed, and "rates" need "kwh" and "zone"
        [repeated] remove it
        [object] put its contents in curly brackets
        [list] write a list of up to { $detail } items in square brackets
        [text] write one line of up to { $detail } bytes in quotation marks
        [number] write a number such as "0.2016": not negative, with a decimal point and up to six decimal places
        [integer] write a whole number such as 12
        [boolean] write true or false
        [currency] write three letters such as "EUR"
        [no-amount] add "once", "monthly" or "kwh"
        [area] write a country such as "FR", or a region such as "FR-69"
        [zone] write a time zone such as "Europe/Paris"
        [time] write a time of day such as "22:00"
        [hours] write either "from" and "to", or "hours": "meter"
        [days] write days from 1 (Monday) to 7, such as [6, 7]
        [valid] write a duration such as "30d", or a date within the next year
        [keeps] write a duration such as "30d" or "1y", up to ten years
        [path] write a single detail that a person can lend, such as "contact/me/name"
        [criterion] for a number, use a "min" no higher than its "max"; for any other answer, use "is"
       *[other] write one of these: { $detail }
     }
node-bad-amount = “{ $text }” isn’t an amount.
    .try = write it with a decimal point and a currency, such as "620.00 EUR"
