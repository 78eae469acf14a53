## Errors.

no-such-ask = No request has the id { $id }.
    .try = allod asks
ask-is-over = Request { $id } was already { $state ->
    [granted] accepted
    [partly] accepted in part
    [declined] declined
    [withdrawn] withdrawn
   *[other] ended
 }.
    .try = allod asks show { $id }
own-ask = You sent request { $id }, so you cannot answer it.
    .try = allod ask withdraw { $id }
not-own-ask = Only the sender of request { $id } can withdraw it.
    .try = allod decline { $id }
not-asked = That request does not ask for { $selector }.
    .try = allod asks --in
too-many-grants = You have made as many loans to { $peer } as one connection holds for now. There is room for more each month.
    .try = again later; what you lend already goes on, and can be taken back
too-many-asks = { $peer } already has { $most } unanswered requests from you. That is the limit.
    .try = allod asks --out
ask-everybody-busy = Allod is still asking all your customers for something, and has asked { $count } so far.
    .try = the same in a minute
ask-everybody-stopped = The disk is full, so Allod stopped after asking { $count } of your customers.
    .try = make room, then the same again: nobody is asked twice
cli-ask-no-value = You cannot lend { $missing } before you fill it in.
    .try = { $has-lent ->
        [yes] allod answer { $ask } { $lent }
       *[no] allod set { $path }
    }
cli-nothing-asked = Name at least one thing to ask for.
    .try = allod ask NAME contact/me/email --purpose PURPOSE
cli-nothing-chosen = You chose nothing from request { $ask }.
    .try = allod decline { $ask }

## Output.

answer-optional-ask = Lend { $selector } too? It is your choice.
answer-delicate-ask = { $selector } is delicate. Lend it all the same?
answer-delicate-left-out = { $selector } is delicate and stays with you. It is lent only when you name it with --only.
answer-who = { $peer } asks for { $selectors }.
answer-reason = why: "{ $reason }"
answer-benefit = what you get: "{ $benefit }"
asked-of-you = { $peer } asks for { $count } { $count ->
    [one] thing
   *[other] things
 }: allod asks
asks-wait = { $count } requests wait for your answer: allod asks
optional = { $selector } (your choice)
ask-sent = { $peer } has your request ({ $ask }).
ask-queued = { $peer } does not have your request { $ask } yet. It gets it when it can be reached.
ask-everybody-counted = { $count ->
    [0] Nobody would be asked.
    [one] One customer would be asked.
   *[other] { $count } customers would be asked.
 }
ask-everybody-done = { $count ->
    [0] Nobody was asked.
    [one] One customer was asked. Whoever is offline gets the request later.
   *[other] { $count } customers were asked. Whoever is offline gets the request later.
 }
ask-everybody-lending = { $count ->
    [one] One is left out, who already lends you this or the part of it that they chose.
   *[other] { $count } are left out, who already lend you this or the part of it that they chose.
 }
ask-everybody-waiting = { $count ->
    [one] One is left out, who was asked for this and has not answered yet.
   *[other] { $count } are left out, who were asked for this and have not answered yet.
 }
ask-everybody-unable = { $count ->
    [one] One can’t be asked now, for example because the connection is paused.
   *[other] { $count } can’t be asked now, for example because the connection is paused.
 }
ask-everybody-confirm = Send the request?
ask-everybody-goes-on = Allod is asking them one after the other. It goes on if you stop waiting, and after a restart.
ask-withdrawn = You withdrew request { $ask }.
decline-done = You said no to request { $ask }. Nothing is lent.
ask-alike = { $selector } is empty, but you have "{ $value }" at { $there }. To copy it for { $peer }: allod set { $line }
ask-alike-copy = { $peer } asks for { $selector }, and you have nothing there. At { $there } you have "{ $value }". Copy it to { $selector }?
would-leave = This would go to { $peer }.
asks-next = To lend it: allod answer { $ask }. To say no: allod decline { $ask }
asks-next-part = To lend what you have: allod answer { $ask } { $lent }. To say no: allod decline { $ask }
no-value-yet = (no value yet)
answer-left-out = { $selector } is left out: it has no value yet.
no-asks = There are no requests.
ask-direction-in = asks you
ask-direction-out = you ask
ask-state-open = open
ask-state-granted = accepted
ask-state-partly = accepted in part
ask-state-declined = declined
ask-state-withdrawn = withdrawn

## Events and history.

event-asked = { $peer } asks for { $selectors } ({ $ask })
event-answered = { $peer } answered { $ask }
event-declined = { $ask } was declined ({ $peer })
event-withdrawn = { $peer } withdrew { $ask }
log-asked = asked for { $selectors }, for { $purpose }
log-declined = said no to { $ask }
log-withdrawn = withdrew { $ask }

## Help.

help-ask = Asks a company or a person to lend you something
help-ask-paths = What you need, like contact/me/email or transaction/*/amount
help-ask-optional = Something that they may leave out; can be repeated
help-ask-benefit = What they get in return
help-ask-withdraw = Withdraws a request that you sent
help-ask-everybody = For a company: asks all customers, except those who lend it or were asked for it
help-ask-everybody-paths = What you need, like contact/me/email
help-ask-everybody-optional = Something that they may leave out; can be repeated
help-ask-everybody-benefit = What they get in return
help-ask-everybody-terms = Your company’s own terms, by their name in allod terms
help-ask-everybody-dry-run = Only say how many would be asked
help-asks = Lists the requests that you received and sent
help-asks-incoming = Only those that you received
help-asks-outgoing = Only those that you sent
help-asks-show = Shows a request, and exactly what you would lend
help-answer = Lends what was asked for, or a part of it
help-answer-only = Lend only this; can be repeated [default: what is needed, and what you say yes to]
help-answer-until = Lend until a different day from the one they asked for
help-answer-more = You see the values before they are sent. --yes without --only lends everything in the request, even what is your choice, but nothing delicate.
help-decline = Says no to a request
