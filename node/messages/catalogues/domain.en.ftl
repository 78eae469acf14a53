## Errors.

domain-only-companies = Only a company proves a web site. Yours would let companies recognise you.
    .try = allod domain check --help
domain-bad = "{ $name }" is not the name of a web site. Write a name with accents in its xn-- form.
    .try = allod domain prove shop.example
domain-none = You have not named a web site.
    .try = allod domain prove --help

## Output.

domain-name = It calls itself { $name }.
domain-today = Its web site is { $site }, checked today.
domain-proven = Its web site is { $site }, checked on { $day }.
domain-stale = Its web site is { $site }, not checked since { $day }.
domain-denied = Be careful: it says that { $site } is its web site, but that site does not confirm it.
domain-gone = Be careful: it no longer proves that { $site } is its web site. It last did on { $day }.
domain-names-none = It names no web site that could be checked.
domain-silent = The web site that it names did not answer. Allod will try again.
domain-own-proven = Your customers see “{ $site }, checked today”. Keep this file at { $url }
domain-own-denied = { $site } does not confirm you yet. Publish this file at { $url }
domain-own-unchecked = { $site } gave no answer over HTTPS at a public address. Publish this file at { $url }
domain-own-next = Until then your customers may see a warning. When the file is there, check it: allod domain
domain-own-outdated = The file on your web site does not list your present addresses. Publish this one, so that customers find you after a move.
domain-remove-ask = Your customers will see a warning until you prove a web site again. Drop the proof?
domain-removed = You no longer prove a web site. Take the old key out of its file too.

## Events.

event-domain-named = { $peer } names a web site, and Allod will check it
event-peer-unreached = { $peer } was not reached, and Allod looks for its addresses on { $id }
event-domain-gone = { $peer } no longer proves that { $id } is its web site

## The page.

page-domain-name = It calls itself “{ $name }”.
page-domain-lost = { $peer } no longer proves who it is
page-domain-notice = Nothing more is lent to it without your yes.
page-domain-again = Check again

## Help.

help-domain = Proves your company's web site, or checks another's
help-domain-prove = Prints the file to publish on your web site, and checks that it is there
help-domain-prove-name = The web site, such as shop.example
help-domain-check = Checks a company's web site now; Allod also does so every week
help-domain-check-who = The company's name
help-domain-remove = Drops the proof and its key; the next proof gets a new key
