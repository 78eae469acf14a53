## Errors.

rules-empty = A rule for lending needs a company. A rule for refusing needs a company, a purpose or a detail.
    .try = allod rules add --help
rules-agent = { $peer } is an assistant, and you have to respond to assistants yourself.
    .try = allod asks --in
rules-nothing-lent = There’s nothing a rule can lend to { $peer }. A rule can only lend individual details that you’ve lent to that company yourself and haven’t taken back, and never anything sensitive.
    .try = allod access { $peer }

## Output.

rules-none = You don’t have any rules yet.
rules-added = Allod will follow this rule from now on. To remove it: allod rules remove { $id }
rules-waiting = This rule would have refused a request for details from { $peer } that’s still waiting. To refuse it: allod decline { $id }
rules-ended = The rule has been removed. Existing loans aren’t affected.
rules-kept = Allod won’t remind you about this loan again.
rules-limits = It only gets what you’ve lent it yourself, for the same purpose and for no longer than before. It never gets your health details, ID documents or account numbers this way.
rules-lent = Your rule lent { $things } to { $peer } ({ $when }).
rules-loan-over = This loan has ended.
rules-keep = If you’re happy with that: allod rules keep { $id }
rules-refuses = Always refused
rules-lends = Gets the same details again
rules-anybody = anyone
rules-stranger = A company that isn’t connected here
rules-anything = anything
rules-nothing = nothing at the moment
rules-any-purpose = any purpose
rules-same-purpose = as before
rules-column-rule = Rule
rules-column-does = Response
rules-column-answered = Times used
rules-beyond-purpose = It’s asking for more than is usually needed for this purpose: { $things }.
rules-beyond-before = It’s asking for more than it did before: { $things }.

## Events.

event-rule-lent = Your rule lent to { $peer } again ({ $id })
event-rule-refused = Your rule said no to { $peer } ({ $id })

## The page.

page-rules = Your rules
page-rules-title = { $no ->
        [0] No rules say no
        [one] One rule says no
       *[other] { $no } rules say no
    }, { $yes ->
        [0] and none say yes
        [one] and one says yes
       *[other] and { $yes } say yes
    }
page-rules-lead = Rules respond to requests for details without asking you. You respond to all the others yourself.
page-rules-today = Loans made by a rule appear at the top of Today, where you can take them back.
page-rules-lend-first = Once you’ve lent something to a company yourself, you can choose that company here.
page-rules-whoever = Anyone who asks for { $wish }
page-rules-when = { $peer }, when it asks for { $wish }
page-rules-something = something
page-rules-or = or
page-rules-ads = to send or show you ads
page-rules-what-contacts = your contacts
page-rules-what-identity = your ID documents
page-rules-what-account = your accounts
page-rules-what-transaction = your payments
page-rules-end = Remove this rule
page-rules-gets = It will get { $things } when it asks again.
page-rules-idle = It gets nothing at the moment. You’ll need to respond yourself next time it asks.
page-rules-answered = { $count ->
        [0] This rule hasn’t been used yet.
        [one] This rule responded to { $peer } on { $day }.
       *[other] This rule has responded { $count } times, most recently to { $peer } on { $day }.
    }
page-rules-refuse = Add a rule to refuse
page-rules-who = Who do you always want to refuse?
page-rules-who-hint = Choose a company, or what it asks for. It will only be told that you said no.
page-rules-choose = Choose
page-rules-by-thing = Anyone who asks for
page-rules-by-purpose = Anyone who asks for something
page-rules-refuse-do = Always refuse
page-rules-lend = Choose a company
page-rules-which = Which company can get the same details again?
page-rules-lend-do = Lend again without asking me
page-rules-waiting = This rule would have refused a request for details from { $peer } that’s still waiting.
page-rules-waiting-no = Say no to { $peer } now
page-rules-added = Allod will follow this rule from now on.
page-rules-lent = Your rule lent to { $peer } again
page-rules-lent-what = On { $day }, it got { $things } { $purpose }.
page-rules-take-back = Take it back
page-rules-keep = That’s fine
page-rules-notice = You can take it back.
page-happened-rule-lent = One of your rules lent { $things } to { $peer } { $purpose }.
page-happened-rule-said-no = One of your rules said no to { $peer }.
page-rules-flags = Before you respond

## Help.

help-rules = Shows who is always refused, and who gets the same details again
help-rules-add = Adds a rule that responds from now on without asking you
help-rules-add-action = refuse, or lend (only what you’ve lent that company yourself before)
help-rules-add-who = The company’s name [otherwise anyone, which only works with refuse]
help-rules-add-purpose = Only for this purpose, such as marketing
help-rules-add-what = Only for this detail or kind: contact/me/phone, transaction, or "contact/*" for other people
help-rules-remove = Removes a rule
help-rules-remove-rule = The rule’s id
help-rules-keep = Approves a loan made by a rule, so it’s no longer shown first
help-rules-keep-grant = The loan’s id
