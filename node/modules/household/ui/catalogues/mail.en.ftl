## Output.

reading-no-mail-account = Allod isn’t reading any email accounts. To connect one: allod mail add ADDRESS
reading-nothing = { $mail_account }: nothing new since you last asked.
reading-new = { $mail_account }: { $mails ->
    [0] no new emails
    [one] one new email
   *[other] { $mails } new emails
 } since you last asked.
reading-companies = { $companies ->
    [one] One new company in your list: allod company list
   *[other] { $companies } new companies in your list: allod company list
 }
reading-documents = { $documents ->
    [one] One document arrived: allod bill list
   *[other] { $documents } documents arrived: allod bill list
 }
reading-replies = { $replies ->
    [one] One reply to your letters arrived: allod letter list
   *[other] { $replies } replies to your letters arrived: allod letter list
 }
reading-unreadable = Allod couldn’t read an email that may contain a bill, or one of its attachments ({ $where }).
reading-too-large = A file over 32 MiB wasn’t imported, and is still in your email account ({ $where }).
reading-too-many = An email had more than ten attachments, so Allod only imported the first ten ({ $where }).
reading-no-room = A file wasn’t imported, and is still in your email account ({ $where }). Its sender, or unconfirmed senders together, sent too much. Remove documents or confirm their senders.
reading-request-full = A reply wasn’t imported because its request already has too many. It’s still in your email account ({ $where }).
reading-refused = Your email provider didn’t let Allod download this: { $where }.
reading-later = Your email provider didn’t let Allod download every email in { $where }. Allod will try again.

## Mail from private addresses.

reading-questions = Private email may contain bills: allod mail questions
private-mail-title = Are these bills?
private-mail-lead = These emails come from private addresses and look like bills. Allod opens them only if you choose Keep. Keep only those from someone you deal with.
private-mail-none = No email is waiting for your answer.
private-mail-more = More emails are waiting. Allod asks about them once you’ve answered these.
private-mail-unconfirmed = Your email provider couldn’t confirm this address.
private-mail-unconfirmed-address = { $address } (unconfirmed)
private-mail-keep = Keep
private-mail-ignore = Ignore
private-mail-ignore-all = Ignore all
private-mail-answer = Answer
private-mail-kept = Allod adds what { $address } sent to your bills as soon as it has read your email account.
private-mail-next = Allod imports these bills at its next check. To check now: allod mail sync
private-mail-ignored = Ignored. Nothing changes in your email account.
private-mail-undone = Allod will ask about { $address } again.
private-mail-news = { $count ->
    [one] An email may be a bill
   *[other] { $count } emails may be bills
 }
private-mail-unopened = Allod opens none of these emails before you answer.
    .try = allod mail keep ID, or allod mail ignore ID
private-mail-column-id = ID
private-mail-column-sender = From
private-mail-column-received = Received
private-mail-column-subject = Subject

## Help.

help-mail-sync = Check your email accounts now, and show what’s arrived since you last asked
help-mail-sync-address = An email account listed by allod mail list [default: all]
help-mail-questions = List the emails from private addresses that look like bills
help-mail-keep = Import the bills from a private address, now and later
help-mail-keep-ids = IDs listed by allod mail questions
help-mail-ignore = Leave the emails from a private address unopened
help-mail-ignore-ids = IDs listed by allod mail questions
help-mail-undo = Forget your answer about a private address, so that Allod asks again
help-mail-undo-address = The sender’s email address
