## Errors.

rules-empty = A rule that lends needs a company. A rule that refuses needs a company, a purpose or a thing.
    .try = allod rules add --help
rules-agent = { $peer } is an assistant, and only you answer an assistant.
    .try = allod asks --in
rules-nothing-lent = A rule can lend { $peer } nothing. It only repeats single things that you lent a company yourself and did not take back, and nothing delicate.
    .try = allod access { $peer }

## Output.

rules-none = You have no rules yet.
rules-added = Allod follows this rule from now on. To end it: allod rules remove { $id }
rules-waiting = A request from { $peer } still waits, which this rule would have refused. To refuse it: allod decline { $id }
rules-ended = The rule has ended. What is lent stays lent.
rules-kept = Allod won't remind you of this loan again.
rules-limits = It gets only what you lent it yourself, for the same purpose and no longer than before. It never gets your health, papers or account numbers this way.
rules-lent = Your rule lent { $things } to { $peer } ({ $when }).
rules-loan-over = This loan has ended.
rules-keep = If that is fine: allod rules keep { $id }
rules-refuses = Always refused
rules-lends = Gets its things again
rules-anybody = anybody
rules-stranger = A company that is not connected here
rules-anything = anything
rules-nothing = nothing at present
rules-any-purpose = any purpose
rules-same-purpose = as before
rules-column-rule = Rule
rules-column-does = Answer
rules-column-answered = Times used
rules-beyond-purpose = It asks for more than this purpose usually needs: { $things }.
rules-beyond-before = It asks for more than it did before: { $things }.

## Events.

event-rule-lent = Your rule lent to { $peer } again ({ $id })
event-rule-refused = Your rule said no to { $peer } ({ $id })

## The page.

page-rules = Your rules
page-rules-title = { $no ->
        [0] No rule says no
        [one] One rule says no
       *[other] { $no } rules say no
    }, { $yes ->
        [0] and none says yes
        [one] and one says yes
       *[other] and { $yes } say yes
    }
page-rules-lead = A rule answers without asking you. You answer all other requests yourself.
page-rules-today = Each such loan appears at the top of Today, and you can take it back there.
page-rules-lend-first = Once you have lent a company something yourself, you can choose it here.
page-rules-whoever = Whoever asks for { $wish }
page-rules-when = { $peer }, when it asks for { $wish }
page-rules-something = something
page-rules-or = or
page-rules-ads = to send or show you ads
page-rules-what-contacts = your contacts
page-rules-what-identity = your papers
page-rules-what-account = your accounts
page-rules-what-transaction = your payments
page-rules-end = End this rule
page-rules-gets = It gets { $things } when it asks again.
page-rules-idle = It gets nothing at present: you answer its next request yourself.
page-rules-answered = { $count ->
        [0] This rule has not been used yet.
        [one] This rule answered { $peer } on { $day }.
       *[other] This rule answered { $count } times, last to { $peer } on { $day }.
    }
page-rules-refuse = Refuse somebody
page-rules-who = Who is always refused?
page-rules-who-hint = A company, or what it wants. It only learns that you say no.
page-rules-choose = Choose
page-rules-by-thing = Whoever asks for
page-rules-by-purpose = Whoever asks for something
page-rules-refuse-do = Always refuse
page-rules-lend = Choose a company
page-rules-which = Which company may get the same things again?
page-rules-lend-do = Lend it again without asking me
page-rules-waiting = A request from { $peer } still waits, which this rule would have refused.
page-rules-waiting-no = Say no to { $peer } now
page-rules-added = Allod follows this rule from now on.
page-rules-lent = Your rule lent to { $peer } again
page-rules-lent-what = On { $day } it got { $things }, { $purpose }.
page-rules-take-back = Take it back
page-rules-keep = That is fine
page-rules-notice = You can take it back.
page-happened-rule-lent = One of your rules lent { $things } to { $peer } { $purpose }.
page-happened-rule-said-no = One of your rules said no to { $peer }.
page-rules-flags = Before you answer

## Help.

help-rules = Shows who is always refused, and who gets its things again
help-rules-add = Adds a rule, which answers from now on without asking you
help-rules-add-action = refuse, or lend (again, what you lent that company yourself)
help-rules-add-who = The company's name [else anybody, which only works to refuse]
help-rules-add-purpose = Only for this purpose, such as marketing
help-rules-add-what = Only for this thing or kind: contact/me/phone, transaction, or "contact/*" for other people
help-rules-remove = Ends a rule
help-rules-remove-rule = The rule's id
help-rules-keep = Says that a loan by a rule is fine, so that it is no longer shown first
help-rules-keep-grant = The loan's id
