# Who else gets a loan, and checks of a person’s age.

recipients-title = Who else gets it
recipients-would-get = { $peer } gives { $things } to { $name } ({ $site }).
recipients-only-lent = Only what you lend is passed on. Taking back will not reach { $names }. Allod hasn’t checked who { $peer } names here.
recipients-exception = Your yes makes this one exception to the terms: { $peer } may pass these details on to { $names }.
recipients-clause = Don’t pass it on, except to { $names }.
recipients-gave = { $peer } gave { $things } to { $name } on { $day }.
recipients-unreported = You allowed { $peer } to give { $things } to { $name }. No handover of this has been reported.
recipients-beyond = Taking back does not reach { $name } ({ $site }). You can ask { $name } directly to delete your details.
recipients-may-have = { $names } may have it, because you allowed a company to pass it on.
recipients-write = Write to { $name }
recipients-to-tell = { $name } ({ $site }) got { $things } from you on { $day }. Tell it about this request: Allod doesn’t.
page-happened-passed = { $peer } gave { $things } to { $names }.
page-happened-may-pass = { $peer } may pass details on to { $names }.
page-happened-not-reached = That does not reach { $names }.
log-granted-naming = { log-granted }; may be passed on to { $recipients }
log-passed = gave { $selectors } to { $recipients }
log-purged-naming = { log-purged }, which does not reach { $recipients }
event-recipients-remain = That does not reach anyone to whom { $peer } has passed it on ({ $grant })
receipt-recipient = May be passed on to:
receipt-exception = The recipients that this loan names are an exception to the terms, which the person allowed for this loan.
checked-you-over = { $peer } checked that you are over 18, and keeps the result. Taking back does not reach this. You can ask it to delete it.
checked-you-under = { $peer } checked your age, found that you were not over 18, and keeps the result. Taking back does not reach this. You can ask it to delete it.
checked-ask-to-delete = Ask it to delete your data
checked-needs-new = A correction never changes the result of an age check. That takes a new check.
