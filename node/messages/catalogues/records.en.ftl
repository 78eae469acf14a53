## Errors.

bad-path = "{ $path }" is not a path. Write it like contact/me/email, in small letters without accents.
    .try = allod list
needs-field = { $path } is a whole record. Name one thing in it.
    .try = a path like contact/me/email; allod list shows yours
bad-value = The value for { $path } must be { $expected ->
    [text] text
    [integer] a whole number
    [decimal] a decimal number
    [boolean] true or false
    [date] a date
    [instant] a point in time
    [bytes] Base64
    [list] a list
    [map] a map
   *[other] { $expected }
 }.
    .try = { $expected ->
        [integer] digits alone, for example 42
        [decimal] a point and no spaces, for example 1234.50
        [boolean] true or false
        [date] year-month-day, for example 2026-12-31
        [instant] RFC 3339, for example 2026-12-31T18:00:00Z
        [bytes] { $path }:bytes=@FILE
        [list] a JSON list, for example ["a","b"]
        [map] a JSON object, for example {"{"}"a":"b"{"}"}
       *[other] another TYPE: { $path }:TYPE=VALUE
    }
unknown-type = "{ $word }" is not a type of value.
    .try = text, integer, decimal, boolean, date, instant, bytes, list or map
value-too-large = The value for { $path } has { $bytes } bytes or more. The limit is 262,144.
    .try = a smaller file, or split the value
bad-shape = The value for { $path } does not fit: a list or a map holds at most 1,024 simple values.
    .try = a separate path for each inner list
too-many-fields = { $record } already holds { $most } things. That is the limit for a record.
    .try = another record
id-is-built-in = { $path } is the id of the record, and cannot be changed.
    .try = another name
no-record = There is no record { $record }.
    .try = allod list
no-field = { $record } has nothing called "{ $field }".
    .try = { $has-nearest ->
        [yes] allod get { $record }/{ $nearest }
       *[no] allod list { $record }
    }
about-another = { $path } is about { $about }: nobody else can get it.
    .try = allod grant { $about } { $path } --purpose PURPOSE
about-taken = { $record } is about { $about }, so nothing was saved.
    .try = another id for the new record; or, to hand over all that is in it: allod set { $record } --about { $name }
about-unknown = No customer has "{ $name }" as an account, or as a name that you typed.
    .try = allod peers
about-not-chosen = "{ $name }" may be a name that the customer chose, so it does not say who they are.{ $has-account ->
    [yes] {" "}Their account is { $account }.
   *[no] {""}
 } Use their account or their id, { $id }. Or make sure who they are, and give them their account.
    .try = allod peers account { $id } ACCOUNT
about-several = "{ $name }" fits several customers, counting those who left: { $fits }. Use an id, or keep the account or name for one of them only.
    .try = allod peers show { $id }
about-us = --about is for companies. All your records are about you.
    .try = the same command without --about
cli-too-much-at-once = These values are too large for one command. The limit is { $most } bytes.
    .try = several commands
cli-no-value = You gave no value for { $path }.
    .try = { $path }=VALUE, or the value on stdin
cli-set-path = "{ $typed }" is not a path. Write it like contact/me/street.
    .try = allod set { $path }
cli-lines-and-paths = { $paths } paths need a value, but stdin has { $lines } { $lines ->
    [one] line
   *[other] lines
 }.
    .try = one line for each path

## Output.

set-usual-path = The usual place for this is { $path }. To have it there too: allod set { $path }
me-begins = Companies ask for these things most. They stay on this computer until you lend them. Press Enter to leave one as it is.
me-ask = { $label }:{" "}
me-ask-again = { $label } [{ $value }]:{" "}
me-nothing = Nothing is noted about you yet. To note your name: allod set contact/me/name
me-lacking = Not noted yet: { $details }.
me-next = To change something: allod me --change
value-of-bytes = ({ $bytes } bytes)
get-technical = { $count } technical { $count ->
    [one] detail is
   *[other] details are
 } not shown. To see everything, add --json.
set-done = { $count } { $count ->
    [one] thing
   *[other] things
 } saved.
set-concluded = This is marked as your conclusion. The customer gets it with your criteria when they ask what you have.
concluded-about-whom = A conclusion needs criteria, and { $record } must be a company’s record about one customer.
    .try = the same with --about NAME --concluded TEXT
set-about = { $about ->
    [everybody] This is about everybody: you can lend it to any customer.
    [nobody] This is about nobody: a customer gets it only if you lend it by its own name, without a *.
   *[other] This is about { $about }: nobody else can get it.
 }
about-everybody = everybody
remove-preview = This removes everything in { $record }, earlier versions too: { $fields }
remove-ask = Remove { $record } for good?
remove-done = { $count } { $count ->
    [one] thing
   *[other] things
 } removed. Copies of your data that you saved earlier are not changed.
no-records = There are no records.
nothing-lent-here = Nothing is lent to you there.
no-versions = There are no versions.
source-typed = typed here
source-given-by = given by { $name }
source-import-of = file { $name }
fields-more = { $fields } and { $count } more
type-text = text
type-integer = whole number
type-decimal = decimal
type-boolean = yes or no
type-date = date
type-instant = point in time
type-bytes = bytes
type-list = list
type-map = map

## Events and history.

event-field-changed = { $has-peer ->
    [yes] { $peer } changed { $path }
   *[no] { $path } changed
 }

## Help.

help-me = Asks for your name, address, phone and email, or shows them
help-me-change = Ask again, even for what you have already filled in
help-set = Saves one or more things
help-set-concluded = For a company: you concluded these values about the customer, by these criteria
help-set-about = For a company: the only customer who can get the record (their account, a name that you typed, or their id), or everybody, or nobody
help-set-fields = PATH[:TYPE]=VALUE, PATH=@FILE, or PATH alone (asks for the value, or reads stdin)
help-set-more = Either all values are saved, or none. A value in an argument shows in the process list and in the shell's history: give PATH alone and type the value, or send it on stdin. One PATH takes all of stdin, several take a line each; one last line end is dropped. A value that begins with @ is written with two. TYPE is text, integer, decimal, boolean, date, instant, bytes, list or map; without it Allod takes the usual type for that path, then the type of its current value, then text.
help-get = Shows your own things, or those lent to you
help-get-purpose = What you read it for; needed if it is lent for several purposes
help-get-reason = A few words that the lender will see, such as "order 7"
help-get-more = If you name a single thing, only its value is printed.
help-list = Lists records and what is in them, without the values
help-list-prefix = A kind like contact, or a record like contact/me
help-history = Shows every version of a thing
help-remove = Removes a thing or a record for good, and tells those who get its changes
help-remove-more = Anyone you lent it to may remember it. It also stays in copies of your data that you saved earlier.
