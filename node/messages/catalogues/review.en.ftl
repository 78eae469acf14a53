## Errors.

review-unknown = Nothing called { $id } is waiting for your review.
    .try = allod review
review-first = Since the restore, no one has confirmed which systems hold customers’ data, so this reply could leave some out.
    .try = allod review

## Output.

review-none = Nothing is waiting for your review.
review-waits = The restore needs your review. Until then, some keys, counter codes or confirmations of deletion are on hold.
    .try = allod review
review-systems = Customers won’t be told their data has been removed until you confirm which systems keep copies. { $count ->
        [0] The backup doesn’t list any.
       *[other] The backup lists these: { $systems }.
    } Add any that are missing with allod systems add or allod mirror set.
    .try = once the list is complete: allod review --approve { $id }
review-key = The key { $name } ({ $scopes }) is turned off, because you may have removed it after the backup.
    .try = allod review --approve { $id }, or allod keys remove { $id }
review-login = The login of { $name } is turned off, because you may have removed it after the backup.
    .try = allod review --approve { $id }, or allod staff remove { $name }
review-code = The counter code ({ $made }) is turned off, because you may have withdrawn it after the backup.
    .try = allod review --approve { $id }, or allod code remove { $id }

## The page.

review-title = Review what was restored
review-why = A backup doesn’t include changes you made later. Until you approve each item, keys and counter codes stay turned off, and customers aren’t told their data has been removed.
review-done = Everything has been reviewed
review-page-systems = Systems that keep copies of customers’ data
review-page-systems-how = { $count ->
        [0] The backup doesn’t list any.
       *[other] The backup lists { $systems }.
    } If you connected a database or another program after the backup, reconnect it first.
review-page-complete = The list is complete
review-page-key = Key { $name }
review-page-key-how = It allows: { $scopes }. If you removed it after the backup, remove it again.
review-page-login = Login of { $name }
review-page-login-how = Remove it if this person has left, or got a new password after the backup.
review-page-code = Counter code ({ $made })
review-page-code-how = Remove it if you withdrew it after the backup.
review-page-turn-on = Turn on
review-page-remove = Remove
review-page-removed = Removed.
review-page-codes-off = Some of these codes have been turned off since the restore. <a href="/review">Review them</a> before you print one.
review-page-approved = Approved.

## Help.

help-review = Lists the keys, counter codes and systems waiting for your review after a restore
help-review-approve = Turns this key or code back on; “systems” confirms that the list of systems is complete
