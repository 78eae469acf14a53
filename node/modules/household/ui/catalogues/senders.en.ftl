## The question about each sender of bills.

help-bill-questions = List the senders and the amounts that Allod asks you about
help-bill-questions-all = Also list those that are confirmed or marked as a scam
help-bill-questions-confirm-harmless = Say yes to all senders whose bills match your payments and raise no doubt
help-bill-sender = Show what is known about a sender, or say who it is
help-bill-sender-sender = Its id, or its domain or address
help-bill-sender-confirm = Yes, it is the suggested company
help-bill-sender-company = It is this company instead
help-bill-sender-direct-debit = Whether its bills are paid automatically
help-bill-sender-currency = The currency of its bills, such as AUD
help-bill-sender-month-first = Whether it writes the month before the day
help-bill-sender-scam = It is a scam: leave it out of your totals and companies
help-bill-sender-undo = Undo your answer
senders-terms-dates = Dates
senders-terms-day = Day first
senders-terms-month = Month first
senders-terms-next = If its bills are to be read otherwise, add --direct-debit, --currency or --month-first.
senders-scam-noted = You marked this as a scam. It is in none of your totals.
senders-account = Bank account: { $accounts }

senders-new = New senders
senders-new-hint = Not counted until you answer
senders-all = All senders
senders-none = No one has sent you a bill yet.
senders-none-new = There is no new sender.
senders-sent = Documents
senders-prints = Name on the bill
senders-documents = { $count ->
        [0] No documents
        [one] 1 document
       *[other] { $count } documents
    }
senders-unpaid = { $count ->
        [one] 1 unpaid bill
       *[other] { $count } unpaid bills
    }
senders-due = { $count ->
        [one] due { $day }
       *[other] first due { $day }
    }
senders-answer = Answer
senders-yes = Yes
senders-other = No, another company
senders-scam = This is a scam
senders-wrong = Wrong company, or a scam?
senders-undo = Undo my answer
senders-undone = You’ve undone your answer.
senders-changed = Something new came from this sender. Check it, then answer again.
senders-next = See the evidence and answer: allod bill sender { $id }
senders-answer-next = If it is: allod bill sender { $id } --confirm. If not, use --company or --scam instead.
senders-scam-connected = You marked this company as a scam. It keeps what you lent it until you take that back or disconnect.
senders-odd-count = { $count ->
        [one] One bill asks to be paid differently
       *[other] Several bills ask to be paid differently
    }
senders-odd-scam = This bill is a scam
senders-all-scam = Everything from this sender is a scam
senders-all-scam-why = All its bills then leave your totals, even those with its usual bank account.
senders-yes-checked = Yes, I’ve asked the company
senders-and-more = and { $count } more
senders-account-debited = Account named (may be yours)
senders-yes-why = Its bills will count as bills from { $name }, and Allod may suggest its address for your letters.
senders-usual-account = Its usual one is different: { $accounts }
senders-harmless = { $count ->
        [one] 1 sender matches your payments
       *[other] { $count } senders match your payments
    }
senders-harmless-which = Untick any that you’re not sure about
senders-harmless-undo = You can undo each answer under All senders.
senders-harmless-later = Not now
senders-harmless-yes = Yes to all ticked
senders-harmless-ask = Are they all these companies?
senders-harmless-next = Say yes to all that match your payments: allod bill questions --confirm-harmless
senders-harmless-done = { $count ->
        [0] No sender was confirmed.
        [one] You confirmed one sender.
       *[other] You confirmed { $count } senders.
    }
senders-harmless-changed = Allod left out those that have changed since you saw the list.
