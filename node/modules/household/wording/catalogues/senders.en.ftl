senders-ask = Is { $address } { $name }?
senders-ask-terms = Is this how { $name } bills you?
senders-terms-automatic = Its bills are paid automatically.
senders-terms-by-hand = You pay its bills yourself.
senders-terms-currency = Its amounts are in { $currency }.
senders-terms-day-first = It writes the day before the month.
senders-terms-month-first = It writes the month before the day.
senders-ask-connected = Is this connected company really { $name }?
senders-ask-mails = { $count ->
        [one] Is this email really from { $name }?
       *[other] Are these { $count } emails really from { $name }?
    }
senders-ask-files = { $count ->
        [one] Is this file really from { $name }?
       *[other] Are these { $count } files really from { $name }?
    }
senders-is = { $address } is { $name }
senders-are-from = { $count ->
        [one] Document from { $name }
       *[other] Documents from { $name }
    }
senders-scam-from = Marked as a scam: { $address }
senders-scam-in-name = Marked as a scam, in the name of “{ $name }”

senders-payments = { $count ->
        [one] One of its bills matches a payment to { $name }.
       *[other] { $count } of its bills match payments to { $name }.
    }
senders-no-payments = None of its bills matches a payment to { $name }.
senders-by-service = It uses an invoicing service, where anyone can choose this name. Allod asks again if the bank account isn’t the same.
senders-by-saved-mail = A saved email doesn’t prove who sent it. Allod asks again if a later one asks you to pay in another way.
senders-by-connection = It chose its own name. Your answer only covers its bills: it gets none of your letters to { $name }.
senders-by-file = Anyone can print a name on a file.
senders-ask-through = { $count ->
        [one] Did { $name } send this through { $service }?
       *[other] Did { $name } send these through { $service }?
    }
senders-is-through = { $name }, through { $service }
senders-odd-account = Names another bank account: { $accounts }
senders-odd-stays = Saying yes doesn’t confirm a bill that asks to be paid differently.
senders-odd-demand = Asks for a transfer instead of the direct debit
