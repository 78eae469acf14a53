## Errors.

domain-only-companies = Only a company can verify a website. Verifying yours would let companies recognise you.
    .try = allod peer verify --help
domain-bad = "{ $name }" isn’t a website name. If the name has accents, use its xn-- form.
    .try = allod admin domain prove shop.example
domain-none = You haven’t added a website.
    .try = allod admin domain prove --help

## Output.

domain-name = It calls itself { $name }.
domain-today = Its website is { $site }, checked today.
domain-proven = Its website is { $site }, checked on { $day }.
domain-stale = Its website is { $site }, not checked since { $day }.
domain-denied = Be careful: it says { $site } is its website, but that site doesn’t confirm this.
domain-gone = Be careful: { $site } can no longer be verified as its website. It was last verified on { $day }.
domain-silent = The website it gave didn’t respond. Allod will try again.
domain-restore-awaited = Its website, { $site }, hasn’t confirmed this restore.
domain-restore-confirmed = { $peer } restored its data from a backup. Its website, { $site }, confirmed this on { $at }.

## Events.

event-domain-named = { $peer } has given a website, which Allod will check
event-peer-unreached = { $peer } couldn’t be reached, so Allod is looking for its addresses on { $id }
event-domain-gone = { $peer } no longer proves that { $id } is its website
event-restore-signed = { $peer } says that { $id } will confirm its restore

## The page.

page-domain-name = Calls itself “{ $name }”
page-domain-line = { $site } no longer confirms who it is
page-domain-verified = Verified site:
page-domain-unverified = Not verified
page-domain-lost = { $peer } can no longer be verified
page-domain-notice = Nothing more will be lent to it unless you say yes.
page-domain-again = Check again

## Help.

help-admin = Manage your company’s domain, staff, gateway keys, systems, mirror and store
help-peer-verify = Check a company’s website now; Allod also does this every week
help-peer-verify-who = The company’s name
