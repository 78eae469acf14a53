## Errors.

bad-path = A field is named like contact/me/email, in small letters without accents, and "{ $path }" is not.
    .try = allod list
needs-field = { $path } is a record, and a field is needed here.
    .try = kind/id/field, like contact/me/email; allod list shows yours
bad-value = What was given for { $path } does not read as { $expected ->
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
value-too-large = The value for { $path } has { $bytes } bytes or more, and 262,144 are the most.
    .try = several fields, or a smaller file
bad-shape = Lists and maps hold single values, at most 1,024 of them; what was given for { $path } is something else.
    .try = one field for each list in the list
too-many-fields = { $record } has { $most } fields, which is the most that a record may have.
    .try = another record
id-is-built-in = { $path } is the record's own id: it is there from the beginning, and nobody writes it.
    .try = another name for the field
no-record = There is no record { $record }.
    .try = allod list
no-field = { $record } has no field "{ $field }".
    .try = { $has-nearest ->
        [yes] allod get { $record }/{ $nearest }
       *[no] allod list { $record }
    }
about-another = { $path } is about { $about }: nobody else can get it.
    .try = allod grant { $about } { $path } --purpose PURPOSE
about-us = This is a person's node: everything in it is about you. Only a company says whom a record is about.
    .try = the same without --about
cli-too-much-at-once = All values together are larger than the { $most } bytes that one command may carry.
    .try = several commands
cli-no-value = There is no value for { $path }.
    .try = { $path }=VALUE, or the value on stdin
cli-set-path = A field is named like contact/me/street, and "{ $typed }" is not.
    .try = allod set { $path }
cli-lines-and-paths = { $paths } paths wait for a value, and stdin has { $lines } { $lines ->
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
    [one] field
   *[other] fields
 } written.
set-about = { $about ->
    [everybody] This is about everybody: any customer gets it to whom you lend it.
    [nobody] This is about nobody: a customer gets it only if you lend it by its own name, without a *.
   *[other] This is about { $about }: nobody else can get it.
 }
about-everybody = everybody
remove-preview = { $record } with all its fields and versions: { $fields }
remove-ask = Remove { $record } and destroy its keys?
remove-done = { $count } { $count ->
    [one] field
   *[other] fields
 } removed. Backups made before still hold what they held.
no-records = There are no records.
nothing-lent-here = Nothing is lent to you there.
no-versions = There are no versions.
source-typed = typed here
source-given-by = given by { $name }
source-import-of = import of { $name }
fields-more = { $fields } and { $count } more
type-text = text
type-integer = integer
type-decimal = decimal
type-boolean = boolean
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

help-me = Asks for your name, address, phone and e-mail, or shows them
help-me-change = Ask again, also for what is there
help-set = Writes fields: all of them or none
help-set-about = On a company's node: the only peer who can get the record, everybody, or nobody
help-set-fields = PATH[:TYPE]=VALUE, PATH=@FILE, or PATH alone (asks for the value, or reads stdin)
help-set-more = A value in an argument shows in the process list and in the shell's history: give PATH alone and type the value, or send it on stdin. One PATH takes all of stdin, several take a line each; one last line end is dropped. A value that begins with @ is written with two. TYPE is text, integer, decimal, boolean, date, instant, bytes, list or map; without it the kind's schema decides, else the field's present type, else it is text.
help-get = Own values, or those that a peer lends
help-get-purpose = What you read it for; needed if it is lent for several purposes
help-get-reason = A few words that the lender will see, such as "order 7"
help-get-more = One field alone is printed as its value and nothing else.
help-list = Records and their fields, without values
help-list-prefix = kind, or kind/id
help-history = Every version of a field
help-remove = Removes a field or a record, destroys its keys and tells who follows it
help-remove-more = What was lent before may be remembered, and backups made before still hold it.
