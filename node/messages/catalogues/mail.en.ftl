## Output.

reading-no-mailbox = Allod isn’t reading any mailboxes. To connect one: allod mail add ADDRESS
reading-nothing = { $mailbox }: nothing new since you last asked.
reading-new = { $mailbox }: { $mails ->
    [0] no new emails
    [one] one new email
   *[other] { $mails } new emails
 } since you last asked.
reading-companies = { $companies ->
    [one] One new company in your list: allod companies
   *[other] { $companies } new companies in your list: allod companies
 }
reading-documents = { $documents ->
    [one] One document arrived: allod bills
   *[other] { $documents } documents arrived: allod bills
 }
reading-replies = { $replies ->
    [one] One reply to your letters arrived: allod rights
   *[other] { $replies } replies to your letters arrived: allod rights
 }
reading-unreadable = Allod couldn’t read an email that may contain a bill, or one of its attachments ({ $where }).
reading-too-large = A file over 32 MiB wasn’t imported, and is still in your mailbox ({ $where }).
reading-too-many = An email had more than ten attachments, so Allod only imported the first ten ({ $where }).
reading-no-room = A file wasn’t imported, and is still in your mailbox ({ $where }). Too much has come from its sender, or from all the senders you’ve never paid or confirmed. To make room, remove documents or confirm their senders.
reading-request-full = A reply wasn’t imported because its request already has too many. It’s still in your mailbox ({ $where }).
reading-refused = Your email provider didn’t let Allod download this: { $where }.
reading-later = Your email provider didn’t let Allod download every email in { $where }. Allod will try again.

## Help.

help-mail-sync = Checks your mailboxes now, and shows what’s arrived since you last asked
help-mail-sync-address = A mailbox listed by allod mail [default: all]
