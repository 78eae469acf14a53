column-per-year = Times a year
column-days-compared = Days compared
column-chart = Chart
label-correct-the-address = Correct the address
label-currency = Currency
label-details = Details
label-stop-reading = Stop reading

## The parts of a company's systems.

rights-takes-no-file = A reply sent through Allod contains records, so you can’t use --file. Nothing was sent.
    .try = allod set document/NAME/file=@FILE --about CUSTOMER, and then the answer without --file
page-collect-lead-shop = Allod imports its spreadsheets, contacts and other files automatically. Nothing is sent to customers this way.
terms-page-letter-lead = Check the address, and send it yourself. Only a written yes makes it an agreement.
## The command `today`.

today-bills = Bills to pay (allod bill show ID):
today-bills-to-check = To check, and not in your total (allod bill show ID):
today-offered-bills = Companies whose bills you haven’t accepted yet (allod data gift list):
today-contracts = Contracts that renew soon (allod contract show NAME):
