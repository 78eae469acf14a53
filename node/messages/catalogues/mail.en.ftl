## Output.

reading-no-mailbox = Allod reads no mailbox. To connect one: allod mail add ADDRESS
reading-nothing = { $mailbox }: nothing new since you last asked.
reading-new = { $mailbox }: { $mails ->
    [0] no new mail
    [one] one new mail
   *[other] { $mails } new mails
 } since you last asked.
reading-companies = { $companies ->
    [one] One company is new in your list: allod companies
   *[other] { $companies } companies are new in your list: allod companies
 }
reading-documents = { $documents ->
    [one] One document came: allod documents
   *[other] { $documents } documents came: allod documents
 }
reading-replies = { $replies ->
    [one] One reply to your letters came: allod rights
   *[other] { $replies } replies to your letters came: allod rights
 }
reading-unreadable = Allod could not read a mail or its file, and went on ({ $where }).
reading-too-large = A file of more than 32 MiB stays in your mailbox alone ({ $where }).
reading-too-many = Of a mail with more than ten files, Allod took the first ten ({ $where }).
reading-no-room = A file stays in your mailbox alone: its sender, or all senders that you never paid or confirmed, sent too much ({ $where }). To make room, remove documents or confirm their senders.
reading-request-full = A reply stays in your mailbox alone, because its request has too many ({ $where }).
reading-refused = Your mail provider did not hand this over: { $where }.
reading-later = Your mail provider did not hand over every mail in { $where }. Allod tries again.

## Help.

help-mail-sync = Reads your mailboxes now, and says what came since you last asked
help-mail-sync-address = A mailbox that allod mail shows; without it, all
