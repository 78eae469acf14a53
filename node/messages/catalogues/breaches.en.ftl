## Errors.

watching-bad-breach = A report must say what leaked and what happened, and the leak can't begin in the future.
    .try = allod breach --help

## Output.

watching-touched = { $count ->
        [0] Nobody lent you these things in that time, so nobody was told.
        [one] The leak affects one person.
       *[other] The leak affects { $count } people.
    }
watching-ask = { $count ->
        [one] Send “{ $text }” to one person?
       *[other] Send “{ $text }” to { $count } people?
    }
watching-told = Your report has reached { $peers }.
watching-queued = It has not reached { $peers } yet. Allod keeps trying; tell them in another way too.
watching-untold = Nothing was sent to { $peers }.
watching-authority = Allod does not tell your data protection authority. You may have to, within 72 hours of learning of the leak.
watching-none = No company has reported a data leak.
watching-reported = { $peer } reported a data leak ({ $when }): “{ $text }”
watching-things = Somebody else may have { $things }.
watching-loans = Loans that it affects: { $loans }
watching-since = The leak began on { $day }.
watching-advice-messages = Be wary of calls and messages that seem to come from { $peer }. Give nobody a code or a password.
watching-advice-bank = Tell your bank, and check your statements for payments that you don't know.
watching-advice-identity = Watch for contracts made in your name. If you find one, go to the police with this report.
watching-advice-others = Tell the people whose details you lent.
watching-take-back = To take it back: { $line }
watching-access = To ask what it has about you: allod rights request { $name } access
watching-erase = To ask it to delete that: allod rights request { $name } erase
watching-close = When you have dealt with it: allod breaches done { $id }
watching-done = Allod won't remind you of this leak again. The report stays in your history.
watching-unusual = More than usual: { $peer } used your things { $count } times in { $month }. Usually it is { $usual } a month.
watching-question = You used my data { $count } times in { $month }, against { $usual } in a usual month. When did you use it, what for, and who received it?
watching-ask-why = To ask why: { $line }

## Events.

event-breach = { $peer } reports a data leak. To see what you can do: allod breaches

## The page.

page-leak-title = { $peer } reports a data leak
page-leak-see = See what you can do
page-leak-wrote = Its report came on { $day }:
page-leak-loans = The loans that it affects
page-leak-loan = Lent on { $day }, { $purpose }
page-leak-do = What you can do
page-leak-take-back = Take these things back.
page-leak-stays = Then { $peer } gets nothing new. What has leaked can't be taken back.
page-leak-access = Ask { $peer } what it has about you.
page-leak-erase = Ask { $peer } to delete it.
page-leak-done = I have dealt with it
page-why = Ask { $peer } why
page-why-text = Your question
page-why-how = It goes with a request to see what the company has about you. The company has one month to answer.
page-why-send = Send the question

## Help.

help-breach = Reports a data leak to everybody whose lent things it affects
help-breach-selectors = What leaked, such as contact/me/email
help-breach-since = When the leak began [else everybody who ever lent it is told]
help-breach-text = What happened, what may follow, what you did about it, and whom to contact
help-breach-dry-run = Only show who is affected
help-breaches = Shows the data leaks that companies reported, and what you can do
help-breaches-done = Says that you have dealt with a report
help-breaches-done-id = The report's id
