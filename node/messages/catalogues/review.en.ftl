## Errors.

review-unknown = Nothing called { $id } is waiting for your review.
    .try = allod review
review-first = Since the restore, nobody has confirmed which systems hold customers’ data, so this answer could leave some out.
    .try = allod review

## Output.

review-none = Nothing is waiting for your review.
review-waits = The restore needs your review. Until then, some keys, counter codes or confirmations of deletion are on hold.
    .try = allod review
review-systems = No customer is told that their data was dropped until you confirm which systems keep copies. { $count ->
        [0] The backup knows of none.
       *[other] The backup knows of these: { $systems }.
    } Add any that are missing with allod systems add or allod mirror set.
    .try = once the list is complete: allod review --approve { $id }
review-key = The key { $name } ({ $scopes }) is off, since you may have removed it after the backup.
    .try = allod review --approve { $id }, or allod keys remove { $id }
review-code = The counter code ({ $made }) is off, since you may have withdrawn it after the backup.
    .try = allod review --approve { $id }, or allod code remove { $id }

## The page.

review-title = Review what the backup brought back
review-why = A backup knows nothing of what you changed later. Keys and counter codes stay off, and customers are not told that their data was dropped, until you approve each item.
review-done = Everything is reviewed
review-page-systems = Systems that keep copies of customers’ data
review-page-systems-how = { $count ->
        [0] The backup knows of none.
       *[other] The backup knows of { $systems }.
    } If you connected a database or another program later, connect it again first.
review-page-complete = The list is complete
review-page-key = Key { $name }
review-page-key-how = It allows: { $scopes }. Remove it if you did so after the backup.
review-page-code = Counter code ({ $made })
review-page-code-how = Remove it if you withdrew it after the backup.
review-page-turn-on = Turn on
review-page-remove = Remove
review-page-removed = Removed.
review-page-codes-off = Since the restore, some of these codes are off. <a href="/review">Review them</a> before you print one.
review-page-approved = Approved.

## Help.

help-review = Lists the keys, counter codes and systems that wait for your review after a restore
help-review-approve = Turns this key or code on again; “systems” confirms that their list is complete
