## Errors.

rules-empty = A rule for lending needs a company. A rule for refusing needs a company, a purpose or a detail.
    .try = allod request rule add --help
rules-agent = { $peer } is an assistant, and you have to respond to assistants yourself.
    .try = allod request list --in
rules-nothing-lent = There’s nothing a rule can lend to { $peer }. A rule can only lend individual details that you’ve lent to that company yourself and haven’t taken back, and never anything sensitive.
    .try = allod loans access { $peer }

## Output.

rules-none = You don’t have any rules yet.
rules-added = Allod will follow this rule from now on. To remove it: allod request rule remove { $id }
rules-waiting = This rule would have refused a request for details from { $peer } that’s still waiting. To refuse it: allod request decline { $id }
rules-ended = The rule has been removed. Existing loans aren’t affected.
rules-kept = Allod won’t remind you about this loan again.
rules-limits = It only gets what you’ve lent it yourself, for the same purpose and for no longer than before. It never gets your health details, ID documents or account numbers this way.
rules-lent = Your rule lent { $things } to { $peer } ({ $when }).
rules-loan-over = This loan has ended.
rules-keep = If you’re happy with that: allod request rule keep { $id }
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
page-rules-lead = Rules answer companies without asking you.
page-rules-lend-first = You can add a company here once you’ve lent to it.
page-rules-whoever = Anyone who asks for { $what }
page-rules-when = { $peer }, when it asks for { $what }
page-rules-something = something
page-rules-or = or
page-rules-ads = to send or show you ads
page-rules-what-contacts = your contacts
page-rules-what-identity = your ID documents
page-rules-what-account = your accounts
page-rules-what-transaction = your payments
page-rules-gets = Gets { $things } when it asks
page-rules-idle = Gets nothing until you lend again
page-rules-answered = { $count ->
        [0] Not used yet
        [one] Used for { $peer } on { $day }
       *[other] Used { $count } times, last for { $peer } on { $day }
    }
page-rules-add = Add a rule
page-rules-who = Say no to
page-rules-by-thing = Anyone who asks for
page-rules-by-purpose = Anyone who asks for something
page-rules-refuse-do = Always refuse
page-rules-lend-do = Lend again without asking me
page-rules-waiting = Asked before this rule, and is still waiting
page-rules-added = Allod will follow this rule from now on.
page-rules-lent = Your rule lent to { $peer } again
page-rules-lent-what = Your rule lent { $things } { $purpose }
page-rules-keep = That’s fine
page-rules-notice = You can take it back.
page-happened-rule-lent = One of your rules lent { $things } to { $peer } { $purpose }.
page-happened-rule-said-no = One of your rules said no to { $peer }.

## Help.

help-request-rule = Set rules that answer requests without asking you
help-request-rule-list = Show who is always refused, and who gets the same details again
help-request-rule-add = Add a rule that responds from now on without asking you
help-request-rule-add-action = refuse, or lend (only what you’ve lent that company yourself before)
help-request-rule-add-who = The company’s name [otherwise anyone, which only works with refuse]
help-request-rule-add-purpose = Only for this purpose, such as marketing
help-request-rule-add-what = Only for this detail or kind: contact/me/phone, transaction, or "contact/*" for other people
help-request-rule-remove = Remove a rule
help-request-rule-remove-rule = The rule’s id
help-request-rule-keep = Approve a loan made by a rule, so it’s no longer shown first
help-request-rule-keep-grant = The loan’s id
