# A company that may have lost the relationship. The page and the commands share these sentences.

unrecognised-title = { $peer } may have lost its connection with you
unrecognised-why = Since { $since }, the computer that answers for { $peer } has been saying that it doesn’t know you. This happens when a company restores a backup from before you connected. It could also be someone else’s computer, so Allod hasn’t ended anything and will keep trying.
unrecognised-loans = Your loans still stand, but your changes aren’t reaching { $peer }, and it may have copies elsewhere. If you take something back, write to it as well.
unrecognised-request = It may have lost your open request too. Send it again once you’ve reconnected, or write to { $peer } and say when you first sent it.
unrecognised-connect = Ask { $peer } for its code and connect again. The new connection starts with nothing lent.
    .try = allod accept CODE; if it has only moved, add --moved { $peer }
unrecognised-successor = You’ve since connected with { $successor }, which calls itself the same. If it’s the same company, lend and send your requests there, then disconnect this old connection.
    .try = allod forget { $peer }
unrecognised-again = Connect again
unrecognised-more = What happened
unrecognised-line = May have lost its connection with you
unrecognised-moved = { $peer } says it has only moved
unrecognised-taken = { $peer } may have lost its connection with you, so write to it as well. Allod will keep trying.
unrecognised-revoked = { $peer } hasn’t been told, and may have lost its connection with you. Allod will keep trying. { $has-until ->
    [yes] If it still has its copy, it can read it until { $until } at the latest.
   *[no] It may still have a copy.
 }
    .try = write to it as well; to learn more: allod peers show { $peer }
unrecognised-check = { $peer } may have lost its connection with you.
    .try = allod peers show { $peer }
told-unrecognised = { told-word-queued }. { $peer } may have lost its connection with you. Allod will keep trying.
    .try = allod peers show { $peer }
peer-state-unrecognised = doesn’t recognise you
