## An offer's file

node-bad-offer = { $fault ->
    [json] The offer’s JSON breaks at line { $detail }
    [too-large] The offer is too large
    [missing] The offer lacks “{ $member }”
    [unknown] An offer has no “{ $member }”
    [repeated] The offer’s “{ $member }” repeats an earlier one
    [no-amount] The offer’s “{ $member }” names no amount
    [criterion] Nobody could meet the offer’s “{ $member }”
    [object] The offer, or its part “{ $member }”, is not a JSON object
   *[other] The offer’s “{ $member }” can’t be read
 }.
    .try = { $fault ->
        [json] look there for a missing comma, bracket or quotation mark
        [too-large] shorten its texts and lists
        [missing] add it; "name" and "price" are always needed, and "rates" need "kwh" and "zone"
        [repeated] remove it
        [object] write its members between curly brackets
        [list] write a list of at most { $detail } items between square brackets
        [text] write one line of at most { $detail } bytes between quotation marks
        [number] write a number such as "0.2016": with a point, not negative, and with six decimals at most
        [integer] write a whole number such as 12
        [boolean] write true or false
        [currency] write three letters such as "EUR"
        [no-amount] add "once", "monthly" or "kwh"
        [area] write a country such as "FR", or a part of it such as "FR-69"
        [zone] write a time zone such as "Europe/Paris"
        [time] write a time of day such as "22:00"
        [hours] write either "from" and "to", or "hours": "meter"
        [days] write days from 1 (Monday) to 7, such as [6, 7]
        [valid] write a duration such as "30d", or a date within the next year
        [keeps] write a duration such as "30d" or "1y", of ten years at most
        [path] write a single item that a person can lend, such as "contact/me/name"
        [criterion] give a number a "min" that is not above its "max", and any other answer an "is"
       *[other] write one of these: { $detail }
     }
node-bad-amount = “{ $text }” is not an amount.
    .try = write it with a point and its currency, such as "620.00 EUR"
