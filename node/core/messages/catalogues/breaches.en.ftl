## Errors.

watching-bad-breach = A report must say what leaked and what happened, and the leak’s start date can’t be in the future.
    .try = allod admin report-breach --help

## Output.

watching-things = Someone else may have { $things }.
watching-since = The leak began on { $day }.
watching-advice-messages = Be wary of calls and messages that seem to come from { $peer }. Never give anyone a code or password.
watching-advice-bank = Tell your bank, and check your statements for payments you don’t recognise.
watching-advice-identity = Look out for contracts taken out in your name. If you find one, take this report to the police.
watching-advice-others = Tell the people whose details you lent.
watching-done = Allod won’t remind you about this leak again. The report stays in your history.
watching-question = You used my data { $count } times in { $month }, compared with { $usual } in a typical month. When did you use it, what did you use it for, and who received it?

## Events.

event-breach = { $peer } has reported a data leak. To see what you can do: allod company breach list

## The page.

page-leak-title = { $peer } has reported a data leak
page-leak-ask = Ask
page-leak-report = Its report
page-leak-tag = Data leak
page-leak-see = See what you can do
page-leak-loans = Loans affected
page-leak-loan = Lent on { $day }, { $purpose }
page-leak-do = What you can do
page-leak-stays = Stop lending these details. What has leaked can’t be taken back.
page-leak-access = See what it holds on you.
page-leak-erase = Ask it to delete your data.
page-leak-done = I’ve dealt with it
page-why = Ask { $peer } why
page-why-text = Your question
page-why-how = Sent with a request to see your data. The company has a month to reply.

## Help.

help-admin-report-breach = Report a data leak to everyone whose details it affects
help-admin-report-breach-selectors = What leaked, such as contact/me/email
help-admin-report-breach-since = When the leak began [otherwise everyone who has ever lent it is told]
help-admin-report-breach-text = What happened, the possible consequences, what you’ve done about it and who to contact
help-admin-report-breach-dry-run = Only show who is affected
help-company-breach = See the data leaks that companies have reported
help-company-breach-list = Show the data leaks companies have reported, and what you can do
help-company-breach-done = Mark a report as dealt with
help-company-breach-done-id = The report’s id
