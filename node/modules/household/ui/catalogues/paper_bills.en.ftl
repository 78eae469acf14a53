## Adding a paper bill.

paper-bill-add = Add a bill
paper-bill-photo = Photo or scan of the bill
paper-bill-other-photo = Choose a different photo
paper-bill-amount = Amount to pay
paper-bill-due = Due date
paper-bill-due-hint = if it has one
paper-bill-added = Your bill from { $peer } has been added.
paper-bill-known = You’ve already added this bill.
paper-bill-picture = Photo
paper-bill-picture-alt = The paper bill

## Mistakes.

paper-bill-bad-photo = Choose a photo (JPEG, PNG, WebP or HEIC) or a PDF of up to 32 MB.
paper-bill-bad-company = Enter the name of the company that sent the bill.
paper-bill-bad-currency = Enter the currency as three letters, such as EUR.
paper-bill-bad-amount = Enter the amount to pay, such as 84.50.
    .try = the same command with --amount 84.50
paper-bill-bad-due = Enter the due date, or leave it empty.

## The terminal.

help-bill-add = Add a paper bill from a photo or a scan, and the values you read on it
help-bill-add-photo = A JPEG, PNG, WebP, HEIC or PDF file, which Allod keeps without reading it
help-bill-add-company = The company that sent it
help-bill-add-amount = The amount to pay
help-bill-add-due = The due date, if it has one
help-bill-add-currency = The currency, such as EUR; without it, your country decides
