## Errors.

node-no-company = No company on your list is called "{ $name }".
    .try = allod company list, or allod company add { $name }
node-bad-company-detail = { $what ->
    [name] A company needs a name of up to 200 characters.
    [contract] A contract’s name can have up to 60 characters.
    [thing] Describe what it has in a few words, up to 200 characters.
    [email] Enter an email address like privacy@example.com.
    [web] Enter a web address like https://example.com/privacy.
   *[other] That address is too long.
 }
    .try = allod company --help
node-company-connected = { $name } is connected to you, so it stays on your list.
    .try = allod peer forget { $name }
node-several-companies = { $sort ->
    [both] "{ $name }" matches two entries: { $other } is the company on your list, and { $peer } is a connection with that name. Anyone can use a company’s name, so Allod keeps them separate.
   *[other] "{ $name }" matches several entries: { $fits }.
 }
    .try = type { $other } or { $peer } instead of the name. If they’re the same company: allod company merge { $peer } { $other }
node-same-company = These are already the same company: { $name }.
    .try = allod company list
node-merges-no-company = { $name } isn’t connected as a company, so it can’t be merged with one.
    .try = allod peer rename { $name } NAME
node-not-merged = You haven’t made any corrections to { $name }, so there’s nothing to undo.
    .try = allod company corrections
node-list-not-fetched = The list couldn’t be downloaded from { $from }: { $fault ->
    [status] the site doesn’t offer it.
    [redirected] the site redirects to another site.
    [too-large] it is too large.
   *[other] the site can’t be reached.
 }
    .try = download it in your browser, then allod company update --from FILE
node-not-a-list = Allod can’t read { $from } as a list from datenanfragen.de or the CNIL.
    .try = allod company update
companies-by-salary = { $count } { $count ->
    [one] salary payment
   *[other] salary payments
 }
companies-company = Company
companies-has = Has
companies-by-mail = { $count } { $count ->
    [one] email
   *[other] emails
 }
companies-by-bank = { $count } { $count ->
    [one] payment
   *[other] payments
 }

## The page.

page-kind-company = Companies
page-register-other = Another request
page-having-may = { $count ->
    [one] 1 company may have this
   *[other] { $count } companies may have this
 }
page-having-earlier = { $count ->
    [one] 1 company may have an old one
   *[other] { $count } companies may have an old one
 }

## Newsletters.

node-not-unsubscribed = { $host } didn’t confirm that you are unsubscribed: { $fault ->
    [status] it refused the request.
    [redirected] it redirects to another page, which Allod doesn’t follow.
    [not-allowed] it isn’t a public site, so Allod sent nothing.
   *[other] it can’t be reached.
 }
    .try = again later, or object by letter: allod letter write "{ $name }" object
