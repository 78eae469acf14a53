## What a large company’s screens say while its customers are being read after a start.

starting-title = Allod is still reading your customers.
starting-today = Until it is done, things that need your attention may be missing here. Your customers and programs are already being served.
starting-table = Until it is done, customers may be missing from this list and from the search.

node-passphrase-not-given = The data in { $home } is protected by a passphrase, and none was given.
    .try = the same start, with the passphrase
node-phrase-not-kept = Allod was not set up, because the 24 words couldn’t be saved: { $detail }.
    .try = the same start, which makes new words
