## Output.

mirror-place = The mirror is the allod schema in { $database }.
mirror-state-filling = It’s being filled.
mirror-state-current = It’s up to date.
mirror-state-behind = It’s behind.
mirror-due = { $count ->
    [one] One customer’s rows are waiting
   *[other] Rows for { $count } customers are waiting
 } to be updated.
mirror-removed = The mirror has been removed.
mirror-emptied = Its tables no longer hold your customers’ rows. The database’s logs and backups may still hold them.
mirror-left = The previous database couldn’t be emptied. You have declared that its copies are gone, and customers will be told so.
mirror-file-open = Other users of this computer can read the URL: { HIDE($bare-path) }

## Help.

help-admin-mirror = Keep what customers lend in your PostgreSQL database
help-admin-mirror-set = Create the allod schema in a database and fill it; a previous database is emptied first
help-admin-mirror-set-url-file = The file containing the database’s URL
help-admin-mirror-set-yes = If the previous database can’t be emptied, declare that its copies are gone
help-admin-mirror-remove = Empty the mirror’s tables and stop filling them
help-admin-mirror-remove-yes = If the database can’t be emptied, declare that its copies are gone
