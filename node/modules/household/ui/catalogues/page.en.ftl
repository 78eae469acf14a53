page-total = Total
page-edit-details = Edit all details

page-move-link = I’m moving house
page-move-take-back = Take your address back first
page-moved-has = Received
page-moved-away = Unreachable { $since }. It gets the address once it’s back while this computer is on.
page-first-try = Your regular payments
page-first-try-file = A statement from your bank
page-first-try-where = On your bank’s website, look for “Export” or “Download” and choose CSV or OFX. Include as many months as you can.
page-first-try-skip = Skip
page-first-try-none = Allod can’t read any payments in this file. It reads CSV, OFX, QIF and CAMT, but not PDF.
page-first-try-later = Allod isn’t sure what each column means. It will ask you after the next steps.
page-first-try-not-kept = Nothing is saved until you’ve chosen a passphrase and written down your 24 words.
page-first-try-keep = Save and continue
page-first-try-other = Use another file
page-first-try-kept = Your statement has been imported.
page-first-try-not-in = Your statement hasn’t been imported yet.
