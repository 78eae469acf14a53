companies-merge-counts = They’ll become one company called { $name }. Their payments, emails and letters will be combined, including future ones.
companies-merge-requests = Your requests to { $name } will go through Allod to the connection “{ $peer }”, along with the details in them, such as a new address. Only say yes if you know it really is this company.
companies-merge-letters = Your letters to { $name } will go to { $to }.
contracts-by-price = { $amount } contract
contracts-price-unknown = Not known yet
contracts-source-payments = From your payments
contracts-source-bill = From a bill
contracts-source-notice = As announced
contracts-source-offer = From the offer you chose
contracts-source-former = Estimated from your old contract
contracts-source-you = Set by you
contracts-days = { $count ->
        [one] 1 day
       *[other] { $count } days
    }
contracts-weeks = { $count ->
        [one] 1 week
       *[other] { $count } weeks
    }
contracts-months = { $count ->
        [one] 1 month
       *[other] { $count } months
    }
payments-counted = { $count ->
        [0] {""}
        [one] one payment
       *[other] { $count } payments
    }{ $refunds ->
        [0] {""}
       *[other] { payments-and }{ payments-refunds }
    }
payments-and = { $count ->
        [0] {""}
       *[other] {" "}and{" "}
    }
payments-refunds = { $refunds ->
        [one] one refund
       *[other] { $refunds } refunds
    }
## How far the statements go.

statements-as-of = as of { $day }
statements-end = Your statements end on { $day }
statements-ends = Your statements end on { $days }
statements-none = Without one, Allod can’t see what you’ve paid
duplicates-shared = { $one } and { $other } seem to share { $count ->
    [one] one payment:
   *[other] { $count } payments, such as
 } { $payee }, { $amount } on { $day }.

## The letter.

terms-letter-subject = My terms for the use of my personal data
terms-letter-greeting = Dear Sir or Madam,
terms-letter-opening = I propose the following terms for the personal data that I have entrusted to you, or will entrust to you:
terms-letter-answer = Please tell me in writing whether you accept them, decline them, or propose others. They become an agreement between us only if you expressly accept them. I will not take your silence as acceptance.
terms-letter-rights = Whatever your reply, I retain all my legal rights.
terms-letter-closing = Yours faithfully,
