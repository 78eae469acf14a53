## Errors.

no-such-ask = No ask has the id { $id }.
    .try = allod asks
ask-is-over = The ask { $id } was { $state ->
    [granted] granted
    [partly] granted in part
    [declined] declined
    [withdrawn] withdrawn
   *[other] ended
 } already.
    .try = allod asks show { $id }
own-ask = The ask { $id } is your own; the other side answers it.
    .try = allod ask withdraw { $id }
not-own-ask = The ask { $id } came from the other side, which alone can withdraw it.
    .try = allod decline { $id }
not-asked = { $selector } is not in that ask.
    .try = allod asks show ASK
too-many-asks = { $peer } has { $most } open asks of yours, which is the most at once.
    .try = allod asks --out
cli-ask-no-value = There is no value yet for { $missing }, and what is not there cannot be lent.
    .try = { $has-lent ->
        [yes] allod answer { $ask } { $lent }
       *[no] allod set { $path }
    }
cli-nothing-asked = An ask names at least one field.
    .try = allod ask PEER contact/me/email --purpose PURPOSE
cli-nothing-chosen = Nothing of the ask { $ask } was chosen.
    .try = allod decline { $ask }

## Output.

answer-optional-ask = Lend { $selector } too? It is optional.
answer-who = { $peer } asks for { $selectors }.
answer-reason = why: "{ $reason }"
answer-benefit = what you have from it: "{ $benefit }"
asked-of-you = { $peer } asks for { $count } { $count ->
    [one] thing
   *[other] things
 }: allod asks
asks-wait = { $count } requests wait for your answer: allod asks
optional = { $selector } (optional)
ask-sent = { $peer } has your request ({ $ask }).
ask-queued = { $peer } does not have your request { $ask } yet. It gets it when it is online.
ask-withdrawn = The request { $ask } is withdrawn.
decline-done = The request { $ask } is declined; nothing is lent.
ask-alike = Nothing is at { $selector }, but you have "{ $value }" at { $there }. If { $peer } may have that: allod set { $line }
ask-alike-copy = { $peer } asks for { $selector }, and you have nothing there. At { $there } you have "{ $value }". Copy it to { $selector }?
would-leave = This would go to { $peer }.
asks-next = To lend it: allod answer { $ask }. To say no: allod decline { $ask }
asks-next-part = To lend what there is: allod answer { $ask } { $lent }. To say no: allod decline { $ask }
no-value-yet = (no value yet)
answer-left-out = { $selector } is left out: it has no value yet.
no-asks = There are no asks.
ask-direction-in = they ask
ask-direction-given = they ask
ask-direction-out = we ask
ask-direction-held = we ask
ask-state-open = open
ask-state-granted = granted
ask-state-partly = granted in part
ask-state-declined = declined
ask-state-withdrawn = withdrawn

## Events and history.

event-asked = { $peer } asks for { $selectors } ({ $ask })
event-answered = { $peer } answered { $ask }
event-declined = { $ask } was declined ({ $peer })
event-withdrawn = { $peer } withdrew { $ask }
log-asked = asked for { $selectors }, for { $purpose }
log-declined = declined { $ask }
log-withdrawn = withdrew { $ask }

## Help.

help-ask = Asks a peer for fields
help-ask-paths = What is required: kind/id/field or kind/*/field
help-ask-optional = What is welcome and not required; may be repeated
help-ask-benefit = What the other side has from it
help-ask-withdraw = Withdraws an ask
help-asks = Asks, both ways
help-asks-incoming = Those that came here
help-asks-outgoing = Those of ours
help-asks-show = One ask, with the exact values that would leave
help-answer = Lends what was asked for, or a part of it
help-answer-only = Lend this; may be repeated [else what is required, and what you say yes to]
help-answer-until = End it earlier or later than asked
help-answer-more = The exact values are shown first. --yes without --only lends all that was asked for, optional fields too.
help-decline = Says no to an ask
