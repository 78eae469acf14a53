## Errors.

no-such-ask = There’s no request for details with the id { $id }.
    .try = allod request list
ask-is-over = Request { $id } has already been { $state ->
    [granted] accepted
    [partly] partly accepted
    [declined] declined
    [withdrawn] withdrawn
   *[other] closed
 }.
    .try = allod request show { $id }
own-ask = You sent request { $id }, so you can’t respond to it.
    .try = allod request withdraw { $id }
not-own-ask = Only the sender of request { $id } can withdraw it.
    .try = allod request decline { $id }
not-asked = That request doesn’t ask for { $selector }.
    .try = allod request list --in
too-many-grants = You’ve reached the limit on loans to { $peer } for now. You can make more each month.
    .try = again later; your existing loans continue, and you can still take them back
too-many-asks = { $peer } hasn’t responded to { $most } of your requests for details yet. That’s the limit.
    .try = allod request list --out
ask-everybody-busy = Allod is still sending a request to all your customers. It has asked { $count } so far.
    .try = the same command in a minute
ask-everybody-stopped = The disk is full, so Allod stopped after asking { $count } of your customers.
    .try = free up some space, then run it again; no one will be asked twice
node-nothing-by-default = Nothing was lent. Everything in this request is optional or sensitive, so name each detail that you lend: { $selectors }.
    .try = allod request answer { $ask } --only PATH
node-may-be-impostor = Nothing was lent, because { $peer } may be posing as someone else. If you trust it, name each detail that you lend.
    .try = allod request show { $ask }

## Output.

answer-who = { $peer } asks for { $selectors }.
answer-reason = reason: "{ $reason }"
answer-benefit = what you get: "{ $benefit }"
asks-wait = { $count } requests for details are waiting for your response: allod request list
optional = { $selector } (optional)
ask-sent = { $peer } has received your request ({ $ask }).
ask-queued = { $peer } hasn’t received your request { $ask } yet. It will be delivered when they can be reached.
ask-everybody-counted = { $count ->
    [0] No one would be asked.
    [one] One customer would be asked.
   *[other] { $count } customers would be asked.
 }
ask-everybody-done = { $count ->
    [0] No one was asked.
    [one] One customer was asked. If they’re offline, they’ll get the request later.
   *[other] { $count } customers were asked. Anyone who’s offline will get the request later.
 }
ask-everybody-lending = { $count ->
    [one] One is left out because they already lend you this, or the part of it they chose.
   *[other] { $count } are left out because they already lend you this, or the part of it they chose.
 }
ask-everybody-waiting = { $count ->
    [one] One is left out because they’ve already been asked for this and haven’t responded yet.
   *[other] { $count } are left out because they’ve already been asked for this and haven’t responded yet.
 }
ask-everybody-declined = { $count ->
    [one] One is left out because they said no to a request for this purpose.
   *[other] { $count } are left out because they said no to a request for this purpose.
 }
ask-everybody-unable = { $count ->
    [one] One can’t be asked right now, for example because the connection is paused.
   *[other] { $count } can’t be asked right now, for example because the connection is paused.
 }
ask-everybody-confirm = Send the request?
ask-everybody-goes-on = Allod is asking them one by one. It will continue even if you stop waiting or restart it.
ask-withdrawn = You withdrew request { $ask }.
decline-done = You said no to request { $ask }. Nothing was lent.
ask-alike = { $selector } is empty, but you have "{ $value }" at { $there }. To copy it for { $peer }: allod set { $line }
would-leave = This is what { $peer } would get.
asks-next = To lend it: allod request answer { $ask }. To say no: allod request decline { $ask }
no-value-yet = (no value yet)
answer-left-out = { $selector } is left out because it has no value yet.
no-asks = There are no requests for details.

## Events and history.

event-asked = { $peer } asks for { $selectors } ({ $ask })
event-answered = { $peer } responded to { $ask }
event-declined = { $ask } was declined ({ $peer })
event-withdrawn = { $peer } withdrew { $ask }
log-asked = asked for { $selectors }, for { $purpose }
log-declined = said no to { $ask }
log-withdrawn = withdrew { $ask }

## Help.

help-ask = Ask a company or a person to lend you something
help-ask-paths = What you need, like contact/me/email or transaction/*/amount
help-ask-optional = A detail they can leave out; can be repeated
help-ask-benefit = What they get in return
help-request-withdraw = Withdraw a request for details that you sent
help-ask-everybody = Ask all your company’s customers, except those who already lend it, have been asked for it or said no
help-ask-everybody-paths = What you need, like contact/me/email
help-ask-everybody-optional = A detail they can leave out; can be repeated
help-ask-everybody-benefit = What they get in return
help-ask-everybody-terms = Your company’s own terms, by their name in allod terms list
help-ask-everybody-dry-run = Only show how many would be asked
help-request = List, answer, decline or withdraw requests for details, or set rules for them
help-request-list = List the requests for details you’ve received and sent
help-request-list-incoming = Only the ones you received
help-request-list-outgoing = Only the ones you sent
help-request-show = Show a request for details, and exactly what you would lend
help-request-answer = Lend all or part of what was asked for
help-request-answer-only = Lend only this; can be repeated [default: what’s required, plus anything you say yes to]
help-request-answer-until = Lend until a different date from the one they asked for
help-request-answer-more = You see the values before they’re sent. Without --only, --yes lends only the required details that aren’t sensitive. You can add the others later with --only.
help-request-decline = Say no to a request for details
