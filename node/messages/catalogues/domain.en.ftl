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
domain-names-none = It hasn’t given a website that can be checked.
domain-silent = The website it gave didn’t respond. Allod will try again.
domain-restore-awaited = Its website, { $site }, hasn’t confirmed this restore.
domain-restore-confirmed = { $peer } restored its data from a backup. Its website, { $site }, confirmed this on { $at }.
domain-own-proven = Your customers see “{ $site }, checked today”. Keep this file at { $url }
domain-own-denied = { $site } doesn’t confirm your identity yet. Publish this file at { $url }
domain-own-unchecked = { $site } didn’t respond over HTTPS at a public address. Publish this file at { $url }
domain-own-next = Until then, your customers may see a warning, and your counter codes may be refused. Once the file is in place, check it: allod admin domain
domain-own-print-again = If you printed a counter code before you added this website, print it again. Only a code that names your website keeps working after a restore.
domain-new-key = Your website has a new key. Publish the new file in place of the old one now: customers see a warning until you do.
domain-own-outdated = The file on your website doesn’t list your current addresses. Publish this one so customers can find you after a move.
domain-own-stops-codes = Your counter codes are refused, or show you as “Not verified”, until the file on { $site } has their current key.
    .try = allod admin domain > allod.json, then publish that file at /.well-known/allod.json
domain-own-redirected = { $site } redirects to another name, which Allod doesn’t follow. Verify that name instead, or send the file without a redirect.
    .try = allod admin domain prove NAME, with the name that a browser ends up at
domain-own-hidden = Phones can’t read the file on { $site }, and show you as “Not verified”. Serve it without a redirect, and with one header “Access-Control-Allow-Origin: *”.
    .try = for Apache, Header set Access-Control-Allow-Origin "*"; for nginx, add_header Access-Control-Allow-Origin *;
domain-own-old-file = { $site } has an earlier version of this file. Publish this one at { $url }
domain-remove-ask = Your customers will see a warning until you verify a website again, and you’ll need to print your counter codes again. Remove verification?
domain-removed = You no longer have a verified website. Remove the old key from the file on your site too.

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
help-admin-domain = Verify your company’s website, or show whether it’s verified
help-admin-domain-prove = Print the file to publish on your website, and check that it’s there
help-admin-domain-prove-name = The website, such as shop.example
help-admin-domain-prove-new-key = Replace the key, if someone may have one of your backups and your 24 words
help-peer-verify = Check a company’s website now; Allod also does this every week
help-peer-verify-who = The company’s name
help-admin-domain-remove = Remove the proof and its key; the next proof gets a new key
