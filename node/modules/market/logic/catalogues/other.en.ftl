quote-requests-column-category = Category

## The letter.

quote-requests-letter-subject = Request for a quote: { $category }
quote-requests-letter-opening = I am comparing offers and would like to receive one from you. This is what I am looking for:
quote-requests-letter-area = Country or area
quote-requests-letter-wanted = Please reply in writing by { $day }, stating all prices including tax, the minimum contract term, any conditions I must meet and the personal data you would need.
quote-requests-letter-terms = Please also confirm whether you accept these terms for my personal data:
quote-requests-letter-only = This request is not an order. I am giving you my details only so that you can reply, and not for marketing.
quote-requests-from-missing = An offer needs a company name.
    .try = allod offer add REQUEST --from NAME --price AMOUNT
quote-requests-bad-site = "{ $name }" isn’t a website name. If the name has accents, use its xn-- form.
    .try = a name such as shop.example
quote-requests-shared-ending = Many unrelated websites end in { $name }, so it hasn’t been blocked.
    .try = the full name of one website, such as shop.{ $name }
