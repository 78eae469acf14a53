## Errors.

bad-path = "{ $path }" isn’t a path. Write it like contact/me/email, in lower case without accents.
    .try = allod data list
needs-field = { $path } is a whole record. Choose one detail in it.
    .try = a path like contact/me/email; allod data list shows yours
bad-value = The value for { $path } must be { $expected ->
    [text] text
    [integer] a whole number
    [decimal] a decimal number
    [boolean] true or false
    [date] a date
    [instant] a date and time
    [bytes] Base64
    [list] a list
    [map] a map
   *[other] { $expected }
 }.
    .try = { $expected ->
        [integer] digits only, for example 42
        [decimal] a decimal point and no spaces, for example 1234.50
        [boolean] true or false
        [date] year-month-day, for example 2026-12-31
        [instant] RFC 3339, for example 2026-12-31T18:00:00Z
        [bytes] { $path }:bytes=@FILE
        [list] a JSON list, for example ["a","b"]
        [map] a JSON object, for example {"{"}"a":"b"{"}"}
       *[other] another TYPE: { $path }:TYPE=VALUE
    }
unknown-type = "{ $word }" isn’t a type of value.
    .try = text, integer, decimal, boolean, date, instant, bytes, list or map
value-too-large = The value for { $path } is { $bytes } bytes or more. The limit is 262,144.
    .try = a smaller file, or split the value
bad-shape = The value for { $path } doesn’t fit: a list or map can hold up to 1,024 simple values.
    .try = a separate path for each inner list
too-many-fields = { $record } already holds { $most } details, which is the limit for a record.
    .try = another record
id-is-built-in = { $path } is the record’s id and can’t be changed.
    .try = another name
no-record = There is no record { $record }.
    .try = allod data list
no-field = { $record } has nothing called "{ $field }".
    .try = { $has-nearest ->
        [yes] allod get { $record }/{ $nearest }
       *[no] allod data list { $record }
    }
about-another = { $path } is about { $about }, so no one else can get it.
    .try = allod lend { $about } { $path } --purpose PURPOSE
about-taken = { $record } is about { $about }, so nothing was saved.
    .try = another id for the new record; or, to hand over everything in it: allod set { $record } --about { $name }
about-unknown = No customer has the account "{ $name }", and you haven’t given anyone that name.
    .try = allod peer list
about-not-chosen = "{ $name }" may be a name the customer chose, so it doesn’t tell you who they are.{ $has-account ->
    [yes] {" "}Their account is { $account }.
   *[no] {""}
 } Use their account or their id, { $id }. Or check who they are and assign their account.
    .try = allod peer account { $id } ACCOUNT
about-several = "{ $name }" matches more than one customer, including former ones: { $fits }. Use an id, or keep the account or name for only one of them.
    .try = allod peer show { $id }
about-us = --about is for companies. All your records are about you.
    .try = the same command without --about
cli-too-much-at-once = These values are too large for one command. The limit is { $most } bytes.
    .try = several commands
cli-no-value = You didn’t give a value for { $path }.
    .try = { $path }=VALUE, or the value on stdin
cli-set-path = "{ $typed }" isn’t a path. Write it like contact/me/street.
    .try = allod set { $path }
cli-lines-and-paths = { $paths } paths need a value, but stdin has { $lines } { $lines ->
    [one] line
   *[other] lines
 }.
    .try = one line for each path

## Output.

set-usual-path = This is usually saved as { $path }. To save it there too: allod set { $path }
me-begins = These are the details companies ask for most. They stay on this computer until you lend them. Press Enter to leave one unchanged.
me-ask = { $label }:{" "}
me-ask-again = { $label } [{ $value }]:{" "}
me-nothing = You haven’t added any details about yourself yet. To add your name: allod set contact/me/name
me-lacking = Not added yet: { $details }.
me-next = To change something: allod data me --change
value-of-bytes = ({ $bytes } bytes)
get-technical = { $count } technical { $count ->
    [one] detail is
   *[other] details are
 } not shown. To see everything, add --json.
set-done = { $count } { $count ->
    [one] detail
   *[other] details
 } saved.
set-concluded = This is marked as your conclusion. The customer will get it, with your criteria, if they ask what data you hold.
concluded-about-whom = A conclusion needs criteria, and { $record } must be a company’s record about one customer.
    .try = the same command with --about NAME --concluded TEXT
set-about = { $about ->
    [everybody] This is about everyone: you can lend it to any customer.
    [nobody] This is about no one: a customer only gets it if you lend it by name, without a *.
   *[other] This is about { $about }: no one else can get it.
 }
about-everybody = everybody
remove-preview = This removes everything in { $record }, including earlier versions: { $fields }
remove-ask = Permanently remove { $record }?
remove-done = { $count } { $count ->
    [one] detail
   *[other] details
 } removed. Earlier backups aren’t affected.
no-records = There are no records.
nothing-lent-here = Nothing there is currently lent to you.
no-versions = There are no versions.
source-typed = entered here
source-given-by = given by { $name }
source-import-of = file { $name }
fields-more = { $fields } and { $count } more
type-text = text
type-integer = whole number
type-decimal = decimal
type-boolean = yes or no
type-date = date
type-instant = date and time
type-bytes = bytes
type-list = list
type-map = map

## Events and history.

event-record-changed = { $has-peer ->
    [yes] from { $peer }: { $record } changed ({ $fields })
   *[no] { $record } changed{ $has-fields ->
        [yes] {" "}({ $fields })
       *[no] {""}
    }
 }
event-record-removed = { $has-peer ->
    [yes] from { $peer }: { $record } is no longer available
   *[no] { $record } was removed
 }
event-kind-changed = { $has-peer ->
    [yes] from { $peer }: many { $kind } records changed
   *[no] many { $kind } records changed
 }
event-missed = some events may have been missed

## Help.

help-data-me = Ask for your name, address, phone and email, or show them
help-data-me-change = Ask again, even for what you have already filled in
help-set = Save one or more details
help-set-concluded = For a company: mark these values as your conclusions about the customer, based on these criteria
help-set-about = For a company: the only customer who can get the record (their customer number, account or id, or a name you entered), or everybody, or nobody
help-set-fields = PATH[:TYPE]=VALUE, PATH=@FILE, or PATH alone (asks for the value, or reads stdin)
help-set-more = Either all values are saved or none are. A value in an argument shows in the process list and in the shell’s history: give PATH alone and type the value, or send it on stdin. A single PATH takes all of stdin, and several take one line each. One trailing newline is dropped. If a value starts with @, type @@. TYPE is text, integer, decimal, boolean, date, instant, bytes, list or map; without it, Allod uses the usual type for that path, then the type of its current value, then text.
help-get = Show your own details, or those lent to you
help-get-purpose = Why you’re reading it; required if it’s lent for more than one purpose
help-get-reason = A few words that the lender will see, such as "order 7"
help-get-more = If you ask for a single detail, only its value is printed.
help-data = List, search, query or remove your records, see their history, or accept gifts
help-data-list = List records and what’s in them, without the values
help-data-list-prefix = A kind like contact, or a record like contact/me
help-data-history = Show every version of a detail
help-data-remove = Remove a detail or record permanently, and tell anyone who gets updates to it
help-data-remove-more = Anyone you lent it to may remember it. It also stays in your earlier backups.
