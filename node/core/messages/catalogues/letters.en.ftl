node-import-foreign-export = This file could change your own details or rules, so Allod won’t accept it from a company.
    .try = allod import FILE --dry-run
node-import-would-leave = Records in this file were left out because they could reach someone you lend to. You can import the file yourself.
    .try = allod import FILE --dry-run

## Before a letter goes out.

letter-warn-erase = Your account with { $peer } may stop working. Your order history, points and anything you stored there may be lost for good. If you want a copy, ask for it first. This doesn’t cancel a contract.
letter-warn-cancel = Your service from { $peer } stops on the last day of the contract, and you pay until then. There may be a fee for leaving early. For energy, insurance or a phone number, arrange your next contract first.
letter-warn-restrict = Services from { $peer } that need your data may stop working in the meantime.
letter-is-cancelled = You cancelled your contract with { $peer }

## Where a request stands.

rights-state-doubtful = may not have been sent
letter-is-draft = Your letter to { $peer } is ready
letter-is-asked = You asked { $peer } to reply by { $day }
letter-is-paused = { $peer } is waiting for you, so the clock has stopped
letter-is-complained = You complained about { $peer }
letter-is-answered = { $peer } replied
letter-is-partly = { $peer } replied in part
letter-is-withdrawn = You closed your request to { $peer }
letter-how-move = { $sure ->
    [1] { $peer } has your old address.
   *[0] { $peer } may have your old address.
 } To tell it: allod letter write { SHELL($who) } rectify address --on DAY

## Help.

help-letter-write-to = Where to save a letter: a folder, or one .pdf, .eml or .txt file [default: all three, in this folder]
help-letter-write-law = Which law the letter uses: eu, fr, uk or california [default: your country’s]
help-letter-write-return-address = Put your postal address on the letter
help-letter-write-kind = What you’re cancelling: subscription, phone, energy, insurance (car or home), health, tenancy, furnished or other [otherwise Allod asks]
help-letter-write-number = Your contract or customer number, which Allod remembers; for a tenancy, the address of the property
help-letter-write-reason = Why a shorter notice period applies to your tenancy
help-letter-write-price = The amount of one payment, if you have several contracts with the company
help-letter-write-by = You cancelled without a letter: button (online), or insurer (your new insurer did it)
help-letter-write-on = The date you move, or the date you cancelled without a letter
help-letter-show-to = Save the latest letter (.pdf, .eml, .txt) or the deadline (.ics)
help-letter-answer-file = A file you received in reply to your letter; it’s saved and imported
help-letter-answer-on = The date the reply to your letter arrived [default: today]
letter-move-subject = Update my address
help-letter-answer-reply = The email to record as the reply, as listed by allod letter show; its attachments are imported
letter-is-in-doubt = Your letter to { $peer } may not have been sent
letter-is-bounced = Your letter to { $peer } bounced
letter-from-bill = From your { $peer } bill of { $day }
letter-from-undated-bill = From your { $peer } bill
letter-from-document = From your { $peer } document of { $day }
